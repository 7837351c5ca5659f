// What happened to one partition as seen from outside: when nobody could write it and why, when it had no quorum, whose clients did not reach it, and who took
// which role. It also keeps the fingerprint of all this.
#pragma once

#include <cstdint>
#include <vector>

#include "models/base/hash.hpp"
#include "models/base/time.hpp"
#include "models/raft/types.hpp"
#include "models/world/around.hpp"
#include "models/world/record.hpp"

namespace nines::world {

// A zone's clients did not reach a partition that could be written.
struct AccessLoss {
  std::uint32_t zone = 0;
  Instant start;
  Instant end;
};

// One replica took or lost a role: kept only when asked for.
struct RoleChange {
  Instant at;
  PartitionId partition;
  raft::Member member = 0;
  raft::Role role = raft::Role::follower;
  raft::Term term = 0;
};

// `leader` was the one who could write from then on, whenever somebody could, until the next tenure.
struct Tenure {
  Instant from;
  raft::Member leader;
};

// The voters of a group from an instant on. Before the first such entry, the group is as planned.
struct Voters {
  Instant from;
  Members members{};
  Members learners{};
};

// Call everything in the order of time; `cause` is the fault mode.
class Ledger {
 public:
  explicit Ledger(PartitionId partition) : partition_(partition) {}

  // Who can write now, as leader of `term`; nobody: none can.
  void note_writer(Instant now, std::uint16_t cause, raft::Member writer, raft::Term term);
  // The next outage is one of rebalancing if it begins by `until`, and before the next fault.
  void note_rebalancing(Instant until) { rebalancing_until_ = until; }
  void note_fault() { rebalancing_until_ = long_ago; }
  // standstill: enough voters are there, but too many of them stand still, or wait for disks that hang. It counts as a loss, from its beginning, once it has lasted
  // longer than failure::longest_pause. without_data: enough voters run and reach each other, but too few of them hold what is committed.
  enum class Quorum : std::uint8_t { lost, standstill, without_data, complete };
  void note_quorum(Instant now, std::uint16_t cause, Quorum quorum);
  // Whom each zone's clients reach; empty: all reach everybody. While nobody can write the partition's own outage says so.
  void note_access(Instant now, raft::Member writer, const std::vector<Members>& clients);
  void note_role(const RoleChange& change, raft::Role before, raft::Term term_before);
  void note_data_loss(Instant now, std::uint16_t cause, std::uint64_t entries);
  void note_voters(Instant now, Members voters, Members learners = 0);
  // Closes what is open at the horizon.
  void close(Instant horizon);
  // Drops what has been noted, but not what is open.
  void forget();

  bool writable() const { return writable_; }
  const std::vector<Outage>& outages() const { return outages_; }
  const std::vector<Tenure>& tenures() const { return tenures_; }
  const std::vector<QuorumLoss>& quorum_losses() const { return quorum_losses_; }
  const std::vector<DataLoss>& data_losses() const { return data_losses_; }
  const std::vector<AccessLoss>& access_losses() const { return access_losses_; }  // By end.
  const std::vector<Voters>& voters() const { return voters_; }
  const std::vector<RoleChange>& roles() const { return roles_; }
  std::vector<RoleChange>& keep_roles(bool keep) {
    keep_roles_ = keep;
    return roles_;
  }
  std::uint64_t history() const { return history_.value(); }

 private:
  void close_outage(Instant now, bool same_leader);
  void end_standstill(Instant now);

  PartitionId partition_;
  bool writable_ = true, has_quorum_ = true, keep_roles_ = false;
  struct Open {
    Instant start;
    std::uint16_t mode = no_mode;
    bool lost_quorum = false;
    raft::Member writer = raft::nobody;
    raft::Term term = 0;
    Instant regained = never;  // The quorum came back, and was not lost again.
    bool is_rebalancing = false;
  } open_;
  Instant rebalancing_until_ = long_ago;
  Instant quorum_lost_at_ = never;
  std::uint16_t quorum_lost_by_ = no_mode;
  Instant still_since_ = never;  // A standstill that is not yet a loss.
  std::uint16_t still_by_ = no_mode;
  raft::Member last_writer_ = raft::nobody;
  raft::Term last_term_ = 0;
  std::vector<Outage> outages_;
  std::vector<Tenure> tenures_;
  std::vector<QuorumLoss> quorum_losses_;
  std::vector<DataLoss> data_losses_;
  std::vector<Instant> access_lost_at_;  // Per zone; never while its clients have access. Empty until the first loss.
  std::vector<AccessLoss> access_losses_;
  std::vector<RoleChange> roles_;
  std::vector<Voters> voters_;
  Hash history_;
};

}  // namespace nines::world
