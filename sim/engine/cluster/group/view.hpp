// The questions that need several parts of a group at once.
#pragma once

#include "sim/engine/cluster/group/connections.hpp"
#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/draws.hpp"
#include "sim/engine/cluster/group/event_queue.hpp"
#include "sim/engine/cluster/group/gossip.hpp"
#include "sim/engine/cluster/group/load.hpp"
#include "sim/engine/cluster/group/membership.hpp"
#include "sim/engine/cluster/group/observer.hpp"
#include "sim/engine/cluster/group/recovery.hpp"
#include "sim/engine/cluster/group/storage.hpp"

namespace nines::world::parts {

// View gives read-only access to the parts. It is built for one call and passed as an argument. No part stores it.
struct View {
  Instant now() const { return queue.now(); }
  const raft::Profile& profile() const { return cores.front().profile(); }

  // --- Who leads ---

  // The member that can commit, or nobody. It runs, has committed in its term, and reaches in both directions a quorum
  // of voters that run, hold the log, can write to disk and would accept its term. It becomes the writer once its
  // services have started: see Observer.
  raft::Member leader_with_quorum() const;
  // The running leader of the highest term that has committed in it, or nobody. It gets the proposals, and may have no
  // quorum any more.
  raft::Member newest_leader() const;
  // The writer, or else the newest leader.
  raft::Member present_leader() const { return observer.writer() != raft::nobody ? observer.writer() : newest_leader(); }
  // Whether no live member has a higher term.
  bool has_highest_term(raft::Member member) const;
  // Whether rebalancing wants this member to lead.
  bool is_preferred(const GroupPlan& group, raft::Member member) const;

  // --- Health ---

  // Whether a quorum could elect a leader. It depends only on the environment and on who has data.
  Ledger::Quorum quorum() const;
  // Members that acknowledge nothing, because their disks hang and they flush before they answer.
  MemberSet blocked_by_disks() const;
  Health health() const;

  // --- Who has data ---

  // Members whose logs belong to the present history of the group, whether they run or not.
  MemberSet with_valid_log() const;
  // Voters that hold more than an empty log, whether they run or not.
  MemberSet voters_with_data() const;
  // New members that started empty and have not heard from any other. They have forgotten nothing, so they need no
  // replacement if they lose their disks.
  MemberSet unstarted() const;
  // The member of `candidates` with the most up-to-date log (Raft paper 5.4.1), or nobody.
  raft::Member best_log_of(MemberSet candidates) const;
  // Whether `member`, which is about to start, will be sent entries or chunks that it has had before. See Draws.
  bool is_sent_slots_again(raft::Member member) const;

  const Environment& environment;
  Cores cores;
  const Draws& draws;
  const EventQueue& queue;
  const Connections& connections;
  const Gossip& gossip;
  const Load& load;
  const Storage& storage;
  const Recovery& recovery;
  const Membership& membership;
  const Observer& observer;
};

// Lets `membership` adopt the configuration of the newest leader, and tells `observer`. Both are those of `view`.
void follow_configuration(const View& view, Membership& membership, Observer& observer);

// Whether `leader` runs, and reaches a quorum of running members in both directions.
bool reaches_quorum(const Environment& environment, const quorum::Configuration& configuration, raft::Member leader);

}  // namespace nines::world::parts
