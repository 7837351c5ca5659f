// Divides a cluster's downtime into what more hardware can remove and what only the way of operating it can.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "analysis/report/cluster_lines.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

// All times are minutes a year.
struct DowntimeSplit {
  double removable = 0;  // Quorum losses by faults of places, and full disks. More replicas, zones, regions or disk avoid at most this.
  double common = 0;     // Faults that hit all brokers wherever they are: errors of operators and of software.
  double elections = 0;  // The rest: elections and restarts while a quorum remains.

  // The failure mode of the most downtime that the operating team causes or ends.
  struct Practice {
    std::string mode;
    bool is_planned = false;
    double minutes = 0;
  };
  std::optional<Practice> practice{};
};

// Absent if the downtime or its causes are not known.
std::optional<DowntimeSplit> downtime_split(const world::Options& world, std::size_t cluster, const analysis::ClusterFigures& figures);

std::string hardware_said(const DowntimeSplit& split);               // "more of it removes at most 8 min a year, but not ..."
std::string practice_said(const DowntimeSplit::Practice& practice);  // "halve the length of ...; saves about 6 min a year"

}  // namespace nines::scenarios
