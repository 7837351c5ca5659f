// Keeps a report from showing figures that a known problem of the design makes too good.
#pragma once

#include <span>

#include "analysis/report/report.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Each figure that one of the alarms affects, and that does not include its problem, becomes a bound or is withheld.
void weigh_problems(const Scenario& scenario, const world::Options& world, std::span<const analysis::Alarm> alarms, analysis::Metrics& metrics);

// The same for the metrics of a report that has all its alarms. The expectations on these figures are judged again.
void weigh_problems(const Scenario& scenario, const world::Options& world, analysis::Report& report);

// The metrics of the report before weigh_problems(). They tell whether a run is long enough, and what a layout would
// achieve on machines that suit it.
const analysis::Metrics& metrics_without_problems(const analysis::Report& report);

}  // namespace nines::scenarios
