// Alarms for settings of in-sync replicas that undo what the replicas are for. The cluster works, and its figures include the harm or are withheld.
#pragma once

#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

inline constexpr const char* short_session_subject = "timers";
inline constexpr const char* short_requests_subject = "request_timeout";

// Of all clusters.
std::vector<analysis::Alarm> self_defeating_alarms(const Scenario& scenario, const world::Options& world);

}  // namespace nines::scenarios
