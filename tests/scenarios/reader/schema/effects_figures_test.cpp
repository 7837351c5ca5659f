// Every key of the JSON Schema changes a figure, causes a warning, or only describes. effects/*.yaml hold the cases; effects/README.md has their format.
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <sstream>
#include <stdexcept>

#include <nlohmann/json.hpp>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/standalone.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/commands/sweep/space.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/figures/load_study.hpp"
#include "sim/run/figures/withheld.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "sim/run/tally.hpp"
#include "tests/support/source_path.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios::effects {
namespace {

using Json = nlohmann::json;
using Keys = std::set<std::string>;
using Numbers = std::vector<std::optional<double>>;

template <class T>
T must(Result<T> result) {
  if (!result) throw std::runtime_error(result.error().front().what);
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

const Node& at(const Node& map, const std::string& key) {
  static const Node nothing;
  const Node* found = map.find(key);
  return found == nullptr ? nothing : *found;
}

Node read_cases(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(source_path("tests/scenarios/reader/schema/effects/" + name + ".yaml")).rdbuf();
  return must(parse_yaml(text.str(), name));
}

const Node& common(const char* section) {
  static const Node all = read_cases("common");
  return at(all, section);
}

const std::vector<std::string> subjects{"costs",     "load",   "faults", "operations", "raft",   "components",
                                        "incidents", "sweeps", "starts", "members",    "in_sync"};

// --- The keys of the schema. A key is named after the definition that holds it: "backup.every". ---

void collect_keys(const Json& schema, const std::string& name, Keys& keys) {
  if (!schema.is_structured()) return;
  for (const auto& part : schema.items()) {
    if (part.key() != "properties") {
      collect_keys(part.value(), name, keys);
      continue;
    }
    for (const auto& key : part.value().items()) collect_keys(key.value(), *keys.insert(name + '.' + key.key()).first, keys);
  }
}

// Adds the keys that a path passes through.
void follow(const Json& definitions, const Json& schema, const std::string& name, std::span<const std::string> path, Keys& keys) {
  if (path.empty() || !schema.is_object()) return;
  if (schema.contains("$ref")) {
    const std::string target = split(schema["$ref"].get<std::string>(), '/').back();
    follow(definitions, definitions.at(target), target, path, keys);
  }
  for (const char* choice : {"anyOf", "oneOf", "allOf"})
    for (const Json& one : schema.value(choice, Json::array())) follow(definitions, one, name, path, keys);
  if (schema.contains("properties") && schema["properties"].contains(path[0]))
    return follow(definitions, schema["properties"][path[0]], *keys.insert(name + '.' + path[0]).first, path.subspan(1), keys);
  for (const char* element : {"items", "additionalProperties"})
    if (schema.contains(element)) follow(definitions, schema[element], name, path.subspan(1), keys);
}

// --- The files of a case. ---

void set(Node& file, const std::string& path, const Node& value) {
  Node* node = &file;
  for (const std::string& step : split(path, '.')) {
    if (node->kind == Node::Kind::list) {
      node = &node->items.at(std::stoul(step));
      continue;
    }
    node->kind = Node::Kind::map;
    auto& entries = node->entries;
    const auto found = std::find_if(entries.begin(), entries.end(), [&](const Node::Entry& entry) { return entry.key == step; });
    node = found != entries.end() ? &found->value : &entries.emplace_back(Node::Entry{step, {}, {}}).value;
  }
  *node = value;
}

Node changed(Node file, const Node::Entry& change) {
  const std::vector<std::string> paths = split(change.key, '+');
  for (std::size_t i = 0; i < paths.size(); ++i) set(file, paths[i], paths.size() == 1 ? change.value : change.value.items.at(i));
  return file;
}

Node file_of(const Node& group) {
  Node file = group.find("base") == nullptr ? Node{} : file_of(at(common("bases"), at(group, "base").text));
  for (const Node::Entry& change : at(group, "with").entries) file = changed(std::move(file), change);
  return file;
}

std::string text_of_base(const WrittenText& name) { return file_of(at(common("bases"), name.text)).written(); }

const Catalogs& catalogs() {
  static const Catalogs all = must(read_catalogs(embedded_files("catalog")));
  return all;
}

Scenario scenario_of(const std::string& text) {
  if (kind_of(text) == FileKind::incident) {
    const IncidentFile file = must(read_incident_file(text, "case"));
    return must(read_incident_scenario(file, text_of_base(file.beside.scenario), "base", catalogs(), {}));
  }
  std::vector<SourceFile> files;
  for (const CatalogPath& named : catalog_paths({"case", text}, {})) files.push_back({named.path, at(common("files"), named.path).text});
  Scenario scenario = must(read_scenario(text, "case", *catalogs_with(catalogs(), files)));
  if (scenario.trace) must(read_trace(at(common("files"), scenario.trace->file).text, "trace", scenario));
  for (Incident& incident : scenario.incidents)
    if (!incident.arrivals.empty()) must(read_arrivals(at(common("files"), incident.arrivals).text, "arrivals", incident));
  return scenario;
}

// --- Figures. Names and texts do not count. ---

Numbers numbers_of(const analysis::Metrics& metrics) {
  Numbers numbers;
  for (const analysis::Metric& metric : metrics) numbers.insert(numbers.end(), {metric.value, metric.band_low, metric.band_high});
  return numbers;
}

Numbers of_formulas(const Scenario& scenario) {
  analysis::Metrics metrics;
  if (scenario.prices) must(bill_of(scenario));
  CostAnswer(scenario).put_into(metrics);
  if (!scenario.prices) LoadAnswer(scenario, to_world(scenario)).put_into(metrics);
  return numbers_of(metrics);
}

Numbers of_run(const Scenario& scenario, Known::Solve solve) {
  const world::Options world = to_world(scenario);
  Tally tally(scenario, world, promised_levels(scenario, world));
  for (int r = 0; r < scenario.simulation.replications; ++r)
    tally.add(world::simulate(world, scenario.simulation.seed, static_cast<std::uint64_t>(r)));
  return numbers_of(metrics_without_problems(tally.report(Known(scenario, world, solve), {})));
}

// How long the disks last without exports.
Numbers of_disks(const Scenario& scenario) {
  const world::Options world = to_world(scenario);
  const LoadStudy::Disk disk = LoadStudy(scenario, world, 0).filling_disks().at(0);
  return {seconds(disk.rejects_after), seconds(disk.stops_after)};
}

Numbers of_incident(const Scenario& scenario) {
  const Played played = play(scenario, scenario.incidents.at(0), scenario.simulation.seed).value();
  Numbers numbers;
  for (const IncidentPhase& phase : played.phases) {
    const workload::Interval& of = phase.of;
    numbers.insert(numbers.end(), {of.per_s(of.counts.completed), of.per_s(of.counts.rejected_in_all()), of.per_s(of.counts.timed_out), of.latency.mean_s});
  }
  return numbers;
}

// The bill of each point, and the limits that it is judged by.
Numbers of_sweep(const std::string& text) {
  SpaceSource source{.text = text, .file = "case", .sweep = {}};
  if (kind_of(text) == FileKind::sweep) {
    const SweepFile file = must(read_sweep_file(text, "case"));
    source = {.text = text_of_base(file.beside.scenario), .file = "base", .sweep = file.sweep, .settings = file.beside.settings};
  } else {
    source.sweep = scenario_of(text).sweep.value();
  }
  const Space space = must(Space::of(source, catalogs()));
  Numbers numbers;
  for (std::uint64_t point = 0; point < space.points(); ++point) {
    const std::optional<Scenario> scenario = must(space.scenario(point));
    if (!scenario) continue;
    numbers.push_back(of_formulas(*scenario).at(0));
    for (const Expectation& line : scenario->expect) numbers.emplace_back(line.value);
  }
  return numbers;
}

std::string warnings_of(const std::string& text) {
  std::string all;
  if (kind_of(text) == FileKind::sweep) return all;
  for (const Error& warning : scenario_of(text).warnings) all += warning.what + '\n';
  return all;
}

Numbers figures_of(const std::string& text, const std::string& kind) {
  if (kind == "sweep") return of_sweep(text);
  const Scenario scenario = scenario_of(text);
  if (kind == "formulas") return of_formulas(scenario);
  if (kind == "obstacles") return {static_cast<double>(cannot_work(scenario, to_world(scenario), 0).size())};
  if (kind == "incident") return of_incident(scenario);
  if (kind == "disks") return of_disks(scenario);
  if (kind != "run" && kind != "solved") throw std::runtime_error("unknown figures: " + kind);
  return of_run(scenario, kind == "solved" ? Known::Solve::what_can_be : Known::Solve::nothing);
}

void check_group(const Node& group) {
  const Node file = file_of(group);
  const std::string kind = at(group, "figures").text;
  const Numbers before = figures_of(file.written(), kind);
  ASSERT_TRUE(before == figures_of(file.written(), kind)) << "the figures differ without any change";
  for (const std::string section : {"changes", "warns"}) {
    for (const Node::Entry& change : at(group, section).entries) {
      const std::string text = changed(file, change).written(), where = change.key + " in line " + std::to_string(change.place.line);
      try {
        const bool differs = figures_of(text, kind) != before;
        const bool warns = warnings_of(text).find(split(change.key, '.').back() + "' has no effect") != std::string::npos;
        if (differs != (section == "changes")) ADD_FAILURE() << where << (differs ? " changes a figure" : " changes no figure");
        if (warns != (section == "warns")) ADD_FAILURE() << where << (warns ? " causes a warning" : " causes no warning");
      } catch (const std::exception& error) {
        ADD_FAILURE() << where << ": " << error.what();
      }
    }
  }
}

class Settings : public testing::TestWithParam<std::string> {};

TEST_P(Settings, ChangeAFigureOrCauseAWarning) {
  const Node groups = read_cases(GetParam());
  for (const Node& group : groups.items) EXPECT_NO_THROW(check_group(group)) << "the group in line " << group.place.line;
}
INSTANTIATE_TEST_SUITE_P(Effects, Settings, testing::ValuesIn(subjects), [](const auto& subject) { return subject.param; });

Keys keys_without_a_case(const Json& definitions) {
  Keys all, covered;
  for (const auto& definition : definitions.items()) collect_keys(definition.value(), definition.key(), all);
  for (const std::string& subject : subjects) {
    const Node groups = read_cases(subject);
    for (const Node& group : groups.items) {
      const FileKind kind = kind_of(file_of(group).written());
      const std::string top = kind == FileKind::sweep ? "sweepFile" : kind == FileKind::incident ? "incidentFile" : "scenario";
      for (const char* section : {"changes", "warns"})
        for (const Node::Entry& change : at(group, section).entries)
          follow(definitions, definitions.at(top), top, split(split(change.key, '+')[0], '.'), covered);
    }
  }
  std::erase_if(all, [&](const std::string& key) { return covered.contains(key); });
  return all;
}

TEST(Effects, EveryKeyOfTheSchemaHasACaseOrIsListed) {
  Keys left = keys_without_a_case(Json::parse(json_schema()).at("$defs"));
  for (const char* list : {"descriptive", "methods"})
    for (const Node& key : common(list).items) EXPECT_EQ(left.erase(key.text), 1U) << key.text << " is listed, but has a case or is no key";
  for (const std::string& key : left) ADD_FAILURE() << key << " needs a case in tests/scenarios/reader/schema/effects";
}

TEST(Effects, ANewKeyNeedsACase) {
  Json definitions = Json::parse(json_schema()).at("$defs");
  definitions["backup"]["properties"]["encrypted"] = {{"type", "boolean"}};
  EXPECT_THAT(keys_without_a_case(definitions), testing::Contains("backup.encrypted"));
}

}  // namespace
}  // namespace nines::scenarios::effects
