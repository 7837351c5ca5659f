#include "sim/commands/report/sweep_designs.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <set>
#include <string>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/standalone.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace sweep_designs_test {

using analysis::SweepRow;
using analysis::SweepVerdict;

Space space_of(const std::string& axes) {
  const std::string text = three_zones("expect: [downtime.minutes_per_year <= 100]\nsweep: {axes: " + axes + "}\n");
  const auto scenario = read_scenario(text, "file.yaml", catalogs(), {});
  return Space::of({.text = text, .file = "file.yaml", .sweep = scenario.value().sweep.value()}, catalogs()).value();
}

analysis::Metric exactly(const std::string& name, double value, const std::string& unit) {
  return {.name = name, .value = value, .low = value, .high = value, .unit = unit, .method = "exact", .exact = true};
}

SweepRow row_with(double minutes, double cost) {
  return {.metrics = {exactly(analysis::named::downtime, minutes, "min/year"), exactly(analysis::named::cost_month, cost, "USD/month")},
          .expectations = minutes <= 100 ? SweepVerdict::passed : SweepVerdict::failed};
}

Designs designs_with(const Space& space, const std::function<SweepRow(std::uint64_t)>& row, const std::optional<StoredAdvice>& advice = {}) {
  analysis::SweepStream stream;
  stream.points = space.points();
  stream.each = [&](const analysis::SweepStream::Receiver& to) {
    for (std::uint64_t point = 0; point < space.points(); ++point) to(point, row(point));
  };
  return sweep_designs(space, stream, advice);
}

TEST(SweepDesigns, APageOfAHugeSweepKeepsTheFrontierAndCountsAllPoints) {
  const Space space =
      space_of("{cluster.partitions: {from: 1, to: 50, values: 50}, topology.nodePools.brokers.nodes: {from: 3, to: 62, values: 60}}");
  ASSERT_EQ(space.points(), 3000U);
  // Every hundredth point is down less than all cheaper ones.
  const Designs designs = designs_with(space, [](std::uint64_t point) {
    const auto at = static_cast<double>(point);
    return row_with(point % 100 == 0 ? 300 - at / 10 : 400, 1000 + at);
  });
  EXPECT_EQ(designs.all.size(), most_designs);
  EXPECT_EQ(designs.counts.all, 3000U);
  EXPECT_EQ(designs.counts.frontier, 10U) << "the other twenty miss the expectation";
  EXPECT_EQ(designs.counts.passed, 10U);
  EXPECT_EQ(std::count_if(designs.all.begin(), designs.all.end(), [](const DesignRow& row) { return !row.is_beaten; }), 10);
  EXPECT_EQ(designs.all.at(designs.chosen.value()).point, 2000U);
  EXPECT_EQ(designs.all.back().point, 2999U) << "the sample reaches the most expensive design";
}

TEST(SweepDesigns, NoFailureRateIsRecommended) {
  const Space space = space_of("{faults.zone-outage.rate: [0.1/year, 1/year], cluster.replication: [1, 3]}");
  const Designs designs =
      designs_with(space, [](std::uint64_t point) { return point % 2 == 1 ? row_with(50, 800) : row_with(point == 0 ? 90 : 300, 500); });
  EXPECT_FALSE(designs.chosen);
  std::vector<std::uint64_t> best;
  for (const DesignRow& row : designs.all) {
    EXPECT_EQ(row.is_beaten, row.point == 2) << "that one is ruled out, and none is beaten by itself under a lower rate";
    if (row.is_best) best.push_back(row.point);
  }
  EXPECT_EQ(best, (std::vector<std::uint64_t>{0, 3}));
  EXPECT_EQ(designs.axes, (std::vector<std::string>{"zone-outage rate", "replicas"}));
}

TEST(SweepDesigns, OfManyConditionsAPageKeepsCompleteLines) {
  const Space space = space_of(
      "{faults.zone-outage.rate: {from: 0.1/year, to: 1/year, values: 40}, faults.operator-error.rate: {from: 0.1/year, to: 1/year, values: 30}, "
      "cluster.replication: [1, 3]}");
  // The cheap design is enough only at one pair of rates.
  const Designs designs =
      designs_with(space, [](std::uint64_t point) { return point % 2 == 1 ? row_with(50, 800) : row_with(point == 62 ? 90 : 300, 500); });
  std::set<std::size_t> first, second;
  for (const DesignRow& row : designs.all) {
    first.insert(row.coordinates[0]);
    second.insert(row.coordinates[1]);
  }
  EXPECT_EQ(designs.all.size(), first.size() * second.size() * 2);
  EXPECT_GT(designs.all.size(), most_designs * 9 / 10);
  EXPECT_TRUE(first.contains(0) && first.contains(39) && second.contains(0) && second.contains(29));
  EXPECT_EQ(designs.counts.best_designs, 2U);
  EXPECT_EQ(designs.counts.unmet_conditions, 0U);
}

TEST(SweepDesigns, APointWithoutMetricsIsARowButIsNotShownInDetail) {
  const Space space = space_of("{cluster.replication: [1, 3]}");
  const SweepRow unstable{.metrics = {}, .expectations = SweepVerdict::undecided, .alarms = {{analysis::Alarm::Kind::broken, "", "It is unstable."}}};
  const Designs one = designs_with(space, [&](std::uint64_t point) { return point == 0 ? unstable : row_with(50, 800); });
  ASSERT_EQ(one.all.size(), 2U);
  EXPECT_EQ(one.all[0].alarms.size(), 1U);
  EXPECT_EQ(one.detailed, 1U);
  const Designs none = designs_with(space, [&](std::uint64_t) { return SweepRow(unstable); });
  EXPECT_EQ(none.all.size(), 2U);
  EXPECT_FALSE(none.detailed);
}

TEST(SweepDesigns, AnAdviceKeepsItsAnswerAndCountsTheDesignsThatItOnlyPriced) {
  const Space space = space_of("{cluster.partitions: [1, 2, 3]}");
  analysis::ShortAnswer answer;
  answer.lines = {{.figure = "2 regions?", .words = "No."}};
  StoredAdvice advice = read_advice(stored_text({.answer = answer, .peak_per_s = 250}));
  advice.point = 2;
  const auto row = [](std::uint64_t point) {
    return point == 0 ? SweepRow{.metrics = {exactly(analysis::named::cost_month, 1, "USD/month")}} : row_with(50, 100 * static_cast<double>(point));
  };
  const Designs designs = designs_with(space, row, advice);
  EXPECT_EQ(designs.answer.lines.at(0).figure, "2 regions?");
  EXPECT_EQ(designs.counts.all, 3U);
  EXPECT_EQ(designs.counts.with_downtime, 2U);
  ASSERT_EQ(designs.all.size(), 2U);
  EXPECT_EQ(designs.chosen, 1U);
  EXPECT_EQ(designs.all[0].limits.back(), (DesignLimit{.kind = DesignLimit::Kind::peak, .metric = analysis::named::throughput_healthy, .value = 250}));
}

TEST(SweepDesigns, ADamagedAnswerOfAnAdviceIsIgnored) {
  for (const char* text : {"", "[]", "{", R"({"answer": 1})"}) EXPECT_FALSE(read_advice(text).answer) << text;
}

}  // namespace sweep_designs_test
}  // namespace nines::scenarios
