// The parts in which an evaluation computes its figures, and the metrics that each part holds.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/metric.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

// From the quickest to the slowest.
enum class Part : std::uint8_t {
  bill,
  capacity,      // Throughput and latency, by the bottleneck law.
  durability,    // Lost data and recovery times.
  availability,  // Uptime, quorum losses, failovers and capabilities.
  causes,        // Shares of the downtime, the level that can be promised, and error budgets.
  demand,        // demand_met. It needs simulated years if the capacity depends on which brokers lead.
  history,       // Figures without a closed form, such as percentiles.
};

// Of a metric with or without its cluster's name.
Part part_of(std::string_view metric);
bool needs_part(const std::vector<std::string>& names, Part part);

// A name without a cluster applies to the metrics of all clusters.
bool is_called(const analysis::Metric& metric, std::string_view name);
std::vector<std::string> metrics_named_by(const std::vector<Expectation>& lines);

}  // namespace nines::scenarios
