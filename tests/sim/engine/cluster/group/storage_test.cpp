// Storage, the recovery of members, and the detection of lost entries.
#include <gmock/gmock.h>

#include "sim/engine/cluster/group/data_loss_detector.hpp"
#include "tests/sim/engine/cluster/group/parts.hpp"

namespace nines::world::parts::storage_test {

using testing::ElementsAre;
using testing_worlds::at;

void begin_write(Parts& parts) {
  parts.out.persist_to = 1;
  parts.storage.write(parts.c, parts.environment, parts.draws, parts.cores, 1, parts.queue);
}

TEST(GroupStorage, WritesEndInOrderWhenADiskBecomesFaster) {
  Parts parts;
  parts.environment.slow_disks = {0ns, 40ms, 0ns};
  begin_write(parts);
  parts.environment.slow_disks.clear();
  parts.storage.note_disk_change(Instant{}, 1s);
  EXPECT_FALSE(parts.storage.is_settled(at(1039ms)));
  EXPECT_TRUE(parts.storage.is_settled(at(1040ms)));
  begin_write(parts);
  parts.storage.note_crash(1);
  begin_write(parts);
  EXPECT_THAT(parts.take_all(), ElementsAre(0ns, 40ms, 40ms + least_gap)) << "the next process does not wait";
}

TEST(GroupStorage, APowerLossTakesTheEntriesOfTheFlushDelayWhetherOrNotTimeWasSkipped) {
  raft::Profile profile = testing_worlds::zeebe();
  profile.flush.delay = 10s;
  Options options = one_partition(profile);
  options.clusters[0].load.appends_per_second = 1;
  Parts parts(options);
  parts.storage.note_elected(0);
  Storage skipping = parts.storage;
  for (raft::Index i = 1; i <= 60; ++i) parts.storage.note_appended(parts.c, 0, 1 + i, at(i * 1s));
  skipping.skip(parts.c, all_of(3), {.to = at(60s), .arrivals = 60, .contact = {}, .last_arrival = at(60s)}, 0, 61);
  EXPECT_EQ(parts.storage.flushed(profile, at(60'500ms)), 51U);
  EXPECT_EQ(skipping.flushed(profile, at(60'500ms)), 51U);
}

TEST(GroupRecovery, HidesAWaitingMemberUntilItsBrokerGoesDownAgain) {
  Parts parts;
  parts.recovery.mark_waiting(2);
  parts.recovery.hide_waiting(parts.environment);
  EXPECT_EQ(parts.environment.alive, 0b011);
  EXPECT_EQ(parts.recovery.with_waiting(parts.environment), healthy_environment(3));
  parts.recovery.hide_waiting(parts.environment);
  EXPECT_EQ(parts.recovery.waiting(), 0);
  EXPECT_EQ(parts.recovery.without_data(parts.c.profile, parts.environment), only(2));
}

TEST(GroupRecovery, ARemovalCountsOnlyForItsLeaderTermAndMembers) {
  Recovery recovery(all_of(3));
  recovery.note_removal(0, 4, 100, only(2));
  EXPECT_TRUE(recovery.is_removal_proposed(0, 4, only(2)));
  EXPECT_FALSE(recovery.is_removal_proposed(0, 5, only(2)));
  EXPECT_FALSE(recovery.is_removal_proposed(0, 4, only(1) | only(2)));
  EXPECT_FALSE(recovery.finish_removal(99));
  EXPECT_TRUE(recovery.finish_removal(100));
  EXPECT_FALSE(recovery.is_removal_proposed(0, 4, only(2)));
}

TEST(GroupLosses, ALeaderThatLacksCommittedEntriesHasLostThem) {
  Parts parts;
  const quorum::Configuration all = parts.membership.configuration();
  parts.cores[0].begin_with_snapshot(100, 1, all);
  parts.cores[1].begin_with_snapshot(70, 1, all);
  DataLossDetector losses;
  losses.note_commits(parts.cores, all_of(3));
  EXPECT_EQ(losses.check(parts.c, parts.cores[0].log()).entries, 0U);
  const DataLossDetector::Loss loss = losses.check(parts.c, parts.cores[1].log());
  EXPECT_EQ(loss.entries, 30U);
  EXPECT_EQ(loss.last_kept, 70U);
  losses.roll_back(parts.cores[1].log(), 70);
  EXPECT_EQ(losses.check(parts.c, parts.cores[1].log()).entries, 0U) << "a loss is counted once";
}

TEST(GroupLosses, HalfOfTheDisksCostTheMajorityButEmptyNoQuorum) {
  DataLossDetector losses;
  losses.note_empty_disks(all_of(4), {}, all_of(2), true);
  EXPECT_EQ(losses.majorities_lost(), 1U);
  EXPECT_EQ(losses.quorums_emptied(), 0U);
  losses.note_empty_disks(all_of(4), all_of(2), all_of(3), true);
  EXPECT_EQ(losses.majorities_lost(), 1U);
  EXPECT_EQ(losses.quorums_emptied(), 1U);
}

TEST(GroupLosses, TwoLeadersOfOneTermAreInConflict) {
  const Parts parts;
  EXPECT_EQ(conflict_with(parts.cores[0], message_of(raft::Kind::heartbeat, 1, 0)), 1U) << "it has committed its own entry";
  EXPECT_EQ(conflict_with(parts.cores[1], message_of(raft::Kind::heartbeat, 0, 1)), std::nullopt);
}

}  // namespace nines::world::parts::storage_test
