// Applies a list of changes to the design that somebody started from. The page keeps that list, and writes it into its address.
#pragma once

#include <string>
#include <vector>

#include "sim/server/design.hpp"

namespace nines::scenarios::serve {

struct FieldChange {
  std::string field, value;  // See with_change().
  bool operator==(const FieldChange&) const = default;
};

struct ChangedDesign {
  OpenDesign design;
  std::vector<FieldChange> changes;  // Those that had an effect. They lead to the same design.
};

// A change replaces the earlier ones of its field, so setting a field back also restores the values that moved with it. If another change needs one of
// the replaced ones, all are applied in their order. An error's file is the name of its field.
Result<ChangedDesign> with_changes(const OpenDesign& base, const std::vector<FieldChange>& changes, const Source& start);

}  // namespace nines::scenarios::serve
