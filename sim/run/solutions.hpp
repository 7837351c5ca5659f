// Calculates those parts of a simulated scenario that have an exact solution. The results replace the simulated values and are also compared with
// them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/exact/band.hpp"
#include "analysis/exact/capability.hpp"
#include "analysis/exact/combine.hpp"
#include "analysis/exact/detail/mode_losses.hpp"
#include "analysis/exact/detail/quorum_kinds.hpp"
#include "sim/run/figures/detail/solved_data_loss.hpp"
#include "sim/run/gap_lives.hpp"

namespace nines::analysis {
class EpisodeEstimates;
}

namespace nines::scenarios {

class Solutions {
 public:
  // Absent if the exact model cannot express the scenario, or if repairs that wait for people are its only approximation. The whole answer then comes from the simulation.
  static std::optional<Solutions> of(const world::Options& options);

  // `lives` contains gaps that were measured on single faults. It may be null.
  std::vector<analysis::SelfCheck> check(const analysis::Summary& summary, const GapLives* lives) const;
  void put_into(const analysis::Summary& summary, analysis::Metrics& metrics) const;
  // Extends the result of check() to the rare faults.
  void check(const analysis::EpisodeEstimates& episodes, std::vector<analysis::SelfCheck>& checks) const;
  void put_into(const analysis::EpisodeEstimates& episodes, analysis::Metrics& metrics) const;
  const analysis::QuorumKinds& kinds_of(std::size_t cluster) const { return clusters_[cluster].kinds; }

 private:
  struct Cluster {
    std::string name, prefix;
    analysis::QuorumAnswer quorum;
    double variance_per_s = 0;  // The variance per second of the time in which some partition has no quorum.
    analysis::Recurring start_bias;
    analysis::PartitionGaps full_disks{};
    std::vector<analysis::ModeLosses> modes{};
    double free_share = 0;              // As in clients::Rules.
    bool are_losses_outlasted = false;  // Commands can outlast a lost quorum, so its time does not say how many fail.
    analysis::QuorumKinds kinds{};

    // Adds the solved parts to the simulated ones. `failed` is absent if failed commands are not counted.
    void put_into(analysis::Summary::Excess excess, std::optional<analysis::Estimate> failed, analysis::Metrics& metrics) const;
  };
  std::vector<Cluster> clusters_;
};

// Adds the band that results from the catalogue's ranges to uptime.all, nines and downtime of one cluster. `gaps` has one share of time per failure
// mode.
void put_band(const world::Options& options, std::size_t cluster, const std::vector<double>& gaps, std::uint64_t seed, const std::string& prefix,
              analysis::Metrics& metrics);
void put_band(const std::optional<analysis::Band>& band, const std::string& prefix, analysis::Metrics& metrics);

}  // namespace nines::scenarios
