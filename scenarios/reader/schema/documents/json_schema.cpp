#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <string>

#include "models/base/check.hpp"
#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/documents/from_document.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/schema/standalone.hpp"

namespace nines::scenarios {

namespace {

using Json = nlohmann::ordered_json;

// Removes the names of kinds of values, which only the page of the file format needs.
void leave_out_kinds(Json& schema) {
  if (schema.is_object()) schema.erase(kind_key);
  for (Json& part : schema)
    if (part.is_structured()) leave_out_kinds(part);
}

// Short names are replaced before the tables of fields are used, so no table has them.
void allow_short_keys(Definitions& definitions) {
  Json scenario = Json::parse(definitions.at("scenario")), cluster = Json::parse(definitions.at("cluster"));
  scenario["patternProperties"][fmt::format("^({})$", fmt::join(short_names(), "|"))]["description"] = "A short name, as in --set.";
  cluster["patternProperties"]["^members$"] = {
      {"type", "integer"},
      {"minimum", 1},
      {"description", "Another name for 'brokers'. In a product with a single Raft group, it also sets the number of voters."}};
  Json required = Json::array();
  for (const Json& key : cluster["required"])
    if (key != "brokers" && key != "replication") required.push_back(key);
  cluster["required"] = required;
  cluster["anyOf"] = Json::array({Json{{"required", Json::array({"brokers", "replication"})}}, Json{{"required", Json::array({"members"})}}});
  definitions["scenario"] = scenario.dump();
  definitions["cluster"] = cluster.dump();
}

// The map of this definition for a scenario with `from:`, in which every key is optional and null removes a key.
Json overriding(const std::string& name, const Definitions& definitions) {
  Json map = Json::parse(definitions.at(name));
  map.erase("required");
  map.erase("anyOf");
  for (const auto& [key, schema] : map["properties"].items()) {
    const Json whole{{"$ref", fmt::format("#/$defs/{}/properties/{}", name, key)}};
    const bool is_map_too = name == "scenario" ? key == "topology" || key == "cluster" || key == "management" || key == "operations" : key == "backup";
    if (key == "nodePools")
      schema["additionalProperties"] = overriding("nodePool", definitions);
    else if (is_map_too)
      schema = overriding(key, definitions);
    else
      schema = name == "scenario" ? whole : Json{{"anyOf", Json::array({whole, Json{{"type", "null"}}})}};
  }
  return map;
}

Json scenario_with_from(Definitions definitions) {
  from_schema(definitions);
  Json scenario = overriding("scenario", definitions);
  scenario["properties"].erase("clusters");
  scenario["properties"].update(Json::parse(definitions.at("from"))["properties"]);
  scenario["required"] = Json::array({"apiVersion", "kind", "from"});
  return scenario;
}

}  // namespace

std::string json_schema() {
  Definitions definitions;
  const auto reference = [](const std::string& text) { return Json::parse(text, nullptr, false); };
  Json scenario = reference(document_schema(definitions));
  const Json sweep = reference(sweep_file_schema(definitions)), incident = reference(incident_file_schema(definitions));
  allow_short_keys(definitions);
  // A scenario has either `cluster` or `clusters`. Field tables cannot express this.
  scenario["oneOf"] = Json::array({Json{{"required", {"cluster"}}}, Json{{"required", {"clusters"}}}});
  Json schema = Json::object();
  schema["$schema"] = "https://json-schema.org/draft/2020-12/schema";
  schema["title"] = "nines scenario, sweep or incident";
  for (const auto& [name, text] : definitions) {
    Json definition = Json::parse(text, nullptr, false);
    SIM_CHECK(!definition.is_discarded(), "a codec describes itself in JSON");
    schema["$defs"][name] = std::move(definition);
  }
  // The kind of the file selects its schema, so that editors report errors for this kind only.
  const auto is_kind = [](const char* word) {
    return Json{{"type", "object"}, {"properties", {{"kind", {{"const", word}}}}}, {"required", Json::array({"kind"})}};
  };
  const Json either{{"if", {{"type", "object"}, {"required", Json::array({"from"})}}}, {"then", scenario_with_from(definitions)}, {"else", scenario}};
  schema["if"] = is_kind("Sweep");
  schema["then"] = sweep;
  schema["else"] = Json{{"if", is_kind("Incident")}, {"then", incident}, {"else", either}};
  leave_out_kinds(schema);
  return schema.dump(2) + "\n";
}

}  // namespace nines::scenarios
