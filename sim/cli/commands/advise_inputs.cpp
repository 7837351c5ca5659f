#include "sim/cli/commands/advise_inputs.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "analysis/export/run_reading.hpp"
#include "analysis/export/sweep_reading.hpp"
#include "scenarios/reader/text/comments.hpp"
#include "scenarios/reader/text/csv.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/node.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/render.hpp"
#include "sim/cli/commands/advise_process.hpp"
#include "sim/cli/commands/requirements.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/cli/recall.hpp"
#include "sim/commands/advise/advice_answer.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/report/paper.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* start_attachment = "scenario to improve";
constexpr std::string_view process_attachment = "process ";  // The name of its file follows.
constexpr const char* choice_attachment = "number of the advised point";
constexpr const char* answer_attachment = "answer of the advice";

tl::expected<AdviceInputs, Exit> with_start(AdviceInputs inputs, Source source) {
  for (const char* name : {"cloud", "region", "regions", "profile", "platform", "coverage", "clients", "rpo", "rto", "data-in", "tasks", "bpmn",
                           "payload", "duration", "running", "sites", "round-trips", "machines", "disk-price"}) {
    if (!inputs.arguments.has_typed(name)) continue;
    log_error(fmt::format("the scenario already defines what --{} would set. Change the scenario instead, or give only requirements", name));
    return tl::unexpected(Exit::usage);
  }
  inputs.start = std::move(source);
  return inputs;
}

// The operand is a file of requirements or a scenario to improve.
tl::expected<AdviceInputs, Exit> from_operand(const Arguments& typed) {
  if (analysis::is_hdf5(typed.operands.front())) {
    log_error(typed.operands.front() + " is a result file. Give a scenario or requirements, or continue an earlier search with --from");
    return tl::unexpected(Exit::scenario_invalid);
  }
  auto texts = read_inputs(typed.operands.front());
  if (!texts) {
    log_errors(texts.error());
    return tl::unexpected(Exit::input_or_output);
  }
  const SourceFile& file = texts->scenario;
  if (!is_requirements(file.text)) {
    auto loaded = load(typed.operands.front(), embedded_catalogs(), {}, Wanted::scenario, file.text);
    if (loaded && !typed.quiet) log_warnings(loaded->scenario, loaded->source->inputs().basis.get(), loaded->texts);
    if (loaded) return with_start({.arguments = typed}, std::move(*loaded->source));
    log_plain(loaded.error().text);
    return tl::unexpected(loaded.error().exit);
  }
  auto read = with_requirements(typed, file.text, file.name);
  if (read && !typed.quiet) log_plain(render(read->warnings, std::string_view(file.text), "warning"));
  if (read) return AdviceInputs{.arguments = std::move(*read)};
  log_plain(render(read.error(), std::string_view(file.text)));
  return tl::unexpected(Exit::scenario_invalid);
}

// Whether a design space was made from requirements alone. Only then does it vary the regions.
bool varies_regions(const std::string& space) {
  const auto root = parse_yaml(space, "");
  const Node* node = root ? &*root : nullptr;
  for (const char* key : {"sweep", "axes", "layout", "zip", "topology.regions"}) node = node == nullptr ? nullptr : node->find(key);
  return node != nullptr;
}

tl::expected<AdviceInputs, Exit> from_designs(const Arguments& typed) {
  auto reading = analysis::read_sweep(typed.from);
  auto recalled = reading ? recalled_advice(typed, reading->provenance) : Result<Arguments>(fail(std::move(reading.error())));
  if (!recalled) {
    log_errors(recalled.error());
    return tl::unexpected(Exit::input_or_output);
  }
  const analysis::Provenance& from = reading->provenance;
  AdviceInputs inputs{.arguments = std::move(*recalled)};
  if (is_of_this_version(from))
    inputs.options = {.points = std::move(reading->points), .text = from.scenario_text};
  else
    log_warning(typed.from + " was written by another version of nines. Its requirements are used, and all designs are evaluated again");
  for (const auto& [name, text] : from.attachments)
    if (name.starts_with(process_attachment)) inputs.processes.push_back({name.substr(process_attachment.size()), text});
  // The recorded command has all requirements, also those of a file.
  if (inputs.arguments.operands.empty() || varies_regions(from.scenario_text)) return inputs;
  // Without attachments, the first design of the space stands for the scenario: it differs only in what the search changes.
  Inputs texts{.scenario = {typed.from, from.scenario_text}, .folder = std::filesystem::path(inputs.arguments.operands.front()).parent_path().string()};
  for (const auto& [name, text] : from.attachments) {
    if (name == start_attachment)
      texts.scenario.text = text;
    else if (is_catalog_path(name))
      texts.catalogs.push_back({name, text});
    else if (name != choice_attachment && name != answer_attachment && name != basis_attachment)
      texts.trace = SourceFile{name, text};
  }
  texts.basis = attached_basis(from.attachments).value_or(nullptr);
  auto source = Source::of(std::move(texts));
  if (source) return with_start(std::move(inputs), std::move(*source));
  log_plain(render(source.error().errors, source.error().texts));
  return tl::unexpected(Exit::input_or_output);
}

