// The answer in about a dozen labelled lines. The terminal, Markdown, JSON and pages take them from here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/table.hpp"
#include "analysis/report/report.hpp"

namespace nines::analysis {

namespace board {
struct Board;
}

// "Availability  99.986 %: 74 min of downtime a year (range 45 to 202)"
struct AnswerLine {
  enum class Mark : std::uint8_t { none, good, bad, open };
  std::string figure;  // The label, or "✓" or "✗" for an expectation. Comparisons of older releases stored a number here.
  Wording words;       // What follows the label.
  Mark mark = Mark::none;
  enum class Topic : std::uint8_t { other, downtime, setting, choice, other_design };  // A page or the board shows some lines in its own form.
  Topic topic = Topic::other;

  bool is_check() const { return figure == "✓" || figure == "✗"; }
};

struct ShortAnswer {
  std::string title;
  std::vector<Wording> alarms;     // What is wrong, and what a guess decides: first of all.
  std::vector<Wording> sentences;  // The answer.
  std::vector<AnswerLine> lines;
  std::vector<std::string> next;  // What to type next, for what.
  Table table = answer_table();   // Printed below the lines and the losses.
  Table losses = answer_table();  // What each loss does to one design.
  enum class Spacing : std::uint8_t { all, before_tables, none };
  Spacing spacing = Spacing::all;               // With any other value, a board shows only its main steps.
  std::shared_ptr<const board::Board> board{};  // It follows the alarms. Null unless the answer is about several designs.
};

ShortAnswer short_answer(const Report& report);  // With all of its lines; a terminal shows fewer.

// The parts in their order, for programs and for places that show no table. A line becomes "Label: words".
std::vector<std::string> sentences(const ShortAnswer& answer);

std::string text(const ShortAnswer& answer, std::size_t columns, Color color);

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
