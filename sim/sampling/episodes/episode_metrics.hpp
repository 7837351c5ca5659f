// Puts the estimates with episodes in place of those from the plain years.
#pragma once

#include "analysis/stats/metric.hpp"
#include "sim/sampling/episodes/episode_estimates.hpp"

namespace nines::analysis {

// Replaces those of `metrics` that are means over time: uptimes, failed requests, quorum losses, lost data and the shares of causes.
// It keeps downtime.simulated, percentiles, error budgets, failovers and recovery times.
void put_episodes(const EpisodeEstimates& estimates, Metrics& metrics);

// As Summary::request_losses().
std::map<std::string, double> request_losses(const EpisodeEstimates& estimates, std::size_t cluster);

}  // namespace nines::analysis
