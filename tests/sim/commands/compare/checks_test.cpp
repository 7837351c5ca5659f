// Tests the gate's default checks on real scenarios. The sides have only the figures that are calculated, so nothing is simulated.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>

#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/gate.hpp"
#include "sim/commands/compare/gate_answer.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/source_path.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace checks_test {

using analysis::Alarm;
using analysis::Verdict;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

std::string shop() { return read_text(source_path("tests/sim/commands/compare/shop.yaml"), Limits{}.bytes).value(); }

using Edits = std::vector<std::pair<std::string, std::string>>;

class DefaultChecks : public testing::Test {
 protected:
  Side side(const Edits& edits = {}) {
    std::string text = shop();
    for (const auto& [from, to] : edits) text.replace(text.find(from), from.size(), to);
    const Source& source = sources_.emplace_back(Source::of({.scenario = {"shop.yaml", text}}).value());
    const Scenario& scenario = source.scenario();
    const world::Options world = to_world(scenario);
    analysis::Report report;
    report.metrics = durability_of(world);
    LoadAnswer(scenario, world).put_into(report.metrics);
    conclude_report(scenario, world, CostAnswer(scenario), report);
    Side side{{"shop", report.metrics, report.alarms}, "shop.yaml"};
    side.scenario = &scenario;
    side.source = &source;
    return side;
  }

 private:
  std::deque<Source> sources_;
};

// What a JSON result keeps of a side.
Side stored(Side side, double load) {
  side.scenario = nullptr;
  side.source = nullptr;
  side.stored_loads = {load};
  return side;
}

std::vector<std::string> failures(const Side& base, const Side& head, const GateRules& rules = {}) {
  std::vector<std::string> texts;
  for (const analysis::Gate& one : gate(base, head, rules).gates)
    if (one.verdict == Verdict::failed) texts.push_back(one.text.substr(0, one.text.find(" is no worse")));
  return texts;
}

analysis::Gate gate_called(const Gated& gated, const std::string& text) {
  for (const analysis::Gate& one : gated.gates)
    if (one.text.starts_with(text)) return one;
  throw std::runtime_error("no gate " + text);
}

GateRules tolerating(const std::string& tolerance) { return {.tolerances = {read_tolerance(tolerance).value()}}; }
GateRules failing_on(std::vector<std::string> names) { return {.metrics = std::move(names), .named = true, .tolerances = {}}; }

analysis::Metric solved(const std::string& name, double value, const std::string& unit) {
  return {.name = name, .value = value, .low = value, .high = value, .unit = unit, .method = "exact", .exact = true};
}
// The solver gives such figures for components that move to other machines.
analysis::Metric without_interval(const std::string& name, double value) {
  return {.name = name, .value = value, .low = {}, .high = {}, .unit = "1", .method = "closed form", .origin = analysis::Origin::approximated};
}
Side of_figures(analysis::Metrics metrics) { return {{"made up", std::move(metrics)}, "made-up.json"}; }

TEST_F(DefaultChecks, EqualScenariosPassWhateverIsWrongWithThem) {
  const Side broken = side({{"cpu: 2", "cpu: 0.25"}, {"memory: 8Gi", "memory: 8Gi\n    heap: 9Gi"}, {"<= 5000", "<= 5"}});
  ASSERT_EQ(broken.alarms.size(), 2u);
  const Gated gated = gate(broken, broken, {.tolerances = {}, .strict = true});
  EXPECT_EQ(analysis::worst(gated.gates), Verdict::passed);
  EXPECT_THAT(gated.unjudged, IsEmpty());
  EXPECT_EQ(gate_called(gated, "the load is sustained").row.remark, "as before");
  EXPECT_EQ(gate_called(gated, "cost.month <= 5").row.remark, "as before");
}

TEST_F(DefaultChecks, NeverSayThatALoadIsSustainedIfTheThroughputIsNotKnown) {
  const Gated gated = gate(side(), side({{"64Gi", "1Gi"}}), {});
  EXPECT_EQ(analysis::worst(gated.gates), Verdict::failed);
  for (const analysis::Gate& one : gated.gates) EXPECT_THAT(one.text, testing::Not(HasSubstr("is sustained")));
}

