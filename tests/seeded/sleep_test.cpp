// Sleeping is exact: a world that jumps over its calm stretches is, at any instant, the world that executed every heartbeat.
#include <algorithm>
#include <initializer_list>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/seeded/catalogue.hpp"
#include "tests/support/group_probe.hpp"
#include "tests/support/random_world.hpp"
#include "tests/support/seeds.hpp"
#include "tests/support/worlds.hpp"

namespace nines {
namespace sleep_test {

using seeded::random_world;
using seeded::silent_world;
using testing_worlds::Dice;
using testing_worlds::RandomWorld;
using testing_worlds::seeds;
using testing_worlds::Stage;
using world::Fidelity;
using world::Record;

std::vector<Instant> random_instants(std::uint64_t seed, Duration horizon, int count) {
  Dice dice(seed, 2);
  std::vector<Instant> instants;
  for (int i = 0; i < count; ++i) instants.push_back(Instant{} + from_seconds(dice.uniform() * seconds(horizon)));
  std::sort(instants.begin(), instants.end());
  return instants;
}

world::Options in(Fidelity fidelity, world::Options options) {
  options.fidelity = fidelity;
  return options;
}

// Applies the next change; returns how many groups it touched.
std::uint64_t apply_next(Stage& stage) {
  std::vector<world::Around> before;
  for (std::size_t g = 0; g < stage.world.groups(); ++g) before.push_back(stage.world.group(PartitionId{g}).around());
  stage.world.apply(stage.upcoming);
  stage.upcoming = stage.timeline.next(stage.upcoming.at);
  std::uint64_t touched = 0;
  for (std::size_t g = 0; g < stage.world.groups(); ++g) touched += before[g] == stage.world.group(PartitionId{g}).around() ? 0u : 1u;
  return touched;
}

void expect_same_story(const Record& a, const Record& b, const std::string& text) {
  EXPECT_EQ(a.history, b.history) << text;
  ASSERT_EQ(a.outages.size(), b.outages.size()) << text;
  for (std::size_t i = 0; i < a.outages.size(); ++i) {
    EXPECT_EQ(a.outages[i].start, b.outages[i].start) << text;
    EXPECT_EQ(a.outages[i].end, b.outages[i].end) << text;
    EXPECT_EQ(a.outages[i].phase, b.outages[i].phase) << text;
    EXPECT_EQ(a.outages[i].mode, b.outages[i].mode) << text;
    EXPECT_EQ(a.outages[i].recovery, b.outages[i].recovery) << text;
  }
  EXPECT_EQ(a.majorities_lost, b.majorities_lost) << text;
  ASSERT_EQ(a.data_losses.size(), b.data_losses.size()) << text;
  for (std::size_t i = 0; i < a.data_losses.size(); ++i) EXPECT_EQ(a.data_losses[i].entries, b.data_losses[i].entries) << text;
}

struct Sums {
  Duration calm{0}, all{0};
  std::uint64_t changes = 0;   // Around a group.
  std::uint64_t absorbed = 0;  // Of them, those that it was never told.
};

// Every group's digest: role, term, vote, log, progress, last contacts, absolute deadlines, messages in flight with arrival instants.
void expect_equal_digests(const RandomWorld& random, std::uint64_t seed, Sums& sums) {
  Stage sleeping(in(Fidelity::sleep, random.options), seed), full(in(Fidelity::full, random.options), seed);
  const Instant horizon = Instant{} + random.options.horizon;
  for (const Instant t : random_instants(seed, random.options.horizon, 20)) {
    while (sleeping.upcoming.at < t) sums.changes += apply_next(sleeping);
    full.run_until(t);
    world::World woken = sleeping.world;  // The sleeper itself sleeps on.
    woken.advance(t);
    for (std::size_t g = 0; g < woken.groups(); ++g)
      ASSERT_EQ(woken.group(PartitionId{g}).digest(), full.world.group(PartitionId{g}).digest())
          << random.text << "; group " << g << " at " << seconds(t - Instant{}) << " s";
  }
  sleeping.run_until(horizon);
  full.run_until(horizon);
  const Record slept = sleeping.world.finish(horizon, sleeping.timeline.faults()), ran = full.world.finish(horizon, full.timeline.faults());
  expect_same_story(slept, ran, random.text);
  EXPECT_LE(slept.events, ran.events) << random.text;
  sums.calm += slept.calm_time;
  sums.all += slept.group_time;
  sums.absorbed += slept.absorbed;
}

TEST(Sleep, ADigestAtAnyInstantEqualsThatOfTheWorldThatNeverSlept) {
  Sums sums;
  const std::uint64_t count = seeds(200);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) expect_equal_digests(random_world(seed), seed, sums);
  // A test of sleeping that never sleeps would prove nothing.
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
  EXPECT_GT(sums.absorbed, sums.changes / 50);
  RecordProperty("calm_share", std::to_string(seconds(sums.calm) / seconds(sums.all)));
}

RandomWorld far_apart(RandomWorld random) {
  for (failure::Mode& mode : random.options.modes) mode.up_time.a *= 10;
  random.options.horizon = 1000s;
  random.text += ", ten times as far apart";
  return random;
}

// Far apart enough that most changes are over, and forgotten, before the next one comes.
TEST(Sleep, WhatAGroupIsNotToldOfLeavesNoTrace) {
  Sums sums;
  const std::uint64_t count = seeds(70);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) expect_equal_digests(far_apart(random_world(seed)), seed, sums);
  EXPECT_GT(sums.absorbed, sums.changes / 6);
  RecordProperty("absorbed_share", std::to_string(static_cast<double>(sums.absorbed) / static_cast<double>(sums.changes)));
}

