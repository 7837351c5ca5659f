// What an answer says about machine types whose size or speed the model cannot take at face value.
#pragma once

#include <string>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

inline constexpr const char* unknown_machine_subject = "machine_type";

// Whether the pool names a type that nothing defines, and gives no size of its own.
bool has_unknown_type(const NodePool& pool);
// Whether the brokers or the secondary storage of the cluster run on such a pool. Its throughput is then not known.
bool has_unknown_capacity(const Scenario& scenario, const Cluster& cluster);

// One alarm for each such type. It rules the design out.
std::vector<analysis::Alarm> unknown_machine_alarms(const Scenario& scenario);

// One sentence for each burstable type, which says how much of its CPU the figures count.
std::vector<std::string> burstable_machine_notes(const Scenario& scenario);

// Adds those sentences to an alarm that says that a cluster on burstable machines is too small.
analysis::Alarm with_baseline_named(analysis::Alarm alarm, const Scenario& scenario);

}  // namespace nines::scenarios
