// Clusters whose elections the solver samples in a cheaper way, against raw simulated time.
#include <cmath>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/run/evaluation.hpp"
#include "tests/sim/run/large_clusters.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios::large_clusters::costly_gaps_figures_test {

Scenario three_nodes(const std::string& cluster, const std::string& faults) {
  const std::string text =
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: three}\ncatalogs: {faults: none}\ntopology:\n"
      "  regions: [{name: us-east-1, zones: [a, b, c]}]\n  nodePools: {main: {zones: us-east-1/*, nodes: 3}}\n"
      "cluster: {brokers: 3, replication: 3, state: 1MiB, " +
      cluster + "}\nfaults:\n" + faults;
  return read_scenario(text, "three.yaml", embedded_catalogs(), {}).value();
}

// Four standard errors of 24 runs are a false alarm in about one of 1,800 comparisons.
void expect_gaps_of_raw_runs(const Scenario& scenario, Duration horizon, double tolerance) {
  world::Options options = to_world(scenario);
  options.horizon = horizon;
  const auto plan = std::make_shared<const world::Plan>(options);
  const auto partitions = static_cast<std::uint32_t>(plan->groups.size());
  std::vector<Excess> runs(24);
  for (std::size_t r = 0; r < runs.size(); ++r)
    runs[r].add(analysis::excess_of(world::simulate(plan, 1, r), Instant{}, 0, partitions), 1 / seconds(horizon));
  const GapSum::Mean raw = mean_of(runs, &Excess::some_s), solved = sampled(GapSampler(plan, 1), 100).some();
  const double margin = 4 * std::hypot(raw.error, solved.error);
  EXPECT_NEAR(solved.value, raw.value, margin);
  EXPECT_LT(margin, tolerance * raw.value) << "the comparison says too little";
}

TEST(CostlyGaps, OfGroupsThatQuiesceBetweenWritesAreThoseOfRawRuns) {
  const std::string faults = fault("crash", "node", "stop", 1500, "1min");
  for (const char* cluster : {"profile: cockroachdb, partitions: 6, load: {appends: 1/s}", "profile: tikv, partitions: 6, load: {appends: 0.2/s}"}) {
    SCOPED_TRACE(cluster);
    expect_gaps_of_raw_runs(three_nodes(cluster, faults), 24h, 0.35);
  }
}

TEST(CostlyGaps, OfSuchGroupsAreSolvedAndAShortSimulationSaysSo) {
  const Scenario scenario = three_nodes("profile: cockroachdb, partitions: 6, load: {appends: 1/s}", fault("crash", "node", "stop", 4, "1min"));
  const Evaluation solved = Evaluator().evaluate(scenario, {.method = Request::Method::automatic});
  EXPECT_EQ(solved.method(), Request::Method::exact);
  EXPECT_TRUE(solved.report().alarms.empty());
  Scenario for_an_hour = scenario;
  for_an_hour.simulation.years = 1.0 / 8766;
  for_an_hour.simulation.years_given = true;
  const Evaluation simulated = Evaluator().evaluate(for_an_hour, {.method = Request::Method::simulate, .replications = 2});
  ASSERT_EQ(simulated.report().alarms.size(), 1U);
  EXPECT_EQ(simulated.report().alarms.front().kind, analysis::Alarm::Kind::unsolved);
}

TEST(CostlyGaps, OfLostPacketsThatKeepUnseatingALeaderAreThoseOfRawRuns) {
  const Scenario scenario = three_nodes("profile: raft-paper, partitions: 1, load: none", fault("gray", "node", "lossy", 4, lognormal("2min") + ", loss: 5%"));
  expect_gaps_of_raw_runs(scenario, year, 0.9);
}

}  // namespace nines::scenarios::large_clusters::costly_gaps_figures_test
