// The page of the file format, scenarios/guide/format.md: `nines schema --format markdown`.
#pragma once

#include <string>

namespace nines::scenarios {

std::string format_page();

}  // namespace nines::scenarios
