// The event queue, the load and the random draws.
#include <gmock/gmock.h>

#include "tests/sim/engine/cluster/group/parts.hpp"

namespace nines::world::parts::event_queue_test {

using raft::Kind;
using testing::ElementsAre;
using testing_worlds::at;

TEST(GroupEvents, OfOneInstantLeaveInTheSameOrderHoweverTheyWereAdded) {
  const auto kinds = [](bool is_reversed) {
    Parts parts;
    const auto add = [&](int which) {
      if (which == 0) parts.queue.add_message(at(1s), message_of(Kind::heartbeat, 0, 1));
      if (which == 1) parts.queue.add_proposal(at(1s));
      if (which == 2) parts.queue.set_alarm(1, at(1s));
    };
    for (int i = 0; i < 3; ++i) add(is_reversed ? 2 - i : i);
    return std::vector{parts.queue.take().kind(), parts.queue.take().kind(), parts.queue.take().kind()};
  };
  EXPECT_THAT(kinds(false), ElementsAre(Event::arrival, Event::proposal, Event::alarm));
  EXPECT_EQ(kinds(true), kinds(false));
}

TEST(GroupEvents, AMessageIsLostWithTheProcessToWhichItWasSent) {
  Parts parts;
  parts.queue.add_message(at(1s), message_of(Kind::heartbeat, 0, 1));
  const std::uint32_t message = parts.queue.loop().next().index();
  EXPECT_FALSE(parts.queue.is_lost(message, parts.environment));
  parts.queue.end_process(1);
  EXPECT_TRUE(parts.queue.is_lost(message, parts.environment)) << "although the member runs again";
}

TEST(GroupEvents, APausedProcessKeepsEveryAppendButOnlyTheLastHeartbeat) {
  Parts parts;
  std::uint64_t slot = 0;
  for (const Kind kind : {Kind::heartbeat, Kind::append, Kind::append, Kind::heartbeat}) {
    parts.queue.add_message(parts.queue.now(), message_of(kind, 0, 1, ++slot));
    parts.queue.hold_for_process(1, parts.queue.take());
  }
  std::vector<std::uint64_t> slots;
  for (const Pending event : parts.queue.release_process(1)) slots.push_back(parts.queue.mail().brief(event.index()).slot);
  EXPECT_THAT(slots, ElementsAre(2, 3, 4));
}

TEST(GroupEvents, AHungDiskKeepsOneWriteForEachTermAndVote) {
  Parts parts;
  parts.queue.add_blocked_write(1, {.term = 1, .index = 5});
  parts.queue.add_blocked_write(1, {.term = 1, .index = 9});
  parts.queue.add_blocked_write(1, {.term = 2, .index = 10});
  std::vector<raft::Index> indices;
  for (const Pending event : parts.queue.release_disk(1)) indices.push_back(parts.queue.mail().write(event.index()).durable.index);
  EXPECT_THAT(indices, ElementsAre(9, 10));
}

TEST(GroupEvents, AJumpKeepsOnlyThoseOfIsolatedMembersAndChunks) {
  Parts parts;
  parts.queue.add_message(at(1s), message_of(Kind::heartbeat, 0, 1));
  parts.queue.add_message(at(2s), message_of(Kind::snapshot, 0, 1));
  parts.queue.add_message(at(3s), message_of(Kind::vote, 2, 1));
  parts.queue.set_alarm(0, at(4s));
  parts.queue.set_alarm(2, at(5s));
  parts.queue.clear_except(only(2), only(1));
  EXPECT_THAT(parts.take_all(), ElementsAre(2s, 3s, 5s));
}

Options with_a_proposal_each_second() {
  Options options = one_partition();
  options.clusters[0].load.appends_per_second = 1;
  return options;
}

TEST(GroupLoad, ResumesAtTheInstantsThatItWouldHaveHadWithoutTheBreak) {
  Parts parts(with_a_proposal_each_second());
  parts.load.begin(parts.c, parts.queue);
  const Instant first = parts.queue.take().at();
  parts.load.note_proposal(parts.c, raft::nobody, parts.queue);
  EXPECT_TRUE(parts.queue.loop().empty());
  parts.queue.set_now(first + 4500ms);
  parts.load.resume(parts.c, parts.queue);
  EXPECT_EQ(parts.queue.take().at(), first + 5s);
}

TEST(GroupLoad, AJumpLeavesOutTheProposalsThatAPausedLeaderMissed) {
  Parts parts(with_a_proposal_each_second());
  parts.load.begin(parts.c, parts.queue);
  const Instant first = parts.queue.take().at();
  parts.load.note_missed(parts.c, first + 1500ms, first + 3500ms);
  raft::Core::Jump jump{.to = first + 9500ms, .contact = {}};
  parts.load.skip(parts.c, jump, parts.queue);
  EXPECT_EQ(jump.arrivals, 8U * parts.c.group.arrival_entries);
  EXPECT_EQ(parts.queue.take().at(), first + 10s);
}

TEST(GroupDraws, ARenewalChangesTheDrawsOfCountersButNotThoseOfIncarnations) {
  Parts parts(one_partition(testing_worlds::etcd(raft::PreVote::off)));
  const Draws before = parts.draws;
  parts.draws.renew(parts.cores);
  EXPECT_NE(parts.draws.delays(1).word({}), before.delays(1).word({}));
  EXPECT_NE(parts.draws.timeouts(1).word({}), before.timeouts(1).word({}));
  EXPECT_EQ(parts.draws.tick_phase(parts.c, 1, 0), before.tick_phase(parts.c, 1, 0));
  EXPECT_NE(parts.draws.tick_phase(parts.c, 1, 1), before.tick_phase(parts.c, 1, 0));
}

}  // namespace nines::world::parts::event_queue_test
