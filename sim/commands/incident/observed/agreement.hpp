// Whether an observation agrees with its forecast, and which settings would explain a difference.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/commands/incident/observed/forecast.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

enum class Agreement : std::uint8_t { agrees, differs, undecided };
const char* word(Agreement agreement);
std::string headline_of(Agreement agreement);  // "✓ The log agrees with the forecast."

struct DrillVerdict {
  Agreement agreement = Agreement::undecided;
  std::string reason{};  // A sentence.
  Expected expected{};
};
DrillVerdict verdict_on(const Observation& seen, const DrillForecast& forecast, const Drill& drill);

// With this setting alone, the forecast agrees.
struct FittedSetting {
  std::string path;  // Below the cluster: "client.options.PingInterval".
  double value_s = 0;
  double timer_s =
      0;  // The clients of a silent server then dial again by this time. 0: the setting is the cluster's.
};
std::vector<FittedSetting> fitting_settings(const Source& source, const Drill& drill,
                                            const Observation& seen);

}  // namespace nines::scenarios
