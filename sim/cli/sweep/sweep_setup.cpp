#include "sim/cli/sweep/sweep_setup.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "analysis/exact/model.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/comments.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/moved_settings.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/commands/sweep/adoption.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

// Results depend on the catalogues that are built into the program.
std::string hash_of_catalogs() {
  std::string all;
  for (const SourceFile& file : embedded_files("catalog")) all += file.name + '\n' + file.text + '\n';
  return analysis::hexadecimal(hash_of(all));
}

// An everyday question should be answered in seconds. It is simulated only if the solver cannot answer it, or the user says how much to simulate.
Sweep::Method usual_method(const Arguments& arguments, const LoadedSweep& loaded) {
  const auto is_effort = [](const std::string& path) { return path.starts_with("simulation") && path != "simulation.seed"; };
  const std::vector<Axis>& axes = loaded.source.sweep.axes;
  const bool simulates = std::any_of(arguments.settings.begin(), arguments.settings.end(), [&](const Setting& one) { return is_effort(one.path); }) ||
                         std::any_of(axes.begin(), axes.end(), [&](const Axis& axis) { return is_effort(axis.name); });
  return loaded.is_ad_hoc && !simulates && analysis::expressible(to_world(loaded.scenario)) ? Sweep::Method::exact : loaded.source.sweep.method;
}

// All points of a sweep have one method. In a large sweep, a sample of them decides.
Sweep::Method automatic_method(const Space& space) {
  constexpr std::uint64_t most_tried = 1000, prime_step = 2'147'483'647;
  const Evaluator evaluator;
  for (std::uint64_t tried = 0; tried < std::min(most_tried, space.points()); ++tried) {
    auto scenario = space.scenario(tried * prime_step % space.points()).value_or(std::nullopt);
    if (!scenario) continue;
    const Evaluation evaluation = evaluator.evaluate(std::move(*scenario), {.judges_all = true});
    if (evaluation.method() != Request::Method::exact) return Sweep::Method::simulate;
  }
  return Sweep::Method::exact;
}

Sweep::Method method_of(const Arguments& arguments, const LoadedSweep& loaded, const Space& space) {
  if (!arguments.method) return usual_method(arguments, loaded);
  switch (*arguments.method) {
    case Method::exact: return Sweep::Method::exact;
    case Method::adaptive: return Sweep::Method::adaptive;
    case Method::automatic: return automatic_method(space);
    case Method::simulate:
    case Method::rare: break;
  }
  return Sweep::Method::simulate;
}

Json json_of(const std::vector<Setting>& settings) {
  Json all = Json::array();
  for (const Setting& setting : settings) all.push_back(Json::array({setting.path, setting.value}));
  return all;
}

std::string identity_of(const SweepSetup& setup, const Arguments& arguments) {
  const SpaceSource& source = setup.loaded.source;
  Json identity{{"nines", program_version()},
                {"sources", program_sources()},
                {"catalogs", hash_of_catalogs()},
                {"command", setup.provenance.command},
                {"operand", arguments.operands.front()},
                {"method", static_cast<int>(setup.method)},
                {"only", arguments.sweep.only},
                {"settings", json_of(arguments.settings)},
                {"files", Json::array()}};
  if (!arguments.sweep.varied.empty()) identity["vary"] = arguments.sweep.varied;
  for (const SourceFile& file : setup.loaded.own_texts) identity["files"].push_back({{"name", file.name}, {"text", without_comments(file.text)}});
  for (const SourceFile& file : setup.loaded.catalog_files)
    identity["catalog_files"].push_back({{"name", file.name}, {"text", without_comments(file.text)}});
  if (source.basis) identity["imported"] = stored_text(*source.basis);
  if (source.trace) identity["trace"] = {{"name", source.trace->file}, {"text", source.trace->csv}};
  return identity.dump(-1, ' ', false, Json::error_handler_t::replace);
}

