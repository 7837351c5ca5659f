#include "sim/commands/compare/changes.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "models/cost/money.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios {
namespace {

bool is_of_the_file(const Explanation& explanation) { return explanation.place.line > 0 || !explanation.place.file.empty(); }

std::string source_of_machine(const Explanation& one) {
  const bool is_machine =
      one.path.starts_with("topology.nodePools.") && !one.path.ends_with(".disk.type") && (one.path.ends_with(".type") || one.path.ends_with(".cores"));
  const bool is_imported = one.place.line == 0 && !one.place.file.empty() && one.source != one.place.file;  // An option is its own source.
  return is_machine && is_imported ? one.source : "";
}

// Whether a setting belongs to the design, and not to its name, its expectations or its simulation.
bool is_of_the_design(const std::string& path) {
  for (const char* other : {"metadata.", "expect", "simulation.", "sweep", "incidents"})
    if (path.starts_with(other)) return false;
  return true;
}

constexpr const char *number_of_machines = "the number of machines", *number_of_brokers = "the number of brokers",
                     *number_of_partitions = "the number of partitions", *number_of_replicas = "the number of replicas";

// If only one of two scenarios has a section, the defaults of that section appear as differences. They apply to the other scenario too.
bool is_a_default_of_both(const ChangedSetting& changed) {
  const bool is_simple = changed.path.starts_with("operations.") && changed.path.find('.') == changed.path.rfind('.');
  return is_simple && changed.place.line <= 0 && (changed.base.empty() || changed.head.empty());
}

// The first prefix that matches decides. Settings with the same subject count as one difference.
std::string subject_of(const ChangedSetting& changed) {
  const std::string& path = changed.path;
  static constexpr std::pair<std::string_view, std::string_view> subjects[] = {
      {"catalogs.faults", "the failures"},
      {"faults", "the failures"},
      {"catalogs.prices", "the prices"},
      {"catalogs.distances", "the distances"},
      {"catalogs.files", "the catalogue files"},
      {"topology.distances", "the distances"},
      {"operations.backup", "backups"},
      {"costs.backups", "backups"},
      {"operations.failover", "failover between regions"},
      {"operations.coverage", "the on-call hours"},
      {"operations.rebalance", "rebalancing"},
      {"operations.platform", "the platform"},
      {"operations", "operations"},
      {"costs", "the costs"},
      {"management", "the management cluster"},
      {"topology.regions", "regions and zones"},
  };
  for (const auto& [prefix, subject] : subjects)
    if (path.starts_with(prefix)) return std::string(subject);
  const auto has = [&](std::string_view key) { return path.find(key) != std::string::npos; };
  if (path.starts_with("topology")) {
    const bool is_new_pool = changed.base.empty() || changed.head.empty();
    return has(".faults")                 ? "the failures"
           : is_new_pool || has(".nodes") ? number_of_machines
           : has(".zones")                ? "regions and zones"
                                          : "the machine type";
  }
  if (has(".topics.")) return "the topics";
  if (has(".profile") || has(".raft")) return has(".profile") ? "the product" : "the Raft settings";
  if (has(".components")) return "the components";
  if (has(".load")) return "the load";
  if (has(".replication")) return number_of_replicas;
  if (has(".partitions")) return number_of_partitions;
  if (has(".brokers")) return number_of_brokers;
  if (has(".spread") || has(".placement")) return "the placement of replicas";
  if (has(".nodePool")) return number_of_machines;
  return "other settings of the cluster";
}

std::string or_nothing(const std::string& text) { return text.empty() ? "(nothing)" : text; }

std::string where(const ChangedSetting& changed) {
  if (changed.place.line <= 0) return changed.source;
  return changed.place.file + ':' + std::to_string(changed.place.line);
}

using Items = std::vector<const cost::Item*>;

// Pairs the items of both bills that mean the same thing: first those with equal texts, then those with the same purpose and unit, then those with the
// same purpose.
std::vector<std::pair<const cost::Item*, const cost::Item*>> paired_items(const cost::Bill& base, const cost::Bill& head) {
  std::vector<std::pair<const cost::Item*, const cost::Item*>> pairs;
  Items left, right;
  for (const cost::Item& item : base.items) left.push_back(&item);
  for (const cost::Item& item : head.items) right.push_back(&item);
  const auto match = [&](auto are_alike) {
    for (const cost::Item*& mine : left) {
      if (mine == nullptr) continue;
      const auto other = std::find_if(right.begin(), right.end(), [&](const cost::Item* item) {
        return item != nullptr && item->category == mine->category && are_alike(*item, *mine);
      });
      if (other == right.end()) continue;
      pairs.emplace_back(mine, *other);
      mine = *other = nullptr;
    }
  };
  const auto same_purpose = [](const cost::Item& a, const cost::Item& b) { return !a.purpose.empty() && a.purpose == b.purpose; };
  match([](const cost::Item& a, const cost::Item& b) { return a.what == b.what; });
  match([&](const cost::Item& a, const cost::Item& b) { return same_purpose(a, b) && a.unit == b.unit; });
  match(same_purpose);
  for (const cost::Item* item : left)
    if (item != nullptr) pairs.emplace_back(item, nullptr);
  for (const cost::Item* item : right)
    if (item != nullptr) pairs.emplace_back(nullptr, item);
  return pairs;
}

analysis::Cell money(std::int64_t micros) { return {cost::rounded(micros, 2), cost::value_of(micros)}; }
analysis::Cell change(std::int64_t micros) { return {(micros > 0 ? "+" : "") + cost::rounded(micros, 2), cost::value_of(micros)}; }

}  // namespace

