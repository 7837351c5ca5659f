// Changes in the files of a deployment that do not reach the scenario, so that no comparison can judge them.
#pragma once

#include <vector>

#include "sim/commands/compare/changes.hpp"
#include "sim/commands/compare/files/account.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

// A change that the import does not read. It has no values, because they may be secrets.
struct UnreadChange {
  std::string name;  // The user's key. If a side is a stored result, the name of a file.
  std::string text;  // What changed, where, and why it is not judged.
  Place place;
  bool may_matter = true;
  std::string rendering{};  // See FileSetting.
};

// Both lists are empty unless both sides have `from:`.
std::vector<UnreadChange> unread_changes(const Inputs& base, const Inputs& head);
std::vector<ChangedSetting> overridden_changes(const Source& base, const Source& head);  // They have the paths of the scenario.

// The places of the cluster's values that the files of both sides state alike, perhaps under different keys.
Examined restated_values(const Source& base, const Source& head);

// The warnings of the import that only HEAD has, except those that name a setting as not read.
Errors new_warnings(const Source& base, const Source& head);

}  // namespace nines::scenarios
