#include <gmock/gmock.h>

#include "tests/sim/engine/cluster/group/parts.hpp"

namespace nines::world::parts::membership_test {

using quorum::Configuration;

Health with_members(MemberSet running, MemberSet behind = {}) {
  return {.writer = 0, .within_reach = running, .running = running, .behind = behind, .in_service = running - behind};
}

Options four_brokers() {
  raft::Profile profile = testing_worlds::zeebe();
  profile.membership = raft::Membership::single;
  return one_partition(profile, 4);
}

// Raft thesis 4.2.1: a new member catches up before it votes.
TEST(GroupMembership, ReplacesAVoterByALearnerThatIsPromotedBeforeTheVoterLeaves) {
  Parts parts(four_brokers());
  parts.membership.want({0b1011, 0b1011});
  const auto next = [&](const Configuration& present, MemberSet behind = {}) {
    return parts.membership.next_step(parts.c, present, with_members(all_of(4), behind));
  };
  const Configuration learning{.incoming = 0b0111, .learners = 0b1000};
  EXPECT_EQ(next({.incoming = 0b0111}), learning);
  EXPECT_EQ(next(learning, only(3)), learning);
  EXPECT_TRUE(parts.membership.is_settled(parts.c, learning, with_members(all_of(4), only(3))));
  EXPECT_EQ(next(learning), Configuration{.incoming = 0b1111});
  EXPECT_EQ(next({.incoming = 0b1111}), Configuration{.incoming = 0b1011});
  parts.membership.note_no_step(parts.c.group, {.incoming = 0b1011});
  EXPECT_FALSE(parts.membership.is_changing());
}

TEST(GroupMembership, RemovesNoVoterThatTheRemainingQuorumNeeds) {
  Parts parts;
  parts.membership.want({0b011, 0b011});
  const Configuration all{.incoming = 0b111};
  EXPECT_EQ(parts.membership.next_step(parts.c, all, with_members(0b101)), all);
}

TEST(GroupMembership, ARemovedMemberKeepsItsDataUntilItsDiskFails) {
  Parts parts;
  parts.membership.put_outside(1, only(1));
  parts.membership.put_outside(2, only(2));
  EXPECT_EQ(parts.membership.without_outsiders(parts.environment).alive, only(0));
  parts.environment.lost = only(2);
  parts.membership.note_environment(parts.environment);
  EXPECT_TRUE(parts.membership.bring_inside(1));
  EXPECT_FALSE(parts.membership.bring_inside(2));
}

TEST(GroupMembership, AForcedConfigurationCountsUntilAnInformedLeaderHasAllVotersAgain) {
  Parts parts;
  const auto follow = [&](MemberSet behind) {
    parts.membership.follow_leaders(parts.cores, all_of(3), behind, testing_worlds::at(5s), [] { return raft::Member{0}; });
  };
  parts.membership.force(parts.c.group, only(0));
  follow({});
  EXPECT_TRUE(parts.membership.is_forced_out(1)) << "the leader's old configuration does not count";
  EXPECT_EQ(parts.membership.take_forced(0).configuration, Configuration{.incoming = only(0)});
  follow(only(2));
  EXPECT_TRUE(parts.membership.is_forced());
  follow({});
  EXPECT_EQ(parts.membership.whole_at(), testing_worlds::at(5s));
}

}  // namespace nines::world::parts::membership_test
