// Starts that never end: a probe kills the broker first, or the leader deletes its log faster than a follower restores a snapshot.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

bool probe_kills_every_start(const Cluster& cluster, const world::Options& world, std::size_t index);

// Whether a slow snapshot can keep a follower behind forever. An assumed size of the state is too uncertain for that claim.
bool can_be_overtaken(const Cluster& cluster);

// Both return whole sentences, as cannot_work() does.
std::optional<Wording> too_short_probe(const Cluster& cluster, const world::Options& world, std::size_t index);
std::optional<Wording> endless_catch_up(const Cluster& cluster, const world::Options& world, std::size_t index);

}  // namespace nines::scenarios
