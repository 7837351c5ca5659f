// What each axis of a sweep changes, seen from one design.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "analysis/report/board/design.hpp"

namespace nines::scenarios::board {

// "3 zones" for a count, and otherwise "machine m6i.large".
std::string key_phrase(const std::string& title, const std::string& value);

struct AxisEffect {
  std::string words;                                 // "3 zones instead of 1: 285 USD more, survives a zone."
  const analysis::board::Design* partner = nullptr;  // The design with which the anchor is compared.
  double weight = 0;  // The logarithm of the ratio of the largest to the smallest downtime along the axis.
};

// A sentence if all designs of `line` but the anchor are unsupported or cannot work. Otherwise empty.
std::string unusable_said(std::span<const analysis::board::Design* const> line,
                          const analysis::board::Design& anchor, std::size_t axis);

// `line` has the anchor and at least one other design, in the order of the axis.
AxisEffect axis_effect(std::span<const analysis::board::Design* const> line,
                       const analysis::board::Design& anchor, std::span<const std::string> varied);

}  // namespace nines::scenarios::board
