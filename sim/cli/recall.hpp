// Continues from a result file: nines run answer.h5 repeats a run, nines advise --from designs.h5 answers with other requirements.
#pragma once

#include <optional>
#include <string>

#include "analysis/export/run_reading.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/options/arguments.hpp"

namespace nines::scenarios {

// The arguments of a command line that Arguments::canonical() wrote. Nothing if this program does not know the command.
std::optional<Arguments> recorded_arguments(const std::string& command);

// The arguments of the recorded command, changed by those that are typed now. The number of replications is the one that the run really had, even if
// it stopped early or simulated more, so that the repeated run has the same fingerprint.
Result<Arguments> recalled(const Arguments& typed, const analysis::RunReading& run);

// The typed arguments with the scenario and the settings that are stored in a result of any kind. For a sweep, this is the scenario before the axes
// change it.
Result<Arguments> with_stored_scenario(const Arguments& typed, const analysis::StoredInputs& stored);

// The sweep in a result. `again` comes from with_stored_scenario().
tl::expected<LoadedSweep, Refusal> stored_sweep(const analysis::Provenance& from, const std::string& sweep_text, const Arguments& again);

// Whether this program, with its catalogues, wrote the result.
bool is_of_this_version(const analysis::Provenance& from);
std::string version_said(const analysis::Provenance& from);  // "nines 0.1.0 (build e0fde44b42822576)"

// The arguments of the recorded `nines advise`, changed by the requirements that are typed now. These must not change the designs themselves.
Result<Arguments> recalled_advice(const Arguments& typed, const analysis::Provenance& from);

}  // namespace nines::scenarios
