// Evaluates one design for a page, and finds the commands that repeat its figures.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/cli/exit.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/report/designs.hpp"
#include "sim/commands/report/evaluated.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct Reported {
  std::optional<Source> source{};      // Keeps the scenario of the findings alive.
  std::optional<Findings> findings{};  // Absent for the result of a comparison, and for a sweep in which no design has figures.
  std::optional<Designs> designs{};    // Set for the result of a sweep, an advice or a comparison.
};
using MaybeReported = tl::expected<Reported, Exit>;  // The error is logged already.

tl::unexpected<Exit> page_refused(const Errors& errors, Exit exit = Exit::input_or_output);
tl::unexpected<Exit> page_refused(const std::string& what, Exit exit);
tl::unexpected<Exit> page_refused(const Refusal& refusal);

// A design, and the words by which the commands on the page name it.
struct PageSubject {
  Source source;
  std::string operand;  // Empty if no file has the design, for example after standard input. The page then has no commands.
  std::vector<Setting> settings;
  std::optional<analysis::Report> stored{};  // Its answer in a result of this version.
  std::optional<StagedIncident> incident{};
};

// Keeps a page from simulating as long as the run did whose figures it shows.
PageSubject with_page_effort(PageSubject subject);

// Whether an operand still names the text that a result has stored.
bool is_unchanged(const std::string& operand, const std::string& text);

// The design in a result file, with the settings `more` after the stored ones. Commands name its original file only while that is unchanged.
PageSubject stored_subject(const Loaded& loaded, const std::string& file, const std::string& original, std::vector<Setting> more);

// Loads the scenario that with_stored_scenario() found. Results without attachments need their files where they were, or next to the result.
tl::expected<Loaded, Refusal> load_stored(const Arguments& again, const std::string& original);

// If the findings have commands, the first is the run that gives the evaluation's figures.
MaybeReported evaluated(PageSubject subject, const Arguments& arguments);

analysis::Report stored_answer(analysis::Provenance from, analysis::Metrics metrics, const std::vector<analysis::Alarm>& alarms);

// Shows stored figures and calculates nothing.
Reported only_stored(analysis::Report report, const std::string& file);

}  // namespace nines::scenarios
