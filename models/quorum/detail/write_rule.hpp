// How many replicas a write needs. Code that counts replicas reads this rule, and computes no majority itself.
#pragma once

#include <algorithm>

#include "models/quorum/quorum.hpp"

namespace nines::quorum {

// The default is Raft's: a majority must run, and a write waits for the fastest majority.
struct WriteRule {
  int least = 0;               // Writes stop with fewer replicas than this, the leader included. 0: a majority.
  bool waits_for_all = false;  // A write also waits for each further replica that is in sync.

  // Any two majorities share a replica. Votes, and the formulas for lost data, rest on that.
  constexpr bool is_majority() const { return least == 0; }
  // For a partition with so many replicas that vote.
  constexpr int needed(int replicas) const { return least == 0 ? majority(replicas) : std::min(least, replicas); }
  constexpr int tolerated(int replicas) const { return replicas == 0 ? 0 : replicas - needed(replicas); }
  // How many of them must have stored a write before it is acknowledged, while `running` of them run.
  constexpr int awaited(int replicas, int running) const { return std::max(needed(replicas), waits_for_all ? running : 0); }

  constexpr bool operator==(const WriteRule&) const = default;
};

}  // namespace nines::quorum
