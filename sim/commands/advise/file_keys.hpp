// The keys of a scenario file as values, from which both a commented file and settings for an existing file are made.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/advise/design.hpp"

namespace nines::scenarios {

// A key with a value on its line, or with further keys below it.
struct FileKey {
  std::string name;
  std::string value{};
  std::string remark{};
  std::vector<FileKey> below{};

  std::string flow() const;  // Its value on one line.
};

// A YAML file with the lines of `head` as a comment, and an empty line before each section.
std::string commented_text(const std::vector<std::string>& head, const std::vector<FileKey>& sections);

// What an installation adds to each section of a scenario.
struct InstallationKeys {
  std::vector<FileKey> pools{}, cluster{}, management{}, costs{};
};
// `pool` is the name of the brokers' node pool.
InstallationKeys keys_of(const Installation& installation, const Needs& needs, const Site& site, const std::string& pool);

// The settings that turn the scenario to improve into this design, with its installation.
std::vector<Setting> all_settings_of(const Needs& needs, const Design& design);

std::string broker_zones_value(const Design& design);  // "eu-central-1/*"
std::string listed_zones_value(const Site& site);      // "[eu-central-1/a, eu-west-3/a]"
// The load of a cluster as the scenario writes it: "10/s", or "300000/day" if it has busy hours.
std::string in_sync_value(const Design& design);  // A write waits for two replicas if a third one may then stop.
std::string load_value(double per_s, double busy_hours);
std::string size_value(std::int64_t bytes);  // "6Gi"

}  // namespace nines::scenarios
