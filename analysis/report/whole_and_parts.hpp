// The availability of more and of less than one cluster: of all clusters at once, and of the mean partition.
#pragma once

#include <string>
#include <string_view>

#include "analysis/report/cluster_lines.hpp"

namespace nines::analysis {

inline constexpr std::string_view whole_uptime = "capability.reach-every-cluster.uptime";

// These have no words unless the metrics describe several clusters, and the whole has a figure.
AnswerLine whole_line(const Metrics& metrics);  // "99.978 % for all 3 clusters at once: 2 h of downtime a year ..."
AnswerLine whole_causes_line(const Metrics& metrics);

// Whether the mean partition has less than half of the cluster's downtime. Either metric may be null.
bool is_mean_far_better(const Metric* uptime_all, const Metric* uptime_mean);
std::string mean_partition_said(const ClusterFigures& figures);  // Then ". An individual partition is down for only ...", else nothing.

}  // namespace nines::analysis
