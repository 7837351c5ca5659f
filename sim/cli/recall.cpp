#include "sim/cli/recall.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/schema/standalone.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/options/option_table.hpp"

namespace nines::scenarios {
namespace {

// Splits a command line that canonical() wrote into words, as a shell would.
std::vector<std::string> words_of(const std::string& line) {
  std::vector<std::string> words;
  bool inside = false, quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (c == ' ' && !quoted) {
      inside = false;
      continue;
    }
    if (!inside) words.emplace_back();
    inside = true;
    if (c == '\'')
      quoted = !quoted;
    else if (c == '\\' && !quoted && at + 1 < line.size())
      words.back() += line[++at];
    else
      words.back() += c;
  }
  return words;
}

bool is_typed(const std::vector<Setting>& settings, const std::string& path) {
  return std::any_of(settings.begin(), settings.end(), [&](const Setting& setting) { return setting.path == path; });
}

// The stored files, without the catalogues that the user names again: those are read as they are now.
Attachments still_stored(Attachments stored, const std::vector<Setting>& typed) {
  std::erase_if(stored, [&](const auto& file) { return is_named_anew(file.name, typed); });
  return stored;
}

}  // namespace

std::optional<Arguments> recorded_arguments(const std::string& command) {
  const std::vector<std::string> words = words_of(command);
  std::vector<const char*> argv;
  for (const std::string& word : words) argv.push_back(word.c_str());
  if (words.size() < 2) return std::nullopt;
  auto recorded = read_arguments(static_cast<int>(argv.size()), argv.data());
  return recorded ? std::optional(std::move(*recorded)) : std::nullopt;
}

Result<Arguments> recalled_advice(const Arguments& typed, const analysis::Provenance& from) {
  std::vector<std::string> words = words_of(from.command);
  if (words.size() < 2 || words[1] != word(Command::advise)) return fail(Place{}, typed.from + " was not written by nines advise");
  for (std::string& one : words)  // Earlier releases recorded the second names.
    if (const Option* option = one.starts_with("--") ? option_named(one.substr(2), bit(Command::advise)) : nullptr)
      one = "--" + std::string(long_name(*option));
  // A typed option replaces the recorded one. Restrictions add up.
  Arguments given = typed;
  if (!typed.has_typed("profile")) given.needs.profile.clear();  // Its default must not replace the recorded one.
  const std::vector<std::string> now = given.canonical_words();
  for (const std::string& one : now) {
    if (one == "--only" || one == "--without") continue;
    const auto recorded = one.starts_with("--") ? std::find(words.begin(), words.end(), one) : words.end();
    if (recorded != words.end()) words.erase(recorded, std::min(words.end(), recorded + 2));
  }
  words.insert(words.end(), now.begin() + 2, now.end());
  std::vector<const char*> argv;
  argv.reserve(words.size());
  for (const std::string& one : words) argv.push_back(one.c_str());
  auto recorded = read_arguments(static_cast<int>(argv.size()), argv.data());
  if (!recorded) return fail(Place{}, typed.from + " was written by a command that this version does not recognise: " + from.command);
  Arguments out = typed;
  out.needs = std::move(recorded->needs);
  out.paper_title = std::move(recorded->paper_title);
  out.paper_author = std::move(recorded->paper_author);
  if (out.operands.empty()) out.operands = std::move(recorded->operands);
  return out;
}

bool is_of_this_version(const analysis::Provenance& from) { return from.version == program_version() && from.build == program_sources(); }

std::string version_said(const analysis::Provenance& from) {
  return from.build.empty() ? "an earlier version of nines" : "nines " + from.version + " (build " + from.build + ')';
}

Result<Arguments> with_stored_scenario(const Arguments& typed, const analysis::StoredInputs& stored) {
  const analysis::Provenance& from = stored.provenance;
  const std::string& file = typed.operands.front();
  if (stored.kind == analysis::StoredInputs::Kind::run) return recalled(typed, {.provenance = from, .metrics = {}, .clusters = {}});
  const auto recorded = recorded_arguments(from.command);
  if (!recorded) return fail(Place{}, file + " was written by a command that this version does not recognise: " + from.command);
  Arguments out = typed;
  out.scenario_text = from.scenario_text;
  out.attachments = still_stored(from.attachments, typed.settings);
  out.recorded_operand = recorded->operands.empty() ? file : recorded->operands.front();
  out.settings.insert(out.settings.begin(), recorded->settings.begin(), recorded->settings.end());
  if (kind_of(stored.sweep_text) == FileKind::sweep)
    if (const auto sweep = read_sweep_file(stored.sweep_text, file))
      out.settings.insert(out.settings.begin(), sweep->beside.settings.begin(), sweep->beside.settings.end());
  IncidentOptions& incident = out.incident;
  const bool is_the_same = incident.name.empty() && incident.fault.mode.empty();
  if (is_the_same) {
    incident.name = recorded->incident.name;
    incident.fault = recorded->incident.fault;
  }
  if (!incident.length) incident.length = recorded->incident.length;
  if (!incident.rate && !incident.clients) {
    incident.rate = recorded->incident.rate;
    incident.clients = recorded->incident.clients;
  }
  incident.without_flow_control |= recorded->incident.without_flow_control;
  return out;
}

tl::expected<LoadedSweep, Refusal> stored_sweep(const analysis::Provenance& from, const std::string& sweep_text, const Arguments& again) {
  std::vector<SourceFile> texts{{again.recorded_operand, again.scenario_text}};
  if (kind_of(sweep_text) == FileKind::sweep) texts.insert(texts.begin(), {again.recorded_operand, sweep_text});
  const Arguments recorded = recorded_arguments(from.command).value();
  auto sweep = read_sweep(std::move(texts), {}, embedded_catalogs(), recorded.settings, from.attachments, recorded.sweep.varied);
  if (!sweep || !sweep->scenario.trace) return sweep;
  if (const auto trace = attached(again.attachments, sweep->scenario.trace->file)) sweep->source.trace = {trace->text, trace->name};
  return sweep;
}

Result<Arguments> recalled(const Arguments& typed, const analysis::RunReading& run) {
  const std::string& file = typed.operands.front();
  if (run.provenance.command.find(' ') == std::string::npos) return fail(Place{}, file + " does not record which command wrote it");
  const auto recorded = recorded_arguments(run.provenance.command);
  if (!recorded || recorded->command != Command::run)
    return fail(Place{}, file + " was written by a command that this version does not recognise: " + run.provenance.command);

  Arguments out = typed;
  out.scenario_text = run.provenance.scenario_text;
  out.attachments = still_stored(run.provenance.attachments, typed.settings);
  out.recorded_operand = recorded->operands.front();
  out.settings = recorded->settings;
  const bool ended_by_itself = recorded->relative_error || recorded->only_replication || recorded->method.value_or(Method::simulate) != Method::simulate;
  if (!ended_by_itself && run.provenance.replications > 0) {
    std::erase_if(out.settings, [](const Setting& setting) { return setting.path == "simulation.replications"; });
    out.settings.push_back({"simulation.replications", std::to_string(run.provenance.replications)});
  }
  out.settings.insert(out.settings.end(), typed.settings.begin(), typed.settings.end());
  if (!typed.relative_error) out.relative_error = recorded->relative_error;
  // A typed number of replications is exact, so the recorded precision does not apply.
  if (!typed.relative_error && is_typed(typed.settings, "simulation.replications")) out.relative_error.reset();
  if (!typed.level) out.level = recorded->level;
  if (!typed.only_replication) out.only_replication = recorded->only_replication;
  if (!typed.method) out.method = recorded->method;
  return out;
}

}  // namespace nines::scenarios
