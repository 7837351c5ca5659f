// How one design differs from another, whichever is cheaper: in each usual column of a board, and in all.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "analysis/report/board/design.hpp"

namespace nines::analysis::board {

struct Difference {
  std::string words{};              // "31 min less", "about the same". Empty if a figure is not known.
  std::optional<bool> is_better{};  // Absent if the figures cannot be told apart.
};

// Amounts are differences of the printed figures. Both designs must have the same product and load.
std::array<Difference, usual_columns> differences_of(const Design& from, const Design& to);

// Sentences on what the change costs and what it buys: "It costs 285 USD more. It survives a zone."
std::string trade_said(const Design& from, const Design& to);

}  // namespace nines::analysis::board
