#include "sim/cli/load.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/schema/shorthand/varied.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/node.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "scenarios/reader/text/thousands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/moved_settings.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {

namespace {

tl::unexpected<Refusal> refuse(Exit exit, std::string text) { return tl::unexpected<Refusal>(Refusal{exit, std::move(text)}); }

// For an error that has no place in a file.
tl::unexpected<Refusal> refuse_because(Exit exit, const std::string& what) {
  return tl::unexpected<Refusal>(Refusal{exit, "nines: error: " + what + '\n', {{Place{}, what}}});
}

tl::unexpected<Refusal> refuse(Exit exit, const Errors& errors, const std::vector<SourceFile>& texts) {
  return tl::unexpected<Refusal>(Refusal{exit, render(errors, texts), errors});
}

// `texts` are further files that the errors may refer to.
tl::unexpected<Refusal> refuse(const LoadFailure& failure, std::vector<SourceFile> texts) {
  const bool is_unreadable = failure.kind == LoadFailure::Kind::unreadable;
  if (is_unreadable && failure.texts.empty()) return refuse_because(Exit::input_or_output, failure.errors.front().what);
  texts.insert(texts.end(), failure.texts.begin(), failure.texts.end());
  auto refusal = refuse(is_unreadable ? Exit::input_or_output : Exit::scenario_invalid, failure.errors, texts);
  refusal.value().outlined = outlined_inputs(failure);
  return refusal;
}

// A scenario may also be one of several documents, or lie inside a resource of Kubernetes.
bool may_be_quoted(const SourceFile& file) {
  const std::size_t version = file.text.find("apiVersion"), separator = file.text.rfind("\n---");
  const bool is_alone = version == file.text.rfind("apiVersion") && (separator == std::string::npos || separator < file.text.find(':'));
  return (is_alone && is_file_of_nines(file.text)) || lowered(file.name).ends_with(".csv");
}

bool is_file(const std::string& operand) {
  std::error_code ignored;
  return operand == "-" || std::filesystem::exists(operand, ignored);
}

// The path of a file that a scenario names relative to its own folder. For standard input and the library, it is relative to the current folder.
std::string path_beside(const std::string& operand, const std::string& file) {
  if (operand == "-" || !is_file(operand)) return file;
  return (std::filesystem::path(operand).parent_path() / file).string();
}

// Reads the file or library scenario that an operand names.
tl::expected<SourceFile, Refusal> source_of(const std::string& operand) {
  auto inputs = read_inputs(operand);
  if (!inputs) return refuse({LoadFailure::Kind::unreadable, std::move(inputs.error())}, {});
  return std::move(inputs->scenario);
}

// An incident or sweep file names its scenario: by a path relative to this file, or by a name of the library.
tl::expected<std::string, Refusal> operand_beside(const std::string& operand, const WrittenText& scenario, const SourceFile& file) {
  std::string path = path_beside(operand, scenario.text);
  if (is_file(operand) && path != "-" && is_file(path)) return path;
  if (library_file(scenario.text)) return scenario.text;
  return refuse(
      Exit::input_or_output,
      render({{scenario.place, "there is no file '" + path + "', and no scenario of that name is built in" + suggest(scenario.text, library_names())}}, file.text));
}

tl::expected<SourceFile, Refusal> scenario_beside(const std::string& operand, const WrittenText& scenario, const SourceFile& file) {
  auto source = source_of(operand);
  if (!source) return source;
  if (kind_of(source->text) == FileKind::scenario) return source;
  return refuse(Exit::scenario_invalid,
                render({{scenario.place, "'" + scenario.text + "' is not a scenario itself. Name the scenario that it uses"}}, file.text));
}

// The reader of scenarios would call every key of such a file unknown.
Errors errors_of_foreign_file(const SourceFile& file) {
  if (is_file_of_nines(file.text)) return {};
  const auto root = parse_yaml(file.text, file.name);
  if (!root || root->kind != Node::Kind::map || root->entries.empty()) return {};
  for (const char* key : {"apiVersion", "kind", "metadata", "topology", "from"})
    if (root->find(key) != nullptr) return {};
  return {{root->place,
           "this is neither a scenario (which begins with 'apiVersion: nines/v1') nor a deployment in a known format. For a Helm chart other than "
           "Camunda's, give the output of 'helm template' instead of the values"}};
}

// The inputs of the scenario at `place`, which is the last of `texts`. Its catalogue files and its basis are looked up in `stored` first. If it is a
// file of a deployment, a scenario that names it takes its place in `texts`.
tl::expected<Inputs, Refusal> inputs_at(const std::string& place, std::vector<SourceFile>& texts, const std::vector<Setting>& settings,
                                        const Catalogs& catalogs, const Attachments& stored, Wanted wanted, std::span<const std::string> others = {}) {
  auto basis = attached_basis(stored);
  if (!basis) return refuse({LoadFailure::Kind::unreadable, std::move(basis.error())}, {});
  Inputs inputs{.scenario = texts.back(), .folder = path_beside(place, ""), .basis = std::move(*basis), .means_data = wanted != Wanted::solvable};
  for (const auto& [name, text] : stored)
    if (is_catalog_path(name)) inputs.catalogs.push_back({name, text});
  auto whole = with_basis(std::move(inputs), settings, catalogs, {}, others);
  if (!whole) return refuse(whole.error(), texts);
  if (const Errors errors = errors_of_foreign_file(whole->scenario); !errors.empty()) return refuse(Exit::scenario_invalid, errors, texts);
  texts.back() = whole->scenario;
  return std::move(*whole);
}

tl::expected<std::optional<TraceFile>, Refusal> load_trace(const std::string& operand, Scenario& scenario, const std::vector<SourceFile>& texts) {
  if (!scenario.trace) return std::nullopt;
  TraceFile trace{.csv = {}, .file = path_beside(operand, scenario.trace->file)};
  auto csv = read_text(trace.file, csv_most_bytes);
  if (!csv) return refuse_because(Exit::input_or_output, csv.error().front().what);
  trace.csv = std::move(*csv);
  if (const auto read = read_trace(trace.csv, trace.file, scenario); !read) {
    auto with_trace = texts;
    with_trace.push_back({trace.file, trace.csv});
    return refuse(Exit::scenario_invalid, render(read.error(), with_trace));
  }
  return trace;
}

// Why the wanted incident was left out, if it was. Without a name, the scenario's first one is wanted.
Errors errors_of_incidents(const Loaded& loaded, const std::string& name) {
  const Source& source = *loaded.source;
  if (source.settings().empty() || kind_of(loaded.text) != FileKind::scenario) return {};
  Context context;
  const Basis* basis = source.inputs().basis.get();
  Node root = scenario_tree(source.inputs().scenario, basis, source.settings(), &source.catalogs(), context).value_or(Node{});
  Node* incidents = tree::entry(&root, "incidents");
  if (incidents == nullptr || incidents->entries.empty()) return {};
  const std::string wanted = name.empty() ? incidents->entries.front().key : name;
  std::erase_if(incidents->entries, [&](const Node::Entry& incident) { return incident.key != wanted; });
  if (incidents->entries.empty()) return {};
  const auto read = read_root(root, loaded.scenario.file, basis, source.catalogs(), context);
  return read ? Errors() : read.error();
}

}  // namespace

