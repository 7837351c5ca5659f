// If an unread setting concerns what an alarm is about, the alarm is only conditional. It leaves the verdict undecided.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "analysis/stats/detail/alarm.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The name of an unread setting that concerns this subject of an alarm, such as "disk". Nothing if there is none.
std::optional<std::string> unread_setting_about(std::string_view subject, const Errors& unread);

// Makes the alarm conditional, and names the setting, if the scenario has such a setting.
analysis::Alarm unless_unread(analysis::Alarm alarm, const Scenario& scenario);

}  // namespace nines::scenarios
