#include "sim/commands/compare/steps.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/release.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/kafka/topic_checks.hpp"
#include "sim/commands/compare/transition.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace {

// Kubernetes and the other platforms remove the brokers with the highest numbers.
std::string harm_of_removal(const Scenario& base, std::size_t cluster, int left) {
  const world::Options world = to_world(base);
  const Cluster& was = base.clusters[cluster];
  std::uint32_t first = 0;
  for (std::size_t c = 0; c < cluster; ++c) first += static_cast<std::uint32_t>(base.clusters[c].brokers);
  std::vector<std::uint32_t> gone;
  for (int broker = left; broker < was.brokers; ++broker) gone.push_back(first + static_cast<std::uint32_t>(broker));
  const auto without_quorum = world::Consequences(world, cluster).without(gone).no_quorum;
  if (without_quorum == 0) return "Otherwise the removed replicas are not replaced.";
  if (was.partitions == 1) return "Otherwise the cluster has no quorum.";
  return fmt::format("Otherwise {} of {} {}s have no quorum.", without_quorum, was.partitions, product_of(was).words.partition);
}

void add_changes_of_size(const Scenario& base, std::size_t index, const Cluster& is, Transitions& all) {
  const Cluster& was = base.clusters[index];
  const Product& product = product_of(was);
  const StepProcedures& steps = product.steps;
  const auto add = [&](const char* confirmation, std::string label, int Cluster::*number, const char* key, const std::optional<std::string>& how) {
    all.push_back({confirmation, std::move(label), std::to_string(was.*number), std::to_string(is.*number), is.path + '.' + key, how});
  };
  const std::string brokers = product.words.broker + 's', partitions = product.words.partition + 's';
  if (is.brokers < was.brokers) {
    add("fewer-brokers", "Fewer " + brokers, &Cluster::brokers, "brokers", steps.fewer_brokers);
    all.back().harm = harm_of_removal(base, index, is.brokers);
  }
  if (is.partitions < was.partitions) add("fewer-partitions", "Fewer " + partitions, &Cluster::partitions, "partitions", steps.fewer_partitions);
  // The replicas of a single group go with its members, in one procedure.
  const bool follows_members = product.is_one_group && is.replication - was.replication == is.brokers - was.brokers;
  if (is.replication != was.replication && !(follows_members && is.brokers < was.brokers))
    add("replication", "New replication factor", &Cluster::replication, "replication", steps.replication);
  if (is.controllers != was.controllers && std::min(is.controllers, was.controllers) > 0)
    add("replication", "New controller count", &Cluster::controllers, "controllers.count", std::nullopt);
  if (is.brokers > was.brokers && !follows_members && steps.more_brokers)
    add("", "More " + brokers, &Cluster::brokers, "brokers", steps.more_brokers);
  if (is.partitions > was.partitions && steps.more_partitions)
    add("", "More " + partitions, &Cluster::partitions, "partitions", product_of(is).steps.more_partitions);
}

// A product that creates its groups at run time has an assumed replication, which follows the number of members. Existing groups keep theirs.
void excuse_assumed_replication(const Side& base, const Side& head, const ClusterPair& pair, Transitions& of_size) {
  const auto is_assumed = [](const Side& side, std::size_t cluster) {
    const Basis* basis = imported_basis(side);
    return basis != nullptr && basis->is_replication_assumed && side.scenario->place_of(side.scenario->clusters[cluster].path + ".replication").line == 0;
  };
  if (!is_assumed(base, pair.base) || !is_assumed(head, pair.head)) return;
  const auto step = std::ranges::find(of_size, "replication", &Transition::confirmation);
  if (step == of_size.end()) return;
  if (head.scenario->clusters[pair.head].replication > base.scenario->clusters[pair.base].replication)
    step->confirmation.clear();
  else
    of_size.erase(step);
}

