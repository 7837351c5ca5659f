// Tests the table and the choice of a sweep with invented numbers.
#include "sim/commands/sweep/design_table.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>
#include <cmath>

#include "scenarios/reader/schema/standalone.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios::design_table_test {

using analysis::Verdict;
using Texts = std::vector<std::string>;

Space space_with(const std::string& axes) {
  const std::string text = three_zones("sweep: {axes: {" + axes + "}}\n");
  const Scenario scenario = read_scenario(text, "file.yaml", catalogs(), {}).value();
  return Space::of({.text = text, .file = "file.yaml", .sweep = scenario.sweep.value()}, catalogs()).value();
}

struct Invented {
  double cost, minutes;
  Verdict verdict = Verdict::passed;
  const char* currency = "USD/month";
  std::vector<analysis::Alarm> alarms{};
  double throughput = 100;
  std::optional<double> rpo_s{};
  bool has_expectation = true;
};

// The points of a space have these figures, in their order.
class Swept {
 public:
  Swept(const std::string& axes, const std::vector<Invented>& points) : space_(space_with(axes)), overview_(space_) {
    for (const Invented& one : points) {
      Row& row = rows_.emplace_back();
      row.point = rows_.size() - 1;
      row.metrics = {{.name = "downtime.minutes_per_year", .value = one.minutes, .low = one.minutes, .high = one.minutes, .unit = "min/year", .method = ""},
                     {.name = "cost.month", .value = one.cost, .low = {}, .high = {}, .unit = one.currency, .method = ""}};
      const auto add = [&](const char* name, std::optional<double> value, const char* unit) {
        if (value) row.metrics.push_back({.name = name, .value = value, .low = value, .high = value, .unit = unit, .method = ""});
      };
      add("uptime.all", 1 - one.minutes / 525'960, "1");
      for (const char* name : {"rpo", "loss.deletion.data"}) add(name, one.rpo_s, "s");
      for (const char* name : {"loss.deletion.seconds", "loss.deletion.share"}) add(name, one.rpo_s ? std::optional(1.0) : std::nullopt, "1");
      if (one.has_expectation) row.expectations = {{.text = "uptime.all >= 99.9%", .verdict = one.verdict, .because = "invented"}};
      row.metrics.push_back({.name = "throughput.healthy", .value = one.throughput, .low = {}, .high = {}, .unit = "1/s", .method = ""});
      row.alarms = one.alarms;
      overview_.add(row);
    }
    overview_.finish(each());
  }

  const Overview& overview() const { return overview_; }
  std::string answer() const { return text(overview_.book("x").answer, 200, analysis::Color::off); }
  Texts column(const std::string& title, const TableChoice& choice = {}) const {
    const analysis::Table table = design_table(space_, overview_, each(), choice);
    const auto heading = std::find_if(table.columns.begin(), table.columns.end(), [&](const auto& one) { return one.title == title; });
    Texts cells;
    cells.reserve(table.rows.size());
    for (const analysis::TableRow& row : table.rows) cells.push_back(row.at(static_cast<std::size_t>(heading - table.columns.begin())).text);
    return cells;
  }

 private:
  EachRow each() const {
    return [this](const std::function<void(Row &&)>& to) {
      for (Row row : rows_) to(std::move(row));
    };
  }

  Space space_;
  Overview overview_;
  std::vector<Row> rows_;
};

TEST(DesignTable, MarksTheShortlistAndTheBestDesign) {
  const Swept swept("cluster.partitions: [1, 2, 3, 4]", {{900, 50}, {200, 900, Verdict::failed}, {500, 90}, {600, 200, Verdict::undecided}});
  EXPECT_EQ(swept.column("partitions"), (Texts{"2", "3", "4", "1"}));
  EXPECT_EQ(swept.column("Verdict"), (Texts{"✗ not met", "✓ met", "? undecided", "✓ met"}));
  EXPECT_EQ(swept.column("Choice"), (Texts{"", "best", "", "shortlist"}));
  EXPECT_FALSE(swept.overview().is_on_frontier(1)) << "it is the cheapest, but it is ruled out";
  EXPECT_EQ(swept.column("partitions", {.sort = "downtime"}), (Texts{"1", "3", "4", "2"}));
  EXPECT_EQ(swept.column("partitions", {.sort = "partitions:desc"}), (Texts{"4", "3", "2", "1"}));
}

TEST(DesignTable, ALongShortlistNeverHidesTheBestDesign) {
  std::vector<Invented> points;
  for (int i = 1; i <= 30; ++i) points.push_back({100.0 * i, 9000 * std::pow(0.9, i), i < 30 ? Verdict::undecided : Verdict::passed});
  const Swept swept("cluster.partitions: {from: 1, to: 30, step: 1}", points);
  EXPECT_EQ(swept.column("Verdict").size(), 15U);
  EXPECT_EQ(swept.column("Choice").back(), "best");
  EXPECT_EQ(swept.column("Verdict", {.rows = TableChoice::Rows::all}).size(), 30U);
}

// More sets of conditions than one pass over the rows keeps open. Under every third, the dearer design is down less.
TEST(DesignTable, EachOfManyConditionsHasItsOwnShortlist) {
  constexpr std::uint64_t conditions = std::uint64_t{150} * 150;
  std::vector<Invented> points(conditions, {200, 100});
  for (std::uint64_t i = 0; i < conditions; ++i) points.push_back({500, i % 3 == 0 ? 50.0 : 100.0});
  const Swept swept(
      "cluster.replication: [1, 3], simulation.seed: {from: 1, to: 150, values: 150}, "
      "faults.zone-outage.rate: {from: 0.1/year, to: 1/year, values: 150}",
      points);
  for (std::uint64_t i = 0; i < conditions; ++i) ASSERT_EQ(swept.overview().is_on_shortlist(conditions + i), i % 3 == 0) << i;
}

TEST(SweepChoice, NeverChoosesAFailureRate) {
  const Swept swept("faults.zone-outage.rate: [0.1/year, 1/year], cluster.replication: [1, 3]", {{200, 100}, {500, 50}, {200, 900, Verdict::failed}, {500, 70}});
  EXPECT_EQ(swept.overview().pick().value().point, 3U) << "three replicas, at the higher rate";
  EXPECT_EQ(swept.column("Choice"), (Texts{"best", "shortlist", "", "best"}));
  EXPECT_NE(swept.answer().find("to replicas 3 when zone-outage rate goes from 0.1/year to 1/year"), std::string::npos) << swept.answer();
  EXPECT_EQ(swept.answer().find("faults."), std::string::npos) << swept.answer();
  EXPECT_EQ(swept.overview().verdict_of_any(), Verdict::passed);
}

TEST(SweepChoice, OneDesignMustFitUnderAllConditions) {
  const std::string axes = "faults.zone-outage.rate: [0.1/year, 1/year], cluster.replication: [1, 3]";
  const Invented good{200, 100}, bad{200, 900, Verdict::failed}, open{200, 500, Verdict::undecided};
  EXPECT_EQ(Swept(axes, {good, bad, bad, good}).overview().verdict_of_any(), Verdict::failed);
  EXPECT_EQ(Swept(axes, {good, open, bad, good}).overview().verdict_of_any(), Verdict::undecided);
  EXPECT_EQ(Swept(axes, {good, bad, good, bad}).overview().verdict_of_any(), Verdict::passed);
  EXPECT_EQ(Swept(axes, {bad, good, bad}).overview().verdict_of_any(), Verdict::failed) << "the second design is left out at the higher rate";
}

TEST(SweepChoice, PassesOverADesignThatIsTooSmallForItsLoad) {
  const Invented small{.cost = 200, .minutes = 50, .alarms = {{analysis::Alarm::Kind::too_small, "", "Too small."}}};
  const Swept swept("cluster.partitions: [1, 2]", {small, {500, 90}});
  EXPECT_EQ(swept.column("Verdict"), (Texts{"✗ cannot work (too small)", "✓ met"}));
  EXPECT_NE(swept.answer().find("works and meets every expectation"), std::string::npos) << swept.answer();
}

TEST(SweepChoice, PrefersThroughputToADowntimeThatNoTableShows) {
  const Swept swept("cluster.partitions: [1, 2]", {{.cost = 500, .minutes = 56.1, .throughput = 300}, {.cost = 500, .minutes = 56.2, .throughput = 450}});
  EXPECT_EQ(swept.column("Choice"), (Texts{"", "best"}));
}

bool says(const Swept& swept, const std::string& words) { return swept.answer().find(words) != std::string::npos; }

TEST(SweepChoice, NamesWhatDecidesAtEqualPrices) {
  const std::string axes = "cluster.partitions: [1, 2, 3]";
  const Swept by_downtime(axes, {{500.1, 90}, {500.3, 50}, {900, 10}});
  EXPECT_TRUE(says(by_downtime,
                   "partitions 2: among the 3 designs that meet every expectation, none is cheaper, and at this price it has the least downtime"))
      << by_downtime.answer();
  const Invented warned{.cost = 500, .minutes = 10, .alarms = {{analysis::Alarm::Kind::warning, "", "Odd."}}};
  EXPECT_TRUE(says(Swept(axes, {warned, {500, 50}}), "it has the fewest alarms"));
  EXPECT_TRUE(says(Swept(axes, {{500, 50}, {500, 50}}), "it ties for the least downtime"));
  EXPECT_TRUE(says(Swept(axes, {{500, 90}, {600, 50}}), "the cheapest of the 2 designs that meet every expectation"));
}

TEST(SweepChoice, TakesTheShortestElectionTimeoutThatWorks) {
  const std::string axes = "cluster.raft.electionTimeout: [5s, 1s, 2s]";
  const Swept swept(axes, {{499, 40}, {500, 900, Verdict::failed}, {500, 50}});
  EXPECT_EQ(swept.overview().pick().value().point, 2U);
  EXPECT_TRUE(says(swept, "election timeout 2s: the shortest one of at least 10 round trips")) << swept.answer();
  const Invented unjudged{.cost = 500, .minutes = 50, .has_expectation = false};
  EXPECT_EQ(Swept(axes, {unjudged, unjudged, unjudged}).overview().pick().value().point, 1U) << "the rule needs no expectations";
  const Swept two("cluster.raft.electionTimeout: [5s, 2s], cluster.partitions: [1, 2]", {{900, 10}, {500, 40}, {900, 20}, {500, 50}});
  EXPECT_EQ(two.overview().pick().value().point, 3U);
  EXPECT_TRUE(says(two, "Its election timeout is the shortest one")) << two.answer();
}

TEST(SweepChoice, PassesOverAnElectionTimeoutOfFewRoundTrips) {
  const Invented good{500, 50};
  const std::string timers = "cluster.raft.heartbeat: [1ms], cluster.raft.electionTimeout: ";
  EXPECT_EQ(Swept(timers + "[2ms, 1s, 2s]", {good, good, good}).overview().pick().value().point, 1U);
  const Swept too_short(timers + "[2ms, 3ms]", {good, good});
  EXPECT_TRUE(says(too_short, "election timeout 3ms: shorter than the advisable 10 round trips")) << too_short.answer();
}

TEST(SweepChoice, WithoutExpectationsSaysWhatMoneyBuys) {
  const auto design = [](double cost, double minutes) { return Invented{.cost = cost, .minutes = minutes, .has_expectation = false}; };
  const std::string axes = "cluster.partitions: [1, 2, 3]";
  const Swept dearer(axes, {design(500, 90), design(650, 40.2), design(900, 40.1)});
  EXPECT_TRUE(says(dearer, "partitions 1: 500 USD a month, 90 min of downtime a year")) << dearer.answer();
  EXPECT_TRUE(says(dearer, "partitions 2: 40 min a year, for 150 USD a month more")) << dearer.answer();
  EXPECT_TRUE(says(Swept(axes, {design(500, 42.2), design(800, 42)}), "Paying more buys hardly any uptime"));
  EXPECT_TRUE(says(Swept(axes, {design(500, 90), design(500, 42)}), "500 USD a month for each design"));
}

TEST(DesignTable, TheFrontierWeighsTheMetricsOfTheAxes) {
  const Swept swept("operations.backup.every: [24h, 1h, 2h]",
                    {{.cost = 500, .minutes = 50, .rpo_s = 86400}, {.cost = 600, .minutes = 50, .rpo_s = 3600}, {.cost = 700, .minutes = 50, .rpo_s = 7200}});
  EXPECT_EQ(swept.column("Choice"), (Texts{"best", "shortlist", ""}));
  EXPECT_TRUE(swept.overview().is_on_frontier(1) && !swept.overview().is_on_frontier(2));
  EXPECT_EQ(
      swept.overview().pick_gives_up(),
      "less safe than 'backup every 1h'. If data is deleted by accident, up to 24 h of data is lost, whereas the other design loses up to 60 min");
  EXPECT_EQ(swept.overview().aims_said("uptime"), "cost, uptime, quorum losses, throughput and RPO");
}

TEST(SweepChoice, ComparesNoPricesInDifferentCurrencies) {
  const Swept swept("cluster.partitions: [1, 2]", {{100, 90}, {9000, 50, Verdict::passed, "JPY/month"}});
  EXPECT_EQ(swept.overview().pick().value().point, 1U);
  EXPECT_EQ(swept.column("Cost"), (Texts{"100 USD", "9,000 JPY"}));
  EXPECT_NE(swept.answer().find("different currencies"), std::string::npos);
}

TEST(SweepConditions, AreWhatNobodyChooses) {
  const auto sets = [](const Texts& paths) {
    Axis axis;
    for (const std::string& path : paths) axis.paths.push_back({path, {}, {}});
    return is_condition(axis);
  };
  for (const char* path : {"faults.zone-outage.rate", "cluster.load", "clusters.orders.load.payload", "topology.nodePools.spot.faults.eviction.rate"})
    EXPECT_TRUE(sets({path})) << path;
  for (const char* path : {"cluster.replication", "faults.node-loss.repair.crews", "clusters.load.brokers", "topology.nodePools.faults.nodes"})
    EXPECT_FALSE(sets({path})) << path;
  EXPECT_FALSE(sets({"topology.nodePools.a.disk.type", "faults.disk-loss.rate"}));
  EXPECT_TRUE(sets({"cluster.brokers", "cluster.load.processInstances"}));
}

}  // namespace nines::scenarios::design_table_test
