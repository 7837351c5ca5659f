// Turns the changes of files into checks, into changes that are not judged, and into a table of all.
#pragma once

#include <vector>

#include "sim/commands/compare/files/account.hpp"
#include "sim/commands/compare/unjudged.hpp"

namespace nines::scenarios {

Check check_of_harm(const FileChange& change, const GateRules& rules);  // It fails unless it is confirmed.
Unjudged unjudged_of(const FileChange& change);
analysis::Table sheet_of(const std::vector<FileChange>& changes);

Caution caution_of(const GateRules& rules);

// A change of a whole file.
FileChange change_of_file(const std::string& path, const char* action, FileChange::Status status,
                          const char* reason);

// Harmful changes get a check each, and the others are listed. If there are such others, `gated` must have no
// changes yet that are not judged.
void add_to_gate(const std::vector<FileChange>& changes, const GateRules& rules, Gated& gated);

}  // namespace nines::scenarios