TEST_F(DefaultChecks, StopAClusterThatBecomesTooSmallAtTheLineThatDidIt) {
  const Gated gated = gate(side(), side({{"cpu: 2", "cpu: 0.25"}, {"64Gi", "80Gi"}}), {});
  const analysis::Gate load = gate_called(gated, "the load is sustained");
  EXPECT_EQ(load.verdict, Verdict::failed);
  EXPECT_THAT(load.summary, StartsWith("the cluster is too small for its load: it sustains "));
  EXPECT_EQ(load.place.line, 20);
  EXPECT_THROW(gate_called(gated, "no new alarm"), std::runtime_error);  // The alarm would say the same again.
}

TEST_F(DefaultChecks, StopALossOfCapacityAtALowLoadUnlessItIsTolerated) {
  const Side base = side({{"100/s", "2/s"}}), head = side({{"100/s", "2/s"}, {"cpu: 2", "cpu: 0.5"}});
  EXPECT_THAT(failures(base, head), Contains("throughput.healthy"));
  EXPECT_THAT(failures(base, head, tolerating("throughput.healthy=90%")), IsEmpty());
  EXPECT_THAT(failures(base, head, tolerating("throughput.long_run=90%")), IsEmpty());
}

TEST_F(DefaultChecks, StopALoadThatIsCarriedOnlyWhileAllZonesRun) {
  const Side base = side({{"cpu: 2", "cpu: 1"}, {"100/s", "10/s"}});
  const double healthy = find(base.metrics, "throughput.healthy")->value.value(), left = find(base.metrics, "throughput.zone_lost")->value.value();
  ASSERT_LT(left, 0.9 * healthy);
  const Side head = side({{"cpu: 2", "cpu: 1"}, {"100/s", std::to_string(static_cast<int>(0.95 * healthy)) + "/s"}});
  const GateRules rules = failing_on({"load"});
  for (const Side& before : {base, stored(base, 10)})
    EXPECT_THAT(failures(before, head, rules), ElementsAre("the load is sustained after a node fails", "the load is sustained after a zone fails"));
}

// A cluster in one zone has no throughput.zone_lost.
TEST_F(DefaultChecks, StopAMoveIntoOneZone) {
  const Side base = side(), head = side({{"eu-west-1/*", "eu-west-1/a"}});
  EXPECT_EQ(gate_called(gate(base, head, {}), "the load is sustained after a zone").summary, "the cluster stops after a zone fails");
  EXPECT_THAT(failures(head, base, failing_on({"load"})), IsEmpty());
}

TEST_F(DefaultChecks, StopALossOfTheBrokersCapacityBehindASmallStorage) {
  const auto with_cpu = [&](const char* cpu) {
    return side({{"zeebe-8.9", "camunda-8.9\n  components: {secondaryStorage: {kind: elasticsearch, replicas: 3, resources: {cpu: 0.5}}}"},
                 {"100/s", "2/s"},
                 {"cpu: 2", cpu}});
  };
  const Side base = with_cpu("cpu: 2"), head = with_cpu("cpu: 0.5");
  EXPECT_THAT(failures(base, head), ElementsAre("the brokers keep their capacity"));
  // The check was left out once the brokers became the limit.
  EXPECT_THAT(failures(base, with_cpu("cpu: 0.02")), Contains("the brokers keep their capacity"));
  EXPECT_THAT(failures(base, head, tolerating("throughput.healthy=90%")), IsEmpty());
}

TEST_F(DefaultChecks, StopAMoveToSpotMachinesThoughTheyAreCheaper) {
  const Side spot = side({{"expect:", "costs: {purchase: spot}\nexpect:"}});
  EXPECT_THAT(failures(side(), spot), ElementsAre("no quorum moves to spot machines"));
  EXPECT_THAT(failures(spot, spot), IsEmpty());
}

TEST_F(DefaultChecks, StopAMoveToEphemeralDisks) {
  const Side memory = side({{"gp3", "memory"}});
  EXPECT_THAT(failures(side(), memory), Contains("no quorum moves to ephemeral disks"));
  EXPECT_THAT(failures(side(), memory, failing_on({"disks"})), ElementsAre("no quorum moves to ephemeral disks"));
  EXPECT_THAT(failures(memory, memory), IsEmpty());
  const Side local = side({{"gp3", "local-nvme"}}), without_volumes = side({{"gp3", "local-nvme"}, {"disk-gone", "node-replacement"}});
  EXPECT_THAT(failures(side(), local, failing_on({"disks"})), IsEmpty());
  EXPECT_THAT(failures(side(), without_volumes, failing_on({"disks"})), ElementsAre("no quorum moves to ephemeral disks"));
}

