// The observer, and the questions that it is asked with.
#include <gmock/gmock.h>

#include "sim/engine/cluster/group/first_leader.hpp"
#include "tests/sim/engine/cluster/group/parts.hpp"

namespace nines::world::parts::observer_test {

using testing_worlds::at;

TEST(GroupObserver, AnOutageLastsFromTheFaultUntilTheNextLeadersServicesRun) {
  Parts parts;
  parts.queue.set_now(at(10s));
  parts.observer.note_cause(7);
  parts.environment = parts.without(only(0));
  parts.observe();
  parts.queue.set_now(at(13s));
  parts.cores[1].begin_as_leader(at(13s), 2);
  parts.observe();
  EXPECT_EQ(parts.observer.writer(), raft::nobody);
  EXPECT_EQ(parts.queue.take().kind(), Event::serve);
  parts.observe();
  EXPECT_EQ(parts.observer.writer(), 1);
  ASSERT_EQ(parts.observer.ledger().outages().size(), 1U);
  const Outage& outage = parts.observer.ledger().outages().front();
  EXPECT_EQ(outage.start, at(10s));
  EXPECT_EQ(outage.end, at(13s + parts.c.profile.services_start));
  EXPECT_EQ(outage.phase, Phase::election);
  EXPECT_EQ(outage.mode, 7);
}

TEST(GroupView, ALeaderCannotWriteWithFollowersThatAreDownBehindOrBlocked) {
  Parts parts;
  parts.environment = parts.without(only(2));
  EXPECT_EQ(parts.view().leader_with_quorum(), 0);
  parts.environment.hung = only(1);
  EXPECT_EQ(parts.view().leader_with_quorum(), raft::nobody);
  EXPECT_EQ(parts.view().quorum(), Ledger::Quorum::standstill);
  parts.environment.hung = 0;
  parts.recovery.mark_behind(1);
  EXPECT_EQ(parts.view().leader_with_quorum(), raft::nobody);
  EXPECT_EQ(parts.view().quorum(), Ledger::Quorum::without_data);
  parts.cut(0, 1);
  EXPECT_EQ(parts.view().quorum(), Ledger::Quorum::lost);
  EXPECT_EQ(parts.view().newest_leader(), 0) << "it still gets the proposals";
}

TEST(GroupFirstLeader, IsThePreferredMemberThatReachesAQuorum) {
  const Parts parts;
  const auto without = [&](MemberSet down) { return first_leader(parts.c, parts.without(down), parts.membership.configuration(), parts.draws).member; };
  const std::vector<int>& priorities = parts.c.group.priorities;
  const raft::Member first = without({});
  EXPECT_EQ(priorities[first], 3);
  EXPECT_EQ(priorities[without(only(first))], 2);
  EXPECT_EQ(without(all_of(2)), raft::nobody);
}

}  // namespace nines::world::parts::observer_test
