// The instructions for a drill, in Markdown. Their commands and manifests quote no text from a scenario.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/incident/observed/drill_steps.hpp"
#include "sim/commands/incident/observed/forecast.hpp"

namespace nines::scenarios {

std::string drill_title(const Scenario& scenario, const Drill& drill);  // "orders: a dead node for 5 min"
std::vector<std::string> drill_dangers(const Scenario& scenario, const Drill& drill,
                                       const DrillForecast& forecast);
std::string untested_timer(const Drill& drill,
                           const DrillForecast& forecast);  // Empty unless the fault ends before it.
Sampling sampling_for(const DrillForecast& forecast);       // With about four clients at the victim.
std::string expected_said(const ExpectedTime& time);        // "40 s (32 s to 48 s)"
bool clients_give_up(const Scenario& scenario, const DrillForecast& forecast);
// What the drill may fail to measure, in sentences.
std::vector<std::string> drill_caveats(const Drill& drill, const DrillForecast& forecast,
                                       const Sampling& sampling);

// `next` is the command line that reads the log back, quoted for a shell.
std::string drill_text(const Scenario& scenario, const Drill& drill, const DrillForecast& forecast,
                       const Sampling& sampling, const DrillPods& pods, const std::string& next);

}  // namespace nines::scenarios
