// Parts of a JSON Schema, as JSON text. Codecs describe their values with these functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/base/time.hpp"

namespace nines::scenarios {

// Schemas that occur more than once, by name: "law" -> {...}.
using Definitions = std::map<std::string, std::string>;

std::string json_text(std::string_view text);  // `text` as a JSON string, with quotes and escapes.

std::string integer_schema(std::int64_t low, std::int64_t high);
std::string real_schema(double low, double high);
std::string count_schema(const std::string& json_type);  // An "integer" or "number" from 0 on.
std::string flag_schema();
std::string text_schema(std::size_t longest);
std::string constant_schema(const std::string& json);  // Exactly this JSON value.
std::string enum_schema(const std::vector<std::string>& words);
std::string types_schema(const std::vector<std::string>& json_types);  // Any value of these types.

std::string pattern_schema(const std::string& pattern);  // A string of this pattern.
std::string date_schema();
std::string duration_schema(Duration low = Duration{0}, Duration high = Duration{100LL * year.count()});

std::string any_of(const std::vector<std::string>& schemas);
std::string any_list_schema(std::size_t least);  // A list of any values.
std::string list_schema(const std::string& item, std::size_t least);
std::string single_or_list_schema(const std::string& item, std::size_t least);

// A map whose keys are names that the user chooses.
std::string names_schema(const std::string& value);
// A map whose keys are any texts, at least `least` and at most `most` of them; 0: no limit.
std::string map_schema(const std::string& value, std::size_t least = 0, std::size_t most = 0);

// A map with these keys and no others. `required` names the keys that must be there.
std::string object_schema(const std::vector<std::pair<std::string, std::string>>& properties, const std::vector<std::string>& required);
std::string with_property(const std::string& map, const std::string& name, const std::string& schema);  // Adds a key to a map of names.
std::string reference(const std::string& definition);

// Adds the description and the default of a field to its schema.
std::string describe(const std::string& schema, const char* doc, const char* fallback, const char* source);

// Names the kind of value for the page of the file format: "a size". The printed JSON Schema leaves this name out.
std::string called(const std::string& schema, const std::string& kind);
inline constexpr const char* kind_key = "$comment";

}  // namespace nines::scenarios
