// What surrounds one group: which of its members run, stand still and hear each other. All that faults can change for it.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "models/base/time.hpp"
#include "models/quorum/member_set.hpp"
#include "models/raft/types.hpp"

namespace nines::world {

using quorum::Members;
using quorum::MemberSet;

constexpr MemberSet only(raft::Member member) { return quorum::member(member); }
constexpr bool has(MemberSet set, raft::Member member) { return set.contains(member); }
constexpr MemberSet all_of(std::size_t members) { return quorum::first_members(static_cast<int>(members)); }
constexpr int count(MemberSet set) { return quorum::count(set); }

// What faults add to one directed link.
struct Quality {
  Duration extra_delay{0};
  double loss = 0;
  bool operator==(const Quality&) const = default;
};

struct Around {
  Members alive = 0;  // Their process runs (it may stand still).
  Members paused = 0;
  std::array<Members, raft::max_members> reaches{};  // From each member: to whom messages pass, whether those run or not.
  std::vector<Quality> quality;                      // members * members, or empty when no link is degraded.
  std::vector<Members> clients;                      // Per zone: the members its clients reach through some gateway; empty: all do.
  Members lost = 0;                                  // They do not run, and their disks will be empty when they do.
  Members corrupt = 0;                               // They do not run, and the end of their logs will not be readable.
  Members dark = 0;                  // Their machines do not run: what had not been flushed is gone. Kept for profiles that delay their flushes only.
  Members hung = 0;                  // Their disks finish nothing.
  std::vector<Duration> slow_disks;  // Per member: by how much its writes take longer; empty when no disk is slow.
  Members closed{};                  // Their processes have ended, and their machines run. Kept only for profiles that notice closed connections.

  Members running() const { return MemberSet(alive) - paused; }
  bool same_disks(const Around& o) const {
    return lost == o.lost && corrupt == o.corrupt && dark == o.dark && hung == o.hung && slow_disks == o.slow_disks;
  }
  bool both_ways(raft::Member a, raft::Member b) const { return a == b || (has(reaches[a], b) && has(reaches[b], a)); }
  bool operator==(const Around&) const = default;
};

// Do some of `voters` reach each other both ways through one of them, a majority of `members` strong?
inline bool quorum_among(const Around& around, MemberSet voters, std::size_t members) {
  const int needed = static_cast<int>(members / 2 + 1);
  if (count(voters) < needed) return false;
  for (raft::Member center = 0; center < members; ++center) {
    if (!has(voters, center)) continue;
    int reached = 0;
    for (raft::Member other = 0; other < members; ++other)
      if (has(voters, other) && around.both_ways(center, other)) ++reached;
    if (reached >= needed) return true;
  }
  return false;
}

// The same for a configuration: do some of `present` reach each other both ways through one of its voters, enough to decide in it?
inline bool quorum_among(const Around& around, MemberSet present, const quorum::Configuration& configuration) {
  for (raft::Member center = 0; center < raft::max_members; ++center) {
    if (!has(present & configuration.voters(), center)) continue;
    MemberSet reached;
    for (raft::Member other = 0; other < raft::max_members; ++other)
      if (has(present, other) && around.both_ways(center, other)) reached.insert(other);
    if (quorum::has_quorum(reached, configuration)) return true;
  }
  return false;
}

}  // namespace nines::world
