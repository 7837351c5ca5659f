// Writes the first lines of `nines explain`: the causes of downtime, the weakest place, and the most useful changes.
#pragma once

#include <optional>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "analysis/why/attribution.hpp"
#include "sim/commands/explain/improve.hpp"
#include "sim/commands/explain/protect.hpp"
#include "sim/run/answer.hpp"

namespace nines::scenarios {

// The figures are those of the evaluated question; `why` is not read. `improvements` and `protections` have one entry per cluster or are empty.
analysis::ShortAnswer explained(const Question& question, const std::vector<analysis::Attribution>& why,
                                const std::vector<std::vector<Improvement>>& improvements, const std::vector<std::optional<Protection>>& protections);

}  // namespace nines::scenarios
