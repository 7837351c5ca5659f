// Chooses which faults get how many episodes, and simulates replications with them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "analysis/stats/replication.hpp"
#include "sim/sampling/episodes/episode_budget.hpp"
#include "sim/sampling/episodes/episode_sums.hpp"
#include "sim/sampling/episodes/strata.hpp"

namespace nines::analysis {

// Whether a run of so many replications uses episodes. Short runs, scripts and traces do not.
bool suits_episodes(const world::Options& options, std::uint64_t replications);

struct SampledReplication {
  world::Record record;                    // The same as world::simulate() returns.
  EpisodeSums sums{};                      // Empty if there are no episodes.
  std::vector<ClusterEpisodes> outages{};  // What a Reducer makes of `record`. Empty if there are no episodes.
};

class EpisodeSampler {
 public:
  // Runs a pilot that costs about five simulated years. The choice depends only on the world and on the `replications` of the whole
  // run, so every shard and every seed make the same one.
  EpisodeSampler(std::shared_ptr<const world::Plan> plan, std::uint64_t replications);

  // Several threads may call it at once.
  SampledReplication simulate(std::uint64_t seed, std::uint64_t replication) const;

  const std::vector<Stratum>& strata() const { return strata_; }  // Those that get episodes, the rarest first.
  const EpisodeBudget& budget() const { return budget_; }

 private:
  std::shared_ptr<const world::Plan> plan_;
  Reducer reducer_;
  EpisodeBudget budget_;
  std::vector<Stratum> strata_;
  std::vector<double> per_replication_;  // The mean number of episodes of each stratum.
};

}  // namespace nines::analysis
