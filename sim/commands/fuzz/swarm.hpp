// Swarm testing: generates a plan from a seed, with a group, its rules, its network and disks, and a random subset of all faults, each with a random
// rate. Subsets find more bugs than all faults together (Groce et al. 2012).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/commands/fuzz/arena.hpp"
#include "sim/commands/fuzz/plan.hpp"

namespace nines::fuzz {

enum class Rules : std::uint8_t {
  of_profiles,  // Only profiles from the catalogue.
  also_mixed,   // Half of the seeds use generated rules, see mixed_rules.hpp.
};

// `profiles` must not be empty.
Plan draw_plan(std::uint64_t seed, std::span<const raft::Profile> profiles, Rules rules);

// How long a group may take to elect a leader, commit an entry and reach equal logs, if all members run and are connected: forty times the longest
// time that an election round can take. A round fails only if the vote is split. That is less likely than a success, because timeouts are random, and
// delays and disk writes take at most a tenth of them. So a correct group exceeds this time at most once in 10^12 runs.
Duration patience_for(const raft::Profile& profile, raft::Member members);

struct Outcome {
  std::optional<Finding> finding;
  Coverage coverage;
};
Outcome run_plan(const Plan& plan);

}  // namespace nines::fuzz
