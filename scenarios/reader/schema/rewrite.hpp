// Writes a new scenario file: an existing file with changed settings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct Basis;

// Returns the text of the new file, which begins with the lines in `comment`. The comments of `text` are lost. Its `sweep` is left out, because the
// new file holds one design that the sweep has found. With a basis, the new file is complete and has no `from`. Short names such as
// `members` need the catalogues.
Result<std::string> rewritten(std::string_view text, const std::string& file, const std::vector<Setting>& settings, const std::string& comment,
                              const Basis* basis = nullptr, const Catalogs* catalogs = nullptr);

}  // namespace nines::scenarios
