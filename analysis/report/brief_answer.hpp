// The first screen of an answer in a terminal: the scorecard and the main assumptions. --full prints the whole ShortAnswer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/verdict.hpp"

namespace nines::analysis {

inline constexpr std::size_t most_lines_of_a_run = 24, most_lines_of_an_advice = 24;

// Lines in the order in which they are read.
class BriefLines {
 public:
  // If the answer is too long, lines of the highest level are left out first, from the last one upwards.
  enum class Need : std::uint8_t { always, important, useful };

  void add(AnswerLine line, Need need = Need::always);  // A line with a mark for bad news is always kept. One without words is ignored.

  void assume(std::vector<std::string> assumptions) { assumptions_ = std::move(assumptions); }  // For the last line. The first ones matter most.

  // Gives `answer` its lines, and shortens it to `most_lines` of the usual width if it can. Alarms do not count. The title and blank lines give way
  // first, then the last assumptions and the lines that are not always needed, and at last `next`.
  void fit_into(ShortAnswer& answer, std::size_t most_lines, const std::string& short_title = {}) const;

 private:
  std::vector<std::pair<AnswerLine, Need>> lines_;
  std::vector<std::string> assumptions_;
};

// Of `nines run`. `next` becomes ShortAnswer::next.
ShortAnswer brief_answer(const Report& report, std::vector<std::string> next);

// "✓ met: uptime.all >= 99.95%" or "✗ not met: rto <= 1h", with each requirement as `name_of` calls it.
std::string verdict_words(const DesignVerdict& verdict, const std::vector<Expectation>& requirements, std::string (*name_of)(const Expectation&));
// What the figures of a cluster take for granted, in a few words each.
std::vector<std::string> assumptions_of(const ClusterFigures& figures, const Subject& subject);

}  // namespace nines::analysis