// The product's procedure is of no use if the operator that runs it cannot make the change.
void apply_limits_of_operator(const Side& head, int added_brokers, Transitions& of_size) {
  const Basis* basis = imported_basis(head);
  if (basis == nullptr || added_brokers == 0) return;
  const std::string& refusal = added_brokers < 0 ? basis->cannot_shrink : basis->cannot_grow;
  for (Transition& step : of_size) {
    if (refusal.empty() || step.confirmation != (added_brokers < 0 ? "fewer-brokers" : "replication")) continue;
    step.procedure = refusal;
    step.is_refused = true;
  }
}

// An import may only assume its profile, so there the files count. If they name no release, a profile that the user gives does.
std::string release_of(const Side& side, const Cluster& cluster) {
  const Basis* basis = imported_basis(side);
  if (basis == nullptr) return product_of(cluster).release;
  const Place profile = side.scenario->place_of(cluster.path + ".profile");
  const bool is_given = std::none_of(basis->files.begin(), basis->files.end(), [&](const SourceFile& file) { return file.name == profile.file; });
  return basis->release.empty() && is_given ? product_of(cluster).release : basis->release;
}

// Without the rest of an image's tag.
std::string release_said(std::string_view tag) { return fmt::format("{}{}", fmt::join(numbers_of_release(tag), "."), pre_release_of(tag)); }

bool is_direct_upgrade(const StepProcedures& steps, const std::vector<int>& before, const std::vector<int>& after) {
  if (after[0] == before[0] && after[1] - before[1] <= steps.most_releases) return true;
  return std::ranges::any_of(steps.direct_upgrades, [&](const auto& upgrade) {
    return numbers_of_release(upgrade.first) == std::vector{before[0], before[1]} && numbers_of_release(upgrade.second) == std::vector{after[0], after[1]};
  });
}

void add_change_of_release(const Side& base, const Side& head, const ClusterPair& pair, Transitions& all) {
  const Cluster &was = base.scenario->clusters[pair.base], &is = head.scenario->clusters[pair.head];
  const std::string from = release_said(release_of(base, was)), to = release_said(release_of(head, is));
  const std::vector<int> before = numbers_of_release(from), after = numbers_of_release(to);
  if (before.size() < 2 || from == to) return;
  const StepProcedures& steps = product_of(was).steps;
  const auto add = [&](const char* confirmation, const char* label, const std::optional<std::string>& how) {
    all.push_back({confirmation, label, from, to, is.path + ".profile", how});
    if (const Basis* basis = imported_basis(head)) all.back().place = basis->release_place;
  };
  if (after.size() < 2) {
    if (const Basis* files = imported_basis(head); files == nullptr || !files->has_values) return;  // A result stores no release.
    add("downgrade", "Unknown release", "the files no longer name the brokers' release, so check that the brokers can move to the new one");
    all.back().is = "not named";
    all.back().is_uncertain = true;
    return;
  }
  const std::pair minor_before(before[0], before[1]), minor_after(after[0], after[1]);
  if (minor_after < minor_before)
    add("downgrade", "Downgrade", steps.downgrade);
  else if (minor_after == minor_before && before.size() == after.size() && after < before)
    add("downgrade", "Downgrade", steps.patch_downgrade.value_or(""));
  else if (!is_direct_upgrade(steps, before, after))
    add("skipped-release", after[0] > before[0] ? "Major upgrade" : "Skipped release", steps.skipped_release);
  else if (minor_after > minor_before && before.size() > 2 && before < numbers_of_release(steps.upgrades_from))
    add("skipped-release", "Skipped patch", "upgrade to " + steps.upgrades_from + " or a later patch first");
  if (!pre_release_of(from).empty() || !pre_release_of(to).empty()) add("pre-release", "Pre-release", steps.pre_release.value_or(""));
}

const Stores& stores_of(const Basis& files) { return files.stores_of_any_release ? *files.stores_of_any_release : files.stores; }

// Claims of a class that keeps its volumes on the nodes count too.
bool has_claims(const Basis* files) { return files != nullptr && stores_of(*files).brokers.parts.contains(StorePart::storage_class); }