std::vector<ChangedSetting> changed_settings(const Scenario& base, const Scenario& head) {
  std::map<std::string_view, const Explanation*> before, after;
  for (const Explanation& one : base.explanations) before.emplace(one.path, &one);
  for (const Explanation& one : head.explanations) after.emplace(one.path, &one);
  std::vector<ChangedSetting> written, defaults;
  for (const Explanation& one : head.explanations) {
    const auto found = before.find(one.path);
    const Explanation* old = found == before.end() ? nullptr : found->second;
    if (!is_of_the_design(one.path) || after.at(one.path) != &one || (old != nullptr && old->value == one.value)) continue;
    (is_of_the_file(one) || (old != nullptr && is_of_the_file(*old)) ? written : defaults)
        .push_back({one.path, old != nullptr ? old->value : "", one.value, one.place, source_of_machine(one)});
  }
  for (const Explanation& one : base.explanations) {
    if (!is_of_the_design(one.path) || after.contains(one.path) || before.at(one.path) != &one) continue;
    (is_of_the_file(one) ? written : defaults).push_back({one.path, one.value, "", Place{}});
  }
  return written.empty() ? defaults : written;
}

std::vector<std::string> subjects_of(const std::vector<ChangedSetting>& changed) {
  std::vector<std::string> subjects;
  for (const ChangedSetting& one : changed) {
    if (is_a_default_of_both(one)) continue;
    std::string subject = subject_of(one);
    if (std::find(subjects.begin(), subjects.end(), subject) == subjects.end()) subjects.push_back(std::move(subject));
  }
  const auto first_of = [&](const char* subject) {
    return std::find_if(changed.begin(), changed.end(), [&](const ChangedSetting& one) { return subject_of(one) == subject; });
  };
  const auto brokers = first_of(number_of_brokers), replicas = first_of(number_of_replicas);
  if (brokers == changed.end()) return subjects;
  // Machines and partitions grow with the brokers, and so do the replicas if every broker holds one. That is one change.
  std::erase(subjects, number_of_machines);
  if (replicas != changed.end() && replicas->base == brokers->base && replicas->head == brokers->head) std::erase(subjects, number_of_replicas);
  if (std::erase(subjects, number_of_partitions) > 0)
    std::replace(subjects.begin(), subjects.end(), std::string(number_of_brokers), std::string("the cluster size"));
  return subjects;
}

std::string line_of(const ChangedSetting& changed) {
  const std::string at = where(changed);
  // An import leaves out a request that equals the default, although the user's file may have it.
  const bool is_request = changed.path.starts_with("cluster.resources.requests.");
  const auto shown = [&](const std::string& value) { return value.empty() && is_request ? "(default)" : or_nothing(value); };
  return changed.path + ": " + shown(changed.base) + " -> " + shown(changed.head) + (at.empty() ? "" : " (" + at + ")");
}

analysis::Table sheet_of(const std::vector<ChangedSetting>& changed) {
  analysis::Table sheet{.key = "changed_settings",
                        .title = "What was changed",
                        .method = "",
                        .columns = {{"setting", "setting", ""}, {"base", "base", ""}, {"head", "head", ""}, {"where", "where", ""}},
                        .rows = {},
                        .shown = 30,
                        .notes = {}};
  for (const ChangedSetting& one : changed) sheet.rows.push_back({{one.path}, {or_nothing(one.base)}, {or_nothing(one.head)}, {where(one)}});
  if (changed.empty()) sheet.notes.push_back("No setting of the design differs.");
  return sheet;
}

std::optional<analysis::Table> bill_difference(const Scenario& base, const Scenario& head) {
  if (base.prices == nullptr || head.prices == nullptr) return std::nullopt;
  const auto before = bill_of(base), after = bill_of(head);
  if (!before || !after || before->bill.currency != after->bill.currency) return std::nullopt;
  const std::string unit = before->bill.currency + "/month";
  analysis::Table sheet{
      .key = "bill_difference",
      .title = "Monthly bill, in " + before->bill.currency,
      .method = "exact arithmetic; items that cost the same are left out",
      .columns = {{"category", "category", ""}, {"what", "what", ""}, {"base", "base", unit}, {"head", "head", unit}, {"difference", "difference", unit}},
      .rows = {},
      .shown = 1000,
      .notes = {}};
  std::int64_t total_before = 0, total_after = 0;
  for (const cost::Category category : cost::categories) {
    for (const auto& [mine, other] : paired_items(before->bill, after->bill)) {
      const cost::Item& item = other != nullptr ? *other : *mine;
      if (item.category != category) continue;
      const std::int64_t was = mine != nullptr ? mine->amount.micros : 0, is = other != nullptr ? other->amount.micros : 0;
      total_before += was;
      total_after += is;
      if (was == is) continue;
      const std::string what = mine != nullptr && other != nullptr && mine->what != other->what ? mine->what + " -> " + other->what : item.what;
      sheet.rows.push_back(
          {{cost::name(category)}, {what}, mine != nullptr ? money(was) : analysis::Cell{"-", {}}, other != nullptr ? money(is) : analysis::Cell{"-", {}}, change(is - was)});
    }
  }
  sheet.rows.push_back({{"total"}, {""}, money(total_before), money(total_after), change(total_after - total_before)});
  for (const auto& [side, priced] : {std::pair("base", &*before), std::pair("head", &*after)}) {
    if (!priced->missing.empty())
      sheet.notes.push_back(std::string("The bill of ") + side + " is a lower bound: " + no_price_for(priced->bill.gaps) + ".");
    if (priced->approximate) sheet.notes.push_back(std::string("The bill of ") + side + " is approximate: some prices come from the nearest region.");
  }
  return sheet;
}

}  // namespace nines::scenarios
