// The calculated rate at which a cluster loses acknowledged writes.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "analysis/stats/metric.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

struct LostDataMetrics {
  // data_loss.per_year. Absent if nothing can be lost, or if scripted or recorded faults can lose data.
  std::optional<analysis::Metric> rate;
  // data_loss.work_per_year. Absent if nothing can be lost, or if the rate of lost disks cannot be calculated.
  std::optional<analysis::Metric> work;
};

// The names of the metrics start with `prefix`.
LostDataMetrics lost_data_metrics(const std::string& prefix, const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
