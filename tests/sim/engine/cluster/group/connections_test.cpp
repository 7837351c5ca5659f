// Connections and gossip.
#include <gmock/gmock.h>

#include "tests/sim/engine/cluster/group/parts.hpp"

namespace nines::world::parts::connections_test {

using raft::Kind;
using testing::ElementsAre;
using testing_worlds::at;

void send(Parts& parts, std::uint64_t slot = 0) {
  parts.connections.send(parts.c, parts.environment, parts.draws, message_of(Kind::heartbeat, 0, 1, slot), parts.queue);
}

// Cuts the link between members 0 and 1 at 1 s, drops one message on it, and heals it after `length`.
void cut_for(Parts& parts, Duration length) {
  const Environment whole = parts.environment;
  parts.queue.set_now(at(1s));
  parts.cut(0, 1);
  parts.connections.note_cuts(parts.c, whole, parts.environment, parts.draws, parts.cores, 1s, parts.queue);
  send(parts);
  parts.queue.set_now(at(1s + length));
  const Environment cut = std::exchange(parts.environment, whole);
  parts.connections.note_cuts(parts.c, cut, whole, parts.draws, parts.cores, 1s, parts.queue);
}

TEST(GroupConnections, AChannelDeliversInOrderWhenItsLinkBecomesFaster) {
  Parts parts;
  parts.environment.quality.assign(9, {.extra_delay = 10ms});
  send(parts);
  parts.environment.quality.clear();
  send(parts, 1);
  EXPECT_THAT(parts.take_all(), ElementsAre(10'500us, 10'500us + least_gap));
}

TEST(GroupConnections, DropMessagesToAMemberThatIsDown) {
  Parts parts;
  parts.environment = parts.without(only(1));
  send(parts);
  EXPECT_TRUE(parts.queue.loop().empty());
}

// RFC 6298, 5.5: TCP resends 0.2, 0.6, 1.4 and 3 s after the first loss.
TEST(GroupConnections, StallAfterACutUntilTcpResends) {
  Parts parts;
  cut_for(parts, 2s);
  EXPECT_TRUE(parts.connections.is_stalled(1, 0, at(3999ms)));
  EXPECT_FALSE(parts.connections.is_stalled(1, 0, at(4s)));
  EXPECT_FALSE(parts.connections.is_settled(parts.c, parts.environment, only(0), at(4500ms)));
  EXPECT_TRUE(parts.connections.is_settled(parts.c, parts.environment, only(0), at(5s)));
  send(parts);
  EXPECT_THAT(parts.take_all(), ElementsAre(4s, 4s + 500us + least_gap)) << "the `serve` event, then the message";
}

TEST(GroupConnections, ThatWereGivenUpUseAHealedLinkAtOnce) {
  Parts parts;
  cut_for(parts, parts.c.profile.reconnect_after);
  EXPECT_FALSE(parts.connections.is_stalled(0, 1, parts.queue.now()));
}

TEST(GroupConnections, DrawNewDelaysAfterARenewal) {
  Options options = one_partition();
  options.topology.same_region = testing_worlds::jittered_delay(1ms);
  Parts parts(options);
  const auto delay = [&] {
    const Instant sent = parts.queue.now() + 1s;
    parts.queue.set_now(sent);
    send(parts);
    return parts.queue.take().at() - sent;
  };
  const Duration first = delay();
  EXPECT_EQ(delay(), first);
  parts.draws.renew(parts.cores);
  EXPECT_NE(delay(), first);
}

Options with_gossip() {
  raft::Profile profile = testing_worlds::zeebe();
  profile.leader_gone_after = 3s;
  return one_partition(profile);
}

void watch(Parts& parts) { parts.gossip.watch(parts.c, parts.environment, parts.draws, parts.cores, 1, parts.queue); }

TEST(GroupGossip, ReportsALeaderOnlyWhenNoPathLeadsToIt) {
  Parts parts(with_gossip());
  parts.cut(0, 1);
  watch(parts);
  EXPECT_TRUE(parts.queue.loop().empty()) << "member 2 reaches both";
  parts.cut(0, 2);
  watch(parts);
  const Pending notice = parts.queue.take();
  EXPECT_EQ(notice.at(), at(3s));
  EXPECT_TRUE(parts.gossip.deliver(notice, parts.environment, parts.cores, parts.queue));
}

TEST(GroupGossip, StartsNoCampaignIfTheLeaderIsBackInTime) {
  Parts parts(with_gossip());
  parts.environment = parts.without(only(0));
  watch(parts);
  parts.environment = healthy_environment(3);
  EXPECT_FALSE(parts.gossip.deliver(parts.queue.take(), parts.environment, parts.cores, parts.queue));
}

}  // namespace nines::world::parts::connections_test
