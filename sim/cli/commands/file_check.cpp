#include "sim/cli/commands/file_check.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/export/run_reading.hpp"
#include "analysis/export/sweep_reading.hpp"
#include "analysis/report/alarms.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/profile_bases.hpp"
#include "scenarios/reader/import/bpmn/bpmn.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/logs/incident_log.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/csv.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/cli/batch/batch_journal.hpp"
#include "sim/cli/commands/requirements.hpp"
#include "sim/cli/moved_settings.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/result_file.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/commands/sweep/journal.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/design_scope.hpp"
#include "sim/run/figures/machine_notes.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

// Scripts read the column `kind`, so the released words for each kind of file must stay as they are.
CheckedFile file_of_kind(std::string kind, std::string_view command, const std::string& operand, std::string_view rest = {}) {
  return {.kind = std::move(kind), .command = fmt::format("nines {} {}{}", command, quoted(operand), rest)};
}

// Errors without a place get the program's name instead.
std::string rendered_for_validate(Errors errors, std::string_view text, std::string_view severity = "error") {
  for (Error& error : errors)
    if (error.place.file.empty()) error.place.file = "nines";
  return render(errors, text, severity);
}

template <class T>
CheckedFile with_outcome(CheckedFile file, const Result<T>& read, std::string_view text, Exit exit = Exit::scenario_invalid) {
  if (!read) file.refusal = Refusal{exit, rendered_for_validate(read.error(), text)};
  return file;
}

// "27 points" or "27 points, of which 'where' leaves 18". In a sweep of up to 1,000 points, every point is checked; the error lists invalid ones.
tl::expected<std::string, std::string> valid_points(const Space& space, const std::vector<SourceFile>& texts) {
  constexpr std::uint64_t most_tried = 1000, most_said = 3;
  std::string points = std::to_string(space.points()) + (space.points() == 1 ? " design" : " designs");
  if (space.points() > most_tried) return points;
  std::uint64_t left = 0, wrong = 0;
  std::string what;
  for (std::uint64_t point = 0; point < space.points(); ++point) {
    const auto scenario = space.scenario(point);
    if (!scenario && ++wrong <= most_said) what += render(scenario.error(), texts);
    if (scenario && *scenario) ++left;
  }
  if (wrong > most_said) what += "nines: error: and " + std::to_string(wrong - most_said) + " more designs are invalid\n";
  if (wrong > 0) return tl::unexpected<std::string>(what);
  return left == space.points() ? points : points + ", of which 'where' keeps " + std::to_string(left);
}

CheckedFile checked_sweep(const std::string& operand, const std::vector<Setting>& settings) {
  CheckedFile file = file_of_kind("a sweep", "sweep", operand);
  auto sweep = load_sweep(operand, embedded_catalogs(), settings);
  if (!sweep) {
    file.refusal = std::move(sweep.error());
    return file;
  }
  const auto space = Space::of(std::move(sweep->source), *sweep->catalogs);
  auto points = space ? valid_points(*space, sweep->texts) : tl::unexpected(render(space.error(), sweep->texts));
  if (!points) file.refusal = Refusal{Exit::scenario_invalid, std::move(points.error())};
  file.size = points.value_or("");
  file.warnings = render(sweep->scenario.warnings, sweep->texts, "warning");
  file.scenario = std::move(sweep->scenario);
  return file;
}

// A scenario, an incident, or a file of a deployment.
CheckedFile checked_scenario(CheckedFile file, const std::string& operand, const std::string& text, const std::vector<Setting>& settings,
                             std::span<const std::string> others = {}) {
  const bool can_be_repeated = can_be_read_again(operand);
  auto loaded = load(operand, embedded_catalogs(), settings, Wanted::scenario_or_incident, can_be_repeated ? "" : text, {}, others);
  if (!loaded) {
    file.refusal = std::move(loaded.error());
    return file;
  }
  if (loaded->scenario.sweep && can_be_repeated && kind_of(text) == FileKind::scenario) {
    file = checked_sweep(operand, settings);
    file.kind = "a scenario with a sweep";
    return file;
  }
  file.warnings = render(loaded->scenario.warnings, loaded->texts, "warning") + note_on_moved_settings(*loaded->source);
  file.scenario = std::move(loaded->scenario);
  return file;
}

