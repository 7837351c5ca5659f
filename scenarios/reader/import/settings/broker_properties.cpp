#include "scenarios/reader/import/settings/broker_properties.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/properties.hpp"

namespace nines::scenarios {
namespace {

using PropertySource = BrokerProperty::Source;

constexpr std::size_t longest_property_name = 300, longest_property_value = 1000;

std::string_view without_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
}

// Removes the first line or word from `text` and returns it.
std::string_view take_until(std::string_view& text, const char* separators) {
  const std::string_view part = text.substr(0, text.find_first_of(separators));
  text.remove_prefix(std::min(text.size(), part.size() + 1));
  return part;
}

Node scalar_at(std::string_view text, const Place& place) {
  return {.kind = Node::Kind::scalar, .place = place, .text = std::string(text), .entries = {}};
}

// Replaces ${NAME} and ${NAME:default} of Spring, and $(NAME) of Kubernetes. A placeholder without a value stays.
std::string without_placeholders(std::string text, const std::map<std::string, std::string>& known) {
  constexpr int most_placeholders = 8;
  for (int round = 0; round < most_placeholders && text.size() <= longest_property_value; ++round) {
    const std::size_t begin = text.rfind('$');  // The last one is the innermost.
    if (begin == std::string::npos || (text[begin + 1] != '{' && text[begin + 1] != '(')) break;
    const std::size_t end = text.find(text[begin + 1] == '{' ? '}' : ')', begin);
    if (end == std::string::npos) break;
    const std::string inside = text.substr(begin + 2, end - begin - 2);
    const std::size_t colon = inside.find(':');
    const auto found = known.find(flat_name(inside.substr(0, colon)));
    if (found == known.end() && colon == std::string::npos) break;
    text.replace(begin, end - begin + 1, found != known.end() ? found->second : inside.substr(colon + 1));
  }
  return text;
}

// Removes one line from `text` and returns it. A line ends with LF, CRLF or CR.
std::string_view take_line(std::string_view& text) {
  const std::size_t end = text.find_first_of("\r\n");
  const bool has_both = end != std::string_view::npos && text.substr(end).starts_with("\r\n");
  const std::string_view line = take_until(text, "\r\n");
  if (has_both) text.remove_prefix(1);
  return line;
}

// Properties may also be written "name: value" or "name value". Without any line name=value, such a text is broken YAML instead.
bool has_assignment(std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = without_blanks(take_line(text));
    const std::size_t sign = line.find('=');
    if (sign != std::string_view::npos && without_blanks(line.substr(0, sign)).find_first_of(" :#") == std::string_view::npos) return true;
  }
  return false;
}

// Replaces the placeholders. Here and below, `properties` are in rising order of precedence.
std::vector<BrokerProperty> with_values(std::vector<BrokerProperty> properties) {
  std::map<std::string, std::string> known;
  for (const BrokerProperty& property : properties)
    if (property.value.find('$') == std::string::npos)
      known[flat_name(property.name)] = property.obstacle.empty() ? property.value : "${" + property.name + '}';
  for (BrokerProperty& property : properties) property.value = without_placeholders(std::move(property.value), known);
  return properties;
}

// Each name is between commas: ",prod,broker,".
std::string active_profiles(const std::vector<BrokerProperty>& properties) {
  std::string active;
  for (const BrokerProperty& property : properties) {
    const std::string name = flat_name(property.name);
    if (!property.obstacle.empty() || !name.starts_with("springprofilesactive")) continue;
    if (name == "springprofilesactive" || name == "springprofilesactive0") active.clear();
    if (active.size() < longest_property_value) active += ',' + property.value;
  }
  active += ",broker,";
  std::erase(active, ' ');
  return active;
}

void activate_profiles(const std::string& active, std::vector<BrokerProperty>& properties) {
  for (BrokerProperty& property : properties)
    for (std::string_view rest = property.profiles; !rest.empty();)
      if (active.find(',' + std::string(without_blanks(take_until(rest, ","))) + ',') != std::string::npos) property.obstacle.clear();
}

}  // namespace

std::string flat_name(std::string_view name) {
  std::string flat = lowered(name);
  std::erase_if(flat, [](char c) { return std::string_view("._-[]").find(c) != std::string_view::npos; });
  return flat;
}

