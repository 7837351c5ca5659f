// Scorecards as lines and tables. Each function loops over all rows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/book.hpp"

namespace nines::analysis {

struct NamedScorecard {
  std::string name;  // Of a design or a cluster.
  Scorecard card;
};

// `brief` joins some lines, and merges the losses that have the same outcome. `whole` explains the causes.
enum class ScoreDetail : std::uint8_t { brief, whole };

// The first half, for the clusters of one design. Clusters with the same words share a line.
std::vector<AnswerLine> score_lines(std::span<const NamedScorecard> clusters, ScoreDetail detail);
// The second half.
Table loss_table(std::span<const NamedScorecard> clusters, ScoreDetail detail);

// Rows that a table of designs shows as one.
struct JoinedRows {
  std::string title;    // "Node or disk fails"
  std::size_t row = 0;  // The first of them, in score_rows().
};
// All rows, with those losses joined that have the same outcome in each design. A loss that no design has in its model is left out.
std::vector<JoinedRows> joined_rows(std::span<const NamedScorecard> designs);
// One column for each design.
Table side_by_side(std::span<const NamedScorecard> designs);

// For programs. Its key is "scorecard".
Table scorecard_sheet(const Scorecard& card);

}  // namespace nines::analysis
