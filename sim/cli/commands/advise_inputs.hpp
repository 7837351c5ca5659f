// What `nines advise` starts from: options, a file of requirements, a scenario to improve, or the result file of an earlier search.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/cli/exit.hpp"
#include "sim/cli/options/arguments.hpp"
#include "sim/commands/advise/advice.hpp"
#include "sim/commands/report/stored_advice.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct AdviceInputs {
  Arguments arguments;            // With the requirements of a file or of an earlier search, but without those of `start`.
  std::optional<Source> start{};  // The scenario to improve.
  Adviser::Options options{};
  std::vector<SourceFile> processes{};  // The files of --bpmn.
};

// Errors are logged.
tl::expected<AdviceInputs, Exit> advice_inputs(const Arguments& typed);

// How a new scenario file finds the files that the scenario to improve names.
struct Relocation {
  std::vector<Setting> settings{};
  std::string trace{};                       // The path of the trace in the new file.
  std::optional<SourceFile> copy{};          // A copy of the trace to write, because the original is gone or has changed.
  std::vector<SourceFile> catalogs{};        // The catalogue files, by their paths in the new file and in the old one.
  std::vector<SourceFile> catalog_copies{};  // Those to write, for the same reason as `copy`.
};
Relocation relocation(const AdviceInputs& inputs, const std::string& new_file);
// Writes a scenario, and the copies that it needs of its trace and catalogues. Errors are logged.
bool write_with_trace(const std::string& file, const std::string& text, const Relocation& relocated);

// What a result file must hold, so that --from works without the files and other commands find the advised design.
std::vector<analysis::Provenance::Attachment> attachments_of(const AdviceInputs& inputs, const Relocation& relocated, const Advice& advice);
// The point of the design that an advice wrote as a scenario: its choice, or the nearest miss. Absent for sweeps and for files of earlier releases.
std::optional<std::uint64_t> advised_design(const analysis::Provenance& from);
StoredAdvice stored_advice(const analysis::Provenance& from);  // Its members are empty if an earlier release wrote the result.
// Whether the operand of a stored advice still names the scenario that it improved, or a file of requirements.
bool has_same_start(const analysis::Provenance& from, const std::string& operand);

}  // namespace nines::scenarios
