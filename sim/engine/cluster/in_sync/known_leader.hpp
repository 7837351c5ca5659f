// The replica that clients take for the leader of a partition. They stay with a replaced one while it is silent, and while it
// answers without knowing of its successor.
#pragma once

#include <algorithm>

#include "sim/engine/cluster/in_sync/sessions.hpp"

namespace nines::world::in_sync {

class KnownLeader {
 public:
  explicit KnownLeader(raft::Member leader) : member_(leader) {}

  // Call it after each change. If a replaced leader has stopped answering, it returns the time of the writes that this leader
  // got since it was replaced, and otherwise 0.
  Duration review(Instant now, raft::Member leader, const Assignment& assignment, const Sessions& sessions, const InSyncRules& rules);

  raft::Member member() const { return member_; }
  bool is_rejoining() const { return rejoins_ != never; }   // The groups that it coordinates have lost their sessions.
  Instant due() const { return std::min(due_, rejoins_); }  // When the last consumer asks for the new leader, or never.

 private:
  void review_session(Instant now, const InSyncRules& rules);

  raft::Member member_;
  Instant silent_since_ = never;
  Instant unaware_since_ = never;
  Instant due_ = never;
  Instant rejoins_ = never;
};

}  // namespace nines::world::in_sync
