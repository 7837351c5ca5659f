// How long a broker that has lost its disk needs to copy the retained log, and tiered storage as the way to
// shorten that.
#pragma once

#include <cstddef>

#include "analysis/report/short_answer.hpp"
#include "scenarios/advise/advice.hpp"

namespace nines::scenarios {

inline constexpr Duration working_day = 8h;

// It is 0 unless the cluster has in-sync replicas.
Duration rebuild_time(const Evaluation& design, std::size_t cluster);

Alternative tiered_option(const Candidate& tiered, const Needs& needs, const Offer& offer);

analysis::AnswerLine rebuild_line(const Advice& advice);         // No words if a working day is enough.
analysis::AnswerLine tiered_storage_line(const Advice& advice);  // No words without Advice::tiered.

}  // namespace nines::scenarios
