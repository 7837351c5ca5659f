// The rows of a scorecard: what every output shows of a design, and what every choice between designs weighs.
// To add a row for an existing metric, add a line to the table in rows.cpp.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/stats/loss_kinds.hpp"

namespace nines::analysis {

// The smallest difference that matters: a share of the larger figure, and at least an amount in the metric's unit. Of an uptime, the share is one
// of what it lacks to 100 %.
struct Margin {
  double share = 0, least = 0;

  bool is_exceeded(double one, double other) const;  // False if either is NaN.
};

struct ScoreRow {
  // Where a row stands in a brief answer. Other outputs give each row a line or a column.
  enum class Place : std::uint8_t {
    own_line,
    previous_line,  // It is appended to the line above.
  };

  std::string_view key;    // For programs: "availability".
  std::string_view title;  // It may have the placeholders {broker}, {zone} and {region}.
  std::string metric{};    // Its row in known_metrics() has the unit, the direction and the format. Empty for the verdict.
  Margin matters{};
  // The whole line, which usually begins with the figure. If it is null or returns nothing, the line has only the figure.
  Wording (*words)(const ClusterFigures&, const Subject&) = nullptr;
  std::string_view absent = "not known";  // If a design of this version has no such figure.
  Place place = Place::own_line;
  bool is_protection = false;  // It says what is survived or lost. No choice may give it up without saying so.

  // A loss has three more metrics. `metric` is its time, and `matters` applies to its failed requests, in seconds of the whole load.
  struct Loss {
    LossKind kind = LossKind::broker;
    std::string_view verb;  // It follows the title: "fails".
    std::string share{}, data{}, per_year{};
  };
  std::optional<Loss> loss{};

  bool is_verdict() const { return metric.empty(); }
};

std::span<const ScoreRow> score_rows();
const ScoreRow* score_row_of(std::string_view metric);  // Null if no row shows this metric.
bool is_on_scorecard(std::string_view metric);          // Also true for the other metrics of a loss, and for the parts of a total.

inline constexpr Margin lost_data_matters{0.25, 1};

}  // namespace nines::analysis
