// Reads a .properties file by the rules of java.util.Properties.load().
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"

namespace nines::scenarios {

struct Property {
  std::string key, value;  // With their escapes resolved. The value keeps the blanks at its end.
  int line = 0;            // The line in which the key begins, counted from 1.
  int indentation = 0;     // The number of blanks before the key.
  bool is_bare = false;    // Nothing follows the key, not even a separator.
};

// All entries in their order. Of several entries with one key, Java uses the last. It fails for a malformed
// Unicode escape, as Java does. `file` names the text in that error.
Result<std::vector<Property>> read_properties(std::string_view text, const std::string& file = {});

}  // namespace nines::scenarios