std::string render(const Errors& errors, const std::vector<SourceFile>& texts, std::string_view severity) {
  std::string out;
  for (const Error& error : errors) {
    const auto found = std::find_if(texts.begin(), texts.end(), [&](const SourceFile& file) { return file.name == error.place.file; });
    const bool is_quoted = found != texts.end() && may_be_quoted(*found);
    out += render({error}, is_quoted ? std::string_view(found->text) : std::string_view{}, severity);
  }
  return out;
}

std::optional<Inputs> outlined_inputs(const LoadFailure& failure) {
  if (!failure.outline) return std::nullopt;
  const SourceFile& scenario = failure.texts.back();
  return Inputs{.scenario = scenario, .folder = std::filesystem::path(scenario.name).parent_path().string(), .basis = failure.outline, .means_data = true};
}

void log_warnings(const Scenario& scenario, const Basis* basis, const std::vector<SourceFile>& texts) {
  if (basis == nullptr) return log_plain(render(scenario.warnings, texts, "warning"));
  constexpr std::size_t most_of_the_files = 4;
  Errors first;
  std::size_t of_the_files = 0;
  for (const Error& warning : scenario.warnings) {
    const auto is_it = [&](const Error& imported) { return imported.what == warning.what; };
    const bool is_imported = std::any_of(basis->warnings.begin(), basis->warnings.end(), is_it);
    if (!is_imported || ++of_the_files <= most_of_the_files || basis->warnings.size() == most_of_the_files + 1) first.push_back(warning);
  }
  log_plain(render(first, std::string_view(), "warning"));
  if (const std::size_t more = scenario.warnings.size() - first.size(); more > 0)
    log_warning(fmt::format("there are {} more warnings about these files. To see them, run nines validate {}", more, quoted(scenario.file)));
}