// The path of `file` as seen from the folder of `new_file`.
std::string path_from(const std::string& new_file, const std::filesystem::path& file) {
  std::error_code ignored;
  const std::filesystem::path whole = std::filesystem::absolute(file, ignored), folder = std::filesystem::absolute(new_file, ignored).parent_path();
  const std::filesystem::path between = std::filesystem::relative(whole.parent_path(), folder, ignored);
  return (between.empty() ? whole : (between / whole.filename()).lexically_normal()).string();
}

// A result stores its files without their comments.
bool is_same_text(const std::string& one, const std::string& other) { return without_comments(one) == without_comments(other); }

bool file_holds(const std::filesystem::path& file, const std::string& text) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(file, ignored) && is_same_text(read_text(file.string(), csv_most_bytes).value_or(""), text);
}

// A name next to `new_file` that is free, or whose file has this text already.
std::string name_for_copy(const std::string& new_file, const std::string& text, const std::string& what, const char* extension) {
  const std::string stem = std::filesystem::path(new_file).replace_extension().string();
  std::error_code ignored;
  std::string name = fmt::format("{}-{}.{}", stem, what, extension);
  for (int next = 2; std::filesystem::exists(name, ignored) && !file_holds(name, text); ++next)
    name = fmt::format("{}-{}-{}.{}", stem, what, next, extension);
  return name;
}

Node quoted_node(const std::string& text) { return {.kind = Node::Kind::scalar, .quoted = true, .place = {}, .text = text, .entries = {}}; }

void relocate_catalogs(const Source& start, const std::string& new_file, Relocation& out) {
  const Inputs& inputs = start.inputs();
  out.catalogs = inputs.catalogs;
  Node further{.kind = Node::Kind::list, .place = {}, .entries = {}};
  for (const CatalogPath& named : catalog_paths(inputs.scenario, start.settings())) {
    const auto is_it = [&](const SourceFile& file) { return file.name == named.path; };
    const std::string& text = std::find_if(inputs.catalogs.begin(), inputs.catalogs.end(), is_it)->text;
    std::string file = catalog_location(named, inputs);
    const bool is_unchanged = file_holds(file, text);
    if (!is_unchanged) {
      file = name_for_copy(new_file, text, named.key == "files" ? fmt::format("catalog{}", further.items.size() + 1) : named.key, "yaml");
      out.catalog_copies.push_back({file, text});
    }
    const std::string path = is_unchanged && std::filesystem::path(named.path).is_absolute() ? named.path : path_from(new_file, file);
    if (path != named.path) out.catalogs.push_back({path, text});
    if (named.key == "files")
      further.items.push_back(quoted_node(path));
    else if (path != named.path)
      out.settings.push_back({"catalogs." + named.key, quoted_node(path).written()});
  }
  if (!further.items.empty() && out.catalogs.size() > inputs.catalogs.size()) out.settings.push_back({"catalogs.files", further.written()});
}

}  // namespace

tl::expected<AdviceInputs, Exit> advice_inputs(const Arguments& typed) {
  auto inputs = !typed.from.empty() ? from_designs(typed) : typed.operands.empty() ? AdviceInputs{.arguments = typed} : from_operand(typed);
  if (!inputs) return inputs;
  if (const auto counted = count_bpmn(inputs->arguments.needs.business, inputs->processes); !counted) return tl::unexpected(counted.error());
  return inputs;
}

