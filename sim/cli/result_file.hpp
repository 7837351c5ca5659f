// Reads results of nines run (x.h5 or x.json), which nines compare accepts instead of a scenario.
#pragma once

#include <optional>
#include <string>

#include "models/base/result.hpp"
#include "sim/cli/load.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

struct ResultFile {
  Side side;                        // `scenario` is not set.
  analysis::Provenance provenance;  // JSON has only the version, the build, the name, the seed and the fingerprint.
  std::optional<Loaded> loaded;     // The recorded scenario. Absent for JSON, and if this version of nines cannot read the scenario.
};

// Returns nothing if the operand is not a result file.
Result<std::optional<ResultFile>> read_result(const std::string& operand, const Catalogs& catalogs);

}  // namespace nines::scenarios
