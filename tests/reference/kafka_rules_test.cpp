// What follows from the rules in Kafka's source, for whole scenarios. tests/real/kafka compares the same model with a real cluster.
#include <algorithm>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/reference/trial.hpp"

namespace nines::scenarios {
namespace kafka_rules_test {

using testing::AllOf;
using testing::Each;
using testing::Ge;
using testing::IsEmpty;
using testing::Le;
using testing::Not;
using testing::SizeIs;

constexpr double handover_s = 0.15;

// Six brokers in three zones, six partitions with three replicas, a minimum of two, and three controllers of their own.
world::Options world_with(const std::string& script, const std::vector<Setting>& settings = {}) {
  const std::string text = fmt::format(R"(apiVersion: nines/v1
kind: Scenario
metadata: {{name: kafka}}
catalogs: {{faults: none}}
topology:
  regions: [{{name: us-east-1, zones: [a, b, c]}}]
  nodePools:
    main: {{zones: us-east-1/*, nodes: 6, type: m6i.xlarge, disk: {{type: gp3, size: 1000Gi}}}}
    small: {{zones: us-east-1/*, nodes: 3, type: m6i.large}}
cluster:
  profile: kafka-4
  nodePool: main
  brokers: 6
  partitions: 6
  replication: 3
  controllers: {{nodePool: small}}
  inSync: {{minReplicas: 2}}
  load: {{appends: 6000/s, size: 100B}}
  start: {{addToFaults: false}}
simulation: {{years: 0.001}}
script: [{}]
)",
                                       script);
  const auto scenario = read_scenario(text, "kafka.yaml", embedded_catalogs(), settings);
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return to_world(*scenario);
}

world::Record record_of(const std::string& script, const std::vector<Setting>& settings = {}) {
  return world::simulate(world_with(script, settings), 1, 0);
}

// The lengths of the outages that begin at that time.
std::vector<double> stalls_s(const world::Record& record, Duration at = 1h) {
  std::vector<double> lengths;
  for (const world::Outage& outage : record.outages)
    if (outage.start >= Instant{at} && outage.start < Instant{at + 1s}) lengths.push_back(seconds(outage.end - outage.start));
  return lengths;
}

// The shortest of them in each of 300 runs. That is a follower's, which has no handover.
std::vector<double> shortest_stalls_s(const world::Options& world) {
  std::vector<double> shortest;
  for (std::uint64_t run = 0; run < 300; ++run) shortest.push_back(std::ranges::min(stalls_s(world::simulate(world, 1, run))));
  return shortest;
}

const std::vector<Setting> combined{{"cluster.controllers", "{count: 3}"}, {"cluster.brokers", "3"}};

TEST(KafkaRules, ACrashStallsEveryPartitionOfTheBrokerUntilItsSessionEnds) {
  const world::Options world = world_with("{at: 1h, fault: stop, on: broker-0, for: 10min}");
  EXPECT_THAT(stalls_s(world::simulate(world, 1, 0)), SizeIs(3));
  const std::vector<double> stalls = shortest_stalls_s(world);
  EXPECT_THAT(stalls, Each(AllOf(Ge(7), Le(10.125))));
  EXPECT_NEAR(reference::mean_of(stalls), 8.56, 0.15);  // Four standard errors.
}

// The new controller gives the dead broker a whole session. With three combined nodes, every third crash is of that kind.
TEST(KafkaRules, TheStallIsLongerIfTheActiveControllerDiesToo) {
  std::vector<double> stalls = shortest_stalls_s(world_with("{at: 1h, fault: stop, on: broker-0, for: 10min}", combined));
  std::erase_if(stalls, [](double stall_s) { return stall_s <= 10.125; });
  EXPECT_NEAR(static_cast<double>(stalls.size()), 100, 33);
  EXPECT_THAT(reference::quantile_of(stalls, 0.5), AllOf(Ge(10.5), Le(12.6)));
}

TEST(KafkaRules, AFollowerThatLagsButSendsHeartbeatsStallsWritesFor30To45Seconds) {
  const world::Record record = record_of("{at: 1h, fault: cut, on: [broker-0, broker-1], for: 10min}");
  EXPECT_THAT(stalls_s(record), AllOf(Not(IsEmpty()), Each(AllOf(Ge(30), Le(45)))));
}

TEST(KafkaRules, AnOrderlyStopOnlyMovesTheLeaders) {
  const world::Record record = record_of("{at: 1h, fault: planned-stop, on: broker-0, for: 10min}");
  ASSERT_THAT(record.outages, SizeIs(2));
  const world::Outage &away = record.outages.front(), &back = record.outages.back();
  EXPECT_EQ(away.end - away.start, from_seconds(handover_s));
  EXPECT_THAT(back.end - back.start - from_seconds(handover_s), testing::AnyOf(0s, 1s));  // The followers may pause.
}

TEST(KafkaRules, DefaultProducersSeeAFailoverAsADelay) {
  const std::string crash = "{at: 1h, fault: stop, on: broker-0, for: 10min}";
  EXPECT_THAT(record_of(crash).failed_commands, IsEmpty());
  EXPECT_THAT(record_of(crash, {{"delivery.timeout.ms", "5000"}}).failed_commands, Not(IsEmpty()));
}

TEST(KafkaRules, WithoutControllersOnlyPartitionsWithADeadReplicaStop) {
  const std::string lost = "{at: 30min, fault: stop, on: cluster/controller-0, for: 1h}, {at: 30min, fault: stop, on: cluster/controller-1, for: 1h}";
  EXPECT_THAT(record_of(lost).outages, IsEmpty());
  const world::Record record = record_of(lost + ", {at: 1h, fault: stop, on: broker-0, for: 2h}");
  // A leader removes the dead follower as soon as a controller confirms that. A dead leader first gets a new session.
  EXPECT_THAT(stalls_s(record), AllOf(SizeIs(3), Each(AllOf(Ge(1800), Le(1800 + 20))), testing::Contains(Ge(1800 + 9))));
  EXPECT_THAT(record.quorum_losses, SizeIs(3));
}

TEST(KafkaRules, WithAcks1AFollowersCrashStallsOnlyConsumersAndALeadersLosesRecords) {
  const world::Record record = record_of("{at: 1h, fault: stop, on: broker-0, for: 10min}", {{"acks", "1"}, {"cluster.load.appends", "60000/s"}});
  ASSERT_THAT(stalls_s(record), SizeIs(1));
  ASSERT_THAT(record.data_losses, Not(IsEmpty()));
  for (const world::DataLoss& loss : record.data_losses) EXPECT_EQ(loss.partition, record.outages.front().partition);

  const world::Record one = record_of("{at: 1h, fault: stop, on: broker-1, for: 10min}", {{"acks", "1"}, {"cluster.partitions", "1"}});
  EXPECT_THAT(one.outages, IsEmpty());
  ASSERT_THAT(one.read_outages, SizeIs(1));
  EXPECT_THAT(seconds(one.read_outages.front().end - one.read_outages.front().start), AllOf(Ge(7), Le(10.125)));
}

TEST(KafkaRules, WithAMinimumOfAllReplicasEveryRestartIsAnOutage) {
  const world::Record record = record_of("{at: 1h, fault: planned-stop, on: broker-0, for: 10min}", {{"min.insync.replicas", "3"}});
  EXPECT_THAT(record.quorum_losses, SizeIs(3));
  for (const world::QuorumLoss& loss : record.quorum_losses) EXPECT_NEAR(seconds(loss.end - loss.start), 600, 15);
}

// The only controller crashes at 1 h. Five seconds later, broker 0 begins an orderly stop.
world::Record stop_without_controller(const char* controller_down, const char* broker_down) {
  return record_of(fmt::format("{{at: 1h, fault: stop, on: controller-0, for: {}}}, {{at: 3605s, fault: planned-stop, on: broker-0, for: {}}}",
                               controller_down, broker_down),
                   {{"cluster.controllers.count", "1"}});
}

TEST(KafkaRules, AnOrderlyStopWaitsForAControllerUntilTheBrokerIsKilled) {
  const world::Record in_time = stop_without_controller("20s", "1h");
  EXPECT_THAT(in_time.quorum_losses, IsEmpty());
  EXPECT_GT(in_time.outages.at(0).start, Instant{1h + 20s});
  EXPECT_EQ(in_time.outages.at(0).end - in_time.outages.at(0).start, from_seconds(handover_s));
  EXPECT_THAT(stalls_s(stop_without_controller("10min", "1h"), 1h + 35s), AllOf(SizeIs(3), Each(Ge(565))));
  // The restart ends the wait. The new process knows no leader.
  EXPECT_THAT(stalls_s(stop_without_controller("10min", "10s"), 1h + 15s), AllOf(SizeIs(3), Each(Ge(584))));
}

// Each of three brokers writes the whole load to a disk of 125 MiB/s.
TEST(KafkaRules, AFollowerCatchesUpOnlyWithTheRateThatTheLoadLeaves) {
  for (const double mb_per_s : {10.0, 60.0, 110.0}) {
    const world::Record record = record_of(
        "{at: 1h, fault: planned-stop, on: broker-0, for: 10min}",
        {{"cluster.brokers", "3"}, {"cluster.load", fmt::format("{{throughput: {}MB/s}}", mb_per_s)}, {"cluster.start.addToFaults", "true"}});
    const double expected_s = 600 * mb_per_s / (131.072 - mb_per_s);
    EXPECT_NEAR(seconds(record.voter_changes.back().at - Instant{70min}), expected_s, 0.05 * expected_s) << mb_per_s;
  }
}

// Each partition gets 1,000 records a second, and Linux writes them to the disk after 30 s.
TEST(KafkaRules, TheUnflushedRecordsAreLostIfAllReplicasLosePower) {
  const std::string blackout = "{at: 1h, fault: stop, on: us-east-1, for: 10min}";
  const world::Record record = record_of(blackout);
  ASSERT_THAT(record.data_losses, SizeIs(6));
  for (const world::DataLoss& loss : record.data_losses) EXPECT_EQ(loss.entries, 30'000U);
  EXPECT_THAT(record_of(blackout, {{"cluster.inSync.writeback", "0"}}).data_losses, IsEmpty());
  EXPECT_THAT(record_of("{at: 1h, fault: stop, on: us-east-1/a, for: 10min}").data_losses, IsEmpty());
}

// Broker 0 leaves while two replicas remain, so it is not eligible. Broker 1 is, until it returns from a crash.
TEST(KafkaRules, AnEligibleReplicaThatStaysAwayBlocksTheElection) {
  const std::string script =
      "{at: 50min, fault: stop, on: broker-0, for: 30min}, {at: 1h, fault: stop, on: broker-1, for: 30min}, {at: 70min, fault: stop, on: broker-2, "
      "for: 5h}";
  const auto back_after_s = [&](std::vector<Setting> settings) {
    settings.push_back({"cluster.partitions", "1"});
    return stalls_s(record_of(script, settings)).at(0);
  };
  EXPECT_NEAR(back_after_s({}), 600 + 5 * 3600, 1);
  EXPECT_NEAR(back_after_s({{"unclean.leader.election.enable", "true"}}), 1800, 1);
}

TEST(KafkaRules, WithTwoRacksTheLossOfEitherStopsHalfOfThePartitions) {
  const std::vector<Setting> two_racks{{"topology.nodePools.main.zones", "[us-east-1/a, us-east-1/b]"}};
  for (const char* zone : {"a", "b"})
    EXPECT_THAT(record_of(fmt::format("{{at: 1h, fault: stop, on: us-east-1/{}, for: 1h}}", zone), two_racks).quorum_losses, SizeIs(3)) << zone;
}

class StretchedKafka : public testing::Test {
 protected:
  // Zones a and b are the sites. Zone c has only a controller.
  static world::Record with_minimum(const char* minimum, const std::string& script) {
    return record_of(script, {{"topology.nodePools.main.zones", "[us-east-1/a, us-east-1/b]"},
                              {"topology.nodePools.main.nodes", "4"},
                              {"cluster.brokers", "4"},
                              {"cluster.replication", "4"},
                              {"min.insync.replicas", minimum}});
  }
};

TEST_F(StretchedKafka, SurvivesASiteOnlyWithAMinimumOfTwo) {
  const std::string site = "{at: 1h, fault: stop, on: us-east-1/a, for: 1h}";
  EXPECT_THAT(with_minimum("2", site).quorum_losses, IsEmpty());
  EXPECT_THAT(with_minimum("3", site).quorum_losses, SizeIs(6));
}

// Site b is cut off. Site a goes on alone, and then burns down.
TEST_F(StretchedKafka, LosesNothingWithASiteOnlyIfTheMinimumSpansBoth) {
  const std::string fire = "{at: 2h, fault: replace, on: us-east-1/a, for: 1h}";
  const std::string apart = "{at: 1h, fault: cut, on: us-east-1/b, for: 90min}, ";
  EXPECT_THAT(with_minimum("2", fire).data_losses, IsEmpty());
  EXPECT_THAT(with_minimum("2", apart + fire).data_losses, SizeIs(6));
  EXPECT_THAT(with_minimum("3", apart + fire).data_losses, IsEmpty());
}

// A broker has 1,000 replicas, whose last segments are half full. Its disk reads 125 MiB/s.
TEST(KafkaRules, ABrokerThatHasCrashedReadsItsLastSegments) {
  const std::vector<Setting> large{{"cluster.partitions", "2000"}, {"cluster.load", "{throughput: 10MiB/s}"}, {"cluster.start.addToFaults", "true"}};
  const double scan_s = 1000 * world_with("{at: 1h, fault: stop, on: broker-0}", large).clusters.front().start.scan_s;
  EXPECT_NEAR(scan_s, 1000 * 0.5 * 0x1p30 / (125 * 0x1p20), 1);
  const auto away_s = [&](const char* fault) {
    const world::Record record = record_of(fmt::format("{{at: 1h, fault: {}, on: broker-0, for: 1s}}", fault), large);
    return seconds(record.broker_changes.at(1).at - record.broker_changes.at(0).at);
  };
  EXPECT_GT(away_s("stop"), scan_s);  // It then copies what it has missed.
  EXPECT_LT(away_s("planned-stop"), 60);
}

// How long consumers lack new records from 1 h on.
double first_read_outage_s(const world::Record& record) { return seconds(record.read_outages.at(0).end - Instant{1h}); }

std::string isolation_of_first_broker(const char* length) {
  std::string script;
  for (const char* other : {"broker-1", "broker-2", "broker-3", "broker-4", "broker-5", "controller-0", "controller-1", "controller-2"})
    script += fmt::format("{{at: 1h, fault: cut, on: [broker-0, {}], for: {}}}, ", other, length);
  return script;
}

TEST(KafkaConsumers, ReadNothingNewBelowTheMinimum) {
  for (const char* acks : {"all", "1"}) {
    const world::Record record = record_of("{at: 1h, fault: stop, on: broker-0, for: 10min}", {{"min.insync.replicas", "3"}, {"acks", acks}});
    EXPECT_NEAR(first_read_outage_s(record), 600, 10) << acks;
  }
}

TEST(KafkaConsumers, StayWithASilentLeaderUntilTheirTimeout) {
  const char* script = "{at: 1h, fault: stop, on: main-0, for: 10min}";
  EXPECT_DOUBLE_EQ(first_read_outage_s(record_of(script)), 30);
  EXPECT_DOUBLE_EQ(first_read_outage_s(record_of(script, {{"cluster.client.library", "librdkafka"}})), 60);
  EXPECT_LT(first_read_outage_s(record_of("{at: 1h, fault: planned-stop, on: main-0, for: 10min}")), 2);
}

TEST(KafkaConsumers, StayWithAnIsolatedLeaderUntilTheirMetadataExpire) {
  EXPECT_NEAR(first_read_outage_s(record_of(isolation_of_first_broker("150s"))), 150, 3);
  EXPECT_NEAR(first_read_outage_s(record_of(isolation_of_first_broker("1h"))), 309, 3);
}

// A partition gets 1,000 records a second. Producers stay until it is fenced, and then for 150 s on average.
TEST(KafkaTopics, LoseWhatAnIsolatedLeaderAcknowledgesAlone) {
  std::uint64_t lost = 0;
  for (const world::DataLoss& loss : record_of(isolation_of_first_broker("1h"), {{"acks", "1"}}).data_losses) lost += loss.entries;
  EXPECT_NEAR(static_cast<double>(lost), 159'000, 3000);
  EXPECT_THAT(record_of(isolation_of_first_broker("1h")).data_losses, IsEmpty());
}

TEST(KafkaTopics, OfOffsetsStopOnlyConsumers) {
  const world::Record record = record_of("{at: 1h, fault: stop, on: broker-0, for: 10min}",
                                         {{"cluster.topics", "[{name: __consumer_offsets, partitions: 50, replication: 1}]"}});
  EXPECT_NEAR(first_read_outage_s(record), 600, 10);
  EXPECT_THAT(stalls_s(record), AllOf(SizeIs(3), Each(Le(11))));
}

TEST(KafkaTopics, FareAsIfTheWholeClusterWereOfTheirKind) {
  const char* script = "{at: 1h, fault: stop, on: broker-0, for: 10min}, {at: 1h, fault: stop, on: broker-1, for: 5min}";
  const auto ends_of_first_six = [&](const std::vector<Setting>& settings) {
    std::vector<std::pair<std::uint32_t, Instant>> ends;
    for (const world::Outage& outage : record_of(script, settings).outages)
      if (outage.partition.value < 6) ends.emplace_back(outage.partition.value, outage.end);
    return ends;
  };
  for (int replicas = 1; replicas <= 3; ++replicas)
    for (int least = 1; least <= replicas; ++least) {
      const Setting idle{"cluster.load", "none"};
      const std::string topic = fmt::format("[{{name: a, partitions: 6, replication: {}, minReplicas: {}}}]", replicas, least);
      EXPECT_EQ(ends_of_first_six({idle, {"cluster.partitions", "12"}, {"cluster.topics", topic}}),
                ends_of_first_six({idle, {"cluster.replication", std::to_string(replicas)}, {"min.insync.replicas", std::to_string(least)}}))
          << topic;
    }
}

}  // namespace kafka_rules_test
}  // namespace nines::scenarios
