// A design as a board needs it: its figures, and what its scenario asks of it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/board/design.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The terms of a scenario that is judged by `requirements`. `cluster` is a name, or empty for all clusters.
analysis::board::Terms board_terms(const Scenario& scenario, const std::vector<Expectation>& requirements, const std::string& cluster = {});

// The same verdict, with the metric and the limit of each missed line. The points of a sweep store neither.
analysis::DesignVerdict with_limits(analysis::DesignVerdict verdict, const std::vector<Expectation>& requirements);

// What the brokers alone sustain, if a secondary storage of assumed size limits the throughput.
std::optional<double> hidden_capacity(const Scenario& scenario, const analysis::Metrics& metrics);

}  // namespace nines::scenarios