TEST(Sleep, DisksThatFailLeaveADigestThatEqualsTheOneThatNeverSlept) {
  Sums sums;
  const std::uint64_t count = seeds(120);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) {
    RandomWorld random = random_world(seed);
    testing_worlds::let_disks_fail(random, seed);
    expect_equal_digests(random, seed, sums);
  }
  EXPECT_GT(seconds(sums.calm), 0.1 * seconds(sums.all));
  RecordProperty("calm_share", std::to_string(seconds(sums.calm) / seconds(sums.all)));
}

// Members that hear a leader and are not heard by it, and members that reach a leader and do not hear it.
TEST(Sleep, CutsThatLastOneWayLeaveADigestThatEqualsTheOneThatNeverSlept) {
  Sums sums;
  const std::uint64_t count = seeds(120);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) {
    RandomWorld random = seed % 7 == 6 ? silent_world(seed) : random_world(seed);
    testing_worlds::cut_one_way(random, seed);
    expect_equal_digests(random, seed, sums);
  }
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
  RecordProperty("calm_share", std::to_string(seconds(sums.calm) / seconds(sums.all)));
}

// Links stay cut for longer than leaders keep their logs.
RandomWorld with_snapshots_after_cuts(std::uint64_t seed, std::int64_t state_bytes) {
  RandomWorld random = far_apart(random_world(seed));
  world::Cluster& cluster = random.options.clusters[0];
  cluster.load = {2.0, 512};
  cluster.state_bytes = state_bytes;
  cluster.start.costs.is_added = true;
  cluster.profile.snapshots.period = 20s;
  cluster.profile.snapshots.keep = 10;
  const failure::Effect effect = seed % 4 == 3 ? failure::Effect::cut_one_way : failure::Effect::cut;
  if (random.options.topology.zones.size() > 1)
    random.options.modes.push_back(testing_worlds::exponential_mode("link", failure::Scope::zone_pair, effect, 300s, 100s));
  random.options.horizon = 600s;
  random.text += ", with snapshots after cut links";
  return random;
}

