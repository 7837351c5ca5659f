// Lists what to change in the user's own files, so that they describe a changed design.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/server/review/differences.hpp"
#include "sim/server/review/own_files.hpp"

namespace nines::scenarios::serve::review {

struct Edit {
  OwnKey at;       // Its `note` is about this edit.
  std::string to;  // The new value, in the notation of the file.
};

struct OtherChange {
  std::string words;  // "Machine: m6i.large → m6i.xlarge"
  OwnKey at;          // Only its place and its note may be known.
};

struct Edits {
  std::vector<Edit> edits{};
  std::vector<OtherChange> others{};  // Changes to the installation for which no key of the files is known.
};

// `before` is the source of `own.scenario`. Changes that only describe the world, such as the load, are left
// out. Every other difference is either covered by an edit or among the others.
Edits edits_for(const OwnFiles& own, const Source& before, const Source& after);

// The state that the writers for each kind of file share.
struct EditList {
  const OwnFiles& own;
  const Scenario &before, &after;
  std::vector<Difference> differences;
  Edits found{};
  std::set<std::string> covered{};  // The paths of the differences that need no further words.

  const OwnKey* key_for(std::string_view role, std::string_view topic = {}) const;  // Null if none is known.
  const Difference* difference_at(std::string_view path) const;  // Null if it is unchanged.
  void edit(OwnKey at, std::string to,
            const std::string& note = {});                  // It ignores a key that has this value.
  void explain(const std::string& path, std::string note);  // Lists the difference among the others.
};

std::string kubernetes_size(std::int64_t bytes);  // "64Gi", or "1500Mi" if that is not a whole number.
// One item of topologySpreadConstraints, on one line.
std::string zone_constraint(const std::string& labels);

bool is_spread_over_zones(const Cluster& cluster);

}  // namespace nines::scenarios::serve::review
