// The files of a sweep: its journal, and the files of -o. nines advise writes its designs in the same way.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/gate.hpp"
#include "analysis/report/book.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/exit.hpp"
#include "sim/cli/sweep/sweep_setup.hpp"
#include "sim/commands/sweep/result.hpp"

namespace nines::scenarios {

ResultKind result_kind_of(const AnswerFile& file);  // For a file with a row for each point: AnswerFile::is_data.

// The folder of the journal, next to the first file of -o that is no pipe or device. Empty without one.
std::string journal_of(const Arguments& arguments);
// `if_idle` may advise removing the journal, so a journal that another run is writing gets other advice.
std::string journal_advice(const std::string& folder, const std::string& if_idle);

// The words of the `nines merge` that writes all files of -o. `operand` names the journal.
std::vector<std::string> merge_words(const Arguments& arguments, const std::string& operand);

// If an axis has the name of a column in a file of -o, logs an error and returns the exit code.
std::optional<Exit> refuse_axis_names(const Arguments& arguments, const SweepSetup& setup);

// Checks before the simulation that every file of -o can be written, that no axis has the name of a column, and that a sweep does not overlook the
// journal of an earlier run. If a check fails, logs an error and returns the exit code.
std::optional<Exit> refuse_targets(const Arguments& arguments, const SweepSetup& setup);
std::optional<Exit> refuse_answer_files(const Arguments& arguments);  // The same without the axes.

// What the files say that contain the answer instead of a row for each point. The functions are called only for such files.
struct SweepAnswer {
  std::function<analysis::Book()> book;
  std::function<std::vector<analysis::Gate>()> gates;
};

Result<void> write_sweep_files(const Arguments& arguments, const SweepSetup& setup, const SweepResult& result, const analysis::Provenance& from,
                               const SweepAnswer& answer);

}  // namespace nines::scenarios
