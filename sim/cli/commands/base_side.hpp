// The first side of `nines compare FILE --base REVISION`: the scenario and all files that it names, as they are at a revision of git.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/import/cluster_files.hpp"
#include "sim/cli/load.hpp"

namespace nines::scenarios {

struct BaseSide {
  std::optional<Source> source;        // Absent if there is nothing to compare with.
  std::string name;                    // "origin/main:cluster.yaml"
  std::vector<std::string> notes;      // For the answer: which files are new or renamed, or could not be taken from git.
  bool is_new = false;                 // There is nothing to compare it with.
  std::vector<std::string> adopted{};  // The files of a new cluster that the revision already has.
};

// `head` is the scenario as it is now. If the revision lacks the scenario but has files that its `from` names, these are used with today's scenario.
// If it has none of them, the result has no source. `before` are the paths to look for in the revision.
// The basis of `head` may be an outline.
tl::expected<BaseSide, Refusal> load_base_side(const Arguments& arguments, const Inputs& head, const ClusterFiles& before);

}  // namespace nines::scenarios
