#include "sim/server/overview/ratings.hpp"

#include <algorithm>
#include <string_view>

#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/server/tried.hpp"

namespace nines::scenarios::serve {
namespace {

// Rules of thumb for figures without a target. scenarios/guide/workbench.md states them.
constexpr double least_usual_uptime = 0.999, most_usual_quorum_losses = 1, most_usual_data_losses = 0.01;

bool is_requirement_on(const analysis::ScoreRow& row, const std::string& metric) {
  namespace named = analysis::named;
  if (row.key == "availability" && (metric == named::nines || metric == named::downtime)) return true;
  if (row.key == "quorum_loss" && metric == named::quorum_infrastructure) return true;
  return metric == row.metric || metric == analysis::in_bytes(row.metric);
}

// By the requirement that fares worst.
Rating rating_by_requirements(const analysis::ScoreRow& row, const analysis::Report& report) {
  Rating rating{std::string(row.key)};
  for (const analysis::Expectation& line : report.expectations) {
    const Rating::Tone tone = tone_of_requirement(line);
    if (!is_requirement_on(row, line.metric) || tone <= rating.tone) continue;
    rating.tone = tone;
    rating.words = "required: " + analysis::requirement_said(line);
  }
  return rating;
}

// Empty if the figure is not poor.
std::string why_poor(const analysis::Score& score, const analysis::board::Board& board) {
  const std::string_view row = score.row->key;
  if (!score.value) return {};
  if (row == "availability" && *score.value < least_usual_uptime) return "below 99.9 %";
  if (row == "quorum_loss" &&
      board.rows.front().cells[analysis::board::quorum_column].value > most_usual_quorum_losses)
    return "more than once a year";
  if (row == "tolerates" && *score.value < 1) return "one failure can stop it";
  if (row == "without_zone" && *score.value <= 0) return "it stops";
  if (row == "data_loss" && *score.value > most_usual_data_losses) return "more than once in 100 years";
  return {};
}

// The target as the board words it. Empty if the row has no column there, or the column has no target.
std::string board_target_words(std::string_view row, const analysis::board::Board& board) {
  using analysis::board::cost_column, analysis::board::downtime_column, analysis::board::throughput_column;
  if (row == "cost") return board.columns[cost_column].target_words;
  if (row == "throughput") return board.columns[throughput_column].target_words;
  const analysis::board::Column& downtime = board.columns[downtime_column];
  if (row != "availability" || !downtime.target) return {};
  return downtime.target_words.ends_with("allowed") ? analysis::said(*downtime.target) + " min allowed"
                                                    : downtime.target_words + " min";
}

Rating rating_of(const analysis::Score& score, const analysis::Report& report,
                 const analysis::board::Board& board) {
  using enum Rating::Tone;
  Rating rating = rating_by_requirements(*score.row, report);
  const std::string target = board_target_words(rating.row, board);
  const bool is_bad = score.mark == analysis::AnswerLine::Mark::bad;
  if (!target.empty()) rating.words = target;
  // The load is the target of the throughput. The scorecard also objects if a failure leaves too little.
  const auto needed = board.columns[analysis::board::throughput_column].target;
  if (rating.row == "throughput" && score.value && needed) {
    const bool is_short = *score.value < *needed && rating.tone != undecided;
    rating.tone = std::max(rating.tone, is_short ? missed : is_bad ? poor : met);
    return rating;
  }
  if (rating.tone != none && (!is_bad || rating.tone == missed)) return rating;
  rating.words = why_poor(score, board);
  if (is_bad || !rating.words.empty()) rating.tone = poor;
  return rating;
}

}  // namespace

Rating::Tone tone_of_requirement(const analysis::Expectation& line) {
  if (line.verdict == analysis::Verdict::passed) return Rating::Tone::met;
  return line.verdict == analysis::Verdict::failed ? Rating::Tone::missed : Rating::Tone::undecided;
}

std::vector<Rating> ratings_of(const analysis::Report& report, const analysis::board::Board& board) {
  std::vector<Rating> all;
  for (const analysis::Score& score :
       analysis::scorecard_of({&report.metrics, analysis::verdict_of(report), &report.subject}))
    if (is_tile(*score.row)) all.push_back(rating_of(score, report, board));
  return all;
}

}  // namespace nines::scenarios::serve
