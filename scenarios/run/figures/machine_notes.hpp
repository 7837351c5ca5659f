// What an answer says about machine types whose size or speed the model cannot take at face value.
#pragma once

#include <string>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

inline constexpr const char* unknown_machine_subject = "machine_type";

// One alarm for each type whose size is only a default. The figures hold if the real machines are as large.
std::vector<analysis::Alarm> unknown_machine_alarms(const Scenario& scenario);

// One sentence for each burstable type, which says how much of its CPU the figures count.
std::vector<std::string> burstable_machine_notes(const Scenario& scenario);

// Adds those sentences to an alarm that says that a cluster on burstable machines is too small.
analysis::Alarm with_baseline_named(analysis::Alarm alarm, const Scenario& scenario);

}  // namespace nines::scenarios
