// A unit of work in a sweep: a block of replications of one point, or a few points that are solved. In a batch, it is one file.
#pragma once

#include <compare>
#include <cstdint>

namespace nines::scenarios {

struct Unit {
  std::uint64_t point = 0;   // The first point, as an index into the space.
  std::uint64_t first = 0;   // The first replication.
  std::uint32_t points = 1;  // The number of points. Only solved units have more than one. A batch's list of files has 0.
  std::uint32_t count = 0;   // The number of replications; 0 for solved units.
  auto operator<=>(const Unit&) const = default;
};

// These sizes must not change, so that an interrupted sweep can continue with its journal. From 30 replications on, a tally does not store data of
// each replication: see EventSum.
inline constexpr std::uint32_t block = 30;        // In replications.
inline constexpr std::uint32_t solved_block = 4;  // In points.

}  // namespace nines::scenarios
