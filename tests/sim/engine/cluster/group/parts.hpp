// The parts of one group, without a Group or a World around them. Tests call the parts by hand.
#pragma once

#include <utility>
#include <vector>

#include "sim/engine/cluster/group/view.hpp"
#include "tests/support/worlds.hpp"

namespace nines::world::parts {

// One partition with a replica in each of `members` zones. Messages take 500 us, and writes take no time.
inline Options one_partition(const raft::Profile& profile = testing_worlds::zeebe(), std::size_t members = 3) {
  return testing_worlds::cluster(members, members, 1, members, profile);
}

inline Environment healthy_environment(std::size_t members) {
  Environment environment;
  environment.alive = all_of(members);
  environment.reaches.fill(all_of(members));
  return environment;
}

inline raft::Message message_of(raft::Kind kind, raft::Member from, raft::Member to, std::uint64_t slot = 0) {
  return raft::Message(raft::Brief{.kind = kind, .from = from, .to = to, .term = 1, .slot = slot});
}

// Member 0 leads in term 1, and the others follow it. No event is pending.
struct Parts {
  explicit Parts(Options options = one_partition()) : plan(std::move(options)) {
    for (raft::Member m = 0; m < c.group.members; ++m) {
      raft::Identity identity;
      identity.self = m;
      identity.members = c.group.members;
      raft::Core& core = cores.emplace_back(c.profile, identity, 0ns);
      m == 0 ? core.begin_as_leader(Instant{}, 1) : core.begin_as_follower(Instant{}, 1, 0);
    }
    observer.begin(cores, 0);
    observe();
  }

  View view() const { return {environment, cores, draws, queue, connections, gossip, load, storage, recovery, membership, observer}; }
  void observe() {
    observer.note_quorum(queue.now(), view().quorum());
    observer.note_leader(c, environment, cores, view().leader_with_quorum(), queue);
  }
  Environment without(MemberSet members) const {
    Environment next = environment;
    next.alive = next.alive - members;
    return next;
  }
  void cut(raft::Member a, raft::Member b) {
    environment.reaches[a] = environment.reaches[a] - only(b);
    environment.reaches[b] = environment.reaches[b] - only(a);
  }
  // Removes all pending events, and returns their instants.
  std::vector<Duration> take_all() {
    std::vector<Duration> instants;
    while (!queue.loop().empty()) instants.push_back(queue.take().at() - Instant{});
    return instants;
  }

  Plan plan;
  raft::Output out;
  Context c{plan, PartitionId{0U}, out};
  Environment environment = healthy_environment(c.group.members);
  std::vector<raft::Core> cores;
  Draws draws{Streams(1), c.group.key};
  EventQueue queue{c.group.partition, c.group.members};
  Connections connections{c.group.members};
  Gossip gossip{c.profile, c.group.members};
  Load load;
  Storage storage{c.profile, c.group.members};
  Recovery recovery{environment.running()};
  Membership membership{c.group, environment.running()};
  Observer observer{c.group.partition, no_mode};
};

}  // namespace nines::world::parts
