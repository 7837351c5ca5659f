// Translates the slow links, lost packets, slow CPUs and slow, hung or full disks of a record into changes that affect commands.
#pragma once

#include <vector>

#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// Faults have the same meaning as for elections (World::quality): delays add up, and a packet has to survive every fault on its way. The result is not
// sorted.
std::vector<workload::Change> slowdown_changes(const world::Options& world, const world::Record& record, std::size_t first_broker, std::uint16_t brokers);

// For products whose brokers run on with a full disk. The result is not sorted.
std::vector<workload::Change> full_disk_changes(const world::Record& record, std::size_t first_broker, const Cluster& cluster);

}  // namespace nines::scenarios
