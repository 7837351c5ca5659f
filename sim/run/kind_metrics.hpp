// Adds downtime.infrastructure, downtime.systemic and the same parts of the quorum losses, by the method that found their totals.
#pragma once

#include "analysis/exact/detail/quorum_kinds.hpp"
#include "analysis/stats/summary.hpp"
#include "models/world/options.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::analysis {
class EpisodeEstimates;
}

namespace nines::scenarios {

// `gaps` is null if none were sampled.
void put_solved_kinds(const world::Options& world, std::size_t cluster, const analysis::QuorumKinds& quorum, const analysis::GapSum* gaps,
                      analysis::Metrics& metrics);

// The search for rare losses does not tell faults apart, so its totals are divided in the ratio that the solver finds.
void put_kinds_by_ratio(const world::Options& world, std::size_t cluster, const analysis::GapSum* gaps, analysis::Metrics& metrics);

// What is known of a simulated cluster. A total without an origin comes from the episodes, or else from the plain years.
struct SimulatedKinds {
  const analysis::Summary& summary;
  const analysis::EpisodeEstimates* episodes = nullptr;
  const analysis::QuorumKinds* solved = nullptr;
};
void put_simulated_kinds(const world::Options& world, std::size_t cluster, const SimulatedKinds& known, analysis::Metrics& metrics);

}  // namespace nines::scenarios
