#include "scenarios/reader/text/table.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>

#include "scenarios/reader/text/shortened.hpp"
#include "scenarios/reader/text/suggest.hpp"

namespace nines::scenarios {

namespace {

// Whether readers of YAML 1.1, and so many editors, take this word for a boolean or null instead of a text.
bool looks_like_no_text(std::string_view text) {
  static constexpr std::array<std::string_view, 20> words{"yes",   "Yes",   "YES", "no", "No", "NO",  "true", "True", "TRUE", "false",
                                                          "False", "FALSE", "on",  "On", "ON", "off", "Off",  "OFF",  "null", "~"};
  return std::find(words.begin(), words.end(), text) != words.end();
}

bool looks_like_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789+-._eExXoO") == std::string_view::npos &&
         text.find_first_of("0123456789") != std::string_view::npos &&
         (text[0] == '+' || text[0] == '-' || text[0] == '.' || (text[0] >= '0' && text[0] <= '9'));
}

std::string first_sentence(std::string_view text) {
  const std::size_t end = text.find(". ");
  return std::string(text.substr(0, end == std::string_view::npos ? end : end + 1));
}

std::vector<std::string> names_of(const AnyFields& fields) {
  std::vector<std::string> names;
  names.reserve(fields.count);
  for (std::size_t i = 0; i < fields.count; ++i) names.emplace_back(fields[i].name);
  return names;
}

// Whether the node is a map in which each key is that of another field. Unlike check_map(), it allocates nothing.
bool has_only(const AnyFields& fields, const Node& node) {
  std::size_t found = 0;
  for (std::size_t i = 0; i < fields.count && found < node.entries.size(); ++i)
    if (node.find(fields[i].name) != nullptr) ++found;
  return node.kind == Node::Kind::map && found == node.entries.size();
}

}  // namespace

bool read_any(const Node& node, const AnyFields& fields, void* out, Context& context) {
  bool good = has_only(fields, node) || check_map(node, names_of(fields), context);
  if (node.kind != Node::Kind::map) return false;
  for (std::size_t i = 0; i < fields.count; ++i) {
    const AnyField& field = fields[i];
    const Node* value = node.find(field.name);
    if (value == nullptr && field.fallback != nullptr && field.fallback[0] == '\0') continue;
    const Context::Step step(context, field.name);
    if (value != nullptr) {
      if (value->kind == Node::Kind::missing) {
        good = context.error(value->place, std::string("'") + field.name + "' has no value");
        continue;
      }
      good = field.read(*value, out, context) && good;
    } else if (field.fallback == nullptr) {
      good = false;
      if (!is_misspelt(node, field.name, names_of(fields)))
        context.error(node.place, std::string("'") + field.name + "' is missing: " + first_sentence(field.doc));
    } else {
      std::string outer = context.default_source;
      if (field.source[0] != '\0') context.default_source = field.source;
      good = field.read(default_node(field.fallback, node.place), out, context) && good;
      context.default_source = std::move(outer);
    }
  }
  return good;
}

std::string schema_of(const AnyFields& fields, Definitions& definitions) {
  std::vector<std::pair<std::string, std::string>> properties;
  std::vector<std::string> required_names;
  for (std::size_t i = 0; i < fields.count; ++i) {
    const AnyField& field = fields[i];
    properties.emplace_back(field.name, describe(field.schema(definitions), field.doc, field.fallback, field.source));
    if (field.fallback == nullptr) required_names.emplace_back(field.name);
  }
  return object_schema(properties, required_names);
}

std::string nearest(std::string_view word, const std::vector<std::string>& known) {
  if (word.size() > longest_name) return {};
  std::string best;
  std::size_t least = std::max<std::size_t>(1, word.size() / 3) + 1;
  for (const auto& candidate : known) {
    const std::size_t steps = edit_distance(word, candidate);
    if (steps >= least) continue;
    least = steps;
    best = candidate;
  }
  return best;
}

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known, const Context& context) {
  return context.is_full() ? std::string{} : did_you_mean(word, known);  // Further errors are only counted, and the search is slow.
}

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known) {
  const std::string near = nearest(word, known);
  if (!near.empty()) return "; did you mean '" + near + "'?";
  if (known.empty()) return "; there are none";
  std::string out = known.size() == 1 ? "; the only choice is " : "; the choices are ";
  for (std::size_t i = 0; i < known.size() && i < 40; ++i) out += (i == 0 ? "" : ", ") + known[i];
  return out + (known.size() > 40 ? ", ..." : "");
}

bool check_map(const Node& node, const std::vector<std::string>& known, Context& context) {
  if (node.kind != Node::Kind::map) return context.error(node.place, "expected a map, '{key: value}' or lines of 'key: value'");
  bool good = true;
  std::map<std::string_view, int> seen;
  for (const auto& entry : node.entries) {
    const auto [first, is_new] = seen.emplace(entry.key, entry.place.line);
    if (entry.key == "<<") {
      good = context.error(entry.place, "merge keys (<<) are not supported; write the values out");
    } else if (!is_new) {
      good = context.error(entry.place, "'" + shortened(entry.key) + "' is given twice; the first is in line " + std::to_string(first->second));
    } else if (!known.empty() && std::find(known.begin(), known.end(), entry.key) == known.end()) {
      good = context.error(entry.place, "unknown key '" + shortened(entry.key) + "'" + did_you_mean(entry.key, known, context));
    }
  }
  return good;
}

bool is_misspelt(const Node& map, std::string_view key, const std::vector<std::string>& known) {
  if (map.entries.size() > 100) return false;  // The search would be too slow.
  return std::any_of(map.entries.begin(), map.entries.end(), [&](const Node::Entry& entry) {
    return std::find(known.begin(), known.end(), entry.key) == known.end() && nearest(entry.key, known) == key;
  });
}

bool check_scalar(const Node& node, const char* expected, Context& context) {
  if (node.kind == Node::Kind::scalar && !node.text.empty()) return true;
  const char* found = node.kind == Node::Kind::list ? ", not a list" : node.kind == Node::Kind::map ? ", not a map" : ", found nothing";
  return context.error(node.place, std::string("expected ") + expected + found);
}

bool read_word(const Node& node, std::string& out, const char* expected, Context& context) {
  if (!check_scalar(node, expected, context)) return false;
  if (!node.quoted && !node.is_default && (looks_like_no_text(node.text) || looks_like_number(node.text)))
    return context.error(node.place, "expected " + std::string(expected) + "; other YAML parsers do not read " + shortened(node.text) +
                                         " as a string, so write it in quotes: \"" + shortened(node.text) + "\"");
  out = node.text;
  return true;
}

// The node of a default, which is a scalar, "{}" or "[]".
Node default_node(const char* text, const Place& place) {
  Node node;
  node.place = place;
  node.is_default = true;
  node.text = text;
  node.kind = node.text == "{}" ? Node::Kind::map : node.text == "[]" ? Node::Kind::list : Node::Kind::scalar;
  return node;
}

std::string number_text(double value) {
  std::array<char, 40> buffer{};
  const auto [end, error] = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value);
  return std::string(buffer.data(), end);
}

bool in_range(const Node& node, double value, double low, double high, const std::string& range, Context& context) {
  if (value >= low && value <= high) return true;
  return context.error(node.place, shortened(node.text) + " is out of range: " + range);
}

}  // namespace nines::scenarios
