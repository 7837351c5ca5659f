#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "analysis/export/pending_file.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/report_designs.hpp"
#include "sim/cli/commands/report_inputs.hpp"
#include "sim/cli/commands/report_page.hpp"
#include "sim/cli/file_guard.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/cli/private_folders.hpp"
#include "sim/cli/recall.hpp"
#include "sim/cli/signals.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

// Whether the name promises a file that is not HTML.
bool is_other_format(const std::string& path) {
  constexpr std::array others{".pdf", ".ps",  ".png",  ".jpg", ".jpeg", ".gif",  ".webp", ".svg", ".doc", ".docx", ".odt", ".rtf",
                              ".tex", ".ppt", ".pptx", ".odp", ".xls",  ".xlsx", ".ods",  ".zip", ".gz",  ".yaml", ".yml"};
  const std::string extension = lowered(std::filesystem::path(path).extension().string());
  return format_of_extension("page" + extension).value_or(Format::html) != Format::html ||
         std::find(others.begin(), others.end(), extension) != others.end();
}

Designs compared_answers(const std::vector<Reported>& subjects) {
  std::vector<Findings> findings;
  for (const Reported& subject : subjects)
    if (subject.findings) findings.push_back(*subject.findings);
  Designs designs = designs_of(findings);
  const auto has_first_build = [&](const Findings& one) { return one.report.provenance.build == findings.front().report.provenance.build; };
  if (std::all_of(findings.begin(), findings.end(), has_first_build)) return designs;
  for (const Findings& one : findings)
    if (const analysis::Provenance& from = one.report.provenance; !is_of_this_version(from))
      designs.answer.alarms.push_back("The figures for " + from.scenario + " come from " + version_said(from) +
                                      ", and their result file contains no scenario to evaluate again. Differences may be caused by the versions.");
  return designs;
}

}  // namespace

Exit report(const Arguments& arguments) {
  if (!arguments.write.empty() || arguments.format || arguments.full || !arguments.sweep.only.empty()) return report_designs(arguments);
  const std::string path = arguments.out.empty() ? default_report_file : arguments.out;
  if (is_other_format(path)) {
    log_error("nines report writes HTML, so " + shown(path) + " must end in .html. For a PDF, open the page in a browser and print it to a file");
    return Exit::usage;
  }
  if (const auto probed = analysis::PendingFile::probe(path); !probed) {
    log_errors(probed.error());
    return Exit::input_or_output;
  }
  listen_to_signals();
  std::vector<Reported> subjects;
  std::string said;
  for (const std::string& operand : arguments.operands) {
    auto found = reported(operand, arguments);
    if (!found) return found.error();
    if (found->findings && !found->findings->version_note.empty()) said += found->findings->version_note + '\n';
    subjects.push_back(std::move(*found));
  }
  std::optional<Designs> designs = subjects.size() > 1 ? compared_answers(subjects) : std::move(subjects.front().designs);
  if (stop_asked()) {
    log_error("interrupted, so nothing was written");
    return Exit::interrupted;
  }
  const std::string page = without_private_folders(report_page(std::move(subjects), std::move(designs)), named_paths(arguments));
  if (const auto written = write_output(path, page); !written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  return print(said + "Written: " + path + "\n");
}

}  // namespace nines::scenarios
