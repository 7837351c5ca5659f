// Finds out whether committed entries were lost. Raft itself cannot: a leader that lacks them does not know.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/engine/cluster/group/context.hpp"

namespace nines::world::parts {

// DataLossDetector remembers the highest entry that any member has known to be committed. A member forgets its commit
// index when it crashes, so the group calls note_commits() before that. When a new leader first commits, its log is
// compared with that entry.
class DataLossDetector {
 public:
  struct Loss {
    std::uint64_t entries = 0;
    // The last committed entry that the leader holds. Absent unless its log differs from the lost one. Any member that
    // has committed more cannot follow this leader, and must be wiped. Then call roll_back().
    std::optional<raft::Index> last_kept{};
  };

  // Reads the commit indices of `members`. Their logs must be valid.
  void note_commits(Cores cores, MemberSet members);
  raft::Index committed() const { return committed_; }

  // `log` is that of the newest leader, which has just committed for the first time.
  Loss check(const Context& c, const raft::Log& log);
  // Accepts a loss: from now on, the entry `last_kept` of `log` is the highest committed one.
  void roll_back(const raft::Log& log, raft::Index last_kept);
  // Accepts the loss of the last `entries`, because a backup is restored. Its log has the term 0.
  void note_restore(raft::Index entries);

  // The `voters` that lack all data were `before`, and are now `after`. `has_served`: the group has ever had a leader.
  void note_empty_disks(MemberSet voters, MemberSet before, MemberSet after, bool has_served);
  // How often the voters that kept their data ceased to be a quorum.
  std::uint64_t majorities_lost() const { return majorities_lost_; }
  // How often the voters with empty disks became a quorum. With half of the disks empty, only the count above grows.
  std::uint64_t quorums_emptied() const { return quorums_emptied_; }

 private:
  raft::Index committed_ = 0;  // It falls only when a loss is accepted.
  raft::Term committed_term_ = 0;
  bool is_wiped_ = false;  // All disks were empty at once, and no leader has committed since.
  std::uint64_t majorities_lost_ = 0;
  std::uint64_t quorums_emptied_ = 0;
};

// A voter that forgot its vote or its log may have elected a second leader in one term, or a leader that lacks committed
// entries. This checks whether `receiver` cannot accept `message` for such a reason. A real member then panics (etcd
// log.go, maybeAppend), and its operator wipes its disk.
//
// Absent if there is no conflict. Otherwise it is the number of entries that are lost with the receiver's disk: those
// that it has committed as the second leader of the term. check() counts all other losses.
std::optional<std::uint64_t> conflict_with(const raft::Core& receiver, const raft::Message& message);

}  // namespace nines::world::parts