// A file that describes only nodes is no scenario. It is checked together with the defaults of the chart.
bool describes_only_nodes(const SourceFile& source) {
  const auto deployment = read_deployment({{"", "orchestration: {enabled: true}"}, source}, {}, embedded_catalogs());
  return deployment && !deployment->brokers.is_given && deployment->regions_place.file == source.name;
}

CheckedFile checked_deployment(Form form, const std::string& operand, const SourceFile& source, const std::vector<Setting>& settings) {
  CheckedFile file = checked_scenario(file_of_kind(std::string(name_of(form)), "run", operand), operand, source.text, settings);
  if (!file.refusal || form == Form::helm_values || !describes_only_nodes({source.name, as_utf8(source.text)})) return file;
  return file_of_kind(file.kind + " with nodes only", "import VALUES", operand);
}

CheckedFile checked_hdf5(const std::string& operand) {
  using Kind = analysis::StoredInputs::Kind;
  if (analysis::is_file_of_batch(operand)) return {.kind = "the result of a batch, for xarray and Python"};
  const auto stored = analysis::read_stored_inputs(operand);
  if (!stored) return with_outcome({.kind = "an HDF5 file"}, stored, {}, Exit::input_or_output);
  if (stored->kind == Kind::incident) return file_of_kind("the result of an incident", "report", operand);
  if (stored->kind == Kind::run)
    return with_outcome(file_of_kind("the result of a run", "report", operand), analysis::read_run(operand), {}, Exit::input_or_output);
  return with_outcome(file_of_kind("the result of a sweep or an advice", "report", operand), analysis::stream_sweep(operand), {}, Exit::input_or_output);
}

// The operand is the folder of a journal, or one of its files.
CheckedFile checked_journal(const std::filesystem::path& path) {
  std::error_code ignored;
  const std::string folder = (std::filesystem::is_directory(path, ignored) ? path : path.parent_path()).string();
  CheckedFile file = file_of_kind("the journal of a sweep", "merge", folder);
  auto journal = Journal::identity_of(folder).and_then([&](const std::string& identity) { return Journal::read({folder}, identity, is_same_sweep); });
  if (!journal) return with_outcome(std::move(file), journal, {}, Exit::input_or_output);
  if (is_identity_of_batch(journal->identities().front())) file.kind = "the journal of a batch";
  const auto is_work = [](const Journal::Entry& entry) { return entry.unit.points > 0; };
  file.size = analysis::counted(static_cast<std::uint64_t>(std::ranges::count_if(journal->entries(), is_work)), "finished units");
  for (const std::string& damage : journal->damage()) file.warnings += rendered_for_validate({{Place{}, damage}}, {}, "warning");
  return file;
}

// Nothing if the text is not an answer that nines wrote as JSON.
std::optional<CheckedFile> checked_answer(const std::string& operand, const std::string& text) {
  if (!text.starts_with('{') || text.find("\"tool\"") == std::string::npos) return std::nullopt;
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (json.is_discarded() && text.find(R"("tool": "nines")") != std::string::npos)
    return CheckedFile{.kind = "an answer in JSON",
                       .refusal = Refusal{Exit::input_or_output, rendered_for_validate({{Place{operand, 0, 0}, "the result is truncated or damaged"}}, {})}};
  if (!json.is_object() || !json.contains("tool") || json["tool"] != "nines") return std::nullopt;
  if (json.contains("availability") && json.contains("price")) return file_of_kind("the answer of a comparison", "report", operand);
  if (!json.contains("fingerprint") || !json.contains("metrics")) return CheckedFile{.kind = "an answer for other programs; no command reads it"};
  const CheckedFile file = file_of_kind("the answer of a run", "report", operand);
  return can_be_read_again(operand) ? with_outcome(file, read_result(operand, embedded_catalogs()), {}, Exit::input_or_output) : file;
}

// The YAML files in the folder of this one, in the order of their names.
std::vector<SourceFile> yaml_files_beside(const std::string& name) {
  const std::filesystem::path folder = std::filesystem::path(name).parent_path();
  std::vector<SourceFile> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder.empty() ? "." : folder, error), end; !error && entry != end; entry.increment(error)) {
    const std::filesystem::path path = folder / entry->path().filename();
    std::error_code ignored;
    if ((path.extension() != ".yaml" && path.extension() != ".yml") || !entry->is_regular_file(ignored)) continue;
    if (auto text = read_text(path.string(), Limits{}.bytes)) files.push_back({path.string(), std::move(*text)});
  }
  std::ranges::sort(files, {}, &SourceFile::name);
  return files;
}