TEST(Sleep, SnapshotsAfterCutLinksAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(40);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed)
    expect_equal_digests(with_snapshots_after_cuts(seed, seed % 2 == 0 ? 20'000'000 : 1'000'000'000), seed, sums);
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
}

RandomWorld often_alone(std::uint64_t seed) {
  RandomWorld random = seed % 2 == 0 ? seeded::detecting_world(seed) : random_world(seed);
  if (seed % 5 == 0) testing_worlds::let_disks_fail(random, seed);
  random = far_apart(random);
  for (world::Cluster& cluster : random.options.clusters) cluster.profile.pre_vote = raft::PreVote::off;
  const failure::Effect effect = seed % 3 == 0 ? failure::Effect::stop : failure::Effect::cut;
  random.options.modes.push_back(testing_worlds::exponential_mode("alone", failure::Scope::node, effect, 150s, 200s));
  random.options.horizon = 500s;
  random.text += ", without pre-votes and often alone";
  return random;
}

// Without pre-votes, members that are alone for minutes go through many terms, which a sleeper only counts.
TEST(Sleep, CampaignsThatNobodyHearsAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(40);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) expect_equal_digests(often_alone(seed), seed, sums);
}

// An empty append reused the slot of a lost one, and held up a heartbeat whose answer was lost too. The sleeper jumped to before that answer.
TEST(Sleep, AnAppendThatReusesALostSlotHoldsUpHeartbeats) {
  Sums sums;
  expect_equal_digests(often_alone(6339), 6339, sums);
}

// A member loses power, and what it had not flushed, while it is cut off. It stays behind until the cut ends, which must not keep the others awake.
TEST(Sleep, AMemberThatIsBehindAndCutOffIsTheSameForTheSleeper) {
  for (std::uint64_t seed = 0; seed < seeds(12) && !HasFailure(); ++seed) {
    raft::Profile profile = seed % 2 == 0 ? seeded::catalogue_profile("nats-2.14") : testing_worlds::raft_paper();
    profile.flush.delay = 20s;
    RandomWorld random{testing_worlds::cluster(3, 3, 1, 3, profile), "seed " + std::to_string(seed) + ", behind and cut off"};
    if (seed % 4 < 2) random.options.clusters[0].load = {2.0, 512};
    const std::string node = "n" + std::to_string(seed % 3);
    const Duration power_fails = from_seconds(61 + 100 * Dice(seed, 3).uniform());
    const Duration cut = seed % 2 == 0 ? 5000s : 1000s;  // Long enough for whole blocks of campaigns.
    random.options.script = {testing_worlds::scripted(60s, "cut", {node}, cut), testing_worlds::scripted(power_fails, "stop", {node}, 5s)};
    random.options.horizon = cut + 200s;
    Sums sums;
    expect_equal_digests(random, seed, sums);
    EXPECT_GT(seconds(sums.calm), 0.7 * seconds(sums.all)) << random.text;
  }
}

// The disks of let_disks_fail() hang for seconds only, which is too short for a group to fall asleep.
TEST(Sleep, DisksThatHangForLongAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(30);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) {
    RandomWorld random = seed % 3 == 0 ? seeded::detecting_world(seed) : random_world(seed);
    if (seed % 2 == 1) random = far_apart(random);
    random.options.modes.push_back(testing_worlds::exponential_mode("hangs", failure::Scope::node, failure::Effect::hung_disk, 300s, 40s));
    random.options.horizon = std::min<Duration>(random.options.horizon, 400s);
    random.text += ", disks that hang for long";
    expect_equal_digests(random, seed, sums);
  }
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
}

// The snapshots of let_disks_fail() mostly arrive before a group can fall asleep.
TEST(Sleep, LongTransfersOfSnapshotsAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(60);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) {
    RandomWorld random = seed % 3 == 0 ? seeded::detecting_world(seed) : random_world(seed);
    if (seed % 2 == 1) random = far_apart(random);
    random.options.modes.push_back(testing_worlds::exponential_mode("wipes", failure::Scope::node, failure::Effect::replace, 600s, 5s));
    for (world::Cluster& cluster : random.options.clusters) {
      cluster.state_bytes = 2'000'000'000;
      cluster.profile.snapshots.chunk_bytes = seed % 4 < 2 ? 0 : 600'000'000;
    }
    random.options.horizon = std::min<Duration>(random.options.horizon, 400s);
    random.text += ", snapshots that take long";
    expect_equal_digests(random, seed, sums);
  }
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
}

