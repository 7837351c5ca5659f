// What a simulation records when users cannot use a capability.
#pragma once

#include <cstdint>

#include "models/base/time.hpp"

namespace nines::services {

// A maximal interval in which a capability was missing, for some partitions at least.
struct CapabilityOutage {
  std::uint32_t capability = 0;
  Instant start, end;
  Duration mean{0};        // The share of the partitions for which it was missing, times how long.
  std::uint16_t mode = 0;  // Of what began it: of the world's modes, then its scripted faults, then Services::modes.
};

}  // namespace nines::services
