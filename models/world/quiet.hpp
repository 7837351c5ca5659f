// What keeps a group quiet: how late messages may be before some timer fires, and how long a state is remembered. It follows from the profile, the load, and how
// long messages and writes take.
#pragma once

#include "models/base/time.hpp"
#include "models/raft/profile.hpp"
#include "models/world/around.hpp"
#include "models/world/plan.hpp"

namespace nines::world {

// How long one message takes between two members, and one write, while nothing changes around the group.
struct Pace {
  Duration least{0}, most{0};
  Duration flush{0};
  bool links_keep_up = true;  // With what is proposed.
};

struct Quiet {
  bool lasts = false;      // No timer can fire while everybody follows.
  Duration window{0};      // What was so long ago is forgotten.
  Duration most_delay{0};  // Of one message.
  Duration lag{0};         // From sending an append to its answer, at most.
  Duration slack{0};       // So long may all stand still and no timer fires.
  // How much later a message, and its answer, may come without a timer firing.
  Duration late_contact{0}, late_answer{0};
  Duration late_for_quorum{0};  // An answer, where so many others are late that the leader may miss its quorum.
};

// Whether the writes are so rare that the group quiesces after each of them.
bool falls_silent_between_writes(const raft::Profile& profile, const GroupPlan& group);

// Without pre-votes and vote leases, the replicas at the ends of a cut unseat each other until a third one wins, or until the cut ends.
bool can_be_unseated(const raft::Profile& profile);

Quiet quiet_at(const Pace& pace, const raft::Profile& profile, const GroupPlan& group);

// Without `around`, of a group around which nothing is wrong.
Pace pace_of(const Plan& plan, const GroupPlan& group, const Around& around = {});

}  // namespace nines::world