void BrokerProperties::add_value(PropertySource source, const std::string& name, const Node& value, const std::string& from) {
  const std::string label = (from.empty() ? "" : from + ' ') + shown_name(name, 100);
  all_.push_back({.source = source,
                  .name = name.substr(0, longest_property_name),
                  .value = std::string(without_blanks(value.text).substr(0, longest_property_value)),
                  .place = value.place,
                  .label = label,
                  .how = value.place.file.empty() ? "the chart's default: " + label : origin_of(value, label)});
}

// A key may hold several levels: "camunda.cluster: {size: 3}".
void BrokerProperties::add_tree(PropertySource source, const Node& node, const std::string& name, const std::string& from) {
  if (name.size() > longest_property_name) return;
  const std::string above = name.empty() ? "" : name + '.';
  for (const auto& entry : node.entries) add_tree(source, entry.value, above + entry.key, from);
  for (std::size_t i = 0; i < node.items.size(); ++i) add_tree(source, node.items[i], above + std::to_string(i), from);
  if (node.kind == Node::Kind::scalar) add_value(source, name, node, from);
}

// If the text is a block that begins with '|': the line before its first one, and its indentation. Otherwise a place without a file.
Place BrokerProperties::block_of(const Node& text) {
  constexpr int most_blocks = 100;  // Each one costs a pass over its file.
  if (text.place.line == 0) return {text.place.file, 0, 0};
  if (text.place.column == 0 || text.text.find('\n') == std::string::npos || ++blocks_ > most_blocks) return {};
  if (files_.empty()) return {text.place.file, text.place.line, 0};
  const auto file = std::find_if(files_.begin(), files_.end(), [&](const SourceFile& one) { return one.name == text.place.file; });
  if (file == files_.end()) return {};
  const std::string whole = as_utf8(file->text);
  std::string_view rest = whole, line;
  for (int number = 0; number < text.place.line; ++number) line = take_until(rest, "\n");
  if (!line.substr(std::min(line.size(), static_cast<std::size_t>(text.place.column - 1))).starts_with('|')) return {};
  line = take_until(rest, "\n");
  while (without_blanks(line).empty() && !rest.empty()) line = take_until(rest, "\n");
  return {text.place.file, text.place.line, static_cast<int>(std::min(line.find_first_not_of(' '), line.size()))};
}

void BrokerProperties::add_lines(const Node& text, const Place& block, const std::string& from) {
  if (!has_assignment(text.text)) return;
  const auto place_of = [&](int line) { return block.file.empty() ? text.place : Place{block.file, block.line + line, block.column + 1}; };
  const auto all = read_properties(text.text);
  if (!all) {
    const Error& error = all.error().front();
    return add({PropertySource::file, "", "", place_of(error.place.line), from, origin_of(text, from), error.what});
  }
  for (const Property& one : *all)
    if (one.is_bare)
      add({PropertySource::file, "", "", place_of(one.line), from.empty() ? "a line" : from, origin_of(text, from),
           "it sets nothing; if it continues the line above, join them"});
    else
      add_value(PropertySource::file, one.key, scalar_at(one.value, place_of(one.line)), from);
}

void BrokerProperties::add_text(PropertySource source, const Node& text, const std::string& from) {
  if (text.text.find("zeebe") == std::string::npos && text.text.find("camunda") == std::string::npos) return;
  const Place block = block_of(text);
  auto documents = read_documents({text.place.file, text.text});
  const auto is_map = [](const Node& document) { return document.kind == Node::Kind::map; };
  if (!documents || std::none_of(documents->begin(), documents->end(), is_map)) {
    add_lines(text, block, from);
    if (documents || (text.text.find("zeebe:") == std::string::npos && text.text.find("camunda:") == std::string::npos)) return;
    return add({source, "", "", text.place, from, origin_of(text, from), "it is not valid YAML: " + harmless(documents.error().front().what, 100)});
  }
  for (Node& document : *documents) {
    if (block.file.empty())
      set_place(document, text.place);
    else
      move_places(document, block.line, block.column);
    const auto first = static_cast<std::ptrdiff_t>(all_.size());
    add_tree(source, document, {}, from);
    const auto condition =
        std::find_if(all_.begin() + first, all_.end(), [](const BrokerProperty& one) { return flat_name(one.name) == "springconfigactivateonprofile"; });
    if (condition == all_.end()) continue;
    const std::string profiles = condition->value.substr(0, longest_property_name);
    std::for_each(all_.begin() + first, all_.end(), [&](BrokerProperty& one) {
      one.profiles = profiles;
      one.obstacle = "it applies only with the Spring profile '" + shown_name(profiles) + '\'';
    });
  }
}