Result<SharedBasis> attached_basis(const Attachments& stored) {
  const auto text = attached(stored, basis_attachment);
  return text ? read_stored_basis(text->text) : SharedBasis();
}

std::optional<SourceFile> attached(const Attachments& stored, const std::string& name) {
  const auto found = std::find_if(stored.begin(), stored.end(), [&](const auto& one) { return one.name == name; });
  return found == stored.end() ? std::nullopt : std::optional(SourceFile{name, found->text});
}

bool can_be_read_again(const std::string& operand) {
  std::error_code ignored;
  return operand != "-" && (!std::filesystem::exists(operand, ignored) || std::filesystem::is_regular_file(operand, ignored));
}

bool names_deployment_file(const std::string& operand) {
  if (!can_be_read_again(operand)) return false;
  const auto source = source_of(operand);
  return source && is_deployment_file(*source, embedded_catalogs());
}

FileKind kind_of_operand(const std::string& operand) {
  if (!can_be_read_again(operand)) return FileKind::scenario;
  const auto source = source_of(operand);
  return source ? kind_of(source->text) : FileKind::scenario;
}

tl::expected<Loaded, Refusal> load(const std::string& operand, const Catalogs& catalogs, const std::vector<Setting>& settings, Wanted wanted,
                                   const std::string& text_of_it, const Attachments& stored, std::span<const std::string> others) {
  auto source = text_of_it.empty() ? source_of(operand) : SourceFile{operand == "-" ? "<stdin>" : operand, text_of_it};
  if (!source) return tl::unexpected<Refusal>(std::move(source.error()));
  Loaded loaded;
  loaded.texts = {*source};
  const FileKind kind = kind_of(source->text);
  if (kind == FileKind::sweep) return refuse_because(Exit::usage, source->name + " is a sweep. Use 'nines sweep'");
  if (kind == FileKind::incident && wanted != Wanted::scenario_or_incident && text_of_it.empty())
    return refuse_because(Exit::usage, source->name + " is an incident. Use 'nines incident'");
  std::string place = operand;  // The operand or path of the scenario. The path of its trace is relative to it.
  std::vector<Setting> applied = settings;
  std::optional<IncidentFile> incident;
  if (kind == FileKind::incident) {
    auto read = read_incident_file(source->text, source->name);
    if (!read) return refuse(Exit::scenario_invalid, read.error(), loaded.texts);
    incident = std::move(*read);
    const WrittenText& name = incident->beside.scenario;
    std::optional<SourceFile> other = attached(stored, name.text);
    if (!other) {
      auto found =
          operand_beside(operand, name, *source).and_then([&](const std::string& path) { return scenario_beside(place = path, name, *source); });
      if (!found) return tl::unexpected<Refusal>(std::move(found.error()));
      other = std::move(*found);
    }
    loaded.texts.push_back(*other);
    std::erase_if(applied, [](const Setting& setting) { return setting.path.starts_with("incidents."); });  // The scenario's text lacks the incident.
    applied.insert(applied.begin(), incident->beside.settings.begin(), incident->beside.settings.end());
  }
  auto found = inputs_at(place, loaded.texts, applied, catalogs, stored, wanted, others);
  if (!found) return tl::unexpected<Refusal>(std::move(found.error()));
  Inputs& inputs = *found;
  const Basis* basis = inputs.basis.get();
  loaded.text = loaded.texts.front().text;
  loaded.texts = with_files_of(basis, loaded.texts);
  if (incident) loaded.attachments.push_back({incident->beside.scenario.text, inputs.scenario.text});
  if (basis != nullptr) loaded.attachments.push_back({basis_attachment, stored_text(*basis)});
  auto files = read_catalog_files(catalog_paths(inputs.scenario, applied), inputs, catalogs);
  if (!files) return refuse(files.error(), loaded.texts);
  inputs.catalogs = std::move(*files);
  for (const SourceFile& file : inputs.catalogs) loaded.attachments.push_back({file.name, file.text});
  const SharedCatalogs all = catalogs_with(catalogs, inputs.catalogs);
  auto scenario = incident ? read_incident_scenario(*incident, inputs.scenario.text, inputs.scenario.name, *all, settings, basis)
                           : read_scenario(inputs.scenario, basis, *all, settings);
  if (!scenario) return refuse(Exit::scenario_invalid, scenario.error(), loaded.texts);
  if (scenario->trace) inputs.trace = attached(stored, scenario->trace->file);
  auto whole = Source::of(std::move(*scenario), std::move(inputs), std::move(applied), catalogs);
  if (!whole) return refuse(whole.error(), loaded.texts);
  loaded.scenario = whole->scenario();
  if (const auto& trace = whole->inputs().trace) loaded.attachments.push_back({loaded.scenario.trace->file, trace->text});
  loaded.source = std::move(*whole);
  return loaded;
}

