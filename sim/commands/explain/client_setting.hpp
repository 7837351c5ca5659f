// The setting of the clients' library that `nines explain` proposes.
#pragma once

#include <optional>
#include <vector>

#include "analysis/report/book.hpp"
#include "analysis/report/short_answer.hpp"
#include "sim/commands/explain/improve.hpp"

namespace nines::scenarios {

// Only its words and its settings. Absent if none is known.
std::optional<Improvement> client_proposal(const Cluster& cluster);

// How long clients wait at a dead server, and what shortens that. It also counts waits that fail no request.
analysis::AnswerLine client_wait_line(const Cluster& cluster);

// For clients that give up during a long outage: the setting that prevents it, and a line that says so.
std::optional<Improvement> reconnect_proposal(const Cluster& cluster);
analysis::AnswerLine giving_up_line(const Cluster& cluster);

analysis::Table client_settings_sheet(const Cluster& cluster);  // All known ones, for programs.

}  // namespace nines::scenarios
