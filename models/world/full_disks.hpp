// Adds the outages by full disks to a finished record. No group notices them, so none has to wake up.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "models/world/plan.hpp"
#include "models/world/record.hpp"

namespace nines::world {

// Null if the cluster exports nothing, or its disks cannot fill.
const services::Exporter* exporter_of(const Options& options, std::size_t cluster);

// The index of the mode that names the cluster's full disks as a cause. Without such a mode, they are neither simulated nor solved.
std::optional<std::uint16_t> full_disk_mode(const Options& options, std::size_t cluster);

// `changes` are those of the world, of the programs next to the brokers, and of the exporters.
void add_full_disks(const Plan& plan, const std::vector<failure::Change>& changes, Record& record);

}  // namespace nines::world
