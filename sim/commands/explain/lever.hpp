// The one change that avoids the most failed requests, for a decision paper. It is calculated in milliseconds, so it leaves out changes that only
// shorten elections or help programs. If requests need programs, a change of the design is confirmed by a whole evaluation.
// `nines explain` evaluates all changes in full.
#pragma once

#include <cstddef>
#include <string>

#include "analysis/stats/metric.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct LargestLever {
  std::string what{};     // Empty if no change gains 5 %.
  std::string words{};    // "keep operators on call around the clock. This avoids about 4.4 h of failed requests a year, ..."
  std::string changes{};  // Values for --set, one in each line.
  double saved = 0;       // The share of all requests that no longer fail.
};

// `metrics` are those of the source.
LargestLever largest_lever(const Source& source, std::size_t cluster, const analysis::Metrics& metrics);

class Evaluation;

// "cut links (4 a year) cause about 90 % of the failed requests. To reduce this, ...". `evaluation` is that of the source.
std::string main_cause_said(const Source& source, const Evaluation& evaluation, std::size_t cluster);

}  // namespace nines::scenarios
