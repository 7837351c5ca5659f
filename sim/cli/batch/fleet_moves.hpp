// The changed files of a fleet that are no change of any cluster: moved files, moved resources and documentation.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sim/cli/batch/fleet_changes.hpp"

namespace nines::scenarios {

struct FleetMoves {
  // The earlier path of each file that has moved. It has kept its text, or else its name.
  std::map<std::string, std::string> renamed;
  // The files of one folder that have only exchanged their resources.
  std::set<std::string> regrouped;
};

// `paths` are some of those in `changes`.
FleetMoves moves_among(const std::set<std::string>& paths, const FleetChanges& changes);

bool is_documentation(const std::string& path);  // Texts for people, pictures, and git's own files.

}  // namespace nines::scenarios
