// The end of every report, whichever method found its figures: costs, verdicts, the subject and the alarms.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {

// Adds a metric after the others of its cluster, unless there is one of this name.
void add_metric(const analysis::Metric& metric, analysis::Metrics& metrics);
// The same for metrics that are all new. Those of one cluster must follow each other.
void add_metrics(analysis::Metrics more, analysis::Metrics& metrics);

// Adds layout.survives_zone of each cluster, unless the metrics have it.
void put_layout(const Scenario& scenario, const world::Options& world, analysis::Metrics& metrics);

// The calculated figures of all clusters on lost data and recovery times.
analysis::Metrics durability_of(const world::Options& world);
// The recovery figures with these names. durability_of() leaves out those of minor faults.
analysis::Metrics named_recoveries(const world::Options& world, const std::vector<std::string>& names);

// Sets the origin of the metrics that have none yet: `calculated` for exact ones, else `origin`.
void set_origins(analysis::Metrics& metrics, analysis::Origin origin);

// The alarms that follow from the description alone: what cannot work, is left to chance or is not supported.
std::vector<analysis::Alarm> alarms_of_design(const Scenario& scenario, const world::Options& world);

// `report` must have its other metrics, its self-checks and its provenance. `known`: see subject_of().
void conclude_report(const Scenario& scenario, const world::Options& world, const CostAnswer& costs, analysis::Report& report,
                     std::span<const analysis::Disasters> known = {});

// Raises the alarms for work that was interrupted or broke an invariant.
void report_outcome(const Outcome& outcome, analysis::Report& report);

}  // namespace nines::scenarios
