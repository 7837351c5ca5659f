// The calculated recovery from a destroyed region, against raw simulated years. The state is so large that its transfer is a good part of the time.
#include "analysis/why/recovery.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <memory>
#include <numeric>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/stats/replication.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::recovery_figures_test {

// The whole sample has 240 comparisons. With this many standard errors, it raises a false alarm in about 1 of 500 runs.
constexpr double errors = 4.5;

// The region is back after 20 minutes, empty. In three of four clusters people may fail over, and they need about as long.
std::string drawn_cluster(std::uint64_t number) {
  fuzz::Dice dice(number, 0);
  const double round_trip_ms = dice.magnitude(2.0, 100.0);
  const int partitions = dice.between(1, 4), state_mb = dice.between(500, 4000), decision_min = dice.between(10, 25);
  const std::string failover = fmt::format(
      "failover: {{detection: 1min, decision: {{lognormal: {{median: {}min, sigma: 0.6}}}}, reroute: 10s, removal: 10s, redeploy: 1min, restore: "
      "1min}}",
      decision_min);
  return fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: two}}\ncatalogs: {{faults: none}}\ntopology:\n"
      "  regions: [{{name: east, zones: [a, b]}}, {{name: west, zones: [a, b]}}]\n"
      "  distances: [{{between: [east, west], rtt: {{p50: {:.1f}ms}}}}]\n"
      "  nodePools: {{nodes: {{zones: [east/*, west/*], nodes: 4}}}}\n"
      "cluster: {{profile: camunda-8.9, brokers: 4, partitions: {}, replication: 4, state: {}MB, load: {{processInstances: 2/s}}}}\n"
      "operations: {{{}}}\nfaults: {{wipe: {{scope: region, effect: replace, rate: 0.5/year, duration: 20min}}}}\n",
      round_trip_ms, partitions, state_mb, number % 4 == 0 ? "" : failover);
}

struct Simulated {
  std::vector<double> outages_s, failbacks_s;
};

// About 100 faults. One in 10,000 overlaps another or the end of its year, which hardly moves a mean or the 95th percentile.
Simulated simulate_years(const world::Options& options) {
  const auto plan = std::make_shared<const world::Plan>(options);
  analysis::Reducer reducer(options);
  Simulated seen;
  for (std::uint64_t number = 0; number < 100; ++number) {
    const world::Record record = world::simulate(plan, testing_worlds::test_seed(), number);
    for (const analysis::Episode& outage : reducer.reduce(record).front().down) seen.outages_s.push_back(seconds(outage.length));
    for (const world::Procedure& steps : record.procedures)
      if (steps.forced != never && steps.whole != never) seen.failbacks_s.push_back(seconds(steps.whole - steps.returned));
  }
  return seen;
}

void expect_mean_within(const analysis::TimeRange& limits, const std::vector<double>& times) {
  const auto count = static_cast<double>(times.size());
  const double mean = std::accumulate(times.begin(), times.end(), 0.0) / count;
  const double variance = std::max(0.0, std::inner_product(times.begin(), times.end(), times.begin(), 0.0) / count - mean * mean);
  const double margin = errors * std::sqrt(variance / (count - 1));
  EXPECT_GE(mean + margin, limits.low) << "calculated: " << limits.value;
  EXPECT_LE(mean - margin, limits.high) << "calculated: " << limits.value;
}

void expect_p95_within(const analysis::TimeRange& limits, std::vector<double> times) {
  std::sort(times.begin(), times.end());
  const auto count = static_cast<double>(times.size());
  const double off = errors * std::sqrt(0.95 * 0.05 / count);
  EXPECT_GE(times.back(), limits.low) << "calculated: " << limits.value;
  EXPECT_LE(times.at(static_cast<std::size_t>((0.95 - off) * count)), limits.high) << "calculated: " << limits.value;
}

TEST(DestroyedRegion, RecoversWithinTheCalculatedLimits) {
  for (std::uint64_t number = 0; number < (testing_worlds::takes_whole_samples() ? 40U : 8U); ++number) {
    const std::string text = drawn_cluster(number);
    SCOPED_TRACE(text);
    const world::Options options = to_world(read_scenario(text, "two.yaml", embedded_catalogs()).value());
    ASSERT_EQ(options.modes.front().name, "wipe");
    const analysis::Recovery calculated = analysis::Recoveries(options, 0).after(options.modes.front()).value();
    const Simulated seen = simulate_years(options);
    ASSERT_GE(seen.outages_s.size(), 50U);
    expect_mean_within(calculated.time.value().mean, seen.outages_s);
    expect_p95_within(calculated.time.value().p95, seen.outages_s);
    if (calculated.failback && seen.failbacks_s.size() >= 10) expect_mean_within(*calculated.failback, seen.failbacks_s);
  }
}

}  // namespace nines::scenarios::recovery_figures_test
