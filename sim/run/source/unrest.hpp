// Detects clusters that change leaders without any fault, because disks or links are sometimes slower than the timers allow. In other clusters, the
// simulation skips quiet time, in which no timer can fire. Here it has to simulate every message.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "analysis/stats/detail/alarm.hpp"
#include "analysis/stats/provenance.hpp"
#include "models/base/result.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Unrest {
  double failovers_per_year = 0;  // Leader changes without a fault, in all partitions together.
  double events_per_year = 0;     // Events that have to be simulated.
  std::string why;                // For example "followers wait 1 s for their leader, and a write takes up to 4.87 s".

  bool is_unstable() const { return failovers_per_year > 0; }
  std::string sentence() const;
};

// Absent if the clusters become quiet, so that the simulation can skip quiet time. Checking that needs no simulation.
std::optional<Unrest> unrest_of(const world::Options& world, std::uint64_t seed);

// The alarm for unstable clusters. It is only conditional if they are at rest with a shorter assumed distance.
analysis::Alarm unrest_alarm(const Scenario& scenario, std::string sentence);

// Fails if the clusters are unstable or never quiet. The methods `exact` and `rare` cannot answer such a scenario, because they examine single faults
// in a cluster that is otherwise quiet.
Result<void> is_at_rest(const world::Options& world, std::uint64_t seed);

// The same for `exact`, which also samples groups that quiesce between their writes.
Result<void> is_at_rest_when_sampled(const world::Options& world, std::uint64_t seed);

// The alarm for a simulation of such groups that was too short to measure their elections.
std::optional<analysis::Alarm> short_simulation_alarm(const world::Options& world, const analysis::Provenance& run);

// Reduces the simulated years and replications of an unstable scenario so that a run takes seconds. Values that the scenario itself sets stay
// unchanged.
void fit_to_unrest(Scenario& scenario);

}  // namespace nines::scenarios
