// Reads from Helm values which components run in addition to the brokers, and with how many replicas.
#pragma once

#include "scenarios/reader/import/deployment.hpp"

namespace nines::scenarios {

// `storage` is the secondary storage that the brokers' variables or files name; it overrides the chart's keys.
void read_helm_components(Asked& asked, const ChartDefaults& chart, const std::string& version, Deployment& deployment, const Said<std::string>& storage = {});

}  // namespace nines::scenarios
