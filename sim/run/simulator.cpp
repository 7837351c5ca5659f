#include "sim/run/simulator.hpp"

#include <utility>

#include "sim/engine/cluster/simulate.hpp"

namespace nines::scenarios {

Simulator::Simulator(std::shared_ptr<const world::Plan> plan, std::uint64_t seed, std::uint64_t replications)
    : plan_(std::move(plan)), seed_(seed), replications_(replications) {}

const analysis::EpisodeSampler& Simulator::sampler() const {
  const std::lock_guard lock(mutex_);
  if (!sampler_) sampler_.emplace(plan_, replications_);
  return *sampler_;
}

analysis::SampledReplication Simulator::operator()(std::uint64_t replication) const {
  if (analysis::suits_episodes(plan_->options, replications_)) return sampler().simulate(seed_, replication);
  return {world::simulate(plan_, seed_, replication)};
}

analysis::EpisodeBudget Simulator::episode_budget() const {
  return analysis::suits_episodes(plan_->options, replications_) ? sampler().budget() : analysis::EpisodeBudget();
}

}  // namespace nines::scenarios
