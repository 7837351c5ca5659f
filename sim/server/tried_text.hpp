// One of the designs of tried.hpp, and its text.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/board/design.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "sim/commands/report/designs.hpp"
#include "sim/server/tried.hpp"

namespace nines::scenarios {

// What a design's row on a board needs besides its figures. Points of release 0.4.0 lack it.
struct TriedRow {
  analysis::board::Terms terms{};  // Without the product's words, and only with the targets of the usual columns.
  std::string verdict{}, remark{};
  bool is_ruled_out = false;
  std::optional<double> tested_per_s{};
};

struct TriedDesign {
  std::string scenario;  // Its name.
  std::vector<NamePart> parts;
  DesignRow row;                  // Without `values`.
  std::string commands{};         // What its throughput counts: "process instances".
  std::string bill_lacks{};       // ", without licence"
  std::string broker{};           // What its product calls one.
  std::string product{}, load{};  // They are only compared, never shown.
  // For each loss of the scorecard. They take less room than metrics, and read_tried() adds their metrics to `row`.
  std::vector<std::optional<analysis::LossOutcome>> losses{};
  double dollar = 0;  // One USD in the currency of its bill; 0: not known.
  TriedRow board{};
};

std::string tried_text(const TriedDesign& point);
std::optional<TriedDesign> read_tried(const std::string& text);  // Absent if the text has another shape.

}  // namespace nines::scenarios
