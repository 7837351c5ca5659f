// Reads the numbers of a product's release or of a chart's version.
#pragma once

#include <string_view>
#include <vector>

namespace nines::scenarios {

// Major, minor and patch, as far as the text begins with them: "v3.5.21-debian-12" gives 3, 5 and 21.
std::vector<int> numbers_of_release(std::string_view text);

// The suffix that marks a pre-release: "-alpha5" of "8.9.0-alpha5-arm64". Empty for a release, also for "3.5.21-debian-12".
std::string_view pre_release_of(std::string_view text);

}  // namespace nines::scenarios
