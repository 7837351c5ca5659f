// Which keys decide a verdict, and which ones replace an assumption. A key is a path in the scenario, or the
// name of one of the design's own fields, such as `brokers`.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios::repair {

struct DecidingKeys {
  std::vector<std::string> remedies{};  // nines may propose other values.
  std::vector<std::string> facts{};     // Only the user knows whether they can change, as with the load.
};
DecidingKeys keys_of_alarm(const analysis::Alarm& alarm, const Scenario& scenario);

// For all alarms and missed requirements. Those of the verdict come first.
std::vector<std::string> deciding_keys(const analysis::Report& report, const Scenario& scenario);

struct Assumptions {
  std::vector<std::string> words, keys;
};
Assumptions assumptions_with_keys(const analysis::Report& report, const Scenario& scenario);

std::vector<std::string> usual_keys(const Scenario& scenario);  // Offered before any search.

}  // namespace nines::scenarios::repair
