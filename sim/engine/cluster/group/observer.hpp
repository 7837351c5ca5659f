// The group as its clients see it. It answers: can they write? If not, since when, and why?
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "models/world/ledger.hpp"
#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/event_queue.hpp"

namespace nines::world::parts {

// Observer writes the history of a group into its Ledger: outages, losses of the quorum, roles and lost data.
//
// The *writer* is the leader that serves clients. It has committed in its term, reaches a quorum, and has started its
// services. An outage is the time without a writer. It begins with the fault, not when the members notice it.
//
// Group::observe() calls this part after every change that can affect the writer. Nothing happens to the writer in a
// steady state, so this part needs no operation to skip time.
class Observer {
 public:
  // `cause` is the fault mode that is active at the start.
  Observer(PartitionId partition, std::uint16_t cause) : ledger_(partition), partition_(partition), cause_(cause) {}
  // Notes the roles at the start. `leader` serves from then on, and may be nobody.
  void begin(Cores cores, raft::Member leader);

  // The fault mode of the latest change. Outages and losses that begin from now on are attributed to it.
  void note_cause(std::uint16_t cause);
  // `leader` can commit, or is nobody: see View::leader_with_quorum(). A new one becomes the writer after the profile's
  // `services_start`, for which this adds a `serve` event.
  void note_leader(const Context& c, const Environment& environment, Cores cores, raft::Member leader, EventQueue& queue);
  void note_quorum(Instant now, Ledger::Quorum quorum) { ledger_.note_quorum(now, cause_, quorum); }
  void note_data_loss(Instant now, std::uint64_t entries) { ledger_.note_data_loss(now, cause_, entries); }
  // Notes the role and the term of `core`, if one of them has changed.
  void note_role(Instant now, raft::Member member, const raft::Core& core);
  // Counts a step of a core, and adds it to the fingerprint. `input` is the index of its kind in raft::Input.
  void note_step(Instant now, raft::Member member, std::size_t input) {
    ++steps_;
    trace_.add(static_cast<std::uint64_t>(count_ns(now)) ^ (std::uint64_t{member} << 4 | input) << 56);
  }
  // Ends the outages that are open at the horizon.
  void close(Instant horizon);

  raft::Member writer() const { return writer_; }
  // The last leader that could commit. It may have lost its role since. nobody if there has never been one.
  raft::Member last_leader() const { return last_leader_; }
  // Whether `leader` takes no proposals yet, because its services are starting.
  bool is_starting(raft::Member leader, Instant now) const { return leader == last_leader_ && now < serves_from_; }
  // The role that note_role() saw last.
  raft::Role noted_role(raft::Member member) const { return roles_[member].role; }
  const Ledger& ledger() const { return ledger_; }
  Ledger& ledger() { return ledger_; }
  std::uint64_t steps() const { return steps_; }
  // The fingerprint of all steps. Unlike Ledger::history(), it depends on whether time is skipped.
  std::uint64_t trace() const { return trace_.value(); }

  void add_to(Hash& hash) const;
  std::size_t bytes() const { return roles_.size() * sizeof(Noted) + ledger_.outages().size() * sizeof(Outage); }

 private:
  struct Noted {
    raft::Role role = raft::Role::follower;
    raft::Term term = 0;
  };

  std::uint64_t steps_ = 0;
  Hash trace_;
  raft::Member writer_ = raft::nobody;  // Either last_leader_ or nobody.
  raft::Member last_leader_ = raft::nobody;
  raft::Term last_term_ = 0;     // That of last_leader_. 0 once it has lost its role.
  Instant serves_from_ = never;  // When the services of last_leader_ have started.
  std::vector<Noted> roles_;     // By member.
  Ledger ledger_;
  PartitionId partition_;
  std::uint16_t cause_;
};

}  // namespace nines::world::parts
