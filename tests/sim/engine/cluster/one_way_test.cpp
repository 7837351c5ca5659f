// Cuts that last one way: who leads while they last, what they cost, and that a group sleeps through them.
#include <cstddef>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/worlds.hpp"

namespace nines::world {
namespace one_way_test {

using testing_worlds::at;
using testing_worlds::cluster;
using testing_worlds::etcd;
using testing_worlds::scripted;
using testing_worlds::seed_led_by;
using testing_worlds::zeebe;

// One partition of three on three nodes, one a zone.
Options three(const raft::Profile& profile, Duration horizon) {
  Options o = cluster(3, 3, 1, 3, profile);
  o.horizon = horizon;
  return o;
}

// The leader hears nobody, and its heartbeats keep everybody else from an election. The paper's leader never checks its quorum, so nobody can write for exactly as
// long as the cut lasts. After 15 s its connections have been given up, so nothing that waits on them delays the end.
TEST(OneWayCut, ALeaderThatIsHeardAndHearsNobodyStopsAllWritesUntilTheCutEnds) {
  Options o = three(testing_worlds::raft_paper(), 2h);
  o.script = {scripted(10s, "cut-one-way", {"b1", "b0"}, 1h), scripted(10s, "cut-one-way", {"b2", "b0"}, 1h)};
  const Record record = simulate(o, seed_led_by(o, 0), 0);
  ASSERT_EQ(record.outages.size(), 1u);
  EXPECT_EQ(record.outages[0].start, at(10s));
  EXPECT_EQ(record.outages[0].end, at(1h + 10s));
}

// etcd's leader checks each second who answered within the last one. It steps down 1 to 2 s after the cut, and its followers, who last heard it then, elect another
// after 1 to 2 s more.
TEST(OneWayCut, ALeaderThatChecksItsQuorumIsReplaced) {
  Options o = three(etcd(raft::PreVote::freshness), 2h);
  o.script = {scripted(10s, "cut-one-way", {"b1", "b0"}, 1h), scripted(10s, "cut-one-way", {"b2", "b0"}, 1h)};
  const Record record = simulate(o, seed_led_by(o, 0), 0);
  ASSERT_EQ(record.outages.size(), 1u);
  EXPECT_GT(record.outages[0].end - record.outages[0].start, 2s);
  EXPECT_LT(record.outages[0].end - record.outages[0].start, 4200ms);  // A tick of 100 ms each for the check and the wait.
}

// A leader that is not heard is replaced as after a cut both ways. It hears its successor and follows, so it keeps no term of its own that would unseat it later.
TEST(OneWayCut, ALeaderThatNobodyHearsIsReplacedOnceAndComesBackQuietly) {
  Options o = three(etcd(raft::PreVote::off), 2h);
  const std::uint64_t seed = seed_led_by(o, 0);
  o.script = {scripted(10s, "cut", {"n0"}, 1h)};
  const Record both_ways = simulate(o, seed, 0);
  o.script = {scripted(10s, "cut-one-way", {"n0"}, 1h)};
  const Record one_way = simulate(o, seed, 0);
  ASSERT_EQ(both_ways.outages.size(), 2u);
  ASSERT_EQ(one_way.outages.size(), 1u);
  EXPECT_EQ(one_way.outages[0].start, both_ways.outages[0].start);
  EXPECT_EQ(one_way.outages[0].end, both_ways.outages[0].end);
}

// A day in which one member is not heard, or does not hear its leader. Awake, a group of three takes more than 8 steps at each heartbeat.
TEST(OneWayCut, AGroupSleepsThroughIt) {
  for (const raft::Profile& profile : {zeebe(), etcd(raft::PreVote::freshness), etcd(raft::PreVote::off), testing_worlds::kraft()}) {
    for (const std::vector<std::string>& on : {std::vector<std::string>{"n0"}, {"n1"}, {"b0", "b1"}, {"b1", "b0"}}) {
      Options o = three(profile, 24h);
      o.clusters[0].load = {2, 512};
      o.script = {scripted(10s, "cut-one-way", on, 23h)};
      const Record record = simulate(o, seed_led_by(o, 0), 0);
      EXPECT_GT(seconds(record.calm_time), 0.99 * seconds(record.group_time)) << profile.name << ", cut from " << on[0];
    }
  }
}

}  // namespace one_way_test
}  // namespace nines::world
