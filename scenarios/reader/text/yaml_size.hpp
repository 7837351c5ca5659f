// Measures YAML or JSON without parsing it. yaml-cpp keeps all tokens between two outermost brackets in memory before it reports the first value, so
// a limit on its events acts too late.
#pragma once

#include <cstddef>
#include <string_view>

namespace nines::scenarios {

struct YamlSize {
  std::size_t values = 0;  // Keys count too, and an alias counts once.
  std::size_t keys = 0;
  std::size_t brackets = 0;  // How many are open at the end.
  int line = 1, column = 1;  // The end.
};

// Ends as soon as one of the two limits is exceeded. The text may have several documents, and mistakes.
YamlSize measure_yaml(std::string_view text, std::size_t most_values, std::size_t most_brackets);

}  // namespace nines::scenarios
