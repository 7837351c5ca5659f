// Small clusters with in-sync replicas: drawn layouts, rules, and scripts whose faults overlap.
#pragma once

#include <cstdint>

#include "models/world/options.hpp"

namespace nines::testing_worlds {

inline constexpr Duration in_sync_faults_until = 4min;  // No fault begins later.

enum class Disks : std::uint8_t { keep_all, may_fail };

world::Options drawn_in_sync_world(std::uint64_t seed, Disks disks);

}  // namespace nines::testing_worlds
