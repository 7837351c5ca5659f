// The table of a comparison: one column for each design, one row for each figure.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/cluster_lines.hpp"

namespace nines::scenarios {

struct DesignColumn {
  std::string name;
  analysis::ClusterFigures figures;
  std::string worth{};    // What its higher price buys, or which design beats it. Only where more than two designs are compared.
  std::string verdict{};  // Empty if all designs work and none has requirements.
  bool requires_recovery = false;
};

// A row that no design has a figure for is left out.
analysis::AnswerTable comparison_table(const std::vector<DesignColumn>& designs);

}  // namespace nines::scenarios
