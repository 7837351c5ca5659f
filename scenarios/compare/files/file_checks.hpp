// Turns the changes of files into checks, into changes that are not judged, and into a table of all.
#pragma once

#include <vector>

#include "scenarios/compare/files/account.hpp"
#include "scenarios/compare/unjudged.hpp"

namespace nines::scenarios {

Check check_of_harm(const FileChange& change, const GateRules& rules);  // It fails unless it is confirmed.
Unjudged unjudged_of(const FileChange& change);
analysis::Sheet sheet_of(const std::vector<FileChange>& changes);

// Lists whole files as changes that may matter. `gated` must have no other changes that are not judged.
void add_uncompared_files(const std::vector<std::string>& paths, const char* action, const char* reason,
                          const GateRules& rules, Gated& gated);

}  // namespace nines::scenarios
