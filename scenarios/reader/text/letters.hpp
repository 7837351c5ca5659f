// Changes the case of ASCII letters, whatever the locale is.
#pragma once

#include <string>
#include <string_view>

namespace nines::scenarios {

inline std::string lowered(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return out;
}

}  // namespace nines::scenarios
