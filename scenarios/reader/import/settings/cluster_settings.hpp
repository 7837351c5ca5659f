// Reads the brokers' settings from Helm values. The chart writes some of its keys into a file of settings; environment variables and other files
// override them, as they do in the broker.
#pragma once

#include <span>
#include <string>

#include "scenarios/reader/import/deployment.hpp"

namespace nines::scenarios {

class BrokerProperties;

// All settings that the values give to the brokers.
BrokerProperties properties_in_values(Asked& asked, const std::string& base, std::span<const SourceFile> files, Errors& warnings);

// `base` is the section of the brokers. `release` is the release of Camunda, such as "8.9". Returns the secondary storage that variables or files
// name, as `storage_of` does.
Said<std::string> read_cluster_settings(Asked& asked, const std::string& base, const std::string& release, const Node& values, Deployment& deployment,
                                        std::span<const SourceFile> files = {});

}  // namespace nines::scenarios