// Whether this build of nines wrote the identity. Another build may give other results.
bool is_of_this_build(const std::string& identity) {
  const Json json = Json::parse(identity, nullptr, false);
  return json.is_object() && json.value("nines", "") == program_version() && json.value("sources", "") == program_sources() &&
         json.value("catalogs", "") == hash_of_catalogs();
}

// Journals up to version 0.5.0 have the comments of their files.
void remove_comments(Json& identity) {
  for (const char* list : {"files", "catalog_files"})
    if (identity.contains(list))
      for (Json& file : identity[list])
        if (file.is_object()) file["text"] = without_comments(file.value("text", ""));
}

// The basis is stored anew, because that of version 0.1.0 may hold secrets.
std::string of_this_build(const std::string& identity, const Basis* basis) {
  Json json = Json::parse(identity);
  if (basis != nullptr) json["imported"] = stored_text(*basis);
  remove_comments(json);
  json["nines"] = program_version();
  json["sources"] = program_sources();
  json["catalogs"] = hash_of_catalogs();
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

SharedBasis basis_in_identity(const Json& identity) {
  const auto imported = identity.find("imported");
  if (imported == identity.end() || !imported->is_string()) return nullptr;
  return read_stored_basis(imported->get<std::string>()).value_or(nullptr);
}

// Of an import, only the values count: comments, warnings, unread settings and the marks of assumptions change no figure.
std::string values_of_import(const Basis& basis) {
  auto root = basis_tree(basis);
  if (!root) return basis.text;
  tree::erase(tree::entry(tree::entry(&*root, "cluster"), "load"), "assumed");
  tree::erase(tree::entry(&*root, "topology"), "assumedRegions");
  return root->written();
}

bool import_same_files(const std::string& identity, const Basis* today) {
  const SharedBasis begun = basis_in_identity(Json::parse(identity, nullptr, false));
  return begun && today != nullptr && !begun->digests.empty() && begun->digests == today->digests;
}

// The part of an identity that does not depend on the build of nines. The command line is left out, because its other parts contain its meaning.
Json question_of(std::string_view identity) {
  Json json = Json::parse(identity, nullptr, false);
  if (!json.is_object()) return json;
  for (const char* build : {"nines", "sources", "catalogs", "command"}) json.erase(build);
  remove_comments(json);
  if (const SharedBasis basis = basis_in_identity(json)) json["imported"] = values_of_import(*basis);
  return json;
}

tl::unexpected<Exit> refuse(const Refusal& refusal) {
  log_plain(refusal.text);
  return tl::unexpected<Exit>(refusal.exit);
}

// Completes the setup after the files are loaded.
tl::expected<SweepSetup, Exit> finished(SweepSetup setup, const Arguments& arguments) {
  auto space = Space::of(setup.loaded.source, *setup.loaded.catalogs);
  if (!space) {
    log_plain(arguments.as_typed(render(space.error(), setup.loaded.texts)));
    return tl::unexpected<Exit>(Exit::scenario_invalid);
  }
  auto selection = Selection::of(*space, arguments.sweep.only);
  if (!selection) {
    log_errors(selection.error());
    return tl::unexpected<Exit>(Exit::usage);
  }
  setup.selected = selection->most(*space);
  const Scenario& base = setup.loaded.scenario;
  setup.method = method_of(arguments, setup.loaded, *space);
  setup.points = std::make_shared<const Points>(std::move(*space), std::move(*selection), to_world(base), base.simulation.seed, setup.method);
  setup.provenance.version = program_version();
  setup.provenance.build = program_sources();
  if (base.trace && setup.loaded.source.trace) setup.provenance.attachments = {{base.trace->file, setup.loaded.source.trace->csv}};
  for (const SourceFile& file : setup.loaded.catalog_files) setup.provenance.attachments.push_back({file.name, file.text});
  const Basis* basis = setup.loaded.source.basis.get();
  if (basis != nullptr) setup.provenance.attachments.push_back({basis_attachment, stored_text(*basis)});
  setup.provenance.scenario = setup.loaded.metadata.name.empty() ? base.metadata.name : setup.loaded.metadata.name;
  setup.provenance.question = setup.loaded.metadata.question.empty() ? base.metadata.question : setup.loaded.metadata.question;
  setup.provenance.scenario_text = setup.loaded.source.text;
  setup.provenance.scenario_hash = scenario_hash(setup.loaded.source.text, setup.loaded.catalog_files, basis);
  setup.provenance.command = arguments.canonical();
  setup.provenance.seed = base.simulation.seed;
  setup.identity = identity_of(setup, arguments);
  return setup;
}

// "load=100,200/s" may be meant as two loads.
void warn_of_single_loads(const std::vector<std::string>& varied) {
  for (const std::string& axis : varied) {
    const std::string_view values = std::string_view(axis).substr(axis.find('=') + 1);
    if (const auto load = read_load(values); load && values.find(',') != std::string_view::npos)
      log_warning(fmt::format("--vary {} has one value, {}. For several, give each its unit, as in load=100/s,200/s", axis, load->text()));
  }
}

}  // namespace

