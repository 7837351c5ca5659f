// How often acknowledged writes are lost for good. One event counts once, however many partitions it hits.
//
// Without backups, writes are gone when no replica holds them any more; a single surviving replica is enough to keep them. People who force the last replica
// restore only if none is left. In a world that has backups and no such procedure, they restore as soon as a majority of a partition's disks is empty.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "analysis/exact/quorum.hpp"
#include "models/base/result.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

// An empty majority that returns together can elect one of its members before it hears from the survivor. In simulations of three partitions in two
// zones, that happened in three of four cases.
inline constexpr double share_that_elects_itself = 0.75;

struct DataLoss {
  Recurring lost;                    // `per_s` is the rate of losses. The fractions refer to the time in which a majority of disks is empty.
  std::vector<std::uint16_t> modes;  // Those that empty or damage disks.
  double reseed_s = 0;               // How long a returned member is sent what it lacks, at the slowest link; until then its disk counts as empty.
  double low_per_s = 0, high_per_s = 0;  // Limits of the rate. They allow for what depends on the order of elections and repairs.
  double majority_per_s = 0;             // How often the disks of a majority become empty at once.
  double last_writes_per_s = 0;          // The part of the upper limit that is due to a last replica that may be behind.

  double within_a_year() const;  // The probability of one or more.
  bool is_sharp() const { return high_per_s - low_per_s <= 0.01 * lost.per_s; }
};

// Takes the complete world, with its backups and failovers. Leaves out scripts, what an acknowledgement before the flush loses, and the last writes
// that a forced failover loses. Fails if the repair of disks waits in a way that cannot be solved.
Result<DataLoss> data_loss_of(const world::Options& options, std::size_t cluster);

}  // namespace nines::analysis
