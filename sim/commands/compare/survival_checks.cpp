// The policy's check of the failures that a cluster survives.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/kafka/topic_checks.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/survived.hpp"

namespace nines::scenarios {
namespace {

struct Resilience {
  analysis::SurvivedFailures survives;
  double zone_chance = 0;  // Between 0 and 1 if the scheduler or the product places by chance.

  // People who fail over count less than a quorum that stays.
  int region_rank() const { return survives.region ? 2 : static_cast<int>(survives.region_by_failover); }
  std::string text() const {
    const std::string zone = zone_chance >= 1  ? (survives.zone_takes.empty() ? ", zone" : ", zone in part")
                             : zone_chance > 0 ? fmt::format(", zone {:.0f} %", 100 * zone_chance)
                                               : "";
    return analysis::number_of(survives.machines, "node", "nodes") + zone +
           (survives.region               ? ", region"
            : survives.region_by_failover ? ", failover"
                                          : "");
  }
};

Resilience resilience_of(const Side& side, const world::Options& world, std::size_t cluster) {
  Resilience all{survived_failures(world, cluster)};
  const analysis::Metric* chance = analysis::find(side.metrics, metric_prefix(world, cluster) + analysis::named::survives_zone);
  all.zone_chance = chance != nullptr && chance->value ? *chance->value : static_cast<double>(all.survives.zone);
  return all;
}

// What `before` survives and `after` does not: "every zone failure".
std::vector<std::string> no_longer_survived(const Resilience& before, const Resilience& after) {
  constexpr double least_change_of_chance = 0.05;
  const analysis::SurvivedFailures &was = before.survives, &is = after.survives;
  std::vector<std::string> lost;
  if (after.region_rank() < before.region_rank())
    lost.emplace_back(is.region_by_failover ? "the loss of a region without a manual failover" : "the loss of a region");
  if (before.zone_chance >= 1 && after.zone_chance < 1)
    lost.emplace_back("every zone failure");
  else if (after.zone_chance < before.zone_chance - least_change_of_chance)
    lost.emplace_back("the loss of a zone as reliably as before");
  if (is.machines < was.machines)
    lost.push_back(was.machines == 1 ? "the loss of a node" : fmt::format("the loss of {} nodes", was.machines));
  else if (was.has_upgrades && is.has_upgrades && was.upgrading && !is.upgrading)
    lost.emplace_back("an upgrade");
  if (was.zone && is.zone)
    for (const std::string& function : is.zone_takes)
      if (std::find(was.zone_takes.begin(), was.zone_takes.end(), function) == was.zone_takes.end())
        lost.push_back("the loss of a zone without stopping " + analysis::plain(analysis::function_called(function)));
  return lost;
}

Check survival_check(const Resilience& was, const Resilience& is, const std::string& of) {
  const std::vector<std::string> lost = no_longer_survived(was, is);
  const std::string cluster = of.empty() ? "the cluster" : of.substr(4), text = cluster + " survives the same failures as before";
  const std::string because = "it survives " + was.text() + " in BASE, and " + is.text() + " in HEAD";
  analysis::Gate::Row row{"Survives" + of, was.text(), is.text()};
  if (lost.empty()) {
    const bool is_better = was.text() != is.text() && !no_longer_survived(is, was).empty();
    if (is_better) row.remark = "better";
    Check check = passed_check(text, because, row, is_better ? Check::Finding::better : Check::Finding::same);
    check.survives_more = is_better;
    return check;
  }
  if (lost.size() > 1) row.note = fmt::format("No longer survived{}: {}.", of, fmt::join(lost, "; "));
  return failed_check(text, cluster + " no longer survives " + lost.front(), because, row);
}

}  // namespace

Checks function_checks(const Side& base, const Side& head) {
  Checks checks;
  for (const ClusterPair& pair : cluster_pairs(base, head)) {
    const std::vector<CapabilitySpec>& kept = head.scenario->clusters[pair.head].capabilities;
    std::vector<std::string> lost;
    for (const CapabilitySpec& function : base.scenario->clusters[pair.base].capabilities)
      if (std::none_of(kept.begin(), kept.end(), [&](const CapabilitySpec& one) { return one.name == function.name; }))
        lost.push_back(analysis::plain(analysis::function_called(function.name)));
    if (lost.empty()) continue;
    const std::string names = analysis::listed(lost), before = std::to_string(base.scenario->clusters[pair.base].capabilities.size());
    checks.push_back(failed_check("every function" + pair.of + " is kept", "users" + pair.of + " lose " + names, "HEAD lacks " + names,
                                  {"Functions" + pair.of, before, std::to_string(kept.size())}));
  }
  return checks;
}

Checks survival_checks(const Side& base, const Side& head) {
  if (base.scenario == nullptr || head.scenario == nullptr)
    return {{.gate = {.text = "the cluster survives the same failures as before",
                      .verdict = analysis::Verdict::undecided,
                      .because = "cannot be compared: a result has no scenario. Store it as an .h5 file",
                      .row = {"Survives", "-", "-"}}}};
  const world::Options before = to_world(*base.scenario), after = to_world(*head.scenario);
  Checks checks;
  for (const ClusterPair& pair : cluster_pairs(base, head)) {
    for (Check& check : topic_checks(base, head, pair)) checks.push_back(std::move(check));
    checks.push_back(survival_check(resilience_of(base, before, pair.base), resilience_of(head, after, pair.head), pair.of));
    if (!pair.of.empty()) checks.back().cluster = head.scenario->clusters[pair.head].name;
    if (auto check = in_sync_check(before.clusters[pair.base], after.clusters[pair.head], pair.of)) checks.push_back(std::move(*check));
  }
  return checks;
}

}  // namespace nines::scenarios