TEST_F(DefaultChecks, PointAtTheParentOfARemovedKey) {
  const Gated gated =
      gate(side({{"  cpu: 2", "  cpu: 4"}, {"m6i.xlarge", "m6i.2xlarge"}}), side({{"    cpu: 2\n", ""}, {"m6i.xlarge", "m6i.2xlarge"}}), {});
  std::vector<std::string> lines = gated.changed;
  for (const analysis::Gate& one : gated.unjudged) lines.push_back(one.because);
  EXPECT_THAT(lines, ElementsAre(testing::AllOf(StartsWith("cluster.resources.cpu: 4 -> "), HasSubstr("(shop.yaml:19)"))));
}

TEST_F(DefaultChecks, ExplainTheDowntimeOfALargerClusterAndHowToAcceptIt) {
  const auto with_downtime = [](Side one, double of_any, double of_each) {
    one.metrics.push_back(solved("downtime.minutes_per_year", of_any, "min/year"));
    one.metrics.push_back(solved("uptime.all", 1 - of_any / minutes_a_year, "1"));
    one.metrics.push_back(solved("uptime.mean", 1 - of_each / minutes_a_year, "1"));
    return one;
  };
  const Side base = with_downtime(side(), 50, 40),
             six = side({{"nodes: 3", "nodes: 6"}, {"brokers: 3", "brokers: 6"}, {"partitions: 3", "partitions: 6"}});
  GateRules rules = failing_on({"downtime.minutes_per_year", "cost.month"});
  const Gated grown = gate(base, with_downtime(six, 61, 40), rules);
  EXPECT_THAT(gate_called(grown, "downtime").row.note, HasSubstr("any partition"));
  EXPECT_THAT(gate_called(grown, "cost.month").row.note, HasSubstr("add --tolerance downtime.minutes_per_year=25% --tolerance cost.month="));
  // If each partition is down longer, growth is not the cause.
  for (const analysis::Gate& one : gate(base, with_downtime(six, 61, 51), rules).gates) EXPECT_EQ(one.row.note, "");
}

TEST_F(DefaultChecks, EachRowOfTheTableIsOneLineOf80Columns) {
  Side base = side(), head = side({{"eu-west-1/*", "eu-west-1/a"}, {"cpu: 2", "cpu: 0.25"}, {"64Gi", "1Gi"}, {"every: 1h", "every: 24h"}});
  for (const char* name : {"capability.start-process-instance.uptime", "capability.complete-job.uptime"}) {
    base.metrics.push_back(solved(name, 0.9999, "1"));
    head.metrics.push_back(solved(name, 0.999, "1"));
  }
  analysis::Book book;
  put_verdict(gate(base, head, {}), base, head, book);
  analysis::Table table = book.answer.table;
  EXPECT_THAT(table.notes, Contains("The 'Capabilities' check fails for starting process instances and completing jobs. "
                                    "The table shows the values for starting process instances."));
  table.notes.clear();
  EXPECT_EQ(text(table, 80), text(table, 200));
}

TEST_F(DefaultChecks, StopTheLossOfBackups) {
  const Side hourly = side(), daily = side({{"every: 1h", "every: 24h"}}), never = side({{"operations: {backup: {every: 1h}}", ""}});
  EXPECT_THAT(failures(hourly, daily), Contains("rpo.*"));
  EXPECT_THAT(gate_called(gate(hourly, never, {}), "rpo.*").summary, HasSubstr("to all data"));
  EXPECT_THAT(failures(stored(hourly, 100), stored(never, 100)), Contains("rpo.*"));
  EXPECT_THAT(failures(never, hourly, tolerating("cost.month=50%")), IsEmpty());
}

TEST_F(DefaultChecks, AnOldAlarmWithAnotherNumberIsNotNew) {
  const GateRules rules = failing_on({"alarms"});
  const Side small = side({{"64Gi", "1Gi"}}), smaller = side({{"64Gi", "900Mi"}, {"name: shop", "name: renamed"}});
  ASSERT_NE(small.alarms.at(0).text, smaller.alarms.at(0).text);
  EXPECT_THAT(failures(side(), small, rules), ElementsAre("no new alarm: disk"));
  EXPECT_THAT(failures(small, smaller, rules), IsEmpty());
  EXPECT_THAT(failures(small, side({{"8Gi", "256Mi"}}), rules), ElementsAre("no new alarm: memory"));
}

