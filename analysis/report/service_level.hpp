// Judges the service level objective (SLO) that the user has asked about.
#pragma once

#include <optional>
#include <vector>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/verdict.hpp"

namespace nines::analysis {

// "SLO  ✓ met; availability reaches 99.95 % in 98 % of the months". It has no words without a level.
AnswerLine service_level_line(const ClusterFigures& figures, std::optional<double> level);

// The same as a requirement, by the worst cluster. Absent if no level was asked about.
std::optional<Expectation> service_level_of(const Report& report);

// The verdict on the requirements and this one together, without its scope.
DesignVerdict verdict_with_level(std::vector<Expectation> requirements, std::optional<Expectation> level, const std::vector<Alarm>& alarms);

}  // namespace nines::analysis
