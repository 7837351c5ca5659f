// Generates profiles that no real system has. Each rule is drawn independently, to test combinations of rules that otherwise never occur together.
#pragma once

#include <string>

#include "models/raft/profile.hpp"
#include "sim/commands/fuzz/dice.hpp"

namespace nines::fuzz {

// Draws the rules of `profile` that Raft's safety allows to vary, but not its timers. Returns a text with a word for each rule.
std::string mix_rules(raft::Profile& profile, Dice& dice);

// The same for features other than elections and replication: membership changes, snapshots, reads and quiescence. Leases are excluded, because a
// read with a lease can be stale if a clock jumps, a voter restarts or the leadership is handed over.
std::string mix_features(raft::Profile& profile, Dice& dice);

// Mixes the rules of models/raft/detection.cpp, as far as the profile's other rules allow them. Call it after the two above.
std::string mix_detection(raft::Profile& profile, Dice& dice);

}  // namespace nines::fuzz
