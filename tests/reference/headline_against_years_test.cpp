// Compares the downtime that `run` prints with raw simulated years, for drawn clusters that heal themselves and wait long for repairs.
// The solver only bounds some of their outages. --all takes 60 designs. NINES_TEST_SEED chooses the random numbers of the raw years.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/replication.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::headline_against_years_test {

// The whole sample has 180 comparisons. With this many standard errors, it raises a false alarm in about 1 of 100 runs.
constexpr double errors = 4;

// A node is down for 1 to 10 % of the time, so that outages of three faults are frequent enough to simulate.
std::string drawn_design(std::uint64_t number) {
  fuzz::Dice dice(number, 0);
  constexpr std::array profiles{"consul-1", "nomad", "vault, unseal: auto", "tikv", "cockroachdb", "redpanda-24"};
  const bool removes_members = number % profiles.size() < 3;
  const int replicas = removes_members ? dice.between(3, 5) : 3;
  const int brokers = removes_members ? replicas : dice.between(4, 5);
  const double repair_h = dice.magnitude(12.0, 168.0);
  const double per_year = dice.magnitude(0.01, 0.1) * 8766 / repair_h;
  const double heals_after_s = dice.magnitude(10.0, 20'000.0);
  return fmt::format(
      "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: healing-{}}}\ncatalogs: {{faults: none}}\n"
      "topology:\n  regions: [{{name: us-east-1, zones: [a, b, c]}}]\n  nodePools: {{main: {{zones: us-east-1/*, nodes: {}}}}}\n"
      "cluster: {{profile: {}, brokers: {}, partitions: 1, replication: {}, state: 1MiB, load: none, selfHealing: {{after: {:.0f}s}}}}\n"
      "faults: {{repair: {{scope: node, effect: stop, rate: {:.2f}/year, duration: {{exponential: {{mean: {:.1f}h}}}}}}}}\n",
      number, brokers, profiles.at(number % profiles.size()), brokers, replicas, heals_after_s, per_year, repair_h);
}

// Minutes of downtime a year.
struct RawYears {
  double mean = 0, margin = 0;
};

// Doubles the years until the margin is below half of the mean, so that a factor of two would show.
RawYears raw_years(const world::Options& world) {
  constexpr std::uint64_t least_years = 2000, most_years = 256'000;
  const auto plan = std::make_shared<const world::Plan>(world);
  analysis::Reducer reducer(world);
  double sum = 0, squares = 0;
  for (std::uint64_t number = 0, years = least_years;; years *= 2) {
    for (; number < years; ++number) {
      double minutes = 0;
      const world::Record record = world::simulate(plan, 1000 + testing_worlds::test_seed(), number);
      for (const analysis::Episode& outage : reducer.reduce(record).front().down) minutes += seconds(outage.length) / 60;
      sum += minutes;
      squares += minutes * minutes;
    }
    const auto count = static_cast<double>(years);
    const double mean = sum / count, margin = errors * std::sqrt((squares / count - mean * mean) / (count - 1));
    if (margin < mean / 2 || years >= most_years) return {mean, margin};
  }
}

class HeadlineAgainstYears : public testing::TestWithParam<int> {};

TEST_P(HeadlineAgainstYears, AgreesOrHasAnAlarm) {
  const std::string text = drawn_design(static_cast<std::uint64_t>(GetParam()));
  SCOPED_TRACE(text);
  const Scenario scenario = read_scenario(text, "healing.yaml", embedded_catalogs()).value();
  const RawYears raw = raw_years(to_world(scenario));
  EXPECT_LT(raw.margin, raw.mean / 2);
  for (const Request::Method method : {Request::Method::simulate, Request::Method::automatic, Request::Method::exact}) {
    const Evaluation evaluation = Evaluator().evaluate(scenario, {.method = method});
    if (!evaluation.refusal().empty()) continue;
    const analysis::Report& report = evaluation.report();
    const analysis::Metric* printed = analysis::find(report.metrics, analysis::named::downtime);
    ASSERT_NE(printed, nullptr);
    const double low = printed->low.value_or(0), high = printed->high.value_or(HUGE_VAL);
    const std::string line = fmt::format("{}: {:.4g} ({:.4g} to {:.4g}), {} alarms; raw years {:.4g} +- {:.2g}", word(method),
                                         printed->value.value_or(NAN), low, high, report.alarms.size(), raw.mean, raw.margin);
    std::cout << "  " << line << '\n';
    if (!report.alarms.empty()) continue;
    EXPECT_GE(high, raw.mean - raw.margin) << line;
    // A bound has no value. A simulated value has noise of its own, which its interval states.
    if (printed->value) {
      const double own_noise = printed->origin == analysis::Origin::simulated ? high - low : 0;
      EXPECT_NEAR(*printed->value, raw.mean, std::hypot(raw.margin, own_noise)) << line;
    }
  }
}
INSTANTIATE_TEST_SUITE_P(Drawn, HeadlineAgainstYears, testing::Range(0, testing_worlds::takes_whole_samples() ? 60 : 4));

}  // namespace nines::scenarios::headline_against_years_test
