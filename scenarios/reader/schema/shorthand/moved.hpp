// Finds the values that short names change in addition to their own, so that a command can name them.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/schema/basis.hpp"

namespace nines::scenarios {

struct MovedSetting {
  std::string path;   // "cluster.replication"
  std::string value;  // Empty if the key is removed.
};

// Compares the scenario with and without the short names among `settings`, so it needs no knowledge of what each one moves. `basis` may be null.
std::vector<MovedSetting> moved_settings(const SourceFile& scenario, const Basis* basis, const std::vector<Setting>& settings, const Catalogs& catalogs);

}  // namespace nines::scenarios
