// A broker whose disk is slow or full, or whose CPU is slow, in `nines incident`.
#include "sim/commands/incident/incident_sickness.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include <fmt/format.h>

#include "scenarios/reader/schema/resolve/sick_faults.hpp"
#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_outages.hpp"
#include "sim/commands/incident/observed/forecast.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace incident_sickness_test {

using testing::HasSubstr;
using testing::Not;

constexpr const char* camunda = "profile: camunda-8.8, partitions: 3, load: {processInstances: 75/s}";
constexpr const char* etcd = "profile: etcd-3.6, partitions: 1, load: {appends: 60/s}";

Result<Scenario> read(const std::string& cluster, const std::string& rest) {
  const std::string text = fmt::format(R"(apiVersion: nines/v1
kind: Scenario
metadata: {{name: test}}
topology:
  regions: [{{name: us-east-1, zones: [a, b, c]}}]
  nodePools: {{nodes: {{zones: us-east-1/*, nodes: 3}}}}
cluster: {{brokers: 3, replication: 3, {}}}
{}
)",
                                       cluster, rest);
  return read_scenario(text, "test.yaml", embedded_catalogs());
}

std::string incident(const std::string& script) { return "incidents: {it: {length: 100s, script: [" + script + "]}}"; }

// A fault from 10 s to 50 s, and what else the script says.
struct History {
  Scenario scenario;
  Played played;
  History(const std::string& cluster, const std::string& fault, const std::string& more = "")
      : scenario(read(cluster, incident("{at: 10s, for: 40s, " + fault + "}" + more)).value()),
        played(play(scenario, scenario.incidents.at(0), 1).value()) {}

  std::string line(const std::string& figure) const {
    std::string words;
    for (const analysis::AnswerLine& one : answer_of(played, scenario).lines)
      if (one.figure == figure) words += one.words;
    return words;
  }
  workload::Counts between(Duration from, Duration to) const {
    workload::Counts sum;
    for (const workload::Interval& interval : played.timeline.intervals)
      if (interval.from >= Instant{from} && interval.to <= Instant{to}) sum.add(interval.counts);
    return sum;
  }
  double completed(Duration from, Duration to) const {
    const workload::Counts sum = between(from, to);
    return static_cast<double>(sum.completed) / static_cast<double>(sum.offered);
  }
  bool elects() const {
    const auto is_later = [](const world::Leadership& one) { return one.from > Instant{}; };
    return std::ranges::any_of(played.record.leaderships, is_later);
  }
  const workload::Latency& latency_during() const { return played.phases.at(1).of.latency; }
};

// camunda/zeebe-chaos#6.
TEST(SickBroker, ASlowCpuCausesBackPressureButNoElection) {
  const History h(camunda, "fault: slow-cpu, on: leader");
  EXPECT_FALSE(h.elects());
  EXPECT_EQ(h.between(0s, 10s).retried, 0U);
  EXPECT_GT(h.between(10s, 50s).retried, 100U);
  EXPECT_NEAR(h.completed(60s, 100s), 1, 0.01);
  EXPECT_EQ(h.between(70s, 100s).retried, 0U);
  EXPECT_THAT(h.line("Slow CPU"), HasSubstr("10 % of the CPU time is left (assumed). The server stays the leader for 1 of 3"));
}

TEST(SickBroker, AQueueDrainsAtFullSpeedAfterASlowCpu) {
  const History h(etcd, "fault: slow-cpu, on: leader, loss: 99.99%");
  EXPECT_LT(h.completed(20s, 50s), 0.2);
  EXPECT_NEAR(h.completed(55s, 100s), 1, 0.01);
  EXPECT_THAT(h.line("Slow CPU"), Not(HasSubstr("assumed")));
}

TEST(SickBroker, ASlowLeaderMattersMoreThanASlowFollowerAndStays) {
  const std::string one = "profile: camunda-8.8, partitions: 1, load: {processInstances: 10/s}";
  const History leader(one, "fault: slow-disk, on: broker-0"), follower(one, "fault: slow-disk, on: broker-2");
  EXPECT_FALSE(leader.elects());
  EXPECT_GT(leader.latency_during().p50, 6 * 100ms);  // Each of the six entries of an instance waits.
  EXPECT_LT(follower.latency_during().p99, 100ms);
  EXPECT_THAT(leader.line("Slow disk"), HasSubstr("100 ms longer (assumed). The server stays the leader"));
  EXPECT_THAT(follower.line("Slow disk"), HasSubstr("is only a follower"));
}

TEST(SickBroker, AFollowerOfEtcdDelaysOnlyItsOwnClients) {
  const auto leader = History(etcd, "fault: slow-disk, on: leader").played.timeline.intervals.front().partitions[0].leader;
  const History h(etcd, fmt::format("fault: slow-disk, on: broker-{}, extraDelay: 200ms", (leader + 1) % 3));
  EXPECT_LT(h.latency_during().p50, 20ms);
  EXPECT_GT(h.latency_during().p90, 3 * 200ms);
  EXPECT_LT(h.latency_during().max, 6 * 200ms + 50ms);
}

// A real etcd elects another leader here: tests/real/slow_disk.
TEST(SickBroker, ItSaysSoIfALeaderOutlastsItsTimeout) {
  const History h(etcd, "fault: slow-disk, on: leader, extraDelay: 1.2s");
  EXPECT_FALSE(h.elects());
  EXPECT_THAT(h.line("Not modelled"), HasSubstr("probably replaced"));
}

TEST(SickBroker, ItSaysSoIfNoWriteWaitsForTheDisk) {
  const History h("profile: kafka-4, partitions: 3, load: {appends: 20/s}", "fault: slow-disk, on: leader");
  EXPECT_THAT(h.line("Not modelled"), HasSubstr("page cache"));
}

// camunda/camunda#13861.
TEST(SickBroker, AFullDiskOfCamundaStopsOnlyThePartitionThatItLeads) {
  const History h(camunda, "fault: full-disk, on: broker-1");
  EXPECT_FALSE(h.elects());
  ASSERT_EQ(h.played.record.outages.size(), 1U);
  EXPECT_EQ(h.played.record.outages[0].partition.index(), 1U);
  EXPECT_EQ(h.played.record.outages[0].end - h.played.record.outages[0].start, 40s);
  EXPECT_NEAR(h.completed(11s, 50s), 1, 0.01);
  EXPECT_EQ(h.played.phases.at(1).of.partitions[1].completed, 0U);
  EXPECT_GT(h.played.phases.back().of.partitions[1].completed, 1000U);
  EXPECT_THAT(h.line("Outage"), HasSubstr("(of 3) stops for 40 s"));
  EXPECT_FALSE(html(film_of(h.scenario, h.played)).empty());
}

TEST(SickBroker, AFullFollowerDoesNotCountForTheQuorum) {
  const History h(camunda, "fault: full-disk, on: broker-1", ", {at: 20s, fault: stop, on: broker-2, for: 20s}");
  EXPECT_EQ(h.between(22s, 40s).completed, 0U);
  EXPECT_NEAR(h.completed(85s, 100s), 1, 0.02);
  for (std::size_t i = 1; i < h.played.record.outages.size(); ++i) {
    const world::Outage &before = h.played.record.outages[i - 1], &next = h.played.record.outages[i];
    EXPECT_TRUE(before.partition != next.partition || before.end <= next.start);
  }
}

TEST(SickBroker, EveryProductReactsToAFullDiskAsItsProfileSays) {
  for (const ProfileEntry& entry : embedded_catalogs().profiles) {
    SCOPED_TRACE(entry.profile.name);
    const History h("profile: " + entry.profile.name + ", partitions: 1, load: {appends: 5/s}", "fault: full-disk, on: leader");
    const FullDiskRule rule = full_disk_rule(h.scenario.clusters[0]);
    const bool stops = rule.reaction == FullDiskReaction::stops;
    EXPECT_EQ(h.elects(), stops);
    EXPECT_EQ(h.between(35s, 50s).completed > 0, stops);
    EXPECT_GT(h.completed(80s, 100s), 0.9);
    EXPECT_EQ(h.line("Full disk").find("(assumed)") != std::string::npos, rule.is_assumed);
    EXPECT_THAT(h.played.faults.at(0).what, HasSubstr("has a full disk"));
  }
}

TEST(SickBroker, AFullFollowerOfRabbitMqBlocksAllWrites) {
  for (const char* broker : {"broker-0", "broker-1"}) {
    const History h("profile: rabbitmq-4, partitions: 1, load: {appends: 5/s}", std::string("fault: full-disk, on: ") + broker);
    EXPECT_EQ(h.between(11s, 50s).completed, 0U);
    EXPECT_THAT(h.line("Outage"), Not(HasSubstr("exports")));
  }
}

TEST(SickBroker, NoDrillTakesOneForACrash) {
  for (const std::string fault : {"full-disk", "slow-disk", "slow-cpu"}) {
    const Scenario scenario = read(etcd, incident("{at: 10s, for: 40s, on: leader, fault: " + fault + "}")).value();
    EXPECT_FALSE(drill_of(scenario, scenario.incidents.at(0))) << fault;
  }
}

TEST(SickBroker, WrongScriptsAreRefused) {
  const auto error = [](const std::string& rest) { return read(camunda, rest).error().at(0).what; };
  EXPECT_THAT(error(incident("{at: 1s, fault: full-disk, on: us-east-1/a}")), HasSubstr("hits one broker"));
  EXPECT_THAT(error("script: [{at: 1s, fault: full-disk, on: broker-0}]"), HasSubstr("only the script of an incident"));
  EXPECT_THAT(error(incident("{at: 1s, fault: slow-cpu, on: leader, loss: 100%}")), HasSubstr("less than 100 %"));
  EXPECT_THAT(error(incident("{at: 1s, fault: slow-cpu, on: leader, extraDelay: 1s}")), HasSubstr("extraDelay applies only"));
  EXPECT_THAT(error(incident("{at: 1s, fault: stop, on: leader, loss: 1%}")), HasSubstr("loss applies only"));
  EXPECT_THAT(error("faults: {hot: {scope: node, effect: slow-cpu, rate: 1/year, duration: 1h}}"), HasSubstr("needs a loss"));
}

TEST(SickBroker, AModeOfTheSameNameKeepsItsMeaning) {
  const Scenario scenario = read(camunda, "faults: {full-disk: {scope: node, effect: pause, rate: 1/year, duration: 1s}}\n" +
                                              incident("{at: 1s, fault: full-disk, on: nodes-0}"))
                                .value();
  EXPECT_EQ(effect_of(scenario.incidents.at(0).script.at(0), scenario.faults), failure::Effect::pause);
}

}  // namespace incident_sickness_test
}  // namespace nines::scenarios