namespace {

void warn_of_sweep_file(const SourceFile& file, Errors& warnings) {
  Node root = parse_yaml(file.text, file.name).value_or(Node{});
  tree::erase(&root, "set");  // These values are checked with the scenario.
  for (Error& warning : thousands_warnings(root)) warnings.push_back(std::move(warning));
}

// Reads a sweep from its texts: a scenario with `sweep:`, or a sweep file and its scenario, which lies at `place`. The trace is not read yet.
tl::expected<LoadedSweep, Refusal> assemble(std::vector<SourceFile> texts, const Catalogs& catalogs, const std::vector<Setting>& settings,
                                            const std::string& place, const Attachments& stored, const std::vector<std::string>& varied, Wanted wanted) {
  LoadedSweep loaded;
  loaded.texts = std::move(texts);
  const SourceFile first = loaded.texts.front();
  SpaceSource& space = loaded.source;
  space = {.text = first.text, .file = first.name, .sweep = {}};
  const bool stands_alone = loaded.texts.size() > 1;
  if (stands_alone) {
    auto file = read_sweep_file(first.text, first.name);
    if (!file) return refuse(Exit::scenario_invalid, file.error(), loaded.texts);
    loaded.metadata = std::move(file->beside.metadata);
    space = {.text = loaded.texts[1].text, .file = loaded.texts[1].name, .sweep = std::move(file->sweep), .settings = std::move(file->beside.settings)};
  }
  space.settings.insert(space.settings.end(), settings.begin(), settings.end());
  const auto found = inputs_at(place, loaded.texts, space.settings, catalogs, stored, wanted);
  if (!found) return tl::unexpected<Refusal>(found.error());
  const Inputs& inputs = *found;
  space.text = inputs.scenario.text;
  space.basis = inputs.basis;
  loaded.text = loaded.texts.front().text;
  loaded.own_texts = std::exchange(loaded.texts, with_files_of(space.basis.get(), loaded.texts));
  std::vector<CatalogPath> paths = catalog_paths(inputs.scenario, space.settings);
  auto files = read_catalog_files(paths, inputs, catalogs);
  if (!files) return refuse(files.error(), loaded.texts);
  auto scenario = read_scenario(inputs.scenario, space.basis.get(), *catalogs_with(catalogs, *files), space.settings);
  if (!scenario) return refuse(Exit::scenario_invalid, scenario.error(), loaded.texts);
  loaded.scenario = std::move(*scenario);
  if (stands_alone) warn_of_sweep_file(first, loaded.scenario.warnings);
  if (!stands_alone) {
    loaded.is_ad_hoc = !loaded.scenario.sweep;
    if (loaded.is_ad_hoc && varied.empty())
      return refuse(Exit::scenario_invalid,
                    "nines: error: " + space.file + " has no 'sweep' that says which values to vary. Name them, for example --vary brokers=3,5\n");
    space.sweep = loaded.scenario.sweep.value_or(Sweep{});
    loaded.metadata = loaded.scenario.metadata;
  }
  if (const auto added = add_varied_axes(varied, space.sweep); !added) return refuse(Exit::usage, added.error(), loaded.texts);
  const auto of_axes = catalog_paths(inputs.scenario, space.settings, space.sweep);
  if (!of_axes) return refuse(Exit::scenario_invalid, of_axes.error(), loaded.texts);
  paths.insert(paths.end(), of_axes->begin(), of_axes->end());
  if (!of_axes->empty()) files = read_catalog_files(paths, inputs, catalogs);
  if (!files) return refuse(files.error(), loaded.texts);
  loaded.catalog_files = std::move(*files);
  loaded.catalogs = catalogs_with(catalogs, loaded.catalog_files);
  return loaded;
}

}  // namespace