// People act on a world whatever its groups sleep through: leaders step down or hand over, after planned work and at intervals.
TEST(Sleep, LeadershipThatGoesBackFindsTheSameLeaders) {
  Sums sums;
  const std::uint64_t count = seeds(50);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) {
    RandomWorld random = seed % 5 == 4 ? silent_world(seed) : random_world(seed);
    world::Cluster& cluster = random.options.clusters.front();
    cluster.profile.rebalance = cluster.profile.priority_election ? raft::Rebalance::step_down : raft::Rebalance::transfer;
    cluster.rebalancing = {.after_work = 3s, .every = seed % 2 == 0 ? 0s : 17s};
    random.options.modes.push_back(testing_worlds::exponential_mode("work", failure::Scope::node, failure::Effect::planned_stop, 100s, 5s));
    random.text += ", rebalanced";
    expect_equal_digests(random, seed, sums);
  }
  EXPECT_GT(seconds(sums.calm), 0.2 * seconds(sums.all));
}

// Groups that fall silent, are woken, and hear that their leader is gone.
TEST(Sleep, SilenceAndWhatEndsItAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(120);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) expect_equal_digests(silent_world(seed), seed, sums);
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
  RecordProperty("calm_share", std::to_string(seconds(sums.calm) / seconds(sums.all)));
}

RandomWorld with_changing_members(std::uint64_t seed) {
  RandomWorld random = seed % 8 == 2 ? silent_world(seed) : seed % 8 == 3 ? seeded::detecting_world(seed) : random_world(seed);
  if (seed % 4 == 1) testing_worlds::let_disks_fail(random, seed);
  if (seed % 8 == 6) testing_worlds::cut_one_way(random, seed);
  if (seed % 8 == 7) random = far_apart(random);
  testing_worlds::let_members_change(random, seed);
  return random;
}

TEST(Sleep, MembersThatComeAndGoAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(80);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) expect_equal_digests(with_changing_members(seed), seed, sums);
  EXPECT_GT(seconds(sums.calm), 0.2 * seconds(sums.all));
  EXPECT_GT(sums.absorbed, 0U);
  RecordProperty("calm_share", std::to_string(seconds(sums.calm) / seconds(sums.all)));
}

// The removed member is wanted again, but a one-way cut keeps it from joining. The sleeper counted it among those who hear the leader.
TEST(Sleep, ARemovedMemberThatStillRunsHearsNoLeader) {
  Sums sums;
  expect_equal_digests(with_changing_members(16302), 16302, sums);
}

// Failure detectors, closed connections, short waits and timers that other members restart: with all kinds of faults, and with long quiet times.
RandomWorld with_detection(std::uint64_t seed) {
  RandomWorld random = seeded::detecting_world(seed);
  if (seed % 8 == 4) random.options.clusters[0].profile.flush.delay = 1min;
  if (seed % 8 == 5) testing_worlds::let_disks_fail(random, seed);
  if (seed % 8 == 6) testing_worlds::cut_one_way(random, seed);
  return seed % 8 == 7 ? far_apart(random) : random;
}

// 1484: a leader without a quorum slept beside a newer one that had not committed yet. The others: after lost disks, a follower's last committed
// entry or its snapshot contradicted the leader, and the two exchanged refusals without end.
TEST(Sleep, LeadersThatCannotCommitAreTheSameForTheSleeper) {
  Sums sums;
  for (const std::uint64_t seed : {1484U, 3285U, 8725U, 14061U}) expect_equal_digests(with_detection(seed), seed, sums);
}

TEST(Sleep, MessagesOfTwoConnectionsMayArriveInOneInstant) {
  Sums sums;
  expect_equal_digests(with_detection(17066), 17066, sums);
}