// A volume stays in its zone. Only zones that both sides name count, and fewer brokers may need fewer zones.
void add_change_of_zones(const Scenario& base, const Scenario& head, Transitions& all) {
  const auto named_zones = [](const Scenario& scenario) {
    std::vector<std::string> zones;
    for (const auto& region : scenario.topology.regions)
      if (scenario.place_of("topology.regions." + region.name + ".zones").line > 0)
        for (const auto& zone : region.zones) zones.push_back(zone.name);
    return zones;
  };
  const std::vector<std::string> before = named_zones(base), after = named_zones(head);
  const auto lost = std::ranges::find_if(before, [&](const std::string& zone) { return std::ranges::count(after, zone) == 0; });
  if (after.empty() || lost == before.end() || std::ranges::count(all, "fewer-brokers", &Transition::confirmation) > 0) return;
  all.push_back({"new-volumes", "Volumes in another zone", "", "", "topology.regions." + head.topology.regions.front().name + ".zones",
                 "move the data first; see the product's manual", fmt::format("Otherwise no pod can reach the volumes in {}.", analysis::plain(*lost))});
}

// A volume cannot shrink: Kubernetes, "Expanding Persistent Volumes Claims". Only the brokers and the secondary storage keep data on theirs.
void add_smaller_volumes(const Side& old_side, const Scenario& head, const ClusterPair& pair, Transitions& all) {
  const Scenario& base = *old_side.scenario;
  const Cluster& cluster = head.clusters[pair.head];
  const std::vector<std::string>& was_on = base.clusters[pair.base].pools;
  std::vector<std::string> pools = cluster.pools;
  for (const Component& component : cluster.components)
    if (component.spec.name == "secondaryStorage") pools.push_back(component.node_pool);
  const std::vector<std::string> without_volumes = has_claims(imported_basis(old_side)) ? std::vector<std::string>() : pools_with_ephemeral_disks(base);
  for (const NodePool& is : head.topology.pools) {
    if (std::find(pools.begin(), pools.end(), is.name) == pools.end()) continue;
    for (const NodePool& was : base.topology.pools) {
      if (std::find(without_volumes.begin(), without_volumes.end(), was.name) != without_volumes.end()) continue;
      const bool are_only_ones = was_on == std::vector{was.name} && cluster.pools == std::vector{is.name};
      if ((was.name != is.name && !are_only_ones) || is.disk.size_bytes >= was.disk.size_bytes) continue;
      const auto size = [](const NodePool& pool) { return analysis::size_said(static_cast<double>(pool.disk.size_bytes)); };
      all.push_back({"smaller-volume", "Smaller volume", size(was), size(is), "topology.nodePools." + is.name + ".disk.size",
                     "replace the volumes of '" + analysis::plain(is.name) + "' one at a time, since a volume cannot shrink"});
    }
  }
  const auto &before = base.costs.secondary_storage, &after = head.costs.secondary_storage;
  if (pair.head == 0 && before && after && after->disk_bytes < before->disk_bytes)
    all.push_back({"smaller-volume", "Smaller volume of the storage", analysis::size_said(static_cast<double>(before->disk_bytes)),
                   analysis::size_said(static_cast<double>(after->disk_bytes)), "costs.secondaryStorage.disk.size",
                   "replace the volumes of the secondary storage one at a time, since a volume cannot shrink"});
}

