// The percentiles of failovers that a solved sweep gives from few sampled runs, against raw simulated years.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::failover_times_figures_test {

// One group on two continents. A few of 100 elections split the vote, so the p99 is that of a second round.
Scenario far_apart(const std::string& profile) {
  const std::string text = fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: far}}\ncatalogs: {{faults: none, distances: aws}}\ntopology:\n"
      "  regions: [{{name: us-east-1, zones: [a]}}, {{name: us-west-2, zones: [a]}}, {{name: eu-west-1, zones: [a]}}]\n"
      "  nodePools: {{pool: {{zones: [us-east-1/*, us-west-2/*, eu-west-1/*], nodes: 3}}}}\n"
      "cluster: {{profile: {}, brokers: 3, replication: 3, load: none, raft: {{electionTimeout: 2s}}}}\n"
      "faults: {{node-loss: {{scope: node, effect: stop, rate: 20/year, duration: 5min}}}}\n",
      profile);
  return read_scenario(text, "far.yaml", embedded_catalogs()).value();
}

// From 20,000 failovers, which is 30 times as many as the solver samples.
double simulated_p99(const Scenario& scenario) {
  const auto plan = std::make_shared<const world::Plan>(to_world(scenario));
  std::vector<double> times;
  for (std::uint64_t number = 0; times.size() < 20'000; ++number)
    for (const world::Failover& failover : world::simulate(plan, testing_worlds::test_seed(), number).failovers)
      times.push_back(seconds(failover.duration));
  std::sort(times.begin(), times.end());
  return times[times.size() * 99 / 100];
}

// If 95 % of the intervals cover, more than 11 of 60 miss in 2 of 10,000 runs. More than half of them miss if the faults of a run share one election.
TEST(SampledFailovers, HaveAnIntervalThatCoversTheP99OfRandomTimeouts) {
  std::vector<std::string> profiles{"etcd-3.5"};
  if (testing_worlds::takes_whole_samples()) profiles.emplace_back("consul-1");
  for (const std::string& profile : profiles) {
    Scenario scenario = far_apart(profile);
    const double truth = simulated_p99(scenario);
    int missed = 0;
    for (std::uint64_t trial = 0; trial < 60; ++trial) {
      scenario.simulation.seed = 1000 * testing_worlds::test_seed() + trial;
      const analysis::Metric p99 = Evaluator().evaluate(scenario, {.effort = Request::Effort::ranking}).metric(0, "failover.p99").value();
      missed += truth < p99.low.value() || truth > p99.high.value() ? 1 : 0;
    }
    std::cout << profile << ": " << missed << " of 60 intervals miss " << truth << " s\n";
    EXPECT_LE(missed, 11) << profile;
  }
}

}  // namespace nines::scenarios::failover_times_figures_test
