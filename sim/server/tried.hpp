// The designs that somebody has tried on the page of `nines serve`: their differences, and their chart.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/report/scorecard/rows.hpp"
#include "analysis/report/short_answer.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// A field of a design, as it appears in the design's name: {"brokers", "5 brokers"}.
struct NamePart {
  std::string field, words;
};
inline constexpr const char* changes_part = "changes";  // Its words are those of all fields that the user has changed.

// What the chart needs of one design, as a text of about three kilobytes. The page stores it and sends it back.
std::string tried_point(const Scenario& scenario, const analysis::Report& report, const std::vector<NamePart>& parts);

// Whether the page shows this row of the scorecard as a tile. The verdict and the losses have their own places.
inline bool is_tile(const analysis::ScoreRow& row) { return !row.is_verdict() && !row.loss; }

struct TriedComparison {
  // Of the shown design to the pinned one. Each tile has a line with words such as "310 USD more", and a mark. The alarms say in what the shown design
  // is less safe, and the sentences in what it is safer.
  analysis::ShortAnswer differences;
  // For each row of the scorecard, two lines: for the requests that a loss fails, and for the data that it loses. Equal ones have no words.
  analysis::ShortAnswer losses{};
  // For each point. A design is named by the fields in which it differs from the first one of its scenario.
  std::vector<std::string> names;
  std::vector<std::string> apart;  // For each point, why it does not compete with the shown one: "another load". Empty if it does.
  std::string designs;             // Of those that compete. See designs_json().
  std::string overview{};          // See tried_board_json().
};

// Absent if a text is not a point, or an index is not that of a point.
std::optional<TriedComparison> compare_tried(const std::vector<std::string>& points, std::size_t shown, std::size_t pinned);

}  // namespace nines::scenarios