void BrokerProperties::add_file(const Node& settings, const std::string& from) {
  if (settings.kind == Node::Kind::map) return add_tree(PropertySource::file, settings, {}, from);
  add_text(PropertySource::file, settings, from);
}

void BrokerProperties::add_java_options(const Node& text, const std::string& from) {
  std::string_view rest = text.text;
  while (!rest.empty()) {
    std::string word(take_until(rest, " \t\r\n"));
    std::erase_if(word, [](char c) { return c == '"' || c == '\''; });
    if (const std::size_t sign = word.find('='); word.starts_with("-D") && sign != std::string::npos)
      add_value(PropertySource::java_option, word.substr(2, sign - 2), scalar_at(word.substr(sign + 1), text.place), from);
  }
}

void BrokerProperties::add_arguments(const Node& command, const std::string& from) {
  for (const Node& word : command.items) add_arguments(word, from);
  for (std::string_view rest = command.text; !rest.empty();) {
    std::string word(take_until(rest, " \t\r\n"));
    std::erase_if(word, [](char c) { return c == '"' || c == '\''; });
    if (const std::size_t sign = word.find('='); word.starts_with("--") && sign != std::string::npos)
      add_value(PropertySource::argument, word.substr(2, sign - 2), scalar_at(word.substr(sign + 1), command.place), from);
  }
}

void BrokerProperties::add_variable(const std::string& name, const Node& value, const std::string& from) {
  const std::string inside = (from.empty() ? "" : from + ' ') + shown_name(name);
  if (name == "JAVA_TOOL_OPTIONS" || name == "JAVA_OPTS" || name == "JDK_JAVA_OPTIONS") return add_java_options(value, inside);
  if (name == "SPRING_APPLICATION_JSON") return add_text(PropertySource::json, value, inside);
  add_value(PropertySource::variable, name, value, from);
}

void BrokerProperties::add_variables(const Node& variables, const std::string& from) {
  for (const auto& entry : variables.entries) add_variable(entry.key, entry.value, from);
  for (const Node& variable : variables.items) {
    const std::string name = text_below(variable, {"name"});
    if (const std::size_t equals = variable.text.find('='); equals != std::string::npos) {
      add_variable(variable.text.substr(0, equals), scalar_at(variable.text.substr(equals + 1), variable.place), from);
    } else if (name.empty() && !variable.entries.empty()) {
      add_value(PropertySource::variable, name, variable, from);
      all_.back().label = "a variable without a name";
      all_.back().obstacle = "each entry of env needs the key 'name'";
    } else if (const Node* value = variable.find("value"); value != nullptr) {
      add_variable(name, *value, from);
    } else if (variable.find("valueFrom") != nullptr) {
      add_value(PropertySource::variable, name, variable, from);
      all_.back().obstacle = "the value of " + first_word(name, 100) + " is in another resource";
    }
  }
}

// Spring Boot's reference, Externalized Configuration, gives the order.
std::vector<BrokerProperty> BrokerProperties::ranked() const {
  std::vector<BrokerProperty> properties = all_;
  std::stable_sort(properties.begin(), properties.end(), [](const BrokerProperty& a, const BrokerProperty& b) { return a.source < b.source; });
  // The name of a profile may be a placeholder, and a profile may give the value of another placeholder.
  if (std::any_of(properties.begin(), properties.end(), [](const BrokerProperty& one) { return !one.profiles.empty(); }))
    activate_profiles(active_profiles(with_values(properties)), properties);
  properties = with_values(std::move(properties));
  std::erase_if(properties, [](const BrokerProperty& property) { return property.value.empty() && property.obstacle.empty(); });
  return properties;
}

std::optional<BrokerProperty> BrokerProperties::find(std::string_view name) const {
  std::optional<BrokerProperty> found;
  const std::string wanted = flat_name(name);
  for (BrokerProperty& property : ranked())
    if (property.obstacle.empty() && flat_name(property.name) == wanted) found = std::move(property);
  return found;
}

}  // namespace nines::scenarios