// Nothing if the file is not a catalogue that a scenario can name. No scenario lists the bases of a profile here,
// so one that is not built in is looked for in the same folder.
std::optional<CheckedFile> checked_catalog_file(const SourceFile& source) {
  const auto root = parse_yaml(source.text, source.name);
  const Node* kind = root ? root->find("kind") : nullptr;
  if (kind == nullptr) return std::nullopt;
  const std::string_view key = catalog_key_for(kind->text);
  if (key.empty()) return std::nullopt;
  const Node* extends = root->find("extends");
  const bool has_own_base = extends != nullptr && embedded_catalogs().profile(extends->text) == nullptr;
  const std::vector<SourceFile> others = has_own_base ? yaml_files_beside(source.name) : std::vector<SourceFile>();
  const ProfileBases bases{others, &embedded_catalogs()};
  std::string paths = source.name;
  for (const std::string& base : files_of_bases(*root, bases)) paths += ", " + base;
  if (paths != source.name) paths = '[' + paths + ']';
  const CheckedFile file{.kind = "a catalogue of kind " + kind->text, .command = "nines run SCENARIO --set " + quoted(fmt::format("catalogs.{}={}", key, paths))};
  return with_outcome(file, read_catalog_file(source, bases), source.text);
}

CheckedFile checked_log(const std::string& operand, const SourceFile& source) {
  const auto log = read_log(source.text, source.name, {}, SettingStyle::option);
  const std::string text = log_text(source.text);
  if (!log) return with_outcome(file_of_kind("a log of incidents", "fit", operand, " --elements N --window TIME"), log, text);
  CheckedFile file = file_of_kind(name_of(log->form), "fit", operand, log->coverage.window ? "" : " --elements N --window TIME");
  file.size = analysis::counted(log->records.size(), "records");
  file.warnings = rendered_for_validate(log->warnings, text, "warning");
  return file;
}

CheckedFile checked_arrivals(const SourceFile& source) {
  Incident incident;
  const CheckedFile file{.kind = "the arrival times of an incident",
                         .command = "nines incident SCENARIO --set " + quoted("incidents.NAME.load.trace=" + source.name)};
  return with_outcome(file, read_arrivals(source.text, source.name, incident), log_text(source.text));
}

CheckedFile checked_requirements(const std::string& operand, const SourceFile& source) {
  const auto read = with_requirements({}, source.text, source.name);
  CheckedFile file = with_outcome(file_of_kind("a file of requirements", "advise", operand), read, source.text);
  if (read) file.warnings = rendered_for_validate(read->warnings, source.text, "warning");
  return file;
}

CheckedFile checked_text(const std::string& operand, const SourceFile& source, const std::vector<Setting>& settings) {
  const Catalogs& catalogs = embedded_catalogs();
  const std::string text = as_utf8(source.text);
  if (auto answer = checked_answer(operand, text)) return std::move(*answer);
  if (const std::size_t first = text.find_first_not_of(" \t\r\n"); first != std::string::npos && text[first] == '<')
    return with_outcome(file_of_kind("a BPMN process", "advise --bpmn", operand, " --region NAME"), count_process({{source.name, source.text}}), {});
  const Form form = form_of(source, catalogs);
  if (describes_deployment(form) && is_deployment_file(source, catalogs)) return checked_deployment(form, operand, source, settings);
  if (is_requirements(source.text)) return checked_requirements(operand, source);
  if (auto catalog = checked_catalog_file(source)) return std::move(*catalog);
  if (form != Form::nines) {
    if (is_log(source.text)) return checked_log(operand, source);
    const std::vector<std::string> columns = sheet_columns(source.text, {"at"});
    if (std::find(columns.begin(), columns.end(), "at") != columns.end()) return checked_arrivals(source);
    if (std::filesystem::path(operand).extension() == ".csv") return checked_log(operand, source);  // Its reader says which columns it lacks.
  }
  const FileKind kind = kind_of(source.text);
  if (kind == FileKind::sweep && can_be_read_again(operand)) return checked_sweep(operand, settings);
  const CheckedFile file = kind == FileKind::incident ? file_of_kind("an incident", "incident", operand) : file_of_kind("a scenario", "run", operand);
  CheckedFile checked = checked_scenario(file, operand, source.text, settings);
  if (checked.refusal && form != Form::nines)
    return {.kind = "no kind of file that nines knows; it was read as a scenario", .refusal = checked.refusal};
  return checked;
}

}  // namespace

