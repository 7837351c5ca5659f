// The limit for names, and the form in which messages quote a user's text.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace nines::scenarios {

inline constexpr std::size_t longest_name = 100;  // Bytes.

// A user's text as messages quote it: at most 60 bytes.
inline std::string shortened(std::string_view text) {
  if (text.size() <= 60) return std::string(text);
  return std::string(text.substr(0, 57)) + "...";
}

}  // namespace nines::scenarios
