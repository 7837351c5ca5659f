// Fits a log, and computes the downtime of the failure modes from their YAML, as a scenario reads it.
#pragma once

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "scenarios/reader/import/fit/fit_log.hpp"
#include "sim/run/source/source.hpp"
#include "tests/scenarios/incidents.hpp"

namespace nines::scenarios::fitted_logs {

struct Fitted {
  std::string yaml, warnings;
  std::map<std::string, failure::Mode> modes;
  double element_share = 0;   // The share of time for which an element is down.
  double majority_share = 0;  // The same for more than half of the elements.
};

inline Fitted fitted(const std::string& text, std::uint64_t elements, Duration window = year, FitRequest request = {}, const IncidentColumns& columns = {}) {
  request.name = "log";
  request.coverage = {.elements = elements, .window = window};
  request.catalog_name = "public-cloud";
  const auto log = read_log(text, "log", columns, SettingStyle::option, request.coverage);
  const auto fit = log ? fit_log(*log, request) : fail(log.error());
  const auto scenario = fit ? read_scenario(before_fitted_modes + fit->yaml, "file.yaml", embedded_catalogs()) : fail(fit.error());
  EXPECT_TRUE(scenario) << render(scenario.error(), "") << text.substr(0, 2000);
  if (!scenario) return {};
  Fitted out{.yaml = fit->yaml, .warnings = render(fit->warnings, "", "warning"), .modes = {}};
  double single_up = 1, shared_up = 1;
  for (const failure::Mode& mode : scenario->faults) {
    out.modes[mode.name] = mode;
    const bool is_shared = mode.name.find("-shared") != std::string::npos && mode.scope != failure::Scope::node;
    (is_shared ? shared_up : single_up) *= mode.up_time.mean_s() / (mode.up_time.mean_s() + mode.duration.sample_mean_s());
  }
  std::vector<double> down{1};  // The probabilities that 0, 1, ... elements are down.
  for (std::uint64_t element = 0; element < elements; ++element) {
    down.push_back(0);
    for (std::size_t k = down.size(); k-- > 0;) down[k] = down[k] * single_up + (k > 0 ? down[k - 1] * (1 - single_up) : 0);
  }
  out.element_share = 1 - single_up * shared_up;
  out.majority_share = 1 - shared_up;
  for (std::size_t k = elements / 2 + 1; k <= elements; ++k) out.majority_share += shared_up * down[k];
  return out;
}

}  // namespace nines::scenarios::fitted_logs