// Kubernetes refuses any change of a claim template, also a larger size.
void note_larger_claims(const Scenario& base, const Scenario& head, const Basis& files, Transitions& all) {
  const Stores& stores = stores_of(files);
  const auto note = [&](const StoreIdentity& store, const char* label, std::int64_t was, std::int64_t is, const std::string& setting) {
    if (is <= was || store.fixed_fields.empty() || !store.parts.contains(StorePart::storage_class)) return;
    all.push_back({"", label, analysis::size_said(static_cast<double>(was)), analysis::size_said(static_cast<double>(is)), setting,
                   fmt::format("expand the existing claims, {}", recreate_stateful_set)});
  };
  const NodePool &was = base.topology.pools.front(), &is = head.topology.pools.front();
  note(stores.brokers, "Larger volume", was.disk.size_bytes, is.disk.size_bytes, "topology.nodePools." + is.name + ".disk.size");
  if (const auto& before = base.costs.secondary_storage, &after = head.costs.secondary_storage; before && after)
    note(stores.secondary, "Larger volume of the storage", before->disk_bytes, after->disk_bytes, "costs.secondaryStorage.disk.size");
}

// Without a tag, the brokers have the image of their chart. Its patch is not known, so the versions of the charts are compared.
void add_change_of_chart(const Basis& base, const Basis& head, const StepProcedures& steps, Transitions& all) {
  const std::vector<int> before = numbers_of_release(base.release), after = numbers_of_release(head.release);
  if (!base.stores_of_any_release || !head.stores_of_any_release || before.size() < 2 || after.size() < 2) return;
  const auto version_of = [](const Basis& basis) { return release_said(numbers_of_release(basis.release).size() == 2 ? basis.chart_version : ""); };
  const std::string from = version_of(base), to = version_of(head);
  const auto add = [&](const char* confirmation, const char* label, const std::optional<std::string>& how) {
    all.push_back(
        {confirmation, label, from.empty() ? release_said(base.release) : "chart " + from, to.empty() ? release_said(head.release) : "chart " + to, {}, how.value_or("")});
    all.back().place = head.release_place;
  };
  if (from != to && (!pre_release_of(from).empty() || !pre_release_of(to).empty())) add("pre-release", "Pre-release of the chart", steps.pre_release);
  if (before[1] != after[1]) return;
  if (before.size() != after.size()) {
    add("downgrade", "Possible downgrade", "only one revision specifies the brokers' patch version, so check that this is not a downgrade");
    all.back().is_uncertain = true;
  } else if (numbers_of_release(to).size() == 3 && numbers_of_release(to) < numbers_of_release(from)) {
    add("downgrade", "Downgrade", steps.patch_downgrade);
  }
}

Transitions transitions_of(const Side& base, const Side& head, const ClusterPair& pair, const GateRules& rules) {
  const Cluster &was = base.scenario->clusters[pair.base], &is = head.scenario->clusters[pair.head];
  const std::string &before = product_of(was).words.name, &after = product_of(is).words.name;
  if (before != after && !before.empty() && !after.empty())
    return {
        {"another-product", "Another product", before, after, is.path + ".profile", "install a second cluster, and move the data and the clients"}};
  Transitions all;
  add_changes_of_size(*base.scenario, pair.base, is, all);
  excuse_assumed_replication(base, head, pair, all);
  apply_limits_of_operator(head, is.brokers - was.brokers, all);
  put_steps_of_topics(base, head, pair, all);
  add_change_of_release(base, head, pair, all);
  add_smaller_volumes(base, *head.scenario, pair, all);
  if (const Basis* old_files = imported_basis(base), *new_files = imported_basis(head); old_files != nullptr && new_files != nullptr) {
    add_change_of_chart(*old_files, *new_files, product_of(was).steps, all);
    note_larger_claims(*base.scenario, *head.scenario, *old_files, all);
    add_changes_of_stores(*old_files, *new_files, rules, all);
    if (has_claims(old_files) && base.scenario->topology.pools.front().disk.type != "nfs") add_change_of_zones(*base.scenario, *head.scenario, all);
  }
  std::erase_if(all, [](const Transition& step) { return step.procedure && step.procedure->empty(); });
  return all;
}

