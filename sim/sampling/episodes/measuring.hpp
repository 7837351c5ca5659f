// Adds up some of the outages of a record, as Summary adds up all of them. The type Episode of analysis/stats is such an outage of a
// cluster; it has nothing to do with forced faults.
#pragma once

#include <functional>
#include <span>

#include "analysis/stats/replication.hpp"
#include "sim/sampling/episodes/episode_sums.hpp"

namespace nines::analysis {

class Measuring {
 public:
  // Measures the outages for whose start `counts` is true. A lost quorum or lost data go with the outage in which they lie.
  // The reducer must not be used while this object is.
  Measuring(Reducer& reducer, const world::Record& record, std::function<bool(Instant)> counts);

  // Adds the measures of the self-check: the quorum losses that begin with a fault of this mode, from `from` on.
  void add_forced_losses(std::uint16_t mode, Instant from);

  Measured take() { return std::move(measured_); }
  std::span<const ClusterEpisodes> outages() const { return clusters_; }  // All of the record.
  Instant last_end() const { return last_end_; }                          // Of the outages that were measured.

 private:
  bool takes(Instant start, Instant end);
  void add(const Measure& measure, double value);
  void add_cluster(const Layout& layout, std::size_t cluster);
  void add_services(const world::Record& record);

  std::span<const ClusterEpisodes> clusters_;
  std::function<bool(Instant)> counts_;
  Measured measured_;
  Instant last_end_ = long_ago;
};

}  // namespace nines::analysis
