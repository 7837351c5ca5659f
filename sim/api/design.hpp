// What the functions of the public headers share. This header is not installed.
#pragma once

#include <vector>

#include "scenarios/api/nines.hpp"
#include "sim/run/source/source.hpp"
#include "sim/run/steps.hpp"

namespace nines::api {

struct Design::Parts {
  scenarios::Source source;
};

// Fails if the work was stopped, and throws if it broke an invariant.
Result<void> check_outcome(const scenarios::Outcome& outcome);

// Converts the figures and alarms, and judges the design's lines of `expect:` by them.
Evaluation evaluation_of(const analysis::Metrics& metrics, const std::vector<analysis::Alarm>& alarms, const Design& design);

}  // namespace nines::api
