// Reads the numbers of a product's release or of a chart's version.
#pragma once

#include <string_view>
#include <vector>

namespace nines::scenarios {

// Major, minor and patch, as far as the text begins with them: "v3.5.21-debian-12" gives 3, 5 and 21.
std::vector<int> numbers_of_release(std::string_view text);

}  // namespace nines::scenarios
