// The first screen of an answer in a terminal: the scorecard and the main assumptions. --full prints the whole ShortAnswer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/views.hpp"

namespace nines::analysis {

// Of `nines run`. `next` becomes ShortAnswer::next.
ShortAnswer brief_answer(const Report& report, std::vector<std::string> next);

// "✓ met: uptime.all >= 99.95%" or "✗ not met: rto <= 1h", with each requirement as `name_of` calls it.
std::string verdict_words(const DesignVerdict& verdict, const std::vector<Expectation>& requirements, std::string (*name_of)(const Expectation&));
// What the figures of a cluster take for granted, in a few words each.
std::vector<std::string> assumptions_of(const ClusterFigures& figures, const Subject& subject);
// The same in sentences. A brief answer names the main assumptions and those that matter for this design. It has no words if there are none.
AnswerLine assumptions_line(const ClusterFigures& figures, const Subject& subject, ScoreDetail detail);

}  // namespace nines::analysis
