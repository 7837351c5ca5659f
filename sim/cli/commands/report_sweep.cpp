#include "sim/cli/commands/report_sweep.hpp"

#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "sim/cli/commands/advise_inputs.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/rows.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* advised_file = "advised.yaml";  // The commands on the page of an advice write its design into this file.

// The scenario that a sweep varies, as an operand. A sweep in a file of its own names the scenario relative to itself.
std::string varied_scenario(const std::string& sweep_text, const std::string& sweep) {
  if (kind_of(sweep_text) != FileKind::sweep) return sweep;
  const auto file = read_sweep_file(sweep_text, sweep);
  if (!file) return sweep;
  const std::filesystem::path path = std::filesystem::path(sweep).parent_path() / file->beside.scenario.text;
  std::error_code ignored;
  return std::filesystem::exists(path, ignored) ? path.string() : file->beside.scenario.text;
}

// The answer of one point as the result has it.
analysis::Report stored_point(const analysis::SweepStream& stream, const DesignRow& design, const std::string& name) {
  analysis::Provenance from = stream.provenance;
  from.scenario = name;
  from.question.clear();
  if (from.replications > 0) from.years *= static_cast<double>(design.replications) / static_cast<double>(from.replications);
  analysis::Metrics metrics;  // The row on the page may lack other clusters.
  stream.each([&](std::uint64_t point, analysis::SweepRow&& row) {
    if (point == design.point) metrics = std::move(row.metrics);
  });
  return stored_answer(std::move(from), std::move(metrics), design.alarms);
}

// The design of a sweep that has these settings and this answer. The first command of the findings repeats the whole result.
MaybeReported of_sweep_point(Arguments again, const analysis::SweepStream& stream, const std::string& file, const std::vector<Setting>& settings,
                             analysis::Report stored) {
  if (!is_of_this_version(stream.provenance) || stream.has_other_builds) {
    Reported found = only_stored(std::move(stored), file);
    if (stream.has_other_builds)
      found.findings->version_note =
          "Several versions of nines worked on " + (file.empty() ? "this sweep" : file) + ". Repeat the sweep to get all figures from one version.";
    return found;
  }
  const Arguments recorded = recorded_arguments(stream.provenance.command).value();
  // An advice from options alone reads no file. The page's assumptions still need a name for their source.
  const std::string original = recorded.operands.empty() ? stream.provenance.scenario : varied_scenario(stream.sweep_text, again.recorded_operand);
  again.settings = settings;  // They include those of the whole sweep.
  const auto loaded = load_stored(again, original);
  if (!loaded) return page_refused(loaded.error());
  PageSubject subject = stored_subject(*loaded, file, original, settings);
  std::string first = file.empty() ? "" : command_line("report", file);
  const bool is_advice = recorded.command == Command::advise;
  // The rows of an advice have few metrics. Solving its design again gives all of them, with the same values.
  const analysis::Metric* down = most_down(stored.metrics);
  if (!is_advice || down == nullptr || down->origin == analysis::Origin::simulated) subject.stored = std::move(stored);
  if (!is_advice) {
    if (subject.operand == original && is_unchanged(again.recorded_operand, stream.sweep_text)) first = stream.provenance.command;
  } else if (recorded.operands.empty() || has_same_start(stream.provenance, recorded.operands.front())) {
    subject.operand = advised_file;
    subject.settings.clear();
    first = stream.provenance.command + " --write " + advised_file;
  }
  MaybeReported found = evaluated(std::move(subject), again);
  if (!found) return found;
  std::vector<std::string>& commands = found->findings->commands;
  if (first.empty())
    commands.clear();
  else
    commands.front() = first;
  return found;
}

}  // namespace

tl::expected<StoredSpace, Exit> stored_space(const Arguments& again, const analysis::SweepStream& stream) {
  const std::string& name = again.operands.front();
  auto sweep = stored_sweep(stream.provenance, stream.sweep_text, again);
  if (!sweep) return page_refused(sweep.error());
  if (sweep->scenario.trace && !sweep->source.trace)
    return page_refused(name + " replays recorded faults that are not stored in the file. Repeat the sweep with this version of nines", Exit::input_or_output);
  auto space = Space::of(sweep->source, *sweep->catalogs);
  if (!space || space->points() != stream.points)
    return page_refused(name + " does not match the sweep that it describes. Repeat the sweep with this version of nines", Exit::input_or_output);
  const bool is_advice = recorded_arguments(stream.provenance.command).value().command == Command::advise;
  return StoredSpace{std::move(*sweep), std::move(*space), is_advice ? std::optional(stored_advice(stream.provenance)) : std::nullopt};
}

MaybeReported reported_sweep(const Arguments& again, const analysis::SweepStream& stream, const std::string& file) {
  const std::string& name = again.operands.front();
  const auto stored = stored_space(again, stream);
  if (!stored) return tl::unexpected(stored.error());
  const auto& [sweep, space, advice] = *stored;
  Designs designs = sweep_designs(space, stream, advice);
  if (advice) designs.paper = advice->paper;
  if (designs.counts.all == 0) return page_refused(name + " has no designs", Exit::input_or_output);
  designs.question = advice ? stream.provenance.question : sweep.metadata.question;
  if (!designs.detailed) return Reported{.designs = std::move(designs)};
  const DesignRow& design = designs.all[*designs.detailed];
  MaybeReported found = of_sweep_point(again, stream, file, space.settings(design.point), stored_point(stream, design, sweep.scenario.metadata.name));
  if (found) found->designs = std::move(designs);
  return found;
}

}  // namespace nines::scenarios
