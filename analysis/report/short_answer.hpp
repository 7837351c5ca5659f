// The answer in about a dozen labelled lines. The terminal, Markdown, JSON and pages take them from here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/report/detail/answer_table.hpp"
#include "analysis/report/report.hpp"

namespace nines::analysis {

namespace board {
struct Board;
}

// "Availability  99.986 %: 74 min of downtime a year (range 45 to 202)"
struct AnswerLine {
  enum class Mark : std::uint8_t { none, good, bad, open };
  std::string figure;  // The label, or "✓" or "✗" for an expectation. Comparisons of older releases stored a number here.
  std::string words;   // What follows the label.
  Mark mark = Mark::none;
  enum class Topic : std::uint8_t { other, downtime, setting, choice, other_design };  // A page or the board shows some lines in its own form.
  Topic topic = Topic::other;
  Wording wording{};  // The parts of `words`. Read them with parts(), and change them with set_words().

  Wording parts() const { return wording_of(words, wording); }
  void set_words(Wording said) {
    words = said.text;
    wording = std::move(said);
  }
};

inline AnswerLine worded_line(std::string figure, const Wording& words, AnswerLine::Mark mark = AnswerLine::Mark::none) {
  return {std::move(figure), words.text, mark, AnswerLine::Topic::other, words};
}

struct ShortAnswer {
  std::string title;
  std::vector<std::string> alarms;     // What is wrong, and what a guess decides: first of all.
  std::vector<std::string> sentences;  // The answer.
  std::vector<AnswerLine> lines;
  std::vector<std::string> next;  // What to type next, for what.
  AnswerTable table{};            // Printed below the lines and the losses.
  AnswerTable losses{};           // What each loss does to one design.
  enum class Spacing : std::uint8_t { all, before_tables, none };
  Spacing spacing = Spacing::all;               // With any other value, a board shows only its main steps.
  std::shared_ptr<const board::Board> board{};  // It follows the alarms. Null unless the answer is about several designs.
  std::vector<Wording> wordings{};              // The parts of its alarms and sentences. See noted() and wording_of().
};

ShortAnswer short_answer(const Report& report);  // With all of its lines; a terminal shows fewer.

// The parts in their order, for programs and for places that show no table. A line becomes "Label: words".
std::vector<std::string> sentences(const ShortAnswer& answer);

std::string text(const ShortAnswer& answer, std::size_t columns, Color color);
std::string markdown(const ShortAnswer& answer);  // Its title is a heading.
// Begins with "## " and `heading`, by which programs find the answer.
std::string markdown(const ShortAnswer& answer, const std::string& heading);

// "three-zones: 3 brokers in 3 zones of us-east-1, 3 partitions, 3 replicas"
std::string title_of(const std::string& scenario, const Subject& subject);
// "once in 500 years. All data is lost, ...". Empty if no single fault destroys the whole cluster.
std::string data_lost_with(const Subject::Cluster& cluster);
std::string availability_said(const Metric& up);  // "99.98 %" or "at least 99.98 %"
// How uncertain a downtime is: " (range 45 to 202)". The metric must have a value.
std::string ranges_said(const Metric& down);
// "Assumed  62 % of the downtime comes from ...", from the metric downtime.assumed. Absent if that is null or below half a percent.
std::optional<AnswerLine> assumed_said(const Metric* assumed, const std::string& cluster = {});
void add_clients(const Subject& subject, ShortAnswer& answer);                               // Says where they are, if that makes a difference.
std::string too_small(double carried_per_s, double needed_per_s, double command_bytes = 0);  // A cluster, for its load: a sentence.

}  // namespace nines::analysis
