// Gives times of day to outages of which a log knows only the day and the length.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

inline constexpr Duration time_between_outages_of_a_day = std::chrono::minutes{10};

// Moves each record that lacks its time of day behind the other outages of its element on that day, so that
// none of them are merged. The order of the records stays. Returns the first line of a record that was moved.
std::optional<int> separate_outages_of_a_day(std::vector<IncidentRecord>& records);

}  // namespace nines::scenarios
