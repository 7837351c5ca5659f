// What the verdict on a scenario covers.
#pragma once

#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

analysis::VerdictScope known_scope(const Scenario& scenario);  // The part that needs no figures.

// Adds the scope to the verdict on a design that has no report. `lines` are the requirements that were judged.
analysis::DesignVerdict with_scope(analysis::DesignVerdict verdict, const Scenario& scenario, const std::vector<Expectation>& lines,
                                   const analysis::Metrics& metrics);

}  // namespace nines::scenarios
