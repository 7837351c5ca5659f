// The policy's checks of the step from BASE to HEAD: what a product cannot do in place, or does only through a procedure.
#pragma once

#include <string>

#include "sim/commands/compare/check.hpp"

namespace nines::scenarios {

// What --confirm takes, separated by blanks.
inline constexpr const char* confirmations =
    "fewer-brokers fewer-partitions replication downgrade skipped-release pre-release smaller-volume new-volumes new-storage "
    "immutable-field another-product survives-less fewer-functions unread-files";
inline constexpr const char* change_prefix = "change:";  // It also takes the names of single changes; see unjudged.hpp.

struct Basis;
struct Inputs;
const Basis* imported_basis(const Side& side);  // Null unless its scenario comes from the files of a deployment.

bool is_confirmed(const GateRules& rules, const std::string& word);

// Lets a failed check pass if `rules` confirm that the loss is meant. Otherwise it adds a note on how to do that.
void ask_for_confirmation(const GateRules& rules, const std::string& word, Check& check);

// One check for each step. It fails unless `rules` confirm it. A step that does no harm, but has no effect without its procedure, passes with a note.
Checks step_checks(const Side& base, const Side& head, const GateRules& rules);

// Checks that fail if the brokers lose their disruption budget, or the rule that gives each its own node. The figures assume in any case that nodes
// are drained one at a time, and that brokers share none.
Checks budget_checks(const Side& base, const Side& head);

// One check for each file that a side refers to and that cannot be read. It is undecided unless `rules` confirm it. Its finding is
// `uncertain` if the other side does not lack the file. A further check is undecided if a patch or a template may alter the change.
Checks reference_checks(const Side& base, const Side& head, const GateRules& rules);
Checks reference_checks(const Inputs& base, const Inputs& head, const GateRules& rules);  // The same for outlines.

}  // namespace nines::scenarios
