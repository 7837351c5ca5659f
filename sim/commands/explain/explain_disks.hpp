// The tables of `nines explain` on stopped exports: how long the disks last, what stops exports, and how large disks must be.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "analysis/report/book.hpp"
#include "sim/run/figures/load_study.hpp"

namespace nines::scenarios {

// Disks that avoid nine tenths of the downtime by full disks, and all that the main cause does if that takes at most twice the room.
struct LargerDisks {
  double gib = 0;
  Duration lasts{0};       // Without exports.
  double saved_share = 0;  // Of all time.
};
std::optional<LargerDisks> larger_disks(const Scenario& scenario, const world::Options& world, std::size_t cluster);  // Absent if no disk fills.

// For the short answer. Absent if the disks last for a year or more.
std::optional<analysis::AnswerLine> full_disk_line(const Scenario& scenario, const world::Options& world, std::size_t cluster);

// Empty if the cluster exports nothing.
std::vector<analysis::Table> disk_sheets(const Scenario& scenario, const world::Options& world, std::size_t cluster, const LoadStudy& study);

}  // namespace nines::scenarios
