// Reads JSON into a small tree with line numbers. Logs can be too large for parse_yaml(), and they often stand in a single line.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"

namespace nines::scenarios {

struct JsonValue {
  enum class Kind : std::uint8_t { null, scalar, list, object };
  Kind kind = Kind::null;
  int line = 0;
  std::string key{};                 // Empty outside an object.
  std::string text{};                // A scalar as the file writes it, without quotes.
  std::vector<JsonValue> members{};  // Of a list or an object.

  const JsonValue* find(std::string_view name) const;  // Null if this is no object or has no such key.
};

inline constexpr std::size_t json_most_values = 4'000'000;  // A sample of Prometheus has three.
inline constexpr std::size_t json_most_levels = 32;

// Whether the text begins like a JSON object, or like a list of objects.
bool begins_like_json(std::string_view text);

// A sample has the beginning of a large file and its top levels, which show what kind of file it is.
enum class JsonExtent : std::uint8_t { all, sample };

// Reads all values that follow each other in a text in UTF-8, as in JSON Lines or in the appended pages of an API.
Result<std::vector<JsonValue>> read_json_values(std::string_view text, const std::string& file, JsonExtent extent = JsonExtent::all);

}  // namespace nines::scenarios
