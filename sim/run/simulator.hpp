// Simulates the replications of a run or of a point of a sweep, with episodes of rare faults if the run is long enough for them.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>

#include "sim/sampling/episodes/episode_sampler.hpp"

namespace nines::scenarios {

class Simulator {
 public:
  // `replications` is the length of the whole run, not that of a shard.
  Simulator(std::shared_ptr<const world::Plan> plan, std::uint64_t seed, std::uint64_t replications);

  // Several threads may call it at once. The first call runs the pilot, so that the pilot can be stopped like any replication.
  analysis::SampledReplication operator()(std::uint64_t replication) const;
  analysis::EpisodeBudget episode_budget() const;

 private:
  const analysis::EpisodeSampler& sampler() const;

  std::shared_ptr<const world::Plan> plan_;
  std::uint64_t seed_, replications_;
  mutable std::mutex mutex_;
  mutable std::optional<analysis::EpisodeSampler> sampler_;
};

}  // namespace nines::scenarios
