// Tests that points of a sweep have the same answers as the exact method.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/exact_point.hpp"
#include "tests/sim/run/library.hpp"
#include "tests/support/exact_answer.hpp"

namespace nines::scenarios {
namespace exact_point_figures_test {

// The clusters have few partitions to keep the test fast: the gaps of each failure mode are measured for every partition.
const std::vector<std::pair<std::string, std::vector<Setting>>>& scenarios() {
  static const std::vector<std::pair<std::string, std::vector<Setting>>> all{
      {"camunda-single-node", {}},
      {"camunda-three-zones", {{"cluster.partitions", "2"}}},
      {"camunda-two-regions", {{"cluster.partitions", "1"}, {"cluster.brokers", "4"}, {"topology.nodePools.brokers.nodes", "4"}}}};
  return all;
}

// A relative error of 100 stops the measurement after its first round, with as many sampled runs as for a point of a sweep.
analysis::Report exact_report(const Scenario& scenario) {
  Question question;
  question.scenario = &scenario;
  question.world = to_world(scenario);
  question.provenance.seed = 1;
  question.relative_error = 100;
  return exact_answer(question)->report;
}

TEST(ExactPoints, AnswerAScenarioAsTheExactMethodDoes) {
  for (const auto& [name, settings] : scenarios()) {
    const Scenario scenario = library(name, settings);
    const analysis::Report whole = exact_report(scenario);
    const analysis::Report point = *ExactPoints(to_world(scenario), 1)(scenario, to_world(scenario));
    for (const analysis::Metric& metric : point.metrics) {
      const analysis::Metric* same = analysis::find(whole.metrics, metric.name);
      ASSERT_NE(same, nullptr) << name << ": " << metric.name;
      EXPECT_EQ(metric, *same) << name;
    }
    // Causes of downtime, service levels and data loss take too long for every point of a sweep. All other metrics must be there.
    for (const analysis::Metric& metric : whole.metrics) {
      const auto is_of = [&](const char* family) { return metric.name.starts_with(family); };
      if (is_of("downtime.share.") || is_of("downtime.assumed") || is_of("uptime.promise") || is_of("budget.") || is_of("data_loss.")) continue;
      if (is_of("impact.")) continue;  // A point has the worst fault of each kind: loss.*.
      EXPECT_NE(analysis::find(point.metrics, metric.name), nullptr) << metric.name;
    }
    EXPECT_EQ(point.warnings, whole.warnings) << name;
    ASSERT_EQ(point.expectations.size(), whole.expectations.size()) << name;
    for (std::size_t i = 0; i < point.expectations.size(); ++i) {
      EXPECT_EQ(point.expectations[i].verdict, whole.expectations[i].verdict) << name;
      EXPECT_EQ(point.expectations[i].because, whole.expectations[i].because) << name;
    }
    EXPECT_EQ(point.provenance.replications, whole.provenance.replications);
  }
}

// The gaps of a point may be measured with fault rates up to 1.41 times too high or too low. Other rates change where leaders run, most of all for
// regular upgrades. The limits are widened for that, and must cover it in addition to the sampling errors of both measurements. Seeds are fixed.
TEST(ExactPoints, LimitsCoverThatRatesMoveLeaders) {
  Scenario base = library("camunda-three-zones", {{"cluster.partitions", "2"}});
  std::erase_if(base.faults, [](const failure::Mode& mode) {
    return mode.name != "rolling-upgrade" && mode.name != "node-patching" && mode.name != "broker-crash" && mode.name != "zone-outage";
  });
  ASSERT_EQ(base.faults.size(), 4u);
  const ExactPoints known(to_world(base), 1);
  double furthest = 0;
  for (std::size_t moved = 0; moved < base.faults.size(); ++moved) {
    for (const double times : {0.71, 1.41}) {
      Scenario point = base;
      point.faults[moved].up_time = point.faults[moved].up_time.stretched(1 / times);
      const analysis::Report near = *known(point, to_world(point)), own = exact_report(point);
      for (const std::string metric : {"downtime.minutes_per_year", "failover.per_year"}) {
        const analysis::Metric nearly = *analysis::find(near.metrics, metric), truly = *analysis::find(own.metrics, metric);
        SCOPED_TRACE(base.faults[moved].name + ' ' + std::to_string(times) + ' ' + metric);
        EXPECT_LE(*nearly.low, *truly.value);
        EXPECT_GE(*nearly.high, *truly.value);
        furthest = std::max(furthest, std::abs(*nearly.value / *truly.value - 1));
      }
      EXPECT_NE(near.metrics[0].method.find("under other rates"), std::string::npos);
      EXPECT_EQ(own.metrics[0].method.find("under other rates"), std::string::npos);
    }
  }
  std::printf("values differ by at most %.1f %%\n", 100 * furthest);
}

}  // namespace exact_point_figures_test
}  // namespace nines::scenarios
