// The decisions of fast-forward. tests/seeded/sleep_test.cpp checks that its jumps are exact.
#include <gmock/gmock.h>

#include "sim/engine/cluster/group/deferred_changes.hpp"
#include "sim/engine/cluster/group/fast_forward.hpp"
#include "tests/sim/engine/cluster/group/parts.hpp"

namespace nines::world::parts::fast_forward_test {

using testing_worlds::at;

struct Sleeper : Parts {
  explicit Sleeper(Options options = one_partition()) : Parts(std::move(options)) { fast_forward.update_bounds(c, environment); }
  SteadyState state() const { return find_steady_state(c, view(), fast_forward.bounds()); }
  bool defer(Duration when, const Environment& next) { return deferred.add(c, view(), fast_forward.bounds(), 0, at(when), next, no_mode); }
  Environment with_paused(raft::Member member) const {
    Environment next = environment;
    next.paused = only(member);
    return next;
  }

  FastForward fast_forward{Fidelity::sleep};
  DeferredChanges deferred;
};

TEST(GroupFastForward, JumpsToOneWindowBeforeItsTarget) {
  Sleeper group;
  const auto jump = group.fast_forward.plan_jump(group.c, group.view(), group.state(), at(1h));
  ASSERT_TRUE(jump);
  EXPECT_EQ(jump->to, at(1h) - group.fast_forward.bounds().window);
  EXPECT_EQ(jump->live, all_of(3));
  EXPECT_FALSE(group.fast_forward.plan_jump(group.c, group.view(), group.state(), at(group.fast_forward.bounds().window)));
  EXPECT_EQ(group.fast_forward.jumps(), 1U);
}

TEST(GroupFastForward, AGroupIsNotSteadyWhileAVoteIsUnderWayOrAMemberCatchesUp) {
  Sleeper voting;
  voting.queue.add_message(at(100us), message_of(raft::Kind::vote, 1, 2));
  EXPECT_FALSE(voting.state().exists());
  Sleeper recovering;
  recovering.recovery.mark_behind(2);
  EXPECT_FALSE(recovering.state().exists());
}

TEST(GroupFastForward, AGroupWithAnIsolatedMemberMayJumpButNotFallAsleep) {
  Sleeper group;
  EXPECT_TRUE(FastForward(group.fast_forward).fall_asleep(group.c, group.view(), group.state()));
  group.cut(0, 2);
  group.cut(1, 2);
  EXPECT_EQ(group.state().isolated, only(2));
  EXPECT_FALSE(group.fast_forward.fall_asleep(group.c, group.view(), group.state()));
}

// With 30 % of the packets lost, one of 120 messages is lost four times and comes after the timeout. A day has 690,000.
TEST(GroupFastForward, LostPacketsEndAJumpOnlyIfTheyCanFireATimer) {
  const auto is_harmless = [](double loss) {
    Sleeper group;
    group.environment.quality.assign(9, {.loss = loss});
    group.connections.note_quality(group.c, group.environment);
    return group.fast_forward.keeps_writer_despite_losses(group.c, group.view(), at(24h));
  };
  EXPECT_TRUE(is_harmless(0.001));
  EXPECT_FALSE(is_harmless(0.3));
}

TEST(GroupDeferredChanges, AFollowersRestartIsFoldedInOnceItIsForgotten) {
  Sleeper group;
  EXPECT_FALSE(group.defer(10s, group.without(only(0)))) << "the leader";
  EXPECT_FALSE(group.defer(10s, group.without(only(1) | only(2)))) << "the quorum";
  EXPECT_TRUE(group.defer(10s, group.without(only(1))));
  EXPECT_FALSE(group.deferred.can_fold_in(group.environment, at(1h)));
  EXPECT_TRUE(group.defer(70s, group.environment));
  EXPECT_FALSE(group.deferred.can_fold_in(group.environment, at(70s)));
  EXPECT_TRUE(group.deferred.can_fold_in(group.environment, at(80s)));
}

TEST(GroupDeferredChanges, ALeadersPauseIsDeferredOnlyIfNoTimerFires) {
  Sleeper group;
  ASSERT_TRUE(group.defer(10s, group.with_paused(0)));
  EXPECT_TRUE(group.deferred.all().back().affects_clients);
  EXPECT_FALSE(group.defer(10s + group.c.profile.election_timeout, group.environment));
  EXPECT_TRUE(group.defer(11s, group.environment));
}

}  // namespace nines::world::parts::fast_forward_test
