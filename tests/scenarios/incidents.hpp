// Helpers for tests with logs of incidents: one record of a log, its exposure, and a scenario for its failure modes.
#pragma once

#include <string>

#include "scenarios/reader/import/fit/fit.hpp"

namespace nines::scenarios {

inline IncidentRecord record(Duration start, Duration lasted, const char* element, const char* cause) {
  return {.start = start, .end = start + lasted, .element = element, .cause = cause, .line = 0};
}

// A scenario without faults, to which the output of `nines fit` can be appended.
inline const std::string before_fitted_modes = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: fitted}
catalogs: {faults: none}
topology:
  regions: [{name: site, zones: [a, b, c]}]
  nodePools: {brokers: {zones: site/*, nodes: 3}}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 1, replication: 3}
)";

inline const Exposure ten_for_two_years{.log = "log.csv", .elements = 10, .window = 2 * year};

}  // namespace nines::scenarios