TEST_F(DefaultChecks, AlarmsOfEarlierResultsAreNotNew) {
  const Side head = side({{"64Gi", "1Gi"}});
  Side earlier = stored(head, 100);
  earlier.alarms.at(0).subjects.clear();
  EXPECT_THAT(failures(earlier, head), IsEmpty());
  earlier.alarms.clear();
  earlier.knows_alarms = false;
  const Gated gated = gate(earlier, head, {});
  EXPECT_EQ(analysis::worst(gated.gates), Verdict::passed);
  EXPECT_THAT(gate_called(gated, "no new alarm").because, HasSubstr("stores no alarms"));
}

TEST_F(DefaultChecks, UnpinnedBrokersAreNewOnlyIfTheBaseCouldHaveSaidSo) {
  const GateRules rules = failing_on({"alarms"});
  Side head = side();
  head.alarms.push_back({Alarm::Kind::unpinned, "", "Pin them.", {"unpinned_brokers"}});
  Side base = stored(side(), 100);
  EXPECT_THAT(failures(base, head, rules), ElementsAre("no new alarm: unpinned brokers"));
  std::erase_if(base.metrics, [](const analysis::Metric& metric) { return metric.name == analysis::named::survives_zone; });
  EXPECT_THAT(failures(base, head, rules), IsEmpty());
}

TEST_F(DefaultChecks, ANewDoubtAboutTheFiguresLeavesTheGateUndecided) {
  Side head = side();
  head.alarms.push_back({Alarm::Kind::methods_disagree, "", "They disagree."});
  EXPECT_EQ(analysis::worst(gate(side(), head, {}).gates), Verdict::undecided);
}

TEST_F(DefaultChecks, JudgeTheExpectationsOfHead) {
  const Side base = side(), strict = side({{"<= 5000", "<= 5"}});
  const Gated gated = gate(base, strict, {});
  EXPECT_EQ(gate_called(gated, "cost.month <= 5 USD").verdict, Verdict::failed);
  EXPECT_EQ(gate_called(gated, "cost.month <= 5 USD").place.line, 27);
  EXPECT_EQ(gated.unjudged.at(0).because, "the requirement 'cost.month <= 5000 USD' was changed or removed");
  // A line that was missed before fails if it is missed by more.
  EXPECT_THAT(failures(strict, side({{"<= 5000", "<= 5"}, {"m6i.xlarge", "m6i.4xlarge"}}), failing_on({"expect"})),
              ElementsAre("cost.month <= 5 USD"));
}

TEST_F(DefaultChecks, NameAChangeThatMovesNoFigureAlsoNextToOneThatDoes) {
  const Side base = side();
  for (const Edits& edits : {Edits{{"8Gi", "6Gi"}}, Edits{{"8Gi", "6Gi"}, {"cpu: 2", "cpu: 0.5"}}}) {
    const Gated gated = gate(base, side(edits), {});
    ASSERT_EQ(gated.unjudged.size(), 1u);
    EXPECT_EQ(gated.unjudged[0].because, "cluster.resources.memory: 8Gi -> 6Gi (shop.yaml:21): it affects none of the checked metrics");
    EXPECT_EQ(gated.unjudged[0].place.line, 21);
    EXPECT_FALSE(gated.unjudged[0].counts);
  }
}

TEST_F(DefaultChecks, FindAClusterAgainWhenASecondOneIsAdded) {
  const auto two_clusters = [&](const std::string& first) {
    const std::string text = shop(), cluster = text.substr(text.find("cluster:\n"), text.find("faults:\n") - text.find("cluster:\n"));
    const std::string settings =
        ": {profile: zeebe-8.9, nodePool: pool, brokers: 3, replication: 3, resources: {cpu: 0.25}, load: {processInstances: 100/s}}\n";
    return side({{cluster, "clusters:\n  " + first + settings + "  second" + settings}});
  };
  const Side base = side();
  EXPECT_THAT(failures(base, two_clusters("cluster")), Contains("the load of cluster is sustained"));
  EXPECT_EQ(gate_called(gate(base, two_clusters("renamed"), {}), "the clusters").verdict, Verdict::undecided);
}

TEST_F(DefaultChecks, FailOnJudgesOnlyWhatItNames) {
  EXPECT_THAT(failures(side(), side({{"64Gi", "1Gi"}, {"cpu: 2", "cpu: 0.25"}}), failing_on({"cost.month"})), IsEmpty());
}