CheckedFile check_file(const std::string& operand, const std::vector<Setting>& settings) {
  std::error_code ignored;
  const bool exists = std::filesystem::exists(operand, ignored);
  const std::filesystem::path path = operand.substr(0, operand.find_last_not_of('/') + 1);
  if (exists && path.extension() == ".journal") return checked_journal(path);
  if (exists && can_be_read_again(operand) && analysis::is_hdf5(operand)) return checked_hdf5(operand);
  if (exists || operand == "-") {
    auto text = read_text(operand, csv_most_bytes);
    if (!text) return with_outcome({}, text, {}, Exit::input_or_output);
    return checked_text(operand, {operand == "-" ? "<stdin>" : operand, std::move(*text)}, settings);
  }
  const auto built_in = read_inputs(operand);
  return built_in ? checked_text(operand, built_in->scenario, settings) : with_outcome({}, built_in, {}, Exit::input_or_output);
}

CheckedFile check_files(const ClusterFiles& files, const std::vector<Setting>& settings) {
  if (files.others().empty()) return check_file(files.first(), settings);
  CheckedFile file = file_of_kind(fmt::format("{} files of Kubernetes resources", files.paths.size()), "run", files.first());
  for (const std::string& path : files.others()) file.command += ' ' + quoted(path);
  return checked_scenario(std::move(file), files.first(), {}, settings, files.others());
}

CheckedDesign check_design(const Scenario& scenario) {
  std::vector<Expectation> lines;
  std::copy_if(scenario.expect.begin(), scenario.expect.end(), std::back_inserter(lines), is_calculated);
  Scenario without_trace = scenario;
  without_trace.trace.reset();
  const Evaluation evaluation = Evaluator().evaluate(std::move(without_trace));
  std::vector<analysis::Alarm> alarms = alarms_of_design(scenario, evaluation.world());
  const auto said = [&](double per_s, std::size_t c) { return analysis::carried_said(per_s, command_bytes_of(scenario.clusters[c])); };
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    if (const double load = demand_of(scenario.clusters[c]); load > 0 && evaluation.capacity(c) < load &&
                                                             !has_unknown_capacity(scenario, scenario.clusters[c]) &&
                                                             !analysis::has_conditional_capacity(alarms, scenario.clusters[c].name))
      alarms.push_back({analysis::Alarm::Kind::too_small, scenario.clusters[c].name,
                        fmt::format("The cluster is too small, and sustains only {} of the required {}.", said(evaluation.capacity(c), c), said(load, c))});
  std::vector<analysis::Expectation> judged = evaluation.check(lines);
  std::erase_if(judged, [](const analysis::Expectation& line) { return line.verdict == analysis::Verdict::undecided; });
  analysis::DesignVerdict verdict = analysis::verdict_of(judged, alarms);
  verdict.requirements = scenario.expect.size();
  verdict.scope.left_out = known_scope(scenario).left_out;
  weigh_unread(verdict);

  CheckedDesign design{std::string(analysis::key_of(verdict.kind)), {}, {}, verdict.kind};
  for (const analysis::Expectation& line : verdict.missed) design.flaws.push_back(analysis::miss_said(line));
  for (const analysis::Alarm& alarm : alarms)
    if (std::none_of(scenario.warnings.begin(), scenario.warnings.end(), [&](const Error& warning) { return warning.what + '.' == alarm.text; }))
      design.flaws.push_back(alarm.text);
  const std::size_t open = scenario.expect.size() - judged.size();
  const std::vector<Wording> left_out = left_out_said(verdict.scope.left_out);
  if (verdict.depends_on_unread()) {
    design.words = "is undecided, because a setting was not read";
    design.flaws.insert(design.flaws.begin(), left_out.begin(), left_out.end());
  } else if (!verdict.is_met()) {
    using enum analysis::DesignVerdict::Kind;
    design.words = verdict.kind == missed ? "misses a requirement" : verdict.kind == unsupported ? "is not supported" : "cannot work";
  } else if (open > 0) {
    design.key = "met_so_far";
    if (!judged.empty())
      design.words = fmt::format("meets {} of {} requirements (use nines run to check the rest)", judged.size(), scenario.expect.size());
  } else if (!judged.empty()) {
    design.words = left_out.empty() ? "meets every requirement" : "meets every requirement in the part that is checked";
    design.flaws.insert(design.flaws.begin(), left_out.begin(), left_out.end());
  }
  return design;
}

}  // namespace nines::scenarios
