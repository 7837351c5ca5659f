// One of the designs of tried.hpp, and its text.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/report/designs.hpp"
#include "scenarios/serve/tried.hpp"
#include "analysis/report/scorecard/scorecard.hpp"

namespace nines::scenarios {

struct TriedDesign {
  std::string scenario;  // Its name.
  std::vector<NamePart> parts;
  DesignRow row;                  // Without `values`.
  std::string commands{};         // What its throughput counts: "process instances".
  std::string bill_lacks{};       // ", without licence"
  std::string broker{};           // What its product calls one.
  std::string product{}, load{};  // They are only compared, never shown.
  // For each loss of the scorecard. They take less room than metrics, and read_tried() turns them into those of `row`.
  std::vector<std::optional<analysis::LossOutcome>> losses{};
  double dollar = 0;  // One USD in the currency of its bill; 0: not known.
};

std::string tried_text(const TriedDesign& point);
std::optional<TriedDesign> read_tried(const std::string& text);  // Absent if the text has another shape.

}  // namespace nines::scenarios
