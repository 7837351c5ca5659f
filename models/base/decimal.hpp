// Reads floating-point numbers from text. std::from_chars cannot, because libc++ lacks it for double before version 20.
#pragma once

#include <optional>
#include <string_view>

namespace nines {

// The double nearest to a text such as "-1.5e3", ".5", "inf" or "nan", in any locale. It is empty if the text is not one number as a whole, begins
// with '+' or a blank, is too large for a double, or is so small that it would become 0.
std::optional<double> parse_double(std::string_view text);

}  // namespace nines
