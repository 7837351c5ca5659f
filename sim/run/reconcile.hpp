// Adds calculated figures and ranges to those of a simulation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "analysis/report/report.hpp"
#include "analysis/stats/summary.hpp"
#include "models/world/options.hpp"
#include "sim/sampling/episodes/episode_estimates.hpp"

namespace nines::scenarios {

// Lost data and recoveries are too rare to count precisely, so calculated figures replace the simulated ones. If `years` of simulation contradict one
// of them, the simulated figure stays and an alarm names both.
void reconcile(const analysis::Metrics& calculated, double years, analysis::Report& report);

// Solves the capabilities and raises an alarm if their simulated uptimes in the report contradict the solution. The simulated figures stay. The solver
// must be able to express the world. `episodes` is null if the figures have none.
void check_capabilities(const world::Options& world, const analysis::Summary& summary, const analysis::EpisodeEstimates* episodes, analysis::Report& report);

// The share of the downtime that random faults caused. A mode that the script uses counts as scripted.
double random_share(const world::Options& world, const std::string& prefix, const analysis::Metrics& metrics);

// Adds the range that the catalogue's bounds give to the simulated downtime of a cluster. If the solver cannot express the world, the range of the
// nearest world that it can express is scaled to the simulated downtime. Scripted and recorded faults have no range.
void put_range(const world::Options& world, std::size_t cluster, const analysis::Summary& summary, std::uint64_t seed, analysis::Metrics& metrics);

}  // namespace nines::scenarios
