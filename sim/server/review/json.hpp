// The findings, the user's files and their edits as JSON texts.
#pragma once

#include <string>
#include <vector>

#include "sim/server/review/edits.hpp"
#include "sim/server/review/findings.hpp"

namespace nines::scenarios::serve::review {

std::string json_of(const NextStep& step);
std::string json_of(const std::vector<Finding>& findings);

// The page keeps this text without reading it, and saved work contains it. So its keys must stay.
std::string json_of(const OwnFiles& own);
Result<OwnFiles> own_files_in(const std::string& json);

std::string json_of(const Edits& edits, OwnFiles::Kind kind);

}  // namespace nines::scenarios::serve::review