std::string to_repeat(Arguments arguments, const Unit& unit) {
  std::vector<std::string> axes, numbers, own;
  for (const std::string& one : arguments.sweep.only) (one.find('=') != std::string::npos ? axes : numbers).push_back(one);
  for (std::uint64_t point = unit.point; point < unit.point + unit.points; ++point)
    if (numbers.empty() || std::count(numbers.begin(), numbers.end(), std::to_string(point)) > 0) own.push_back(std::to_string(point));
  axes.insert(axes.end(), own.begin(), own.end());
  arguments.sweep.only = std::move(axes);
  return arguments.canonical();
}

tl::expected<SweepSetup, Exit> set_up_sweep(const Arguments& arguments) {
  SweepSetup setup;
  auto loaded = load_sweep(arguments.operands.front(), embedded_catalogs(), arguments.settings, arguments.sweep.varied, wanted_by(arguments));
  if (!loaded) return refuse({loaded.error().exit, arguments.as_typed(loaded.error().text)});
  setup.loaded = std::move(*loaded);
  if (!arguments.quiet) {
    log_warnings(setup.loaded.scenario, setup.loaded.source.basis.get(), setup.loaded.texts);
    warn_of_single_loads(arguments.sweep.varied);
  }
  auto done = finished(std::move(setup), arguments);
  if (done && !arguments.quiet) log_plain(note_on_moved_settings(done->loaded.source, done->points->space()));
  return done;
}

Exit refuse_points(const Arguments& arguments, const SweepSetup& setup, Errors errors) {
  for (Error& error : errors)
    if (error.place.file.empty()) error.place.file = "nines";
  log_plain(arguments.as_typed(render(errors, setup.loaded.texts)));
  return Exit::scenario_invalid;
}

bool is_same_sweep(std::string_view a, std::string_view b) {
  const Json question = question_of(a);
  return question.is_object() && question == question_of(b);
}

tl::expected<SweepSetup, Exit> as_begun(SweepSetup setup, const std::string& folder) {
  const auto identity = Journal::identity_of(folder);
  if (!identity || is_of_this_build(*identity)) return setup;
  Json begun = question_of(*identity), now = question_of(setup.identity);
  if (begun == now || !begun.is_object() || !begun.contains("files") || begun["files"].size() != now["files"].size()) return setup;
  for (std::size_t i = 0; i < now["files"].size(); ++i) {
    Json& file = now["files"][i];
    const auto built_in = library_file(file.value("name", ""));
    if (built_in && without_comments(built_in->text) == file.value("text", "") && begun["files"][i].value("name", "") == built_in->name)
      file = begun["files"][i];
  }
  if (import_same_files(*identity, setup.loaded.source.basis.get())) now["imported"] = begun["imported"];
  if (begun != now) return setup;
  log_warning(
      "this sweep was started by another version of nines, whose built-in scenario or import differs. The sweep continues with the original "
      "scenario");
  return recall_sweep(*identity, folder);
}

