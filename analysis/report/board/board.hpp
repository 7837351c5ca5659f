// The board: what several designs give for their price, as one value. The terminal, Markdown, JSON and the
// pages only format it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/scorecard/marks.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis::board {

struct Column {
  std::string metric{};
  std::string title{};             // "Downtime"
  std::string unit{};              // "min/year"; empty if each cell has its own.
  std::optional<double> target{};  // In the metric's unit. Absent unless all designs have the same.
  std::string required{};          // The target as a cell: "≤ 263".
  std::string target_words{};      // "99.95 % allows 263 min"
};

// Every board begins with these columns, in this order.
enum UsualColumn : std::uint8_t {
  cost_column,
  downtime_column,
  quorum_column,
  throughput_column,
  usual_columns
};

struct Cell {
  std::string text = "-";
  std::optional<double> value{};  // The length of its bar, in the metric's unit.
  std::optional<double> part{};   // The systemic part of a downtime.
};

// What a design does when a node, a zone or a region fails.
struct Outcome {
  std::string failure{};              // "node", "zone" or "region".
  std::optional<FailureMark> mark{};  // Absent if the model has no such failure.
  std::string text = "-";             // The symbol and the duration: "✓ 5.1 s".
  std::string words{};                // The same as a sentence.
  std::optional<double> seconds{};
  bool survives = false;
};

// What the extra money buys.
struct Step {
  std::string from{};    // The label of the cheaper design.
  std::string than{};    // In a sweep, only what differs: "with 1 zone". Otherwise the label.
  double cost = 0;       // The difference of the printed prices.
  std::string price{};   // "285 USD"
  std::string effect{};  // "It survives a zone and saves 31 min of downtime a year."
};

struct Row {
  std::string name{};               // As the other outputs of the command call the design.
  std::string label{};              // What distinguishes it from the other rows: "3 zones".
  std::vector<std::string> keys{};  // Its value on each of Board::axes.
  std::optional<std::uint64_t> point{};
  std::string standing{};  // "Recommended", "Cheapest" or the like, if the headline names it.
  std::string verdict{};   // The key of its verdict, "not_judged" or "error".
  std::string remark{};    // Why it is ruled out, or what else a reader must know about its verdict.
  bool is_ruled_out = false, is_on_shortlist = false;
  Metrics metrics{};             // Those of the columns, without the name of a cluster.
  std::vector<Cell> cells{};     // One for each column.
  std::vector<Outcome> marks{};  // One for each of Board::failures.
  std::optional<Step> step{};
};

struct Board {
  std::string headline{};                // Empty if the designs cannot be compared.
  std::vector<std::string> sentences{};  // They continue the headline.
  std::vector<std::string> axes{};       // Of a sweep.
  std::vector<Column> columns{};
  std::vector<std::string> failures{};  // The titles of the marks: "node", "zone", "region".
  std::vector<Row> rows{};
  // The rows of the design that the headline names, and of the safer one that its sentences name.
  std::optional<std::size_t> headline_row{}, safer_row{};
  std::vector<std::string> effects{};  // What each axis of a sweep changes.
  std::vector<std::string> notes{};
  std::uint64_t left_out = 0;  // The number of designs without a row.
  bool is_judged = false;      // All designs have requirements.
  // For charts: the metrics to plot against the cost, and the axis by which to colour the designs.
  std::vector<std::string> plotted{};
  std::optional<std::size_t> main_axis{};
};

}  // namespace nines::analysis::board
