// Checks a design against what the vendor of its release supports. The limits and their sources are in the profiles, under `support:`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

// A sentence for each limit that the cluster exceeds; absent if its release supports it. The text does not name the cluster.
std::optional<std::string> unsupported(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// The same as an alarm, with one subject for each limit.
std::optional<analysis::Alarm> unsupported_alarm(const Scenario& scenario, const world::Options& world, std::size_t cluster);

// The same for the number of regions alone, without the full stop. `profile` is the name of the release.
std::optional<std::string> unsupported_regions(const std::string& profile, const VendorSupport& support, std::size_t regions);

bool supports_iops(const VendorSupport& support, double iops);  // 0 IOPS mean no limit.

bool has_arm_processors(const std::string& type);  // Knows the machine types of AWS, Azure and Google.

}  // namespace nines::scenarios