Check check_of_step(const Transition& step, const std::string& of, const GateRules& rules) {
  constexpr std::size_t widest_cell = 20;
  std::string name = step.label + of;
  const std::string procedure = step.procedure.value_or("see the product's manual");
  const std::string text = "the cluster is prepared for this step: " + name,
                    where = step.setting.empty() && step.place.line > 0 ? fmt::format(" ({}:{})", step.place.file, step.place.line) : "";
  const bool is_shown = !step.was.empty() && !step.is.empty(), fits = is_shown && std::max(step.was.size(), step.is.size()) <= widest_cell;
  const std::string change = is_shown ? fmt::format("from {} to {}", step.was, step.is) : "changed";
  analysis::Gate::Row row{name, fits ? step.was : "-", fits ? step.is : "changed"};
  if (step.confirmation.empty()) {
    row.note = fmt::format("{}{}: the figures apply once you {}.", name, where, procedure);
    return passed_check(text, row.note, row, Check::Finding::allowed);
  }
  if (is_confirmed(rules, step.confirmation)) {
    row.remark = "confirmed";
    Check check = passed_check(text, change + ", confirmed by --confirm " + step.confirmation, row, Check::Finding::allowed);
    check.is_confirmed = true;
    return check;
  }
  std::string advice = procedure + '.';
  if (!step.is_refused) advice += fmt::format(" {}{}When that is done, add --confirm {}", step.harm, step.harm.empty() ? "" : " ", step.confirmation);
  if (step.is_uncertain) return {.gate = {.text = text, .verdict = analysis::Verdict::undecided, .because = advice + where, .row = row}};
  row.note = name + where + ": " + advice;
  name = analysis::uncapitalized(name);
  const char* problem = step.is_refused ? "the operator does not support" : "a running cluster needs a procedure for";
  return failed_check(text, fmt::format("{} this step: {}{}", problem, name, is_shown ? ", " + change : ""), advice, row);
}

}  // namespace

const Basis* imported_basis(const Side& side) { return side.source != nullptr ? side.source->inputs().basis.get() : nullptr; }

bool is_confirmed(const GateRules& rules, const std::string& word) {
  return std::find(rules.confirmed.begin(), rules.confirmed.end(), word) != rules.confirmed.end();
}

void ask_for_confirmation(const GateRules& rules, const std::string& word, Check& check) {
  analysis::Gate& gate = check.gate;
  if (check.finding != Check::Finding::worse) return;
  if (!is_confirmed(rules, word)) {
    gate.row.note +=
        (gate.row.note.empty() ? "To accept the failure of the '" + gate.row.label + "' check" : " To accept this change") + ", add --confirm " + word;
    return;
  }
  check.finding = Check::Finding::allowed;
  gate.verdict = analysis::Verdict::passed;
  gate.summary.clear();
  gate.row.remark = "confirmed";
  check.is_confirmed = true;
}

Checks budget_checks(const Side& base, const Side& head) {
  const Basis *before = imported_basis(base), *after = imported_basis(head);
  Checks checks;
  if (before == nullptr || after == nullptr) return checks;
  if (before->has_budget == true && after->has_budget == false)
    checks.push_back(failed_check("the brokers keep their disruption budget", "the brokers lose their disruption budget",
                                  "without it, draining several nodes can break a quorum", {"Disruption budget", "yes", "no"}));
  if (before->has_own_nodes == true && after->has_own_nodes == false)
    checks.push_back(failed_check("the brokers keep their anti-affinity", "two brokers can now run on the same node",
                                  "the loss of that node can break a quorum", {"One broker per node", "required", "not required"}));
  return checks;
}

Checks step_checks(const Side& base, const Side& head, const GateRules& rules) {
  Checks checks;
  if (!rules.is_in_place) return checks;
  for (const ClusterPair& pair : cluster_pairs(base, head))
    for (const Transition& step : transitions_of(base, head, pair, rules)) {
      Check& check = checks.emplace_back(check_of_step(step, pair.of, rules));
      check.setting = step.setting;
      check.is_step = true;
      const Place place = step.place.line > 0 ? step.place : head.scenario->place_of(step.setting);
      if (place.line > 0) check.gate.place = place;
    }
  return checks;
}

}  // namespace nines::scenarios
