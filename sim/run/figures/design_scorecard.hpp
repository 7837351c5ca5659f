// The scorecard of a design whose figures are known, in the words of its product and its places.
#pragma once

#include <string>

#include "analysis/report/scorecard/scorecard.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// `scenario` is null if only the metrics are known. `cluster` is a name; if it is empty, each row shows the cluster that is worst in it.
analysis::Scorecard design_scorecard(const analysis::Metrics& metrics, const analysis::DesignVerdict& verdict, const Scenario* scenario,
                                     const std::string& cluster = {});

}  // namespace nines::scenarios
