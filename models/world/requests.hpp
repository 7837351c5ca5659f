// Which commands fail at their first attempt in one simulated history, by the rules of models/clients.
#pragma once

#include <span>
#include <vector>

#include "models/failure/change.hpp"
#include "models/services/watch.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"
#include "models/world/obstacles.hpp"

namespace nines::world {

// A command fails if a program that it needs is down, its token has expired, its client waits at a silent server, that server does not reach the
// leader, or there is no leader. `changes` are the faults of the history in the order of time. Overload is left to `demand_met`.
std::vector<FailedCommands> failed_commands(const Plan& plan, std::span<const failure::Change> changes, const Record& record,
                                            std::span<const services::Barrier> barriers);

// What failed_commands() adds up for one cluster, which must have clients.
std::vector<Obstacle> obstacles_of(const Plan& plan, std::size_t cluster, std::span<const failure::Change> changes, const Record& record,
                                   std::span<const services::Barrier> barriers);

// A record numbers the partitions of all clusters in one sequence.
std::uint32_t first_partition_of(const Options& options, std::size_t cluster);

}  // namespace nines::world
