// A stratum is the faults of one failure mode that episodes sample. This file says which there can be, and which outages each of them owns.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/engine/cluster/history.hpp"

namespace nines::analysis {

// An episode follows a fault for at most this long, so that the clock cannot overflow.
inline constexpr Duration longest_episode = 20 * year;

struct Stratum {
  world::ModeList list = world::ModeList::machines;
  std::uint16_t mode = 0;
  std::optional<bool> escalates{};  // A mode that escalates has two strata. Absent: all faults of the mode.
  std::size_t elements = 0;
  double per_s = 0;          // The rate of its faults while no element has one.
  double mean_s = 0;         // An upper bound of their mean length.
  double tail_s = 0;         // By how much the root of their mean square exceeds their mean.
  double tail_power = 1;     // A uniform number to this power is the chance of a longer fault. Above 1, long faults are drawn more often.
  bool can_force = false;    // Otherwise its faults always stay in the plain years.
  bool is_too_long = false;  // Its faults may last for years. The intervals of plain years allow for that, so the world gets no episodes.
  std::uint64_t key = 0;     // Of its random numbers. It depends only on the mode's name, so all designs get the same episodes.
  std::uint64_t id = 0;      // In EpisodeSums. It also depends on the rate and on the mode's index.

  const failure::Mode& mode_in(const world::Options& options) const { return modes_in(options, list)[mode]; }
};

// The strata of all random faults, the rarest first.
std::vector<Stratum> strata_of(const world::Options& options);

// Decides which stratum owns an outage of one history: the first of `strata` that has a fault when the outage begins. Of several faults of one
// stratum, the oldest owns it. The plain years and the episodes use this one rule, so each outage is counted once.
class Owners {
 public:
  struct Fault {
    std::size_t stratum = 0;
    Instant start{}, end{};
  };
  Owners(const world::Options& options, std::span<const Stratum> strata, const world::History& history);

  const Fault* at(Instant t) const;  // Null: the outage belongs to the plain years.

 private:
  std::vector<Fault> faults_;        // By start.
  std::vector<Instant> latest_end_;  // For each of them, the latest end of the faults up to it.
};

}  // namespace nines::analysis
