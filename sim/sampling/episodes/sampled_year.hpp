// Simulates one replication with its episodes. An episode is a branch of the replication in which one rare fault is forced.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "analysis/stats/replication.hpp"
#include "sim/sampling/episodes/episode_sums.hpp"
#include "sim/sampling/episodes/strata.hpp"

namespace nines::analysis {

// Episode `number` of a stratum. In each series, the first n episodes cover durations, times of the week and elements evenly, for any n.
struct EpisodeName {
  std::size_t stratum = 0;
  std::uint64_t number = 0;
};

struct SampledYear {
  struct Part {
    Measured measured{};  // The outages that it owns.
    double effort = 0;    // A count of the work, roughly proportional to CPU time.
  };
  struct Forced {
    std::size_t stratum = 0;
    double weight = 1;  // The likelihood ratio of the fault's duration.
    Part part{};
  };
  world::Record record;  // The same as world::simulate() returns.
  Part plain;
  std::vector<Forced> episodes;
  std::vector<ClusterEpisodes> outages{};  // What a Reducer makes of `record`.
};

// Some products keep electing while they lack a quorum, so the effort of an episode grows with its fault's length. Estimates that part of the mean
// effort from the first minutes of a few faults. It is 0 for short faults.
double effort_while_it_lasts(const std::shared_ptr<const world::Plan>& plan, const Streams& streams, const Stratum& stratum);

// The horizon must be between a week and ten years.
SampledYear sample_year(const std::shared_ptr<const world::Plan>& plan, const Streams& streams, std::span<const Stratum> strata,
                        std::span<const EpisodeName> episodes, Reducer& reducer);

}  // namespace nines::analysis
