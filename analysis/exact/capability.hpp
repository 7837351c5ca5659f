// How much of the time users cannot do something, solved: components and partitions as expressions over the same independent atoms as the quorum's.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "analysis/exact/model.hpp"
#include "analysis/stats/capabilities.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// A share of time that was measured, with its limits.
struct Gap {
  double value = 0, low = 0, high = 0;
  friend Gap operator+(const Gap& a, const Gap& b) { return {a.value + b.value, a.low + b.low, a.high + b.high}; }
};
// What partitions of a cluster lose beside their quorum.
struct PartitionGaps {
  Gap some, every, mean;          // As in Excess.
  std::vector<double> by_mode{};  // The modes' parts of `some`, in any unit. Empty if they are not known.
};

struct CapabilityAnswer {
  double without = 0;         // Share of time in which what it needs is down.
  Gap gaps;                   // Beside that: partitions elect or restart, or disks are full.
  bool approximate = false;   // A process that moves to another machine, or a need that others do without for a while, is taken fault by fault.
  bool waits = false;         // Repairs that wait for a crew are approximated.
  std::vector<Cause> causes;  // Of both together, what would be gone if the mode never happened. The largest first; shares do not add up.
  double off = 0;             // How far the approximations of restores, failovers and budgets may move `without`.

  double fraction() const { return without + gaps.value; }
};

// All capabilities of the world, in its order; `gaps` by cluster. A capability whose diagram would be too large is nothing, and
// so are all where the repairs of what runs beside the brokers wait for something that is not solved. A cut between two places
// counts only if it costs a quorum by itself.
std::vector<std::optional<CapabilityAnswer>> capabilities_of(const Model& model, const world::Options& options, std::span<const PartitionGaps> gaps);

}  // namespace nines::analysis