TEST_F(DefaultChecks, TheAnswerBeginsWithTheVerdict) {
  const Side base = side(), head = side({{"8Gi", "256Mi"}});
  analysis::Book passed, failed;
  put_verdict(gate(base, base, {}), base, base, passed);
  put_verdict(gate(base, head, {}), base, head, failed);
  EXPECT_THAT(text(passed, {}), StartsWith("Passed: "));
  EXPECT_THAT(text(passed, {}), HasSubstr("Load without a zone"));
  EXPECT_THAT(text(failed, {}), StartsWith("Failed: there is a new alarm (memory)."));
  EXPECT_THAT(markdown(document_of(failed)), StartsWith("## Failed: "));
  EXPECT_THAT(json(failed), HasSubstr("\"verdict\": \"failed\""));
}

TEST(DefaultTolerances, IgnoreATenthOfAPercentUnlessTheMetricIsNamed) {
  const Side base = of_figures({solved("throughput.long_run", 200, "1/s")}), head = of_figures({solved("throughput.long_run", 199.8, "1/s")});
  EXPECT_THAT(failures(base, head), IsEmpty());
  EXPECT_THAT(failures(base, head, tolerating("throughput.long_run=0%")), ElementsAre("throughput.long_run"));
  EXPECT_THAT(failures(base, head, failing_on({"throughput.long_run"})), ElementsAre("throughput.long_run"));
}

Side with_capabilities(double minutes, double tasks, double reports) {
  return of_figures({solved("downtime.minutes_per_year", minutes, "min/year"), without_interval("capability.work-on-user-tasks.uptime", tasks),
                     solved("capability.read-reports.uptime", reports, "1")});
}

TEST(Capabilities, FailOnceWithTheWorstOfThem) {
  const Side base = with_capabilities(50, 0.9998, 0.999), head = with_capabilities(50, 0.9995, 0.9988);
  EXPECT_THAT(failures(base, head), ElementsAre("capability.*.uptime"));
  const analysis::Gate worst = gate_called(gate(base, head, {}), "capability.");
  EXPECT_EQ(worst.summary, "availability of user tasks falls from 99.980 to 99.950 %");
  EXPECT_THAT(worst.details, ElementsAre(StartsWith("also capability.read-reports.uptime")));
  EXPECT_THAT(failures(base, head, failing_on({"capability.*.uptime"})),
              ElementsAre("capability.work-on-user-tasks.uptime", "capability.read-reports.uptime"));
  EXPECT_THAT(failures(base, head, tolerating("capability.*.uptime=200%")), IsEmpty());
}

TEST(Capabilities, MayFollowADowntimeThatIsTolerated) {
  const Side base = with_capabilities(50, 0.9999, 0.9999), head = with_capabilities(70, 0.99986, 0.99986);
  EXPECT_THAT(failures(base, head), ElementsAre("downtime.minutes_per_year", "capability.*.uptime"));
  EXPECT_THAT(failures(base, head, tolerating("downtime.minutes_per_year=50%")), IsEmpty());
}

TEST(Capabilities, AreNamedIfTheyDisappear) {
  const Side base = with_capabilities(50, 0.9998, 0.999);
  Side head = base;
  head.metrics.pop_back();
  const Gated gated = gate(base, head, {});
  EXPECT_EQ(gate_called(gated, "capability.*.uptime can be compared").because,
            "capability.read-reports.uptime: cannot be compared: only BASE has it");
  EXPECT_EQ(analysis::worst(gated.gates), Verdict::passed);
}

// With equal brokers and equal failures, the two sides were taken for one answer, whatever their components.
TEST(Capabilities, DifferInOneWorldIfTheComponentsDo) {
  Side base = with_capabilities(50, 0.9998, 0.999), head = with_capabilities(50, 0.9995, 0.999);
  base.signature = DesignSignature{.world = "one world", .services = "three nodes"};
  head.signature = DesignSignature{.world = "one world", .services = "one node"};
  base.series = head.series = {{"cluster", {60.0}, {}}};
  EXPECT_THAT(failures(base, head), ElementsAre("capability.*.uptime"));
}

TEST(MetricPatterns, AreAcceptedIfAMetricCanMatchThem) {
  for (const char* name : {"capability.*.uptime", "capability.*", "throughput.*", "orders.rto.*", "*.p99", "load", "disks", "alarms", "expect"})
    EXPECT_TRUE(can_be_judged(name)) << name;
  for (const char* name : {"thruput.*", "downtime.share.*", "alarm"}) EXPECT_FALSE(can_be_judged(name)) << name;
}

}  // namespace checks_test
}  // namespace nines::scenarios
