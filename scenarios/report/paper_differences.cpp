#include "scenarios/report/paper_differences.hpp"

#include <algorithm>
#include <array>

#include "analysis/report/cluster_lines.hpp"

namespace nines::scenarios {

std::vector<Paper::Row> main_differences(const std::vector<KeyedRow>& all) {
  constexpr std::size_t most_rows = 8;
  constexpr std::array by_weight{"verdict", "design",           "cost",   "total",     "requests",     "by_hand", "node",
                                 "zone",    "region_destroyed", "region", "data_loss", "availability", "latency", "throughput"};
  std::vector<Paper::Row> rows;
  for (const char* key : by_weight) {
    const auto found = std::ranges::find(all, key, &KeyedRow::key);
    if (found == all.end() || rows.size() == most_rows) continue;
    Paper::Row row = found->row;
    const bool needs_notes = found->per_year > 0 || found->key == "verdict" || found->key == "design";
    for (Paper::Cell& cell : row.cells)
      if (!needs_notes) cell.note.clear();
    if (row.cells.size() > 1 && std::ranges::count(row.cells, row.cells.front()) == std::ssize(row.cells)) continue;
    if (found->key == "requests") row.label += " that succeed";
    if (found->per_year > 0) row.label += " (" + analysis::frequency_said(found->per_year) + ')';
    rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace nines::scenarios
