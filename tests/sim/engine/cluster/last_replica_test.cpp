// People force the surviving replica back into service: when, with which loss, and what happens if it is lost too.
#include <gtest/gtest.h>

#include "tests/support/worlds.hpp"

namespace nines::world {
namespace last_replica_test {

using testing_worlds::at;
using testing_worlds::scripted;
using testing_worlds::Stage;
using testing_worlds::zeebe;

// Known after 30 s, decided 20 s later, and 10 s of work. Ten entries a second.
Options forcing(const raft::Profile& profile = zeebe(), std::size_t brokers = 3, std::size_t partitions = 1) {
  Options o = testing_worlds::cluster(brokers, 3, partitions, 3, profile);
  o.clusters[0].load = {10, 512};
  o.clusters[0].state_bytes = 50'000'000;
  o.horizon = 700s;
  o.last_replicas = {{.cluster = 0, .shift = {}, .detection = Law::fixed(30s), .decision = Law::fixed(20s), .force = Law::fixed(10s)}};
  return o;
}

Options with_backups(Options o) {
  o.restores.emplace_back().decision = Law::fixed(15s);
  return o;
}

std::vector<raft::Profile> profiles() {
  std::vector<raft::Profile> all{zeebe(), testing_worlds::etcd(raft::PreVote::off), testing_worlds::kraft()};
  all[0].membership = raft::Membership::joint;
  all[1].membership = all[2].membership = raft::Membership::single;
  return all;
}

TEST(LastReplica, ServesWithoutWaitingForMachinesOrABackup) {
  for (const raft::Profile& profile : profiles()) {
    SCOPED_TRACE(profile.name);
    Options o = with_backups(forcing(profile));
    o.script = {scripted(50s, "replace", {"r/a"}, 400s), scripted(100s, "replace", {"r/b"}, 400s)};
    Stage stage(o);
    stage.run_until(at(700s));
    EXPECT_FALSE(stage.world.group(PartitionId{0u}).forced()) << "the other replicas have joined again";
    const Record record = stage.world.finish(at(700s), 0);
    ASSERT_EQ(record.rescues.size(), 1u);
    const Rescue& rescue = record.rescues[0];
    EXPECT_EQ(rescue.lost, at(100s));
    EXPECT_EQ(rescue.decided, at(150s));
    EXPECT_EQ(rescue.forced, at(160s));
    EXPECT_LT(rescue.writable, at(170s));
    EXPECT_LT(record.outages.back().end, at(170s));
    EXPECT_TRUE(record.restorations.empty());
    EXPECT_TRUE(record.data_losses.empty()) << "after the first loss, every commit needed the survivor";
  }
}

TEST(LastReplica, LacksWhatWasCommittedWhileItWasDown) {
  Options o = forcing();
  o.script = {scripted(60s, "stop", {"b2"}, 50s), scripted(100s, "replace", {"b0"}, 300s), scripted(100s, "replace", {"b1"}, 300s)};
  const Record record = simulate(o, testing_worlds::seed_led_by(o, 0), 0);
  ASSERT_EQ(record.rescues.size(), 1u);
  EXPECT_NEAR(seconds(record.rescues[0].lost_time), 40, 1);
  EXPECT_NEAR(static_cast<double>(record.rescues[0].lost_entries), 400, 10);
}

TEST(LastReplica, KeepsAnEmptyMajorityFromElectingALeader) {
  Options o = forcing();
  o.script = {scripted(98s, "replace", {"b0"}, 4s), scripted(100s, "replace", {"b1"}, 2s), scripted(101s, "stop", {"b2"}, 100s)};
  const Record record = simulate(o, 1, 0);
  EXPECT_TRUE(record.data_losses.empty());
  EXPECT_GT(record.rescues.at(0).writable, at(201s));
  EXPECT_LT(record.rescues.at(0).writable, at(215s));
}

TEST(LastReplica, PeopleStandDownForABrokerThatZeebeCanFill) {
  for (const raft::Profile& profile : profiles()) {
    SCOPED_TRACE(profile.name);
    Options o = with_backups(forcing(profile));
    o.script = {scripted(50s, "replace", {"b0"}, 70s), scripted(100s, "replace", {"b1"}, 300s)};
    const Record record = simulate(o, 1, 0);
    EXPECT_EQ(record.rescues.at(0).abandoned, profile.match_may_fall ? at(120s) : never);
    EXPECT_EQ(record.outages.back().end < at(140s), profile.match_may_fall);
    EXPECT_TRUE(record.restorations.empty());
    EXPECT_TRUE(record.data_losses.empty());
  }
}

TEST(LastReplica, TheOthersJoinAgainWhicheverSurvivorLed) {
  raft::Profile profile = profiles()[1];
  profile.check_quorum = {};  // So the old leader is still one when it is forced.
  Options o = testing_worlds::cluster(4, 3, 1, 4, profile);
  o.last_replicas = forcing().last_replicas;
  o.horizon = 700s;
  o.script = {scripted(100s, "replace", {"b0"}, 100s), scripted(100s, "replace", {"b2"}, 100s), scripted(500s, "stop", {"b1"}, 1h)};
  for (const raft::Member leader : {raft::Member{1}, raft::Member{3}})
    EXPECT_LT(simulate(o, testing_worlds::seed_led_by(o, leader), 0).outages.back().end, at(520s));
}

TEST(LastReplica, AMemberJoinsAgainIfDamagedLogsHaveLostItsJoining) {
  Options o = forcing(profiles()[0]);
  o.clusters[0].load = {};
  o.horizon = 24h;
  o.script = {scripted(100s, "replace", {"b0"}, 100s), scripted(100s, "replace", {"b1"}, 100s), scripted(400s, "corrupt", {"b1"}, 10s),
              scripted(400s, "corrupt", {"b2"}, 10s)};
  for (std::uint64_t seed = 1; seed <= 30; ++seed)
    EXPECT_LT(simulate(o, seed, 0).events, 50'000U) << "the group does not come to rest; seed " << seed;
}

TEST(LastReplica, LeavesItToTheRestoreWhenNoneSurvives) {
  for (const Duration third : {100s, 120s, 200s}) {
    Options o = with_backups(forcing());
    o.script = {scripted(100s, "replace", {"b0"}, 300s), scripted(100s, "replace", {"b1"}, 300s), scripted(third, "replace", {"b2"}, 100s)};
    const Record record = simulate(o, 1, 0);
    ASSERT_EQ(record.restorations.size(), 1u) << seconds(third);
    EXPECT_EQ(record.restorations[0].lost, at(third));
    EXPECT_EQ(record.restorations[0].restored, at(400s));
    EXPECT_EQ(record.rescues.at(0).abandoned, third < 160s ? at(third) : never);
    EXPECT_LT(record.outages.back().end, at(410s));
  }
}

// A member without data had to be let in by a leader, and a forced group that lost its survivors never had one again.
TEST(LastReplica, AForcedGroupThatLosesMoreDisksComesBackWithoutABackup) {
  for (const raft::Profile& profile : profiles()) {
    for (const Duration first_back : {100s, 300s}) {
      SCOPED_TRACE(profile.name + (first_back == 100s ? ", two voters" : ", one voter"));
      Options o = forcing(profile);
      o.script = {scripted(100s, "replace", {"b0"}, first_back), scripted(100s, "replace", {"b1"}, 300s), scripted(250s, "replace", {"b2"}, 100s)};
      Stage stage(o);
      stage.run_until(at(700s));
      EXPECT_FALSE(stage.world.group(PartitionId{0u}).forced());
      const Record record = stage.world.finish(at(700s), 0);
      EXPECT_LT(record.outages.back().end, at(420s));
      EXPECT_EQ(record.data_losses.empty(), first_back == 100s);
    }
  }
}

TEST(LastReplica, EndsEveryOutageWhenTheFaultsAreOver) {
  for (const raft::Profile& profile : profiles()) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      Options o = testing_worlds::cluster(seed % 2 == 0 ? 3 : 5, 3, 1, seed % 2 == 0 ? 3 : 5, profile);
      o.last_replicas = forcing().last_replicas;
      o.clusters[0].state_bytes = 50'000'000;
      o.horizon = 1200s;
      if (seed % 3 == 0) o = with_backups(o);
      const Stream dice = Streams(seed).of(0, Purpose::test);
      for (std::uint64_t i = 0; i < 8; ++i) {
        const Words draws = dice.words({0, i});
        o.script.push_back(scripted(1s * (10 + draws[0] % 500), i % 4 == 0 ? "stop" : "replace", {o.brokers[draws[1] % o.brokers.size()].name},
                                    1s * (1 + draws[2] % 250)));
      }
      EXPECT_LT(simulate(o, seed, 0).outages.back().end, at(1100s)) << profile.name << ' ' << seed;
    }
  }
}

TEST(LastReplica, ForcesOnlyThePartitionsThatHaveLostAMajority) {
  Options o = forcing(zeebe(), 6, 6);
  o.script = {scripted(50s, "replace", {"b0"}, 400s), scripted(100s, "replace", {"b1"}, 400s)};
  EXPECT_EQ(simulate(o, 1, 0).rescues.at(0).partitions, 2u);
}

TEST(LastReplica, HasTheSameHistoryAtEveryFidelity) {
  std::size_t rescues = 0;
  for (const raft::Profile& profile : profiles()) {
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
      Options o = forcing(profile, 4, 2);
      if (seed % 2 == 0) o = with_backups(o);
      o.modes = {testing_worlds::exponential_mode("disk", failure::Scope::node, failure::Effect::replace, 400s, 80s),
                 testing_worlds::exponential_mode("crash", failure::Scope::broker, failure::Effect::stop, 600s, 20s)};
      const Record slept = simulate(o, seed, 0);
      o.fidelity = Fidelity::full;
      EXPECT_EQ(simulate(o, seed, 0).history, slept.history) << profile.name << ' ' << seed;
      rescues += slept.rescues.size();
    }
  }
  EXPECT_GT(rescues, 6u);
}

}  // namespace last_replica_test
}  // namespace nines::world
