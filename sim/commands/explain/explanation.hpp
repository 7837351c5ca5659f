// Prints an evaluation as the answer of `nines explain`.
#pragma once

#include <optional>
#include <vector>

#include "sim/commands/explain/explain.hpp"
#include "sim/commands/explain/repair/search.hpp"
#include "sim/run/evaluation.hpp"

namespace nines::scenarios {

// `evaluation` is that of `source`. Proposed changes are evaluated with `request`.
Explained explain(const Source& source, const Evaluation& evaluation, const Request& request);

// Only the differences from the reference architecture, and what each of them costs.
Explained against_reference(const Evaluation& evaluation, const Request& request);

// The first lines. `improvements` and `protections` have at most one entry per cluster. `remedy`: see remedy_of().
analysis::ShortAnswer explained(const Evaluation& evaluation, const std::vector<std::vector<Improvement>>& improvements,
                                const std::vector<std::optional<Protection>>& protections, const std::optional<Improvement>& remedy = {},
                                const std::optional<repair::Repair>& repaired = {});

// The metrics downtime.share.MODE of a cluster that are above 0, the largest first. Each is named by its mode.
analysis::Metrics shares_of(const analysis::Metrics& metrics, const std::string& prefix);

}  // namespace nines::scenarios
