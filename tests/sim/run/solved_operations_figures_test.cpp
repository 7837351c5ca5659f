// Compares the solved procedures and disruption budgets with simulations. With NINES_OPERATIONS_LONG, 25 times as many years are simulated.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/exact/excess.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/solutions.hpp"
#include "sim/sampling/gaps.hpp"
#include "tests/sim/run/operated.hpp"

namespace nines::scenarios {
namespace solved_operations_figures_test {

using namespace operated;

struct Case {
  std::string name;
  operated::Design design;
  int years;
};
void PrintTo(const Case& one, std::ostream* out) { *out << one.name; }

std::vector<Case> cases() {
  const std::string disks = fault("disk", "node", "replace", 20, "12h"), crashes = fault("crash", "broker", "stop", 10, "{exponential: {mean: 3h}}");
  const std::string rare_disks = fault("disk", "node", "replace", 2, lognormal("2h")), long_disks = fault("disk", "node", "replace", 15, lognormal("8h"));
  const std::string drains = fault("drain", "node", "planned-stop", 26, "4h, arrival: regular");
  const std::string sites = fault("site", "region", "replace", 2, lognormal("10h"));
  const std::string regions = fault("region", "region", "stop", 2, lognormal("3h")) + fault("link", "region-pair", "cut", 4, lognormal("20min"));
  const std::string nodes = fault("node", "node", "stop", 4, lognormal("20min")),
                    repairs = fault("node", "node", "stop", 1, lognormal("1h") + ", repair: people");
  const std::string backup = "backup: {every: 1h}", slow = "backup: {every: 1h, download: 24h}", hours = ", coverage: 8x5";
  const std::string updates = "upgrades: {every: 14days, restart: {uniform: {low: 1h, high: 3h}}";
  const std::string shortages = "nodeReplacement: {shortageRate: 100/year, shortageDuration: {exponential: {mean: 3h}}}";
  return {
      {"SlowRestore", {1, 1, 1, 1, rare_disks + crashes, slow}, 400},
      {"FrequentRestore", {1, 3, 1, 3, disks, backup}, 40},
      {"RestoreOfLongFaults", {1, 3, 1, 3, long_disks, backup + hours}, 40},
      {"RestoreOfSomePartitions", {1, 3, 3, 1, rare_disks, backup + hours}, 100},
      {"RestoreOfTwoReplicas", {1, 2, 1, 2, long_disks, slow}, 30},
      {"StandbyInWorkingHours", {1, 3, 1, 3, sites, backup + hours + ", standby: {kind: warm}"}, 200},
      {"BudgetOfOne", {1, 3, 1, 3, drains + crashes, "maxUnavailable: 1"}, 300},
      {"BudgetOfTwo", {1, 3, 1, 3, fault("drain", "node", "planned-stop", 26, "4h") + crashes, "maxUnavailable: 2"}, 100},
      {"BudgetOfFiveReplicas", {1, 5, 1, 5, drains + crashes + fault("zone", "zone", "stop", 4, "3h"), "maxUnavailable: 1"}, 100},
      {"Failover", {2, 4, 1, 4, regions + nodes, "failover: {}"}, 60},
      {"FailoverInWorkingHours", {2, 4, 1, 4, regions + repairs, "failover: {}" + hours}, 100},
      {"FailoverOfFiveReplicas", {2, 5, 1, 5, regions + nodes, "failover: {}"}, 60},
      {"FailoverOfTwoReplicas", {2, 2, 1, 2, regions + nodes, "failover: {}"}, 40},
      {"RestoreBeforeTheFailover", {2, 5, 1, 5, fault("site", "region", "replace", 2, lognormal("15min")), slow + ", failover: {}"}, 100},
      {"LastReplicaOfARegion", {2, 3, 1, 3, sites + nodes, "lastReplica: {}" + hours}, 100},
      {"LastReplicaAfterTwoZones", {1, 3, 1, 3, fault("zone", "zone", "replace", 2, lognormal("36h")), "lastReplica: {decision: 8h}"}, 1000},
      {"LastReplicaOfSomePartitions", {1, 4, 4, 3, long_disks, backup + ", lastReplica: {decision: 2h}"}, 25},
      {"UpdatesThatWait", {1, 3, 1, 3, crashes, updates + "}"}, 300},
      {"UpdatesThatCheckAll", {1, 3, 1, 3, crashes + drains, updates + ", waitFor: caught-up}, maxUnavailable: 1"}, 150},
      {"UpdatesAndDrains", {1, 3, 1, 3, fault("drain", "node", "planned-stop", 26, "2h"), updates + "}, maxUnavailable: 1"}, 150},
      {"UpdatesByZone", {1, 6, 3, 3, nodes, updates + ", by: zone}"}, 60},
      {"UpdatesThatDoNotWait", {1, 4, 2, 3, nodes, "upgrades: {every: 7days, waitFor: pause, pause: 2min}"}, 20},
      {"UpdatesOfOneReplica", {1, 2, 2, 1, nodes, "upgrades: {every: 7days}"}, 20},
      {"ReplacedNodes", {1, 1, 1, 1, fault("node-replacement", "node", "stop", 20, "1s"), shortages}, 100},
      {"ReplacedNodesWithSpares", {1, 3, 1, 3, fault("node-replacement", "node", "stop", 50, "1s"), "nodeReplacement: {spareNodes: 1, attach: 5h}"}, 40},
      {"AllThree",
       {2, 4, 1, 4, sites + fault("both", "cluster", "replace", 1, "1h") + fault("drain", "node", "planned-stop", 12, "5min"), backup + ", failover: {}, maxUnavailable: 1"},
       60}};
}

// Shares of time without a quorum in one replication.
analysis::Excess without_quorum(const world::Record& record, std::uint32_t partitions) {
  world::Record losses;
  for (const world::QuorumLoss& loss : record.quorum_losses)
    losses.outages.push_back({.partition = loss.partition, .start = loss.start, .end = loss.end});
  analysis::Excess shares;
  shares.add(analysis::excess_of(losses, Instant{}, 0, partitions, {}), 1 / seconds(record.horizon));
  return shares;
}

// The mean and its standard error.
std::pair<double, double> mean_of(const std::vector<analysis::Excess>& years, double analysis::Excess::*what) {
  const auto n = static_cast<double>(years.size());
  double mean = 0, squares = 0;
  for (const analysis::Excess& one : years) mean += one.*what / n;
  for (const analysis::Excess& one : years) squares += std::pow(one.*what - mean, 2);
  return {mean, std::sqrt(squares / (n - 1) / n)};
}

class SolvedAgainstSimulated : public testing::TestWithParam<Case> {};

// Four standard errors of skewed sums: a false alarm in about one of a thousand comparisons. The seed is fixed.
TEST_P(SolvedAgainstSimulated, AgreeWithinTheMargin) {
  const world::Options world = world_of(GetParam().design);
  const auto model = analysis::model_of(world);
  ASSERT_TRUE(model) << model.error().front().what;
  const analysis::QuorumAnswer solved = analysis::QuorumSolver(*model, 0).solve(analysis::laws_of(*model));
  const auto plan = std::make_shared<const world::Plan>(world);
  analysis::Summary summary(world, {0.999});
  std::vector<analysis::Excess> years;
  const int count = GetParam().years * (std::getenv("NINES_OPERATIONS_LONG") == nullptr ? 1 : 25);
  while (std::ssize(years) < count) {
    const world::Record record = world::simulate(plan, 1, years.size());
    summary.add(record);
    years.push_back(without_quorum(record, static_cast<std::uint32_t>(solved.partitions.size())));
  }
  for (const auto& [lost, what] : {std::pair{solved.some, &analysis::Excess::some_s}, std::pair{solved.mean, &analysis::Excess::mean_s},
                                   std::pair{solved.every, &analysis::Excess::every_s}}) {
    const auto [mean, error] = mean_of(years, what);
    EXPECT_NEAR(mean, lost.fraction, lost.off + 4 * error);
  }
  const analysis::SelfCheck check = Solutions::of(world).value().check(summary, nullptr).front();
  EXPECT_TRUE(check.quorum.has_value());
  EXPECT_FALSE(check.flagged());
  const auto [mean, error] = mean_of(years, &analysis::Excess::some_s);
  const double minutes = seconds(year) / 60;
  std::printf("%s: solved %.1f ± %.1f, simulated %.1f ± %.1f min/year in %d years; %s\n", GetParam().name.c_str(), solved.some.fraction * minutes,
              solved.some.off * minutes, mean * minutes, 1.96 * error * minutes, count, check.quorum_over.c_str());
}

INSTANTIATE_TEST_SUITE_P(Operations, SolvedAgainstSimulated, testing::ValuesIn(cases()), [](const auto& one) { return one.param.name; });

// The elections of an update by zone overlap, which single stops do not show. Both intervals are stretched to about four standard errors.
TEST(SolvedOperations, ElectionsOfWholeUpdatesCostWhatIsSimulated) {
  const world::Options world = world_of({1, 6, 6, 3, fault("rare", "node", "pause", 1, "1ms"), "upgrades: {every: 30days, by: zone}"});
  const auto plan = std::make_shared<const world::Plan>(world);
  const analysis::GapSampler sampler(plan, 1);
  const analysis::GapSum::Mean solved = analysis::sum_of(analysis::live(sampler, 30), sampler.rates(), 1).front().some();
  std::vector<analysis::Excess> years(60);
  for (std::size_t r = 0; r < years.size(); ++r)
    years[r].add(analysis::excess_of(world::simulate(plan, 1, r), Instant{}, 0, 6, {}), 1 / seconds(year));
  const auto [mean, error] = mean_of(years, &analysis::Excess::some_s);
  EXPECT_NEAR(solved.value, mean, 4 * std::hypot(error, solved.error));
  EXPECT_LT(std::hypot(error, solved.error), 0.03 * mean);
}

TEST(SolvedOperations, TheSelfCheckNoticesARestoreThatIsSlowerThanSolved) {
  const auto with = [](const std::string& download) {
    return world_of({1, 1, 1, 1, fault("disk", "node", "replace", 4, "1h"), "backup: {every: 1h, download: " + download + "}"});
  };
  const auto plan = std::make_shared<const world::Plan>(with("12h"));
  analysis::Summary summary(plan->options, {0.999});
  for (std::uint64_t i = 0; i < 100; ++i) summary.add(world::simulate(plan, 1, i));
  EXPECT_FALSE(Solutions::of(with("12h")).value().check(summary, nullptr).front().flagged());
  EXPECT_TRUE(Solutions::of(with("6h")).value().check(summary, nullptr).front().flagged());
}

}  // namespace solved_operations_figures_test
}  // namespace nines::scenarios
