// A step from BASE to HEAD that may need a procedure. steps.cpp makes a check of each.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/schema/basis.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

struct Transition {
  std::string confirmation;              // Empty: it does no harm.
  std::string label;                     // "Fewer brokers"
  std::string was, is;                   // One is empty if they cannot be shown.
  std::string setting;                   // The path of what was changed.
  std::optional<std::string> procedure;  // See StepProcedures.
  std::string harm{};                    // What happens without the procedure, if that is known: a sentence.
  Place place{};                         // Empty: that of `setting`.
  bool is_refused = false;               // No procedure exists, and `procedure` says why.
  bool is_uncertain = false;             // The files do not say whether the change makes this step.
};
using Transitions = std::vector<Transition>;

inline constexpr const char* recreate_stateful_set = "delete the StatefulSet with --cascade=orphan and recreate it";

// Adds at most one step for the brokers' volumes, one for the secondary storage, and one for each field of a StatefulSet that cannot change.
// Call it after the changes of size are in `all`.
void add_changes_of_stores(const Basis& base, const Basis& head, const GateRules& rules, Transitions& all);

}  // namespace nines::scenarios
