// Derives failure modes from a log of incidents: a rate and a duration for each cause, with their confidence limits.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/failure/mode.hpp"
#include "scenarios/reader/logs/incidents.hpp"

namespace nines::scenarios {

// The elements and the period that the log covers. Rates cannot be computed without it.
struct Exposure {
  std::string log;             // The name of the log file.
  std::uint64_t elements = 0;  // The number of observed elements, including those that never failed.
  Duration window{0};
  failure::Scope scope = failure::Scope::node;
  failure::Effect effect = failure::Effect::stop;
  double observed = 1;  // The share of the window for which the state of an element is known, on average.
};

struct FittedMode {
  std::string name;  // The cause in lower case with hyphens: "human-error" for "Human Error". "outage" if the log names no cause.
  std::uint64_t faults = 0;
  std::uint64_t open = 0;            // Faults that were still open when the log was written. Their real durations are longer.
  std::uint64_t without_length = 0;  // Records that end when they start. They are no faults.
  // Faults per year of uptime, with Garwood's limits. These are exact for independent faults.
  double rate = 0, rate_low = 0, rate_high = 0;
  // A lognormal distribution with the mean of the durations, and with their geometric mean as its median. The median is 0 if there is no fault. Sigma
  // is 0 if the durations are nearly equal.
  double median_s = 0, sigma = 0;
  // 95 % limits of the distribution's mean, as factors of that mean. They use Student's t on its logarithm (Cox's method as modified by Olsson,
  // Journal of Statistics Education 13, 2005). Both are 1 if sigma is 0.
  double mean_low = 1, mean_high = 1;
  std::optional<failure::Scope> shared_scope{};  // The scope of a mode that hits all elements at once. Empty for other modes.
};

// Returns the modes by falling number of faults. Overlapping records of one element count once. A cause gets a mode "CAUSE-shared" for the times in
// which most elements were down together, and a mode "CAUSE-long" for faults that last far longer than its others.
std::vector<FittedMode> fit(const std::vector<IncidentRecord>& records, const Exposure& exposure);

// The nearest rate per year that a scenario accepts.
double writable_rate(double per_year);

}  // namespace nines::scenarios
