// The share of time that a capability loses although its programs run and its partitions have a quorum. `works` is the capability's condition.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <vector>

#include "analysis/exact/capability.hpp"

namespace nines::analysis {

// The clusters whose partitions the condition names, itself or through a component that it cannot do without.
std::set<std::uint32_t> clusters_needed_by(const services::Expression& works, const services::Services& services);

struct CapabilityGaps {
  Gap all;
  std::vector<double> by_mode;  // The parts of its value.
};

// Elections and restarts, from the `gaps` of each cluster. Clusters elect at the same time only after a fault that hits several of them.
// The gaps contain the lockouts, which also take a capability that needs no partition.
CapabilityGaps gaps_of(const services::Capability& capability, const Model& model, const world::Options& options, std::span<const PartitionGaps> gaps);

Gap full_disks_of(const services::Expression& works, const world::Options& options);

}  // namespace nines::analysis
