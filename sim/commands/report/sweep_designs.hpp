// Chooses the rows of a sweep or an advice that a page holds. The answer, the frontier and the counts come from all rows.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/choose/pareto.hpp"
#include "analysis/export/sweep_file.hpp"
#include "analysis/export/sweep_reading.hpp"
#include "sim/commands/report/designs.hpp"
#include "sim/commands/report/stored_advice.hpp"
#include "sim/commands/sweep/overview.hpp"

namespace nines::scenarios {

// `advice` is absent for a sweep. Of an advice, only the designs whose availability the search solved become rows.
Designs sweep_designs(const Space& space, const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice);

// The rows of a result, as `nines sweep` passed them to its overview. The space and the stream must outlive them.
EachRow stored_rows(const Space& space, const analysis::SweepStream& stream);

// The standing of every design of a result, by the same overview as its page. A design that an advice only priced is never on the frontier.
analysis::SweepStandings stored_standings(const Space& space, const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice);

// Null for an advice that an earlier release stored, or that has no alternative.
std::shared_ptr<const analysis::board::Board> stored_board(const Space& space, const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice);

// Marks at most `most_designs` designs: the members of each group in turn. Of a group that does not fit, it takes a sample that is evenly spread over
// the costs.
std::vector<bool> sample_for_page(std::span<const analysis::Aims> aims, const std::vector<std::vector<bool>>& groups);

std::vector<DesignLimit> limits_of(const Scenario& scenario);  // Its lines of `expect:` and its load.
analysis::SweepVerdict sweep_verdict(const std::vector<analysis::Expectation>& judged);
void count(const analysis::Aims& aims, bool is_on_frontier, analysis::SweepVerdict verdict, Designs::Counts& counts);

analysis::DesignVerdict verdict_of(const DesignRow& design);  // Without the lines that it misses.

// Marks the frontier and the shortlist of a comparison, and counts its designs. Costs in different currencies are not compared.
void mark_beaten(Designs& designs);

}  // namespace nines::scenarios
