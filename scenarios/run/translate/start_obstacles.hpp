// Starts that never end: a probe kills the broker first, or the leader deletes its log faster than a follower restores a snapshot.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "models/world/options.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

bool probe_kills_every_start(const Cluster& cluster, const world::Options& world, std::size_t index);

// Both return whole sentences, as cannot_work() does.
std::optional<Wording> too_short_probe(const Cluster& cluster, const world::Options& world, std::size_t index);
// Only for a state that the scenario gives: an assumed size raises no alarm.
std::optional<Wording> endless_catch_up(const Cluster& cluster, const world::Options& world, std::size_t index);

}  // namespace nines::scenarios
