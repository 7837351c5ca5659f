// One partition: its leader, its in-sync and eligible replicas, and how much of the log each replica holds.
#pragma once

#include <cstdint>
#include <vector>

#include "models/world/ledger.hpp"
#include "sim/engine/cluster/in_sync/known_leader.hpp"
#include "sim/engine/cluster/in_sync/sessions.hpp"

namespace nines::world::in_sync {

// A leader took over that lacks acknowledged records.
struct LostRecords {
  Instant at;
  Duration of_writes{0};  // The time in which producers wrote them.
  std::uint16_t mode = no_mode;
};

// No record is simulated. Producers write at an even rate, so a position in the log is the time for which they have written.
// A function that takes a Context changes the state at that instant. Call review() after the last of them.
class Partition {
 public:
  struct Context {
    Instant now;
    const Layout& layout;
    const Assignment& assignment;
    const Sessions& sessions;
    const Environment& environment;
  };
  enum class Keep : std::uint8_t { outages, in_sync_sets };

  // The preferred replica leads, and all are in sync.
  Partition(const Layout& layout, const Assignment& assignment, Keep keep);

  // Outages and losses from now on are charged to this fault mode.
  void blame(std::uint16_t cause) { cause_ = cause; }

  // --- What faults do to a replica's log ---

  void lose_page_cache(const Context& c, raft::Member member);
  void lose_end_of_log(const Context& c, raft::Member member);
  void lose_disk(const Context& c, raft::Member member);
  // All replicas get a copy that lacks the writes of this time.
  void restore(const Context& c, Duration since_backup);

  // --- What the controller decides ---

  void fence(const Context& c, raft::Member member);
  void admit(const Context& c, raft::Member member, Sessions::Decision decision);
  // The fault that has moved the leader began before the run, so the new leader serves already.
  void skip_handover() {
    serves_from_ = commits_from_ = Instant{};
    known_ = KnownLeader(leader_);
  }

  // --- Time ---

  // Finds out who fetches and whether writes succeed, and sets the timers.
  void review(const Context& c);
  Instant due() const { return due_; }
  void act(const Context& c);

  raft::Member leader() const { return leader_; }
  MemberSet in_sync() const { return in_sync_; }
  bool is_readable() const { return is_readable_; }  // Every consumer gets new records.
  std::uint16_t cause() const { return cause_; }
  const Ledger& ledger() const { return ledger_; }
  const std::vector<LostRecords>& losses() const { return losses_; }
  void close_books(Instant horizon) { ledger_.close(horizon); }
  void forget_books();

 private:
  struct Log {
    Duration end{0};       // At most `acknowledged_`, and equal to it for a replica in `following_`.
    Duration missing{0};   // What it must copy before it is in sync. The start of a broker has copied what it missed while it was down.
    Instant flushed_at{};  // From then on, a loss of power takes nothing from it.
    // An in-sync follower that does not fetch is removed then. Any other follower that fetches is added then.
    Instant due = never;
  };

  void count_writes(const Context& c);
  void set_in_sync(const Context& c, MemberSet next);
  void elect(const Context& c);
  void hand_over(const Context& c, raft::Member next);
  void return_leadership(const Context& c);
  void review_clients(const Context& c);
  void take_over(const Context& c);
  MemberSet fetching(const Context& c, const Replicas& replicas) const;
  void set_timers(const Context& c, const Replicas& replicas, MemberSet fetch);
  Instant next_balancing(const Context& c) const;
  bool is_stuck(const Context& c, MemberSet running, MemberSet fetch) const;
  Ledger::Quorum quorum(const Context& c, const Replicas& replicas, MemberSet fetch) const;

  raft::Member leader_;       // nobody, or in sync and unfenced. It may be dead, and the controller not know it yet.
  raft::Member last_leader_;  // Never nobody.
  KnownLeader known_;
  raft::Term epoch_ = 0;  // Counts the changes of the leader.
  MemberSet in_sync_;
  MemberSet eligible_;   // They left the in-sync set while it was below the minimum, so they lack nothing that was committed.
  MemberSet following_;  // The in-sync replicas that get what the leader appends, the leader included.
  MemberSet lagging_;    // The replicas that run and get nothing.
  std::vector<Log> logs_;
  Duration acknowledged_{0};  // The end of what producers were told is stored.
  Instant counted_{};         // The logs are up to date until then.
  Instant serves_from_{};     // The leader has learned of its role then.
  Instant commits_from_{};    // Its followers fetch from then on. Never before `serves_from_`.
  Instant balances_at_ = never;
  Instant due_ = never;
  bool is_readable_ = true;
  bool has_taken_over_ = true;  // The leader has worked since its election.
  Keep keep_;
  std::uint16_t cause_ = no_mode;
  Ledger ledger_{PartitionId{0U}};
  std::vector<LostRecords> losses_;
};

}  // namespace nines::world::in_sync
