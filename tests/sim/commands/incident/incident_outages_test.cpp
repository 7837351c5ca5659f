// Tests what `nines incident` says about partial outages, and scripts that name the leader or have no end.
#include "sim/commands/incident/incident_outages.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_report.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace incident_outages_test {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

Instant at(Duration time) { return Instant{} + time; }

Result<Scenario> read(const std::string& cluster, const std::string& rest) {
  return read_scenario(R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: test}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {nodes: {zones: us-east-1/*, nodes: 6}}
cluster: {replication: 3, )" +
                           cluster + "}\n" + rest + '\n',
                       "test.yaml", embedded_catalogs());
}

struct History {
  Scenario scenario;
  Played played;
  History(const std::string& cluster, const std::string& incident, std::uint64_t seed = 1)
      : scenario(read(cluster, "incidents: {it: " + incident + '}').value()), played(play(scenario, scenario.incidents.at(0), seed).value()) {}

  std::string line(const std::string& figure) const {
    for (const analysis::AnswerLine& one : answer_of(played, scenario).lines)
      if (one.figure == figure) return one.words;
    return {};
  }
};

constexpr const char* ranges = "profile: cockroachdb, brokers: 6, partitions: 6, load: {appends: 20/s}";
constexpr const char* etcd = "profile: etcd-3.6, brokers: 5, partitions: 1, load: {appends: 5/s}";

// The answer was "Outage none", and it described the recovery from the first fault.
TEST(PartialOutage, NamesThePartitionsThatLoseTheirQuorumWithTheSecondFault) {
  const History h(ranges, "{length: 3min, script: [{at: 20s, fault: stop, on: broker-0}, {at: 1min, fault: stop, on: broker-1}]}");
  EXPECT_EQ(h.line("Outage"), "ranges 1 and 6 (of 6) stop for 2 min, starting at 1:00 and lasting to the end");
  EXPECT_EQ(h.line("Recovery"), "not back to normal by the end");
  EXPECT_THAT(text(book_of(h.played, h.scenario, Readers::people)),
              HasSubstr("At 0:20 into the run, broker cluster/0 crashes. The fault is permanent."));

  const analysis::Table outages = outage_sheet(h.played, ""), failures = failure_sheet(h.played, "");
  EXPECT_NEAR(outages.rows.at(0).at(2).value.value(), 120, 1e-6);
  EXPECT_EQ(outages.rows.at(0).at(3).text, "no quorum");
  EXPECT_EQ(outages.rows.back().at(3).text, "election");
  EXPECT_NEAR(failures.rows.back().at(3).value.value(), 1.0 / 3, 0.04);  // Four standard errors of 2,400 commands.
  EXPECT_THAT(json(book_of(h.played, h.scenario, Readers::programs)), testing::AllOf(HasSubstr("\"outages\""), HasSubstr("\"failures\"")));
}

// The election fails every command, and expired tokens then fail a few more. Taking that as one even period counted the election twice.
TEST(RequestsOfAnIncident, CountEachFailureOnceIfSomeTimesAreWorseThanOthers) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const History h(
        "profile: camunda-8.9, brokers: 3, partitions: 1, load: {processInstances: 20/s}, "
        "components: {identityProvider: {runs: process}, secondaryStorage: {runs: external}}",
        "{length: 3min, script: [{at: 20s, fault: stop, on: leader, for: 90s}, {at: 20s, fault: stop, on: identityProvider, for: 90s}]}", seed);
    const workload::Counts& total = h.played.timeline.total;
    const auto ended = static_cast<double>(total.offered) - static_cast<double>(h.played.timeline.in_flight);
    const double succeeded = requests_sheet(h.played, h.scenario.clusters[0], "").rows.at(0).at(0).value.value();
    EXPECT_LT(succeeded, 0.95);
    EXPECT_NEAR(succeeded * ended, static_cast<double>(total.completed), 20) << "The commands of one second may be counted at either end.";
  }
}

TEST(PartialOutage, NewInstancesGoToThePartitionsThatWork) {
  const History h("profile: zeebe-8.9, brokers: 6, partitions: 6, load: {processInstances: 10/s}",
                  "{length: 2min, script: [{at: 20s, fault: stop, on: broker-0}, {at: 20s, fault: stop, on: broker-1}]}");
  EXPECT_THAT(h.line("Outage"), ContainsRegex("^partitions [1-6] and [1-6] \\(of 6\\) stop for .*\\. New instances go to the other partitions"));
}

// The first timeouts come 30 s after the fault, so the ten seconds after it looked normal.
TEST(PartialOutage, AHungDiskOfALeaderIsNoRecovery) {
  const History h(ranges + std::string(", raft: {hungDiskStopsHeartbeats: false}"),
                  "{length: 4min, script: [{at: 20s, fault: hung-disk, on: broker-1, for: 150s}]}");
  EXPECT_THAT(
      h.line("Outage"),
      ContainsRegex("^1[5-9] % of the writes fail for .*, and range 2 \\(of 6\\) is unresponsive. This happens because a leader or its disk hangs$"));
  EXPECT_THAT(h.line("Recovery"), ContainsRegex("^the cluster is back to normal .* after the end of the fault. "));
  const Film film = film_of(h.scenario, h.played);
  EXPECT_TRUE(std::any_of(film.events.begin(), film.events.end(),
                          [](const Film::Event& event) { return event.text.starts_with("A leader or its disk hangs"); }));
}

TEST(PartialOutage, AnOutageOfTheWholeClusterIsSaidOnce) {
  const History h(ranges, "{length: 2min, script: [{at: 20s, fault: stop, on: cluster, for: 1min}]}");
  EXPECT_THAT(h.line("Outage"), testing::AllOf(HasSubstr("no request succeeds for"), Not(HasSubstr(". Also, "))));
}

TEST(PartialOutage, AFaultThatHitsNoBrokerIsNone) {
  const History h("profile: cockroachdb, brokers: 3, partitions: 3, load: {appends: 20/s}",
                  "{length: 1min, script: [{at: 20s, fault: stop, on: nodes-5}]}");
  EXPECT_THAT(h.line("Outage"), StartsWith("none"));
  EXPECT_THAT(h.line("Recovery"), StartsWith("none needed"));
}

// Each second has `per_s` commands. `count` sets how many of them fail.
template <class Count>
workload::Timeline timeline_of(int length_s, std::uint64_t per_s, const Count& count) {
  workload::Timeline timeline;
  for (int s = 0; s < length_s; ++s) {
    workload::Interval& interval = timeline.intervals.emplace_back();
    interval.from = at(1s * s);
    interval.to = at(1s * (s + 1));
    interval.counts.offered = per_s;
    count(s, interval.counts);
  }
  return timeline;
}

TEST(FailingPeriods, ATimeoutCountsWhenItsCommandWasSent) {
  const auto periods = failing_periods(timeline_of(200, 30, [](int s, workload::Counts& n) { n.timed_out = s >= 50 && s < 110 ? 10 : 0; }), 30s);
  ASSERT_EQ(periods.size(), 1u);
  EXPECT_EQ(periods[0].from, at(20s));
  EXPECT_EQ(periods[0].to, at(80s));
  EXPECT_DOUBLE_EQ(periods[0].share, 1.0 / 3);
}

TEST(FailingPeriods, APauseNeedsBothTimeAndCommands) {
  const auto every_20_s = [](int s, workload::Counts& n) { n.failed = s % 20 == 0 && s < 50 ? 1 : 0; };
  EXPECT_EQ(failing_periods(timeline_of(200, 1, every_20_s), 5s).size(), 1u);
  EXPECT_EQ(failing_periods(timeline_of(200, 2, every_20_s), 5s).size(), 3u);
  EXPECT_EQ(failing_periods(timeline_of(200, 1000, [](int s, workload::Counts& n) { n.failed = s % 5 == 0 ? 1 : 0; }), 5s).size(), 1u);
}

TEST(FailingPeriods, CommandsThatStillWaitAtTheEndKeepThePeriodOpen) {
  workload::Timeline timeline = timeline_of(100, 30, [](int s, workload::Counts& n) { n.timed_out = s >= 50 ? 10 : 0; });
  timeline.in_flight = 300;
  EXPECT_EQ(failing_periods(timeline, 30s).at(0).to, at(100s));
  EXPECT_DOUBLE_EQ(failing_periods(timeline, 30s).at(0).share, 1.0 / 3);
  timeline.in_flight = 0;
  EXPECT_EQ(failing_periods(timeline, 30s).at(0).to, at(70s));
}

// The second leader is a matter of chance. Each stop of a leader begins an outage, and that of a follower does not.
TEST(ScriptedLeader, IsHitWhoeverLeadsAtThatTime) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const History h(etcd, "{length: 1min, script: [{at: 40s, fault: stop, on: leader, for: 5s}, {at: 10s, fault: stop, on: leader, for: 5s}]}", seed);
    ASSERT_EQ(h.played.record.outages.size(), 2u) << seed;
    EXPECT_EQ(h.played.record.outages[0].start, at(10s));
    EXPECT_EQ(h.played.record.outages[1].start, at(40s));
  }
}

TEST(ScriptedLeader, AModeOfNodesOrZonesHitsItsPlace) {
  for (const auto& [mode, place] : {std::pair{"node-loss", "nodes-0"}, std::pair{"zone-outage", "us-east-1/a"}, std::pair{"pause", "cluster/0"}})
    EXPECT_EQ(History(ranges, std::string("{length: 5s, script: [{at: 1s, on: leader, fault: ") + mode + "}]}").played.incident.script.at(0).on.at(0), place);
}

TEST(ScriptedLeader, IsRefusedInARunAndNextToANamedBroker) {
  EXPECT_THAT(read(ranges, "script: [{at: 1s, fault: stop, on: leader}]").error().at(0).what, HasSubstr("only the script of an incident"));
  EXPECT_THAT(read(ranges, "incidents: {it: [{at: 1s, fault: cut, on: [leader, broker-1]}]}").error().at(0).what, HasSubstr("[leader, follower]"));
}

TEST(ScriptedFollower, IsNeitherTheLeaderNorAlreadyStopped) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const History h(
        ranges,
        "{length: 10s, script: [{at: 2s, fault: stop, on: follower}, {at: 2s, fault: pause, on: follower}, {at: 3s, fault: stop, on: leader}]}", seed);
    std::set<std::string> hit, replicas;
    for (const failure::ScriptedFault& fault : h.played.incident.script) hit.insert(fault.on.at(0));
    for (const world::Replica& one : h.played.world.clusters[0].partitions[0]) replicas.insert(h.played.world.brokers[one.broker.index()].name);
    EXPECT_EQ(hit, replicas) << seed;
    const History one(etcd, "{length: 1min, script: [{at: 5s, fault: stop, on: leader, for: 5s}, {at: 40s, fault: stop, on: follower}]}", seed);
    EXPECT_EQ(one.played.record.outages.size(), 1u) << seed;
  }
}

TEST(ScriptedFollower, NeedsAPlaceApartFromTheLeader) {
  EXPECT_EQ(History(ranges, "{length: 5s, script: [{at: 1s, on: follower, fault: zone-outage}]}").played.incident.script.at(0).on.at(0),
            "us-east-1/b");
  EXPECT_THAT(read(ranges, "incidents: {it: [{at: 1s, fault: region-outage, on: follower}]}").error().at(0).what, HasSubstr("in one region"));
  EXPECT_THAT(read(ranges, "incidents: {it: [{at: 1s, fault: cut, on: [follower, follower]}]}").error().at(0).what,
              HasSubstr("two different elements"));
}

TEST(OneWayCut, NamesItsDirection) {
  const auto said = [](const std::string& fault) {
    return History(ranges, "{length: 5s, script: [{at: 1s, " + fault + "}]}").played.faults.at(0).short_what;
  };
  EXPECT_THAT(said("fault: cut-one-way, on: [leader, follower]"), StartsWith("broker 0 cannot send to broker 1 "));
  EXPECT_THAT(said("fault: cut-one-way, on: [follower, leader]"), StartsWith("broker 1 cannot send to broker 0 "));
  EXPECT_EQ(said("fault: cut-out, on: [us-east-1/c, us-east-1/a]"), "zone c cannot send to zone a");
}

TEST(FaultForGood, DoesNotLengthenTheIncident) {
  EXPECT_EQ(read(ranges, "incidents: {it: [{at: 30min, fault: stop, on: broker-1}]}").value().incidents.at(0).length, 40min);
}

TEST(FaultForGood, IsRefusedForAnUpdate) {
  const auto scenario = read(ranges, "operations: {upgrades: {every: 30days}}\nincidents: {it: [{at: 1s, fault: rolling-upgrade, on: cluster}]}");
  EXPECT_THAT(scenario.error().at(0).what, HasSubstr("needs 'for'"));
}

}  // namespace incident_outages_test
}  // namespace nines::scenarios
