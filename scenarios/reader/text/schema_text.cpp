#include "scenarios/reader/text/schema_text.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "models/base/check.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {

namespace {

using Json = nlohmann::ordered_json;

Json parsed(const std::string& text) {
  Json json = Json::parse(text, nullptr, false);
  SIM_CHECK(!json.is_discarded(), "a codec describes itself in JSON");
  return json;
}

Json number(double value) { return parsed(number_text(value)); }  // Prints 2 as "2", not as "2.0".

// Writes a duration in the largest unit that needs no fraction: "10min".
std::string duration_text(Duration duration) {
  static constexpr std::array<std::pair<const char*, std::int64_t>, 8> units{
      {{"years", year.count()}, {"days", 86'400'000'000'000}, {"h", 3'600'000'000'000}, {"min", 60'000'000'000}, {"s", 1'000'000'000}, {"ms", 1'000'000}, {"us", 1000}, {"ns", 1}}};
  for (const auto& [name, length] : units) {
    if (duration.count() % length != 0) continue;
    const std::int64_t count = duration.count() / length;
    std::string unit = name;
    if (count == 1 && unit.size() > 3) unit.pop_back();
    return std::to_string(count) + unit;
  }
  return "0s";
}

std::string duration_kind(Duration low, Duration high) {
  const bool is_any_length = high == Duration{100LL * year.count()};
  if (is_any_length) return low == Duration{0} ? "a duration" : "a duration above 0";
  if (low <= Duration{1}) return std::string("a duration") + (low == Duration{0} ? "" : " above 0") + ", at most " + duration_text(high);
  return "a duration, " + duration_text(low) + " to " + duration_text(high);
}

}  // namespace

std::string json_text(std::string_view text) { return Json(text).dump(); }

std::string integer_schema(std::int64_t low, std::int64_t high) { return Json{{"type", "integer"}, {"minimum", low}, {"maximum", high}}.dump(); }

std::string real_schema(double low, double high) { return Json{{"type", "number"}, {"minimum", number(low)}, {"maximum", number(high)}}.dump(); }

std::string count_schema(const std::string& json_type) { return Json{{"type", json_type}, {"minimum", 0}}.dump(); }

std::string flag_schema() { return Json{{"type", "boolean"}}.dump(); }

std::string text_schema(std::size_t longest) { return Json{{"type", "string"}, {"minLength", 1}, {"maxLength", longest}}.dump(); }

std::string constant_schema(const std::string& json) { return Json{{"const", parsed(json)}}.dump(); }

std::string enum_schema(const std::vector<std::string>& words) {
  Json all = Json::array();
  for (const std::string& word : words) {
    all.push_back(word);
    if (word != "off") continue;  // YAML 1.1 readers turn an unquoted on or off into true or false.
    if (std::find(words.begin(), words.end(), "on") != words.end()) all.push_back(true);
    all.push_back(false);
  }
  return Json{{"enum", all}}.dump();
}

std::string types_schema(const std::vector<std::string>& json_types) {
  return (json_types.size() == 1 ? Json{{"type", json_types.front()}} : Json{{"type", json_types}}).dump();
}

std::string pattern_schema(const std::string& pattern) { return Json{{"type", "string"}, {"pattern", pattern}}.dump(); }

std::string date_schema() { return Json{{"pattern", "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}}.dump(); }

std::string duration_schema(Duration low, Duration high) {
  static const std::string units = "(ns|us|µs|ms|s|sec|seconds?|mins?|minutes?|hr?|hours?|d|days?|w|weeks?|months?|y|yr|years?)";
  // One quantity, or several such as "4h 30m".
  static const std::string pattern = "^([0-9.]+ ?m ?)?[0-9.]+(e[+-]?[0-9]+)? ?" + units + "( ?[0-9.]+ ?(m|" + units + "))*$";
  return called(any_of({constant_schema("0"), pattern_schema(pattern)}), duration_kind(low, high));
}

std::string any_of(const std::vector<std::string>& schemas) {
  Json all = Json::array();
  for (const std::string& schema : schemas) all.push_back(parsed(schema));
  return Json{{"anyOf", all}}.dump();
}

std::string any_list_schema(std::size_t least) { return Json{{"type", "array"}, {"minItems", least}}.dump(); }

std::string list_schema(const std::string& item, std::size_t least) {
  return Json{{"type", "array"}, {"minItems", least}, {"items", parsed(item)}}.dump();
}

std::string single_or_list_schema(const std::string& item, std::size_t least) { return any_of({item, list_schema(item, least)}); }

std::string names_schema(const std::string& value) {
  return Json{{"type", "object"},
              {"propertyNames", {{"pattern", "^([A-Za-z0-9]|[^\\x00-\\x7f])([A-Za-z0-9._-]|[^\\x00-\\x7f])*$"}}},
              {"additionalProperties", parsed(value)}}
      .dump();
}

std::string map_schema(const std::string& value, std::size_t least, std::size_t most) {
  Json map{{"type", "object"}};
  if (least > 0) map["minProperties"] = least;
  if (most > 0) map["maxProperties"] = most;
  map["additionalProperties"] = parsed(value);
  return map.dump();
}

std::string object_schema(const std::vector<std::pair<std::string, std::string>>& properties, const std::vector<std::string>& required_names) {
  Json object{{"type", "object"}, {"additionalProperties", false}, {"properties", Json::object()}};
  for (const auto& [name, schema] : properties) object["properties"][name] = parsed(schema);
  if (!required_names.empty()) object["required"] = required_names;
  return object.dump();
}

std::string with_property(const std::string& map, const std::string& name, const std::string& schema) {
  Json object = parsed(map);
  object["properties"][name] = parsed(schema);
  return object.dump();
}

std::string called(const std::string& schema, const std::string& kind) {
  Json named = parsed(schema);
  named[kind_key] = kind;
  return named.dump();
}

std::string reference(const std::string& definition) { return Json{{"$ref", "#/$defs/" + definition}}.dump(); }

std::string describe(const std::string& schema, const char* doc, const char* fallback, const char* source) {
  std::string text = doc;
  const std::string_view standard = fallback == nullptr ? "" : fallback;
  if (!standard.empty() && standard != "{}" && standard != "[]") {
    text += " Default: " + std::string(standard);
    if (source[0] != '\0') text += " (" + std::string(source) + ')';
    text += '.';
  }
  Json described = parsed(schema);
  described["description"] = text;
  return described.dump();
}

}  // namespace nines::scenarios