TEST(Sleep, RulesOfDetectionAreTheSameForTheSleeper) {
  Sums sums;
  const std::uint64_t count = seeds(80);
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) expect_equal_digests(with_detection(seed), seed, sums);
  EXPECT_GT(seconds(sums.calm), 0.3 * seconds(sums.all));
  EXPECT_GT(sums.absorbed, sums.changes / 100);
}

// What came late to a follower that is still writing it is answered later than what is looked at for losses: nobody may sleep on that.
TEST(Sleep, AnswersThatWaitForADiskMayBeLostToo) {
  Sums sums;
  expect_equal_digests(far_apart(random_world(358)), 358, sums);
}

void expect_equal_digests_in(std::initializer_list<std::uint64_t> seeds_once_wrong) {
  Sums sums;
  for (const std::uint64_t seed : seeds_once_wrong) expect_equal_digests(random_world(seed), seed, sums);
}

// A member that cannot reach its leader kept the refusal of a voter that had just come back and knew no leader; at the next poll that voter
// trusts the leader and is silent.
TEST(Sleep, RefusalsInAPollAreThoseOfWhoAnswersNow) { expect_equal_digests_in({12631}); }

// etcd: while an append is late, each answer to a heartbeat brings on an empty append of the same slot, as late as the first, and so do their
// answers: the exchange of one proposal outlasted the look-back window.
TEST(Sleep, AppendsThatAnswersBringOnAreLateWithTheOneThatWasLost) {
  expect_equal_digests_in({2469, 2703, 4768, 4843, 11373, 11614, 12393, 13639, 14617});
}

// etcd, no losses: where an exchange is longer than proposals are apart, its empty appends hold up what comes after them, for ever.
TEST(Sleep, AppendsThatAnswersBringOnAreOverBeforeTheNextProposal) { expect_equal_digests_in({14813}); }

// Kafka: a leader that stood still answers the fetches that wait; its next heartbeat was due a millisecond later, before anybody fetched again.
TEST(Sleep, AHeartbeatRightAfterALateOneAnswersNoFetch) { expect_equal_digests_in({2725}); }

// Who polls in vain was moved on twice; a follower was late although the only other one was gone; a late heartbeat was still on its way to a member that
// stood still, and the last one before its pause was not there yet.
TEST(Sleep, MembersThatStandApartAreWhatTheyWouldBe) { expect_equal_digests_in({18, 52, 66, 214, 320, 849, 5234}); }

// An append that a full window had held up was lost: later than its entry was proposed.
TEST(Sleep, WhatAWindowHeldUpIsLateByThatToo) { expect_equal_digests_in({16313, 19950}); }

// A late append was contact for somebody who polled in vain.
TEST(Sleep, WhatIsUnderWayToAMemberApartArrives) {
  Sums sums;
  RandomWorld random = random_world(1175);
  testing_worlds::let_disks_fail(random, 1175);
  expect_equal_digests(random, 1175, sums);
  expect_equal_digests(silent_world(1073), 1073, sums);
}

// Kafka: a follower that no longer heard its leader still reached it, and fetched once more.
TEST(Sleep, AMemberThatHasNotGivenItsLeaderUpDoesNotStandApart) {
  Sums sums;
  RandomWorld random = random_world(855);
  testing_worlds::cut_one_way(random, 855);
  expect_equal_digests(random, 855, sums);
}

// A member had the pre-vote of a voter that was then cut off. With one more vote it won a poll that had been skipped as hopeless.
TEST(Sleep, AVoteCountsAfterItsVoterIsCutOff) {
  Sums sums;
  RandomWorld random = silent_world(10618);
  testing_worlds::cut_one_way(random, 10618);
  expect_equal_digests(random, 10618, sums);
}