std::vector<std::string> builds_of(const Journal& journal) {
  std::vector<std::string> all;
  for (const std::string& identity : journal.identities()) {
    const Json json = Json::parse(identity, nullptr, false);
    all.push_back(json.is_object() ? json.value("nines", "") + '-' + json.value("sources", "") : program_version());
  }
  return all;
}

void adopt(Journal& journal, const SweepSetup& setup) {
  const Adoption adoption = adopt_units(journal, *setup.points, setup.method);
  const std::vector<std::string> builds = builds_of(journal);
  std::set<std::string> others(builds.begin(), builds.end());
  others.erase(builds.front());
  if (adoption.kept + adoption.repeated == 0 || others.empty()) return;
  log_warning(
      fmt::format("another version of nines worked on this sweep ({}): ", fmt::join(others, ", ")) +
      analysis::counted(adoption.kept, "finished units") + " kept" +
      (adoption.repeated > 0 ? ", " + analysis::grouped(adoption.repeated) + " repeated, because this version simulates other failures" : "") +
      ". Computed figures, capacities and prices come from this version. For results from a single version, start again with another output file");
}

tl::expected<SweepSetup, Exit> recall_sweep(const std::string& identity, const std::string& folder, const Catalogs& catalogs) {
  const auto damaged = [&](const std::string& what) {
    log_error(folder + ": " + what);
    return tl::unexpected<Exit>(Exit::input_or_output);
  };
  const Json json = Json::parse(identity, nullptr, false);
  Arguments arguments;
  LoadedSweep loaded;
  std::optional<TraceFile> trace;
  Attachments stored;
  try {
    arguments.command = Command::sweep;
    arguments.operands = {json.at("operand").get<std::string>()};
    switch (static_cast<Sweep::Method>(json.at("method").get<int>())) {
      case Sweep::Method::exact: arguments.method = Method::exact; break;
      case Sweep::Method::adaptive: arguments.method = Method::adaptive; break;
      case Sweep::Method::simulate: arguments.method = Method::simulate; break;
    }
    arguments.sweep.only = json.at("only").get<std::vector<std::string>>();
    arguments.sweep.varied = json.value("vary", std::vector<std::string>());
    for (const Json& setting : json.at("settings"))
      arguments.settings.push_back({setting.at(0).get<std::string>(), setting.at(1).get<std::string>()});
    for (const Json& file : json.at("files")) loaded.texts.push_back({file.at("name").get<std::string>(), file.at("text").get<std::string>()});
    for (const Json& file : json.value("catalog_files", Json::array()))
      stored.push_back({file.at("name").get<std::string>(), file.at("text").get<std::string>()});
    if (json.contains("imported")) stored.push_back({basis_attachment, json.at("imported").get<std::string>()});
    if (json.contains("trace"))
      trace = TraceFile{.csv = json.at("trace").at("text").get<std::string>(), .file = json.at("trace").at("name").get<std::string>()};
    if (loaded.texts.empty()) return damaged("this is not a journal of nines");
  } catch (const Json::exception&) {
    return damaged("this is not a journal of nines");
  }
  SweepSetup setup;
  auto read = read_sweep(std::move(loaded.texts), std::move(trace), catalogs, arguments.settings, stored, arguments.sweep.varied);
  if (!read) return refuse(read.error());
  setup.loaded = std::move(*read);
  auto done = finished(std::move(setup), arguments);
  if (!done) return done;
  // The original command line, not the one that is rebuilt here.
  done->provenance.command = json.at("command").get<std::string>();
  done->identity = is_of_this_build(identity) ? identity : of_this_build(identity, done->loaded.source.basis.get());
  return done;
}

Perform open_sweep(const std::string& identity) {
  if (!is_of_this_build(identity)) {
    log_error("the first process of mpirun is another build of nines");
    return {};
  }
  const auto setup = recall_sweep(identity, "the first rank's sweep");
  if (!setup) return {};
  return [setup = std::make_shared<const SweepSetup>(std::move(*setup))](const Unit& unit) { return setup->points->work_on(unit); };
}

}  // namespace nines::scenarios
