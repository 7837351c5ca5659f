// The steps by which board_of() makes a board. Only this folder uses them.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/report/board/design.hpp"

namespace nines::analysis::board {

using Shown = std::vector<const Design*>;  // In the order of the rows.

inline constexpr std::array marked_failures{LossKind::node, LossKind::zone, LossKind::region};

// design.cpp
std::optional<double> price_of(const Design& design);  // Of a month, rounded as it is printed.
std::string currency_of(const Design& design);
double as_printed(double figure);                               // Rounded as said() prints it.
std::string place_called(LossKind kind, const Design& design);  // "zone", "site"
std::string figure_called(const std::string& metric);           // As the title of a column: "RPO".

// columns.cpp
void put_columns(const Shown& shown, const Question& question, Board& board);  // Also the cells and marks.

// headline.cpp
struct Named {
  const Design* first = nullptr;     // The choice, or else the cheapest design that is not ruled out.
  const Design* safer = nullptr;     // If the first does not survive a zone, the cheapest that does.
  const Design* cheapest = nullptr;  // If it is cheaper than the first.
  std::string standing{};            // Of the first.
};
Named put_headline(const Question& question, Board& board);

// changes.cpp
// Absent if no design is cheaper. `base` may be null; otherwise the step is taken from it.
std::optional<Step> step_to(const Design& design, const Design* base, const Shown& shown,
                            std::span<const std::string> varied);
bool is_down_less(const Design& one, const Design& other);  // By more than the uncertainty of both.

// notes.cpp
std::vector<std::string> notes_of(const Shown& shown, const Board& board);
bool is_systemic_alike(const Shown& shown);  // Whether one figure can stand for all rows.

}  // namespace nines::analysis::board
