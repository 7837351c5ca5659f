#include "sim/cli/commands/report_inputs.hpp"

#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/export/sweep_reading.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/incident_choice.hpp"
#include "sim/cli/commands/report_sweep.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/moved_settings.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/result_file.hpp"
#include "sim/cli/view.hpp"

namespace nines::scenarios {
namespace {

using StoredKind = analysis::StoredInputs::Kind;

constexpr std::size_t most_json_bytes = std::size_t{64} << 20;

std::string answered_again(const std::string& file, const analysis::Provenance& from) {
  if (is_of_this_version(from)) return {};
  return fmt::format("{} was written by {}. Its scenario was evaluated again, so all figures come from nines {} (build {}).", file,
                     version_said(from), program_version(), program_sources());
}

MaybeReported of_scenario_file(const Arguments& arguments) {
  const std::string& operand = arguments.operands.front();
  if (kind_of_operand(operand) == FileKind::sweep)
    return page_refused(
        fmt::format("{} is a sweep. Write its result with '{} -o result.h5', then use 'nines report result.h5'", operand, command_line("sweep", operand)),
        Exit::usage);
  const auto loaded = load(operand, embedded_catalogs(), arguments.settings, wanted_by(arguments));
  if (!loaded) return page_refused(loaded.error());
  if (!arguments.quiet) log_plain(note_on_moved_settings(*loaded->source));
  return evaluated({*loaded->source, operand, arguments.settings}, arguments);
}

MaybeReported of_run_file(const Arguments& again) {
  const std::string& file = again.operands.front();
  auto run = analysis::read_run(file);
  if (!run) return page_refused(run.error());
  analysis::Report stored = stored_answer(run->provenance, std::move(run->metrics), run->alarms);
  stored.self_checks = std::move(run->self_checks);
  const auto loaded = load_stored(again, again.recorded_operand);
  if (!loaded) return only_stored(std::move(stored), file);
  PageSubject subject = stored_subject(*loaded, file, again.recorded_operand, {});
  const bool is_current = is_of_this_version(run->provenance);
  if (is_current) subject.stored = std::move(stored);
  MaybeReported found = evaluated(std::move(subject), again);
  if (!found) return found;
  if (is_current) found->findings->commands.front() = command_line("run", file);
  found->findings->version_note = answered_again(file, run->provenance);
  return found;
}

MaybeReported of_incident_file(const Arguments& again, const analysis::Provenance& from) {
  const std::string& file = again.operands.front();
  auto loaded = load_stored(again, again.recorded_operand);
  if (!loaded) return page_refused(loaded.error());
  auto incident = chosen_incident(loaded->scenario, loaded->source->catalogs(), again.incident);
  if (!incident) return tl::unexpected(Exit::input_or_output);
  if (!incident->arrivals.empty())
    if (const auto read = load_arrivals(again, *loaded, *incident); !read) return page_refused(read.error());
  PageSubject subject = stored_subject(*loaded, file, file, {});
  subject.incident = {loaded->scenario, std::move(*incident)};
  MaybeReported found = evaluated(std::move(subject), again);
  if (!found) return found;
  std::vector<std::string>& commands = found->findings->commands;
  commands.erase(commands.begin());  // nines run repeats only runs, and nines explain has the same figures.
  found->findings->version_note = answered_again(file, from);
  return found;
}

tl::unexpected<Exit> not_alone(const std::string& file) {
  return page_refused(file + " contains several designs, so it needs a report of its own", Exit::usage);
}
tl::unexpected<Exit> not_changed(const std::string& file) {
  return page_refused("--set and its short forms apply to scenarios, but " + file + " is a result", Exit::usage);
}

// A result of nines run or nines compare, which does not contain its scenario; or a scenario that is written in JSON.
MaybeReported of_json_file(const Arguments& arguments) {
  const std::string& file = arguments.operands.front();
  const auto text = read_text(file, most_json_bytes);
  if (!text) return page_refused(text.error());
  auto designs = text->find("\"tool\"") == std::string::npos ? std::nullopt : compared_designs(*text);
  auto result = designs ? std::optional<ResultFile>() : read_result(file, embedded_catalogs());
  if (!result) return page_refused(result.error());
  if (!designs && !*result) {
    if (text->find(R"("tool": "nines")") == std::string::npos) return of_scenario_file(arguments);
    return page_refused(file + " is not a result of nines run or nines compare", Exit::input_or_output);
  }
  if (!arguments.settings.empty()) return not_changed(file);
  if (designs) return Reported{.designs = std::move(designs)};
  return only_stored(stored_answer((*result)->provenance, (*result)->side.metrics, (*result)->side.alarms), file);
}

}  // namespace

MaybeReported reported(const std::string& operand, const Arguments& typed) {
  Arguments arguments = typed;
  arguments.operands = {operand};
  const bool is_alone = typed.operands.size() == 1;
  const auto format = format_of_extension(operand);
  if (format == Format::json) {
    MaybeReported found = of_json_file(arguments);
    if (found && found->designs && !is_alone) return not_alone(operand);
    return found;
  }
  if (format && format != Format::hdf5 && !names_deployment_file(operand))
    return page_refused(operand + " is not a result that can be read back. Use -o with a name that ends in .h5", Exit::input_or_output);
  if (!analysis::is_hdf5(operand)) return of_scenario_file(arguments);
  if (!typed.settings.empty()) return not_changed(operand);
  const auto stored = analysis::read_stored_inputs(operand);
  if (!stored) return page_refused(stored.error());
  const auto again = with_stored_scenario(arguments, *stored);
  if (!again) return page_refused(again.error());
  if (stored->kind == StoredKind::run) return of_run_file(*again);
  if (stored->kind == StoredKind::incident) return of_incident_file(*again, stored->provenance);
  if (!is_alone) return not_alone(operand);
  const auto stream = analysis::stream_sweep(operand);
  if (!stream) return page_refused(stream.error());
  return reported_sweep(*again, *stream, operand);
}

}  // namespace nines::scenarios