Relocation relocation(const AdviceInputs& inputs, const std::string& new_file) {
  Relocation out;
  if (!inputs.start) return out;
  const Scenario& scenario = inputs.start->scenario();
  const std::filesystem::path folder = inputs.start->inputs().folder;
  const auto moved = [&](const std::string& file) { return std::filesystem::path(file).is_absolute() ? file : path_from(new_file, folder / file); };
  const auto set = [&](const std::string& path, const std::string& before, const std::string& now) {
    if (now != before) out.settings.push_back({path, quoted_node(now).written()});
  };
  relocate_catalogs(*inputs.start, new_file, out);
  for (const Incident& incident : scenario.incidents)
    if (!incident.arrivals.empty()) set(fmt::format("incidents.{}.load.trace", incident.name), incident.arrivals, moved(incident.arrivals));
  if (!scenario.trace) return out;
  const std::string& text = inputs.start->inputs().trace->text;
  if (!file_holds(folder / scenario.trace->file, text)) out.copy = SourceFile{name_for_copy(new_file, text, "trace", "csv"), text};
  out.trace = out.copy ? path_from(new_file, out.copy->name) : moved(scenario.trace->file);
  set("faults.trace.file", scenario.trace->file, out.trace);
  return out;
}

bool write_with_trace(const std::string& file, const std::string& text, const Relocation& relocated) {
  auto written = relocated.copy ? write_output(relocated.copy->name, relocated.copy->text) : Result<void>();
  for (const SourceFile& copy : relocated.catalog_copies)
    if (written) written = write_output(copy.name, copy.text);
  if (written) written = write_editable(file, text);
  if (!written) log_errors(written.error());
  return written.has_value();
}

std::vector<analysis::Provenance::Attachment> attachments_of(const AdviceInputs& inputs, const Relocation& relocated, const Advice& advice) {
  std::vector<analysis::Provenance::Attachment> all;
  if (advice.choice) all.push_back({choice_attachment, std::to_string(advice.choice->index)});
  StoredAdvice stored{.answer = book_of(advice).answer, .cluster = cluster_of(advice.needs), .peak_per_s = advice.needs.least_capacity()};
  if (!advice.alternatives.empty())
    stored.paper = signed_paper(advice_paper(advice, *stored.answer), inputs.arguments.paper_title, inputs.arguments.paper_author);
  all.push_back({answer_attachment, stored_text(stored)});
  for (const SourceFile& file : inputs.processes) all.push_back({std::string(process_attachment) + file.name, file.text});
  if (!inputs.start) return all;
  const Inputs& texts = inputs.start->inputs();
  if (texts.trace) all.push_back({relocated.trace, texts.trace->text});
  for (const SourceFile& file : relocated.catalogs) all.push_back({file.name, file.text});
  if (texts.basis) all.push_back({basis_attachment, stored_text(*texts.basis)});
  all.push_back({start_attachment, texts.scenario.text});
  return all;
}

std::optional<std::uint64_t> advised_design(const analysis::Provenance& from) {
  const auto stored = attached(from.attachments, choice_attachment);
  const auto point = stored ? read_whole(stored->text).value_or(-1) : -1;
  return point < 0 ? std::nullopt : std::optional(static_cast<std::uint64_t>(point));
}

StoredAdvice stored_advice(const analysis::Provenance& from) {
  const auto text = attached(from.attachments, answer_attachment);
  StoredAdvice advice = text ? read_advice(text->text) : StoredAdvice{};
  advice.point = advised_design(from);
  return advice;
}

bool has_same_start(const analysis::Provenance& from, const std::string& operand) {
  if (!can_be_read_again(operand)) return false;
  auto read = read_inputs(operand);
  const auto start = attached(from.attachments, start_attachment);
  if (!read || !start) return read && is_requirements(read->scenario.text);
  read->means_data = true;
  const auto now = with_basis(*read, {});
  const SharedBasis stored = attached_basis(from.attachments).value_or(nullptr);
  if (!now || (now->basis && (!stored || stored->text != now->basis->text))) return false;
  const auto files = read_catalog_files(catalog_paths(now->scenario, {}), *now);
  const auto is_stored = [&](const SourceFile& file) {
    return is_same_text(attached(from.attachments, file.name).value_or(SourceFile{}).text, file.text);
  };
  return is_same_text(now->scenario.text, start->text) && files && std::all_of(files->begin(), files->end(), is_stored);
}

}  // namespace nines::scenarios
