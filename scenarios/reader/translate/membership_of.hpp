// Translates the learners, witnesses and healing of a cluster, and the steps that change its members.
#pragma once

#include <cstddef>
#include <vector>

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Sets the membership of a cluster whose brokers and voters `world` has. Its witnesses get the lowest priorities. People work in `shift`.
void put_membership(const Scenario& scenario, std::size_t cluster, const failure::Shift& shift, world::Options& world);

// Replaces the world's steps, and gives each broker that they name a place in the partitions of its cluster.
// The scenario must have room for them, see with_room_for().
void put_member_steps(std::vector<world::MemberStep> steps, const Scenario& scenario, world::Options& world);

// Adds how people get each cluster back whose members have lost their disks. The world must have its restores.
void put_member_procedures(const Scenario& scenario, const failure::Shift& shift, world::Options& world);

// How long a broker with an empty disk needs to receive the log that the product retains. `cluster` is the world's with this index.
Duration refill_of(const Cluster& cluster, const world::Options& world, std::size_t index);

}  // namespace nines::scenarios