// One group whose members are as far from each other as regions are. Half of its links are cut at any time, and members stop or pause often.
RandomWorld distant_world(std::uint64_t seed) {
  using testing_worlds::exponential_mode;
  Dice dice(seed, 13);
  const std::size_t members = dice.chance(0.5) ? 5 : 4;
  const raft::Profile profile = dice.chance(0.5) ? testing_worlds::etcd(raft::PreVote::freshness) : testing_worlds::zeebe();
  RandomWorld random;
  random.text = "seed " + std::to_string(seed) + ": " + std::to_string(members) + " distant members, " + profile.name;
  random.options = testing_worlds::cluster(members, members, 1, members, profile);
  random.options.topology.same_region = testing_worlds::jittered_delay(dice.chance(0.5) ? 5ms : 15ms);
  random.options.clusters[0].load = {2, 512};
  const failure::Effect effect = dice.chance(0.5) ? failure::Effect::stop : failure::Effect::pause;
  random.options.modes = {exponential_mode("cut", failure::Scope::zone_pair, failure::Effect::cut, 60s, 60s),
                          exponential_mode("p", failure::Scope::broker, effect, 20s, 5s)};
  random.options.horizon = 300s;
  return random;
}

TEST(Sleep, DistantMembersWithManyCutsLeaveTheSameDigest) {
  Sums sums;
  for (std::uint64_t seed = 0; seed < seeds(30) && !HasFailure(); ++seed) expect_equal_digests(distant_world(seed), seed, sums);
  EXPECT_GT(seconds(sums.calm), 0.1 * seconds(sums.all));
}

// A round trip is longer than the time between heartbeats, so an answer of the snapshot's receiver is always on its way.
TEST(Sleep, SnapshotsOverFarLinksAreTheSameForTheSleeper) {
  Sums sums;
  for (std::uint64_t seed = 0; seed < seeds(12) && !HasFailure(); ++seed) {
    RandomWorld random = distant_world(seed);
    world::Cluster& cluster = random.options.clusters[0];
    if (seed % 2 == 0) cluster.profile = seeded::catalogue_profile("rabbitmq-4");
    cluster.profile.heartbeat = 50ms;
    cluster.profile.snapshots.chunk_bytes = seed % 4 < 2 ? 0 : 600'000'000;
    cluster.state_bytes = 4'000'000'000;
    random.options.topology.same_region = testing_worlds::jittered_delay(40ms);
    random.options.modes = {testing_worlds::exponential_mode("wipes", failure::Scope::node, failure::Effect::replace, 600s, 5s),
                            testing_worlds::exponential_mode("p", failure::Scope::broker, failure::Effect::pause, 600s, 5s)};
    random.text += ", snapshots over far links";
    expect_equal_digests(random, seed, sums);
  }
  EXPECT_GT(seconds(sums.calm), 0.7 * seconds(sums.all));
}

// A member paused or was cut off while its leader probed it and had nothing to send. The jump skipped the probe that the next proposal brought.
TEST(Sleep, AnAbsentMemberIsStillSentItsProbe) {
  Sums sums;
  for (const std::uint64_t seed : {662U, 1974U, 7017U}) expect_equal_digests(distant_world(seed), seed, sums);
}

// A voter refused and then paused. Its refusal ended a poll early that had been skipped as if it ran until its timeout.
TEST(Sleep, ARefusalCountsAfterItsVoterPauses) {
  Sums sums;
  expect_equal_digests(distant_world(42780), 42780, sums);
}

void expect_window_to_forget(std::uint64_t first, std::uint64_t end) {
  for (std::uint64_t seed = first; seed < end; ++seed) {
    const RandomWorld random = random_world(seed);
    Stage early(random.options, seed), late(random.options, seed);
    for (std::size_t g = 0; g < early.world.groups(); ++g) world::GroupProbe::guess_earliest(early.world.group(PartitionId{g}));
    for (const Instant t : random_instants(seed, random.options.horizon, 20)) {
      early.run_until(t);
      late.run_until(t);
      for (std::size_t g = 0; g < early.world.groups(); ++g)
        ASSERT_EQ(early.world.group(PartitionId{g}).digest(), late.world.group(PartitionId{g}).digest())
            << random.text << "; group " << g << " at " << seconds(t - Instant{}) << " s";
    }
  }
}

TEST(Sleep, TheWindowForgetsWhichOfThePossibleStatesAJumpAssumed) { expect_window_to_forget(0, seeds(60)); }

