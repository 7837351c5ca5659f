// The infrastructure and systemic parts of drawn designs: they add up, and the solver agrees with raw simulated years.
#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <random>
#include <string>

#include <gtest/gtest.h>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/tally.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/exact_answer.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios::fault_kinds_figures_test {

namespace named = analysis::named;

// Zones fail often, so that a few hundred years have many losses of each kind.
Scenario drawn_design(std::mt19937_64& random) {
  const auto one_of = [&](std::initializer_list<const char*> values) -> std::string { return *(values.begin() + random() % values.size()); };
  const bool is_etcd = random() % 2 == 0;
  std::vector<Setting> settings{{"zones", one_of({"1", "2", "3"})},
                                {"faults.zone-outage.rate", one_of({"2/year", "6/year"})},
                                {"faults.region-outage.rate", one_of({"0.5/year", "1/year"})},
                                {"faults.operator-error.rate", one_of({"0.5/year", "2/year"})}};
  settings.push_back(is_etcd ? Setting{"members", one_of({"3", "5"})} : Setting{"replicas", one_of({"1", "3"})});
  return library(is_etcd ? "etcd-three-zones" : "camunda-three-zones", settings);
}

analysis::Metrics raw_years(const Scenario& scenario, const world::Options& world, std::uint64_t seed) {
  constexpr std::uint64_t years = 200;
  const auto plan = std::make_shared<const world::Plan>(world);
  Tally tally(scenario, world, {});
  for (std::uint64_t year = 0; year < years; ++year) tally.add(world::simulate(plan, seed, year));
  return tally.look(Known(scenario, world, Known::Solve::nothing)).metrics;
}

const analysis::Metric& metric_in(const analysis::Metrics& metrics, const char* name) {
  const analysis::Metric* found = analysis::find(metrics, name);
  if (found == nullptr) throw std::runtime_error(std::string("no ") + name);
  return *found;
}

void expect_sums(const analysis::Metrics& metrics) {
  const auto value = [&](const char* name) { return metric_in(metrics, name).value.value(); };
  EXPECT_NEAR(value(named::downtime_infrastructure) + value(named::downtime_systemic), value(named::downtime), 1e-6 * value(named::downtime));
  EXPECT_NEAR(value(named::quorum_infrastructure) + value(named::quorum_systemic), value(named::quorum_per_year), 1e-6 * value(named::quorum_per_year));
}

// Twice the 95 % interval is about four standard errors. The mean of all ratios finds a smaller, common error.
TEST(FaultKinds, OfDrawnDesignsAgreeWithRawSimulatedYears) {
  constexpr int designs = 20;
  constexpr std::array parts{named::downtime_infrastructure, named::downtime_systemic, named::quorum_infrastructure, named::quorum_systemic};
  std::mt19937_64 random(testing_worlds::test_seed());
  std::array<double, parts.size()> mean_ratios{};
  for (int i = 0; i < designs; ++i) {
    SCOPED_TRACE(i);
    const Scenario scenario = drawn_design(random);
    const Question question{.scenario = &scenario, .world = to_world(scenario), .provenance = {}};
    const analysis::Metrics solved = exact_answer(question).value().report.metrics;
    const analysis::Metrics raw = raw_years(scenario, question.world, random());
    expect_sums(solved);
    expect_sums(raw);
    for (std::size_t p = 0; p < parts.size(); ++p) {
      const analysis::Metric& seen = metric_in(raw, parts.at(p));
      const double expected = metric_in(solved, parts.at(p)).value.value(), value = seen.value.value();
      ASSERT_EQ(seen.origin, analysis::Origin::simulated) << parts.at(p);
      EXPECT_GE(expected, value - 2 * (value - seen.low.value())) << parts.at(p);
      EXPECT_LE(expected, value + 2 * (seen.high.value() - value)) << parts.at(p);
      mean_ratios.at(p) += value / expected / designs;
    }
  }
  for (std::size_t p = 0; p < parts.size(); ++p) {
    RecordProperty(parts.at(p), std::to_string(mean_ratios.at(p)));
    EXPECT_NEAR(mean_ratios.at(p), 1, 0.1) << parts.at(p);
  }
}

}  // namespace nines::scenarios::fault_kinds_figures_test
