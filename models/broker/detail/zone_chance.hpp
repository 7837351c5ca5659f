// The chance that an installation survives the loss of every single zone, if the scheduler or the product places by chance. It is summed over all
// outcomes where few states describe them, and sampled otherwise. No seed is involved: the same input always gives the same result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "models/broker/detail/scheduler.hpp"
#include "models/quorum/detail/write_rule.hpp"

namespace nines::broker {

struct ZoneChance {
  double value = 0;
  std::uint64_t samples = 0, survivors = 0;  // Both 0 if the value is exact.
};

// The sum gives way to sampling after so many steps from one state to the next.
inline constexpr std::size_t most_exact_steps = 400'000;

// For partitions that do not depend on where the brokers run.
ZoneChance chance_of_draws(const ZoneDraws& draws, const Partitions& partitions, std::size_t most_steps = most_exact_steps);

// For the rule of at_random(), over all ways to break its ties. `zone_of` has the zone of each broker.
ZoneChance chance_at_random(std::span<const ZoneId> zone_of, int partitions, int replication, std::size_t most_steps = most_exact_steps,
                            quorum::WriteRule writes = {});

}  // namespace nines::broker
