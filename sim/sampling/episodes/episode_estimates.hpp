// Estimates from plain years and episodes together: what no stratum owns, plus each stratum's rate times the mean of its episodes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "analysis/stats/summary.hpp"
#include "sim/sampling/episodes/episode_sums.hpp"
#include "sim/sampling/episodes/strata.hpp"

namespace nines::analysis {

// A measure for each second of simulated time.
struct SampledRate {
  double value = 0;
  double plain_variance = 0, episode_variance = 0;
  double unseen = 0;       // The most that one more outage would add on average.
  double overcounted = 0;  // The most by which `value` is too high because no episode met an earlier fault, which would own its outage.

  double variance() const { return plain_variance + episode_variance; }
  Interval interval() const;  // 95 %
};

class EpisodeEstimates {
 public:
  // Absent unless `sums` has the episodes of all `replications` of this world, and these are enough. The arguments must outlive the result.
  static std::optional<EpisodeEstimates> of(const world::Options& options, const EpisodeSums& sums, std::uint64_t replications);

  SampledRate rate(const Measure& measure) const;
  Estimate estimate(const Measure& measure) const;  // It has only an upper limit if nothing was seen.
  Summary::Excess excess(std::size_t cluster) const;
  std::string method() const;  // "500 replications and 4,100 episodes of rare faults"

  // The episodes of one of Options::modes alone.
  struct OfMode {
    SampledRate rate{};
    std::uint64_t episodes = 0;
    double faults_per_s = 0, mean_s = 0;
  };
  std::optional<OfMode> of_mode(std::size_t mode, const Measure& measure) const;  // Absent if the plain years have some of its faults.

  const world::Options& options() const { return *options_; }
  const Layout& layout() const { return layout_; }

 private:
  EpisodeEstimates(const world::Options& options, const EpisodeSums& sums);
  std::uint64_t episodes_of(const Stratum& stratum) const;
  double size_of_outage(const Stratum& stratum, const Measure& measure) const;
  SampledRate of_strata(const Measure& measure, const std::function<bool(const Stratum&)>& is_wanted) const;

  const world::Options* options_;
  const EpisodeSums* sums_;
  Layout layout_;
  std::vector<Stratum> strata_;  // Also those without episodes.
  double exposure_s_;
  double recovery_s_;
  std::vector<double> failure_means_s_;
};

}  // namespace nines::analysis
