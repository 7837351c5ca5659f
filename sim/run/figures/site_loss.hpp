// The permanent loss of the place that holds a cluster's data: its only zone, a region with a majority of its replicas, or all of its regions at once.
// Describes how often that happens, how long the cluster takes to run elsewhere, and which data it loses.
#pragma once

#include <cstddef>
#include <optional>

#include "models/world/options.hpp"

namespace nines::scenarios {

struct SiteLoss {
  std::size_t regions = 0;  // The number of regions that hold replicas of the cluster.
  double per_year = 0;      // Losses of the whole site. 0: no single fault destroys all of it.
  bool is_zone = false;
  double elsewhere_s = 0;                 // Mean time until the cluster has machines elsewhere.
  double restoring_s = 0;                 // Mean time after that until the remaining data are restored.
  std::optional<double> loses_at_most_s;  // The most recent data that may be lost, as a time span. Absent: all data are lost.
  bool loses_backups = false;             // The backups are in the same region and are lost with it.
  bool is_one_of_regions = false;         // The cluster is in several regions, but the loss of one is enough.
  bool may_keep_data = false;             // A minority of the replicas survives that, and may be elected.
};

SiteLoss site_loss_of(const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
