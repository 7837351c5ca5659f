#include "sim/cli/commands/report_page.hpp"

#include <algorithm>
#include <utility>

#include "analysis/report/page.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/report_sweep.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/report/page_data.hpp"
#include "sim/commands/report/paper.hpp"

namespace nines::scenarios {
namespace {

// The arguments that nines report would have. A time limit or a method of the finished command must not change the page.
Arguments page_arguments(const Arguments& finished) {
  Arguments arguments;
  arguments.command = Command::report;
  arguments.operands = {"the result"};
  arguments.jobs = finished.jobs;
  arguments.quiet = finished.quiet;
  arguments.level = finished.level;
  return arguments;
}

// The HDF5 file that the command writes too. Empty if there is none.
std::string result_file_of(const Arguments& arguments) {
  for (const AnswerFile& file : answer_files(arguments))
    if (file.format == Format::hdf5) return file.path;
  return {};
}

tl::unexpected<Errors> without_page() { return fail(Place{}, "the .html file was not written"); }

Result<std::string> page_of_one(MaybeReported found) {
  if (!found) return without_page();
  std::optional<Designs> designs = std::move(found->designs);
  std::vector<Reported> subjects;
  subjects.push_back(std::move(*found));
  return report_page(std::move(subjects), std::move(designs));
}

// The command that repeats a run. A run that a time limit ended is repeated with the replications that it had.
std::string repeated_run(Arguments arguments, const analysis::Provenance& from) {
  if (arguments.max_time && from.replications > 0 && !arguments.only_replication) {
    arguments.max_time.reset();
    arguments.relative_error.reset();
    arguments.settings.push_back({"simulation.replications", std::to_string(from.replications)});
  }
  return arguments.canonical();
}

MaybeReported of_contender(const Contender& one, const Arguments& arguments) {
  analysis::Provenance from = one.provenance;
  from.scenario = one.side.name;
  if (!one.is_stored) {
    from.version = program_version();
    from.build = program_sources();
  }
  analysis::Report stored = stored_answer(std::move(from), one.side.metrics, one.side.alarms);
  const std::string& operand = one.side.operand;
  if (!one.source || !is_of_this_version(stored.provenance)) return only_stored(std::move(stored), operand);
  const std::vector<Setting> settings = analysis::is_hdf5(operand) ? std::vector<Setting>() : one.source->settings();
  return evaluated(with_page_effort({*one.source, can_be_read_again(operand) && !one.source->inputs().reader ? operand : "", settings, std::move(stored)}),
                   page_arguments(arguments));
}

}  // namespace

std::string report_page(std::vector<Reported> subjects, std::optional<Designs> designs) {
  std::vector<Findings> findings;  // They point to the scenarios of `subjects`.
  for (Reported& subject : subjects)
    if (subject.findings) findings.push_back(std::move(*subject.findings));
  return analysis::page("report", page_data(findings, designs ? &*designs : nullptr));
}

Result<std::string> page_of_run(const Arguments& arguments, const Source& source, const analysis::Report& report) {
  const bool is_readable = can_be_read_again(arguments.operands.front());
  const std::string file = result_file_of(arguments);
  analysis::Report stored = stored_answer(report.provenance, report.metrics, report.alarms);
  stored.self_checks = report.self_checks;
  PageSubject subject{source, is_readable ? arguments.operands.front() : file, is_readable ? arguments.settings : std::vector<Setting>(), std::move(stored)};
  MaybeReported found = evaluated(with_page_effort(std::move(subject)), page_arguments(arguments));
  if (found && !found->findings->commands.empty())
    found->findings->commands.front() = is_readable ? repeated_run(arguments, report.provenance) : command_line("run", file);
  return page_of_one(std::move(found));
}

Result<std::string> page_of_sweep(const Arguments& arguments, const analysis::SweepStream& result) {
  const auto again = with_stored_scenario(
      page_arguments(arguments), {.kind = analysis::StoredInputs::Kind::sweep, .provenance = result.provenance, .sweep_text = result.sweep_text});
  if (!again) return fail(again.error());
  return page_of_one(reported_sweep(*again, result, result_file_of(arguments)));
}

Result<std::string> page_of_comparison(const Arguments& arguments, const std::vector<Contender>& all, const analysis::Book& book) {
  const bool can_be_repeated = std::all_of(arguments.operands.begin(), arguments.operands.end(), can_be_read_again);
  std::vector<Reported> subjects;
  std::vector<Side> sides;
  for (const Contender& one : all) {
    MaybeReported found = of_contender(one, arguments);
    if (!found) return without_page();
    if (std::vector<std::string>& commands = found->findings->commands; !commands.empty()) {
      commands.erase(commands.begin());  // The figures are those of the comparison.
      if (can_be_repeated) commands.insert(commands.begin(), arguments.canonical());
    }
    sides.push_back(one.side);
    sides.back().scenario = found->findings->scenario;
    sides.back().source = found->findings->source.get();
    subjects.push_back(std::move(*found));
  }
  Designs designs = compared_designs(sides, book.answer);
  designs.paper = signed_paper(*designs.paper, arguments.paper_title, arguments.paper_author);
  return report_page(std::move(subjects), std::move(designs));
}

}  // namespace nines::scenarios
