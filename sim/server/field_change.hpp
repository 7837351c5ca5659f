// Writes the new value of one field into a design.
#pragma once

#include <string>

#include "sim/server/fields.hpp"

namespace nines::scenarios::serve {

// It follows a change of the load, and gives a daily one the hours and days that an advice assumes. Released links lack it, and keep their figures.
inline constexpr const char* hours_field = "hours";

// Keys that belong together move together, as with `--set`. The comments of the text are lost. The field may also be `settings_field`,
// `hours_field`, or that of any key (controls/keys.hpp).
Result<OpenDesign> with_change(const OpenDesign& design, const std::string& field, const std::string& value, const Source& start);

}  // namespace nines::scenarios::serve