tl::expected<LoadedSweep, Refusal> load_sweep(const std::string& operand, const Catalogs& catalogs, const std::vector<Setting>& settings,
                                              const std::vector<std::string>& varied, Wanted wanted) {
  auto source = source_of(operand);
  if (!source) return tl::unexpected<Refusal>(std::move(source.error()));
  std::vector<SourceFile> texts{*source};
  std::string place = operand;  // The operand or path of the scenario. The path of its trace is relative to it.
  const FileKind kind = kind_of(source->text);
  if (kind == FileKind::incident) return refuse_because(Exit::usage, source->name + " is an incident. Use 'nines incident'");
  if (kind == FileKind::sweep) {
    const auto file = read_sweep_file(source->text, source->name);
    if (!file) return refuse(Exit::scenario_invalid, file.error(), texts);
    auto named = operand_beside(operand, file->beside.scenario, *source);
    if (!named) return tl::unexpected<Refusal>(std::move(named.error()));
    place = *named;
    auto other = scenario_beside(place, file->beside.scenario, *source);
    if (!other) return tl::unexpected<Refusal>(std::move(other.error()));
    texts.push_back(std::move(*other));
  }
  auto loaded = assemble(std::move(texts), catalogs, settings, place, {}, varied, wanted);
  if (!loaded) return loaded;
  auto trace = load_trace(place, loaded->scenario, loaded->texts);
  if (!trace) return tl::unexpected<Refusal>(std::move(trace.error()));
  loaded->source.trace = std::move(*trace);
  return loaded;
}

tl::expected<LoadedSweep, Refusal> read_sweep(std::vector<SourceFile> texts, std::optional<TraceFile> trace, const Catalogs& catalogs,
                                              const std::vector<Setting>& settings, const Attachments& stored, const std::vector<std::string>& varied) {
  const std::string place = texts.back().name;
  auto loaded = assemble(std::move(texts), catalogs, settings, place, stored, varied, Wanted::scenario);
  if (!loaded || !trace) return loaded;
  if (const auto read = read_trace(trace->csv, trace->file, loaded->scenario); !read)
    return refuse(Exit::scenario_invalid, render(read.error(), loaded->texts));
  loaded->source.trace = std::move(trace);
  return loaded;
}

tl::expected<void, Refusal> load_arrivals(const Arguments& arguments, Loaded& loaded, Incident& incident) {
  const std::string path = path_beside(arguments.operands.front(), incident.arrivals);
  const auto stored = attached(arguments.attachments, incident.arrivals);
  const auto csv = stored ? Result<std::string>(stored->text) : read_text(path, csv_most_bytes);
  if (!csv) return refuse(Exit::input_or_output, render({{incident.arrivals_place, csv.error().front().what}}, loaded.text));
  loaded.attachments.push_back({incident.arrivals, *csv});
  if (const auto read = read_arrivals(*csv, path, incident); !read) return refuse(Exit::scenario_invalid, render(read.error(), *csv));
  return {};
}

Wanted wanted_by(const Arguments& arguments) {
  const bool needs_solver = arguments.method == Method::exact || arguments.method == Method::rare || arguments.method == Method::adaptive;
  return needs_solver ? Wanted::solvable : Wanted::scenario;
}

tl::expected<Loaded, Exit> load(const Arguments& arguments, Wanted wanted, std::span<const std::string> others) {
  if (wanted == Wanted::scenario) wanted = wanted_by(arguments);
  auto loaded = load(arguments.operands.front(), embedded_catalogs(), arguments.settings, wanted, arguments.scenario_text, arguments.attachments, others);
  if (loaded && arguments.command == Command::incident && !arguments.has_typed("fault"))
    if (const Errors errors = errors_of_incidents(*loaded, arguments.incident.name); !errors.empty())
      loaded = refuse(Exit::scenario_invalid, render(errors, loaded->texts));
  return logged(arguments, std::move(loaded));
}

tl::expected<Loaded, Exit> logged(const Arguments& arguments, tl::expected<Loaded, Refusal> loaded) {
  if (!loaded) {
    log_plain(arguments.as_typed(loaded.error().text));
    return tl::unexpected<Exit>(loaded.error().exit);
  }
  if (!arguments.quiet) log_warnings(loaded->scenario, loaded->source->inputs().basis.get(), loaded->texts);
  if (!arguments.quiet) log_plain(note_on_moved_settings(*loaded->source));
  return std::move(*loaded);
}

}  // namespace nines::scenarios
