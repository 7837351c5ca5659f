// Which groups sleep. That sleeping is exact is shown by tests/seeded.
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/worlds.hpp"

namespace nines::world {
namespace calm_test {

using testing_worlds::at;
using testing_worlds::cluster;
using testing_worlds::constant_delay;
using testing_worlds::Stage;

// An hour of 100 loaded groups whose proposals come as often as heartbeats, each group with a phase of its own, on links so long that about a
// third of them have an exchange under way at every heartbeat.
void expect_all_to_sleep(const raft::Profile& profile) {
  Options o = cluster(3, 3, 100, 3, profile);
  o.topology.same_region = constant_delay(profile.heartbeat / 12);
  o.topology.same_zone = constant_delay(profile.heartbeat / 12);
  o.clusters[0].load = {1 / seconds(profile.heartbeat), 100};
  Stage stage(o, 1);
  stage.run_until(at(std::chrono::hours{1}));
  for (std::size_t g = 0; g < stage.world.groups(); ++g)
    EXPECT_GT(stage.world.group(PartitionId{g}).calm_time(), std::chrono::minutes{59}) << profile.name << ", group " << g;
}

TEST(Calm, AGroupSleepsAlsoWhereProposalsMeetItsHeartbeats) {
  raft::Profile window_of_one = testing_worlds::zeebe();
  window_of_one.append_window = 1;
  expect_all_to_sleep(window_of_one);
}

TEST(Calm, AGroupWhoseFollowersFetchSleepsUnderLoad) { expect_all_to_sleep(testing_worlds::kraft()); }

constexpr std::int64_t entry_bytes = 100;

struct Events {
  std::uint64_t until_the_end = 0;  // Of the fault.
  std::uint64_t afterwards = 0;
};

// A loaded group of five over three zones, the first two members in one of them, and one fault that lasts so long.
Events events_around(const raft::Profile& profile, const std::string& effect, const std::vector<std::string>& on, Duration lasts, std::uint64_t seed) {
  Options o = cluster(5, 3, 1, 5, profile);
  o.clusters[0].load = {1 / seconds(profile.heartbeat), entry_bytes};
  o.modes = {testing_worlds::exponential_mode("gray", failure::Scope::node, failure::Effect::lossy, 200 * year, 1s)};  // For the script.
  o.modes[0].loss = 0.02;
  for (const std::string& name : on) o.script.push_back(testing_worlds::scripted(100s, effect, {name}, lasts));
  Stage stage(o, seed);
  const auto events_by = [&](Duration time) {
    stage.run_until(at(time));
    return stage.world.group(PartitionId{0U}).events();
  };
  const std::uint64_t until_the_end = events_by(lasts + 100s);
  return {until_the_end, events_by(lasts + 200s) - until_the_end};
}

std::uint64_t events_with(const raft::Profile& profile, const std::string& effect, const std::vector<std::string>& on, Duration lasts) {
  const Events events = events_around(profile, effect, on, lasts, 3);
  return events.until_the_end + events.afterwards;
}

// Eight hours are 480 times as long as a minute.
TEST(Calm, ALongFaultCostsLittleMoreThanAShortOne) {
  const auto expect_cheap = [](const raft::Profile& profile, const std::string& effect, const std::vector<std::string>& on) {
    EXPECT_LT(events_with(profile, effect, on, std::chrono::hours{8}), 10 * events_with(profile, effect, on, 60s)) << profile.name << ' ' << effect;
  };
  for (const raft::Profile& profile : {testing_worlds::zeebe(), testing_worlds::etcd(raft::PreVote::freshness), testing_worlds::kraft()})
    for (const char* effect : {"stop", "pause"}) expect_cheap(profile, effect, {"b0"});
  // Polls that repeat themselves; Kafka draws a time for each.
  for (const raft::Profile& profile : {testing_worlds::zeebe(), testing_worlds::etcd(raft::PreVote::freshness)}) {
    for (const char* effect : {"stop", "pause"}) expect_cheap(profile, effect, {"b0", "b1", "b2"});
    for (const char* on : {"b0", "r/a"}) expect_cheap(profile, "cut", {on});
  }
}

// Eight hours have 130,000 polls of each member that is cut off, and cost no more than a minute. Only catching up grows with the cut: each full
// append is three events (it arrives, is durable, is acknowledged). A fifth more leaves room for the elections and for the load meanwhile.
TEST(Calm, PollsWithRandomWaitsAreNotSimulatedOneByOne) {
  raft::Profile profile = testing_worlds::raft_paper();
  profile.pre_vote = raft::PreVote::freshness;
  profile.check_quorum.window = profile.election_timeout_max;
  constexpr Duration long_cut = std::chrono::hours{8};
  const auto appends = static_cast<std::uint64_t>(long_cut / profile.heartbeat / (profile.append_batch_bytes / entry_bytes));
  for (const auto& [on, members] : {std::pair{"b0", 1U}, std::pair{"r/a", 2U}}) {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
      const Events events = events_around(profile, "cut", {on}, long_cut, seed);
      EXPECT_LT(events.until_the_end, 2 * events_around(profile, "cut", {on}, 60s, seed).until_the_end) << on << ", seed " << seed;
      EXPECT_LT(events.afterwards, 3 * appends * members * 6 / 5) << on << ", seed " << seed;
    }
  }
}

// 50 MB a second.
TEST(Calm, AGroupSleepsWhileASnapshotIsOnItsWay) {
  const auto events = [](const raft::Profile& profile, std::int64_t state_bytes) {
    Options o = cluster(3, 3, 1, 3, profile);
    o.clusters[0].load = {1 / seconds(profile.heartbeat), 0};
    o.clusters[0].state_bytes = state_bytes;
    o.clusters[0].profile.snapshots = {};
    o.script = {testing_worlds::scripted(100s, "replace", {"b1"}, 60s)};
    Stage stage(o, 3);
    stage.run_until(at(std::chrono::hours{2}));
    return stage.world.group(PartitionId{0u}).events();
  };
  for (const raft::Profile& profile : {testing_worlds::zeebe(), testing_worlds::etcd(raft::PreVote::freshness)})
    EXPECT_LT(events(profile, 100'000'000'000), 2 * events(profile, 500'000'000)) << profile.name;
}

// Several appends are always under way, so a wrong count of them would never be set right by an empty pipeline.
TEST(Calm, AGroupOverFarLinksSleepsAgainAfterAppendsWereLost) {
  raft::Profile profile = testing_worlds::zeebe();
  profile.append_window = 64;
  profile.heartbeat_only_when_idle = false;
  Options o = cluster(3, 3, 30, 3, profile);
  o.topology.same_region = testing_worlds::jittered_delay(100ms);
  o.clusters[0].load = {20, 0};
  for (int i = 1; i <= 6; ++i)
    o.script.push_back(testing_worlds::scripted(i * 60s, i % 2 == 0 ? "stop" : "cut", {"b" + std::to_string(i % 3)}, i * 700ms));
  Stage stage(o, 1);
  stage.run_until(at(std::chrono::hours{1}));
  for (std::size_t g = 0; g < stage.world.groups(); ++g)
    EXPECT_GT(stage.world.group(PartitionId{g}).calm_time(), std::chrono::minutes{55}) << "group " << g;
}

// Without check-quorum a leader stays in office for as long as the fault lasts: alone, with one follower, or cut off and replaced.
TEST(Calm, ALeaderThatNeverStepsDownSleepsWithoutAQuorum) {
  raft::Profile profile = testing_worlds::etcd(raft::PreVote::freshness);
  profile.check_quorum = {};
  const auto expect_cheap = [&](const std::string& effect, const std::vector<std::string>& on) {
    EXPECT_LT(events_with(profile, effect, on, std::chrono::hours{8}), 10 * events_with(profile, effect, on, 60s)) << effect << ' ' << on[0];
  };
  const auto broker = [](int number) { return "b" + std::to_string(number % 5); };
  for (int first = 0; first < 5; ++first) {
    expect_cheap("stop", {broker(first), broker(first + 1), broker(first + 2)});
    expect_cheap("stop", {broker(first), broker(first + 1), broker(first + 2), broker(first + 3)});
    expect_cheap("cut", {broker(first)});
  }
}

// The leader of etcd sends entries until its window is full, so the short fault is longer here.
TEST(Calm, AGroupSleepsWhileADiskHangs) {
  raft::Profile goes_on = testing_worlds::etcd(raft::PreVote::freshness), steps_down = goes_on, zeebe = testing_worlds::zeebe();
  goes_on.hung_disk_stops_heartbeats = false;
  steps_down.hung_disk_stops_heartbeats = zeebe.hung_disk_stops_heartbeats = true;
  for (const raft::Profile& profile : {zeebe, goes_on, steps_down})
    for (const char* on : {"b0", "b1", "b2", "b3", "b4"})
      EXPECT_LT(events_with(profile, "hung-disk", {on}, std::chrono::hours{8}), 10 * events_with(profile, "hung-disk", {on}, 5min)) << profile.name << ' ' << on;
}

TEST(Calm, LossesThatNoTimerMindsWakeNobody) {
  for (const raft::Profile& profile : {testing_worlds::zeebe(), testing_worlds::etcd(raft::PreVote::freshness), testing_worlds::kraft()})
    EXPECT_LT(events_with(profile, "gray", {"n0"}, std::chrono::hours{8}), 100 * events_with(profile, "gray", {"n0"}, 60s)) << profile.name;
}

}  // namespace calm_test
}  // namespace nines::world
