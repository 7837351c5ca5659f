// Draws valid scenarios whose faults are frequent enough to simulate. A new key of the format that changes availability belongs here.
#pragma once

#include <cstdint>
#include <string>

namespace nines::reference {

// The seeds from this one on draw Kafka's data partitions, which the solver does not know. All others draw Raft groups.
inline constexpr int first_kafka_seed = 1'000'000;

// The text of a scenario file. It crosses products, layouts, the effects and scopes of faults, and the keys of `operations`.
std::string drawn_scenario(std::uint64_t seed);
// Draws further keys for the same cluster: short-lived disks, spot machines, placements, timers, crews and a second cluster.
std::string drawn_with_all_keys(std::uint64_t seed);
// The same cluster and operations with the faults of a built-in catalogue, most of which are rare.
std::string drawn_with_catalog(std::uint64_t seed);

}  // namespace nines::reference
