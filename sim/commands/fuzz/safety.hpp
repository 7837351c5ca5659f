// Checks Raft's safety properties for a whole group after every event. It shares no code with the core: it only reads the replicas' roles, terms,
// votes, logs, commit indexes and disks (Ongaro and Ousterhout 2014, figure 3; Ongaro 2014, chapter 3).
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/time.hpp"
#include "models/raft/log.hpp"
#include "models/raft/types.hpp"

namespace nines::fuzz {

// The state of one replica. A stopped replica keeps the data on its disk. `log` must stay valid until the next look at this replica.
struct View {
  bool alive = true;
  raft::Role role = raft::Role::follower;
  raft::Term term = 0;
  raft::Member vote = raft::nobody;
  raft::Index commit = 0;
  std::span<const raft::Run> log{};  // The entries after `base`. A snapshot contains the earlier ones.
  raft::Index durable = 0;           // The last log entry on disk.
  raft::Term durable_term = 0;
  raft::Member durable_vote = raft::nobody;
  raft::Index base = 0;
  raft::Term base_term = 0;
  // The voters in the replica's configuration. `outgoing` is used only in a joint configuration. If both are empty, all replicas are voters.
  raft::Members incoming = 0, outgoing = 0;
  // The last entry of the old log on disk, while a snapshot that replaces this log is being written.
  raft::Index old_durable = 0;
  raft::Term old_durable_term = 0;
};

// Whether the profile guarantees that committed entries are on a majority of disks.
enum class Promise : std::uint8_t { durable, in_memory };

struct Violation {
  Instant at;
  raft::Member member = raft::nobody;
  std::string_view property;  // The name of the property, for example "election safety". All names are in safety.cpp.
  std::string what;
  std::string text() const;
};

class Safety {
 public:
  explicit Safety(std::size_t members, Promise promise = Promise::durable);

  // Must be called after each event, for the replica that has changed or for all of them. The time is constant, unless a log has entries of a new
  // term or was truncated.
  void look(Instant now, raft::Member member, const View& view);
  void look(Instant now, std::span<const View> group);
  // Reports that the disk of `member` has finished writing the log up to this entry. The write may have replaced later entries. Callers that simulate
  // disks use it: the next look then checks that all entries that the replica treats as durable are on its disk.
  void wrote(raft::Member member, raft::Index index, raft::Term term);
  // Reports that `member` tells the leader of `term` that their logs are equal up to `index`. That must be true, and stay true after a restart.
  void acknowledged(raft::Member member, raft::Term term, raft::Index index);
  // Reports that a replica was leader of a term between two looks.
  void led(raft::Term term, raft::Member member);
  // Reports that a new member with an empty disk takes this number. The votes and entries of the old one still count for what it took part in.
  void replaced(raft::Member member);

  bool holds() const { return violations_.empty(); }
  const std::vector<Violation>& violations() const { return violations_; }
  std::uint64_t looks() const { return looks_; }
  std::uint64_t elections() const { return elections_; }
  raft::Index committed() const { return committed_.index; }
  // Returns the term of a committed entry; 0 if the entry is not committed.
  raft::Term committed_term(raft::Index index) { return term_in(committed_, index); }

 private:
  // Identifies a log by its last entry. That is sufficient because of log matching.
  struct Last {
    raft::Index index = 0;
    raft::Term term = 0;
    bool operator==(const Last&) const = default;
  };
  // The entry before the first entry of a term. It is the same in all logs.
  struct Origin {
    bool known = false;
    Last before;
  };
  struct Leader {
    raft::Member member = raft::nobody;
    Last elected_with;  // The last entry of its log when it was first seen as leader.
  };
  // The state of a replica at the last look. Logs are represented by their last entries.
  struct Seen {
    bool known = false;
    bool alive = false;
    raft::Role role = raft::Role::follower;
    raft::Term term = 0;
    raft::Member vote = raft::nobody;
    raft::Index commit = 0;
    std::size_t runs = 0;
    Last base;
    raft::Index last_run_at = 0;
    Last last;
    Last disk;
    bool snapshot_pending = false;
    raft::Term durable_term = 0;
    raft::Member durable_vote = raft::nobody;
    bool operator==(const Seen&) const = default;
  };
  struct Acknowledgement {
    raft::Index up_to = 0;
    raft::Term term = 0;
  };
  struct Commitment {
    raft::Index up_to = 0;
    raft::Term by = 0;  // The term of the member that committed it first.
  };

  Seen seen(const View& view, const Seen& before);
  raft::Term term_in(const View& view, raft::Index index);
  bool has_quorum(quorum::MemberSet members, const View& view) const;
  raft::Term term_in(Last log, raft::Index index);  // Follows the log back term by term, by means of origins_.
  Origin& origin(raft::Term term);
  Leader& leader(raft::Term term);

  void check_memory(const Seen& before, const Seen& after, raft::Member member);
  void check_log(const View& view, const Seen& before, const Seen& after, raft::Member member);
  void check_roles(const View& view, const Seen& before, const Seen& after, raft::Member member);
  void check_new_leader(const View& view, const Seen& before, const Seen& after, raft::Member member);
  void check_commit(const View& view, const Seen& after, raft::Member member);
  void check_claim(raft::Member member);
  void check_disks();
  void wrong(raft::Member member, std::string_view property, const std::string& what);

  Promise promise_;
  raft::Members everybody_;
  Instant now_{};
  std::vector<View> views_;
  std::vector<Seen> seen_;
  std::vector<Seen> before_;     // Used only during a look.
  std::vector<Last> written_;    // The last log entry on each member's disk. Empty if the caller does not report disk writes.
  std::vector<Origin> origins_;  // Indexed by term.
  std::vector<Leader> leaders_;  // Indexed by term.
  std::vector<Commitment> commitments_;
  std::vector<Acknowledgement> acknowledgements_;  // The latest of each member.
  Last committed_;
  raft::Members committed_incoming_ = 0, committed_outgoing_ = 0;
  bool disks_to_check_ = false;
  std::vector<Violation> violations_;
  std::uint64_t looks_ = 0;
  std::uint64_t elections_ = 0;
  std::vector<std::pair<raft::Member, Seen>> replaced_;  // The last state of each member that was replaced.
};

}  // namespace nines::fuzz
