// Hours of the week as people write them: "8x5", or "Mon-Fri 8-18".
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "models/failure/calendar.hpp"

namespace nines::scenarios {

inline constexpr const char* hours_expected = "hours and days such as 8x5 or 24x7, or consecutive days with full hours, such as 'Mon-Fri 8-18'";

std::optional<failure::Shift> read_hours(std::string_view text);
std::string hours_text(const failure::Shift& hours);  // "Mon-Fri 8-18"

}  // namespace nines::scenarios
