// The steps after which pods no longer find their data. Only the names of resources are shown, because others may be secrets.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/text/release.hpp"
#include "sim/commands/compare/transition.hpp"

namespace nines::scenarios {
namespace {

struct StoreStep {
  StorePart part;
  const char *label, *noun;
};

// The first part that differs names the step.
constexpr StoreStep steps_of_brokers[] = {{StorePart::cluster, "Another Kubernetes cluster", "cluster"},
                                          {StorePart::machines, "Another Kubernetes cluster", "cluster"},
                                          {StorePart::name_space, "Volumes in another namespace", "name"},
                                          {StorePart::volumes, "Renamed volumes", "names"},
                                          {StorePart::storage_class, "Another storage class", "class"},
                                          {StorePart::bound_volume, "Members on other volumes", "volumes"},
                                          {StorePart::folder, "Another data folder", "folder"},
                                          {StorePart::node_name, "Data under another node name", "name"},
                                          {StorePart::mode, "Another clustering mode", "mode"}};
constexpr StoreStep steps_of_storage[] = {
    {StorePart::product, "Another secondary storage", "product"},          {StorePart::address, "Secondary storage elsewhere", "address"},
    {StorePart::export_address, "Secondary storage elsewhere", "address"}, {StorePart::prefix, "Other indices or tables", "prefix"},
    {StorePart::export_prefix, "Other indices or tables", "prefix"},       {StorePart::cluster, "Storage in another cluster", "cluster"},
    {StorePart::machines, "Storage in another cluster", "cluster"},        {StorePart::name_space, "Storage in another namespace", "name"},
    {StorePart::volumes, "Other volumes of the storage", "names"},         {StorePart::storage_class, "Other volumes of the storage", "class"},
    {StorePart::bound_volume, "Other volumes of the storage", "volumes"},  {StorePart::folder, "Another folder of the storage", "folder"}};

enum class FewerNames : std::uint8_t { are_a_step, are_expected };
enum class NameAliases : std::uint8_t { count, are_ignored };

struct ComparedStore {
  std::span<const StoreStep> steps;
  const char *confirmation, *harm;
  FewerNames fewer = FewerNames::are_a_step;
};

// The index of the first name of `part` that `whole` lacks. Workloads often have the same class or folder, so each name needs a partner of its
// own, unless there are too few for that.
std::optional<std::size_t> first_missing(const StoreIdentity::Names& whole, const StoreIdentity::Names& part, NameAliases aliases) {
  std::vector<bool> is_taken(whole.all.size());
  for (std::size_t p = 0; p < part.all.size(); ++p) {
    const auto is_partner = [&](std::size_t w) {
      return !is_taken[w] && (whole.all[w] == part.all[p] || (aliases == NameAliases::count && whole.aliases[w] == part.aliases[p]));
    };
    std::size_t w = 0;
    while (w < whole.all.size() && !is_partner(w)) ++w;
    if (w == whole.all.size()) return p;
    is_taken[w] = whole.all.size() >= part.all.size();
  }
  return std::nullopt;
}

// Absent if no name disappears: a further workload or exporter loses nothing.
std::optional<Transition> step_of_part(const StoreStep& step, const StoreIdentity::Names& was, const StoreIdentity::Names& is, NameAliases aliases,
                                       const ComparedStore& store) {
  const auto lost = first_missing(is, was, aliases), added = first_missing(was, is, aliases);
  const bool are_gone = is.all.empty();
  if (!lost || (store.fewer == FewerNames::are_expected && !are_gone && !added && is.all.size() < was.all.size())) return std::nullopt;
  Transition found{.confirmation = store.confirmation,
                   .label = (are_gone && step.part != StorePart::node_name) || (!added && step.part == StorePart::volumes) ? "Volumes no longer used" : step.label,
                   .was = was.shown[*lost],
                   .is = added ? is.shown[*added] : "none",
                   .setting = {},
                   .procedure = "move the data first; see the product's manual",
                   .harm = step.part == StorePart::storage_class ? "Existing volumes keep their class, and new ones are empty." : store.harm,
                   .place = is.place,
                   .is_uncertain = !are_gone && was.terms != is.terms};
  if (found.is_uncertain)
    found.procedure = fmt::format("the files do not show whether the {} stays the same. Check that, or move the data first", step.noun);
  return found;
}

// Kubernetes docs, "Delete a StatefulSet". A further claim loses nothing, so it only gets a note.
void add_refused_changes(const StoreIdentity& before, const StoreIdentity& after, Transitions& all) {
  for (const auto& [key, is] : after.fixed_fields) {
    const auto was = before.fixed_fields.find(key);
    if (was == before.fixed_fields.end() || was->second.values == is.values) continue;
    const auto is_kept = [&values = is.values](const Undisclosed& one) { return std::find(values.begin(), values.end(), one) != values.end(); };
    const bool only_adds = is.values.size() > was->second.values.size() && std::ranges::all_of(was->second.values, is_kept);
    const std::string& field = key.second;
    all.push_back({.confirmation = only_adds ? "" : "immutable-field",
                   .label = "Changed " + field,
                   .was = {},
                   .is = {},
                   .setting = {},
                   .procedure = fmt::format("{}, because Kubernetes refuses to change this field", recreate_stateful_set),
                   .harm = field == "serviceName" ? "The pods then get other addresses, which their peers must learn."
                           : field == "selector"  ? "The new one adopts only the pods that it selects."
                                                  : "",
                   .place = is.place});
  }
}

// A certain step comes before an uncertain one. Other claims need another StatefulSet anyway, so its fixed fields then do not count.
void add_first_difference(const StoreIdentity& before, const StoreIdentity& after, const ComparedStore& store, const GateRules& rules, Transitions& all) {
  Transitions found;
  bool has_other_claims = false;
  for (const StoreStep& step : store.steps) {
    const auto was = before.parts.find(step.part), is = after.parts.find(step.part);
    if (was == before.parts.end() || is == after.parts.end()) continue;
    const NameAliases aliases = step.part == StorePart::volumes && rules.has_real_paths ? NameAliases::are_ignored : NameAliases::count;
    auto one = step_of_part(step, was->second, is->second, aliases, store);
    if (!one) continue;
    has_other_claims = has_other_claims || step.part == StorePart::volumes || step.part == StorePart::storage_class || step.part == StorePart::name_space;
    found.push_back(std::move(*one));
  }
  const auto first = std::ranges::min_element(found, {}, &Transition::is_uncertain);
  if (first != found.end()) all.push_back(*first);
  if (!has_other_claims) add_refused_changes(before, after, all);
}

void add_downgrade_of_storage(const StoreName& was, const StoreName& is, Transitions& all) {
  const std::vector<int> before = numbers_of_release(was.name), after = numbers_of_release(is.name);
  const bool is_uncertain = before.empty() != after.empty();
  if (was.terms != is.terms || (!is_uncertain && (before.size() != after.size() || after >= before))) return;
  all.push_back({.confirmation = "downgrade",
                 .label = "Downgrade of the storage",
                 .was = fmt::format("{}", fmt::join(before, ".")),
                 .is = fmt::format("{}", fmt::join(after, ".")),
                 .setting = {},
                 .procedure = {},
                 .place = is.place,
                 .is_uncertain = is_uncertain});
  if (is_uncertain) all.back().procedure = "only one revision specifies the search engine's release, so check that this is not a downgrade";
}

// Without a namespace in the files, the command that installs them gives one.
void note_unknown_namespace(const StoreIdentity& before, const StoreIdentity& after, Transitions& all) {
  const bool was_named = before.parts.contains(StorePart::name_space), is_named = after.parts.contains(StorePart::name_space);
  if (was_named == is_named || !before.parts.contains(StorePart::volumes) || !after.parts.contains(StorePart::volumes)) return;
  all.push_back({.confirmation = {},
                 .label = "Namespace",
                 .was = was_named ? "named" : "not named",
                 .is = is_named ? "named" : "not named",
                 .setting = {},
                 .procedure = "have checked that it stays the same, because volumes do not move with their pods"});
}

}  // namespace

void add_changes_of_stores(const Basis& base, const Basis& head, const GateRules& rules, Transitions& all) {
  const Stores *before = &base.stores, *after = &head.stores;
  if (base.stores_of_any_release && head.stores_of_any_release && (before->brokers.parts.empty() || after->brokers.parts.empty())) {
    before = &*base.stores_of_any_release;
    after = &*head.stores_of_any_release;
  }
  const bool shrinks = std::ranges::count(all, "fewer-brokers", &Transition::confirmation) > 0;
  const ComparedStore brokers{steps_of_brokers, "new-volumes", "Otherwise the brokers start without their data.",
                              shrinks ? FewerNames::are_expected : FewerNames::are_a_step};
  const ComparedStore storage{steps_of_storage, "new-storage",
                              "Otherwise the new secondary storage is empty, and the exported data stays in the old one."};
  add_first_difference(before->brokers, after->brokers, brokers, rules, all);
  add_first_difference(before->secondary, after->secondary, storage, rules, all);
  add_downgrade_of_storage(before->secondary.release, after->secondary.release, all);
  note_unknown_namespace(before->brokers, after->brokers, all);
}

}  // namespace nines::scenarios
