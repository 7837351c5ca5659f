// The tables of `nines explain` on stopped exports: how long the disks last, what stops exports, and how large disks must be.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "analysis/report/sheets.hpp"
#include "scenarios/run/figures/load_study.hpp"

namespace nines::scenarios {

// For the short answer. Absent if the disks last for a year or more.
std::optional<analysis::AnswerLine> full_disk_line(const Scenario& scenario, const world::Options& world, std::size_t cluster);

// Empty if the cluster exports nothing.
std::vector<analysis::Sheet> disk_sheets(const Scenario& scenario, const world::Options& world, std::size_t cluster, const LoadStudy& study);

}  // namespace nines::scenarios
