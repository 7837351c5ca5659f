// How long a broker that has lost its disk needs to copy the retained log, what the limit on that time costs,
// and tiered storage as another way to meet it.
#pragma once

#include <cstddef>

#include "analysis/report/short_answer.hpp"
#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

// It is 0 unless the cluster has in-sync replicas.
Duration rebuild_time(const Evaluation& design, std::size_t cluster);

// How long the disks keep the log in a search with tiered storage. Absent if there is no such search, because the
// product has no tiered storage, the log is kept only briefly, or the scenario to improve decides it.
std::optional<Duration> searched_local_retention(Needs needs, const Catalogs& catalogs);

// What the team runs differently if the search has chosen tiered storage. It begins with a blank, or is empty.
std::string chosen_tiers_said(const Design& design);

Alternative tiered_option(const Candidate& tiered, const Needs& needs, const Offer& offer);

Reason slower_rebuild_reason(const Advice& advice);  // It needs Advice::slowly_rebuilt.

// It has no words if a rebuild ends within a working day, and the limit does not raise the price.
analysis::AnswerLine rebuild_line(const Advice& advice);
analysis::AnswerLine tiered_storage_line(const Advice& advice);  // No words without Advice::tiered.

}  // namespace nines::scenarios