// Kafka: a fetch that brings news of a commit is answered at once, under the number of the next heartbeat.
TEST(Sleep, TheWindowForgetsFetchesThatAreAnsweredEarly) { expect_window_to_forget(338, 339); }

// A thousand years under the failure rates of real clusters, as ten worlds of a hundred years; woken 200 times each for no reason.
TEST(Sleep, BeingWokenForNoReasonChangesNothingInAThousandYears) {
  for (std::uint64_t replication = 0; replication < 10; ++replication) {
    world::Options options =
        testing_worlds::cluster(9, 3, 2, 3, replication % 2 == 0 ? testing_worlds::zeebe() : testing_worlds::etcd(raft::PreVote::freshness));
    options.modes = {testing_worlds::exponential_mode("node", failure::Scope::node, failure::Effect::stop, std::chrono::hours{720}, std::chrono::hours{1}),
                     testing_worlds::exponential_mode("zone", failure::Scope::zone, failure::Effect::stop, std::chrono::hours{8766}, std::chrono::hours{4}),
                     testing_worlds::exponential_mode("pause", failure::Scope::broker, failure::Effect::pause, std::chrono::hours{168}, 1s)};
    options.horizon = 100 * year;
    Stage left_alone(options, 7, replication), woken(options, 7, replication);
    const Instant horizon = Instant{} + options.horizon;
    left_alone.run_until(horizon);
    EXPECT_GT(left_alone.world.group(PartitionId{0u}).absorbed(), 5000u);
    for (const Instant t : random_instants(replication, options.horizon, 200)) woken.run_until(t);
    woken.run_until(horizon);
    const Record a = left_alone.world.finish(horizon, left_alone.timeline.faults()), b = woken.world.finish(horizon, woken.timeline.faults());
    EXPECT_GT(a.outages.size(), 1000u);
    EXPECT_GT(b.wakes, a.wakes);
    expect_same_story(a, b, "replication " + std::to_string(replication));
  }
}

TEST(Sleep, ACopyTakenMidRunContinuesIdentically) {
  for (std::uint64_t seed = 0; seed < seeds(80); ++seed) {
    const RandomWorld random = random_world(seed);
    Stage original(random.options, seed);
    const Instant middle = random_instants(seed, random.options.horizon, 1).front(), horizon = Instant{} + random.options.horizon;
    original.run_until(middle);
    Stage copy = original;
    original.run_until(horizon);
    copy.run_until(horizon);
    ASSERT_EQ(original.world.digest(), copy.world.digest()) << random.text;
    const Record a = original.world.finish(horizon, original.timeline.faults()), b = copy.world.finish(horizon, copy.timeline.faults());
    ASSERT_EQ(a.trace, b.trace) << random.text;
    expect_same_story(a, b, random.text);
  }
}

// The solver tries many faults in one copy of a world, and sets it back in between. That skips the groups that rest.
TEST(Sleep, AWorldThatIsSetBackContinuesLikeANewCopy) {
  for (std::uint64_t seed = 0; seed < seeds(50); ++seed) {
    RandomWorld random = far_apart(random_world(seed));
    if (seed % 2 == 1) random.options.clusters[0].rebalancing.every = 30s;
    const std::vector<Instant> instants = random_instants(seed, random.options.horizon, 3);
    const auto follow = [](Stage& stage, Instant t) {
      while (stage.upcoming.at < t) apply_next(stage);
      stage.world.follow(t);
    };
    Stage original(random.options, seed);
    follow(original, instants[0]);
    original.world.forget_books();
    Stage used = original, fresh = original;
    follow(used, instants[1]);
    used.world.outages_by(instants[1]);
    used = original;
    follow(used, instants[2]);
    fresh.run_until(instants[2]);
    world::World advanced = used.world;
    advanced.advance(instants[2]);
    ASSERT_EQ(advanced.digest(), fresh.world.digest()) << random.text;
    expect_same_story(used.world.outages_by(instants[2]), fresh.world.outages_by(instants[2]), random.text);
  }
}

}  // namespace sleep_test
}  // namespace nines
