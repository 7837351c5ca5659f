#include "scenarios/reader/import/settings/broker_files.hpp"

#include <algorithm>
#include <set>
#include <sstream>

#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string name_of_file(const Configuration::File& file) { return file.path.substr(file.path.rfind('/') + 1); }

// "application-prod" for config/application-prod.yaml. Empty for a file that Spring Boot cannot load.
std::string stem_of_file(const Configuration::File& file) {
  const std::string name = name_of_file(file);
  return name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".properties") ? name.substr(0, name.rfind('.')) : std::string();
}

std::vector<const Node*> scripts_of(const SeenProgram& broker) {
  std::vector<const Node*> scripts = command_of(*broker.container);
  for (const auto& file : broker.configuration.files)
    if (file.path.ends_with(".sh")) scripts.push_back(file.text);
  return scripts;
}

// The lines `export NAME=VALUE` of the start script, as a map. Values that the script computes are left out.
Node exported_variables(const SeenProgram& broker) {
  Node variables = map_node({});
  for (const Node* script : scripts_of(broker)) {
    const std::string_view text = script->text;
    for (std::size_t at = text.find("export "); at != std::string_view::npos && variables.entries.size() < most_variables; at = text.find("export ", at + 1)) {
      std::string_view word = text.substr(at + 7, 200);
      word = word.substr(0, word.find_first_of(" ;\r\n"));
      const std::size_t sign = word.find('=');
      if (sign == std::string_view::npos || word.find_first_of("$`") != std::string_view::npos) continue;
      std::string value(word.substr(sign + 1));
      std::erase_if(value, [](char c) { return c == '"' || c == '\''; });
      variables.entries.push_back({std::string(word.substr(0, sign)), script->place, scalar_node(value, script->place)});
    }
  }
  return variables;
}

// The values of the properties whose names begin with `prefix`, each between commas.
std::string values_below(const std::vector<BrokerProperty>& properties, std::string_view prefix) {
  std::string all = ",";
  for (const BrokerProperty& property : properties)
    if (flat_name(property.name).starts_with(flat_name(prefix))) all += property.value + ',';
  std::erase(all, ' ');
  return all;
}

// A file that `spring.config.import` or the like requires becomes a property with an obstacle, if the import does not have it.
void name_missing_files(const std::vector<BrokerProperty>& known, const std::set<std::string>& names, BrokerProperties& properties) {
  for (const BrokerProperty& property : known) {
    if (!flat_name(property.name).starts_with("springconfig") || !property.obstacle.empty()) continue;
    std::istringstream locations(property.value);
    for (std::string path; std::getline(locations >> std::ws, path, ',');) {
      const std::string name = path.substr(path.find_last_of("/:") + 1);
      if (path.starts_with("optional:") || path.starts_with("classpath:") || stem_of_file({name}).empty() || names.contains(name)) continue;
      properties.add({.name = {}, .value = {}, .place = property.place, .label = "the file " + shown_name(name), .how = property.how, .obstacle = "the broker loads it; give it as a further file"});
    }
  }
}

}  // namespace

BrokerProperties properties_of(const SeenProgram& broker, const ImportInputs& inputs) {
  const Configuration& configuration = broker.configuration;
  BrokerProperties properties(inputs.files);
  properties.add_variables({.kind = Node::Kind::list, .place = {}, .items = configuration.variables, .entries = {}}, {});
  properties.add_variables(exported_variables(broker), {});
  for (const Node* word : command_of(*broker.container)) properties.add_arguments(*word, {});
  std::set<std::string> names;
  const auto add = [&](const Configuration::File& file) {
    names.insert({name_of_file(file), basename_of(file.text->place.file)});
    properties.add_file(*file.text, file.text->place.line == 0 ? "" : shown_name(name_of_file(file)));
  };
  for (const auto& file : configuration.files)
    if (stem_of_file(file) == "application") add(file);
  const std::vector<BrokerProperty> first = properties.ranked();
  const std::string imports = values_below(first, "spring.config"), profiles = values_below(first, "spring.profiles");
  for (const auto& file : configuration.files) {
    const std::string stem = stem_of_file(file);
    const bool is_of_profile =
        stem.starts_with("application-") && (stem == "application-broker" || profiles.find(',' + stem.substr(12) + ',') != std::string::npos);
    if (!stem.empty() && stem != "application" && (is_of_profile || imports.find(name_of_file(file)) != std::string::npos)) add(file);
  }
  for (const auto& file : inputs.applications) add(file);
  name_missing_files(properties.ranked(), names, properties);
  return properties;
}

Said<std::string> property_named(const BrokerProperties& properties, std::string_view name) {
  const std::string wanted = flat_name(name);
  Said<std::string> found;
  for (const BrokerProperty& property : properties.ranked()) {
    const std::string flat = flat_name(property.name);
    if (!flat.starts_with(wanted) || !std::all_of(flat.begin() + static_cast<std::ptrdiff_t>(wanted.size()), flat.end(), is_digit)) continue;
    const bool continues_list = flat != wanted && flat != wanted + '0';
    if (property.obstacle.empty()) found = {continues_list ? found.value + ',' + property.value : property.value, property.how, property.place, true};
  }
  return found;
}

bool has_only_old_names(const BrokerProperties& properties) {
  const std::vector<BrokerProperty> all = properties.ranked();
  const auto has = [&](std::string_view prefix) { return values_below(all, prefix) != ","; };
  return has("zeebe.broker") && !has("camunda.cluster") && !has("camunda.data") && !has("camunda.security");
}

Said<int> regions_in_script(const SeenProgram& broker) {
  constexpr std::string_view ordinal = "##*-} * ";
  for (const Node* script : scripts_of(broker)) {
    const std::size_t at = script->text.find(ordinal);
    if (at == std::string::npos) continue;
    const std::string_view rest = std::string_view(script->text).substr(at + ordinal.size());
    const auto regions = read_whole(rest.substr(0, rest.find_first_not_of("0123456789")));
    if (regions && *regions >= 1 && *regions <= 100) return {static_cast<int>(*regions), origin_of(*script, "the start script"), script->place, true};
  }
  return {.value = 1};
}

}  // namespace nines::scenarios
