// Raises the alarms of a report.
#pragma once

#include <optional>
#include <vector>

#include "analysis/report/report.hpp"

namespace nines::analysis {

// Adds the alarm as a value and as a sentence, unless the report has this sentence already.
void raise_alarm(Alarm alarm, Report& report);

// The subject of the conditional alarm that replaces `too_small` and `often_overloaded`.
inline constexpr const char* capacity_subject = "capacity";
bool has_conditional_capacity(const std::vector<Alarm>& alarms, const std::string& cluster);

// The alarms for clusters that are too small for their load, always or often. They follow from the report's metrics and subject.
std::vector<Alarm> load_alarms(const Report& report);

// Whether missing capacity costs more time than outages do. Either metric may be null.
bool is_often_overloaded(const Metric* uptime, const Metric* demand_met);

// How often a year a cluster loses acknowledged commands, if that is at least twice as often as it loses its site, and often enough to mention.
std::optional<double> frequent_losses(const Subject::Cluster& cluster, const Metric* data_loss);

}  // namespace nines::analysis
