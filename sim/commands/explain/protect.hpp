// Finds the smallest change to a scenario that protects a cluster from the loss of its region, and what that change costs.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/commands/explain/improve.hpp"
#include "sim/run/figures/site_loss.hpp"

namespace nines::scenarios {

struct Protection {
  std::string what;  // For example "copy the data to another region every day".
  std::vector<Setting> settings;
  std::optional<double> per_month{};  // The additional price in the bill's currency. Absent if the price with or without the change is unknown.
  SiteLoss now, then;
};

// Absent if no single fault destroys the whole cluster, or if the scenario already has a copy of the data elsewhere and a standby plan.
std::optional<Protection> protection_of(const Scenario& scenario, std::size_t cluster, const Reread& reread);

}  // namespace nines::scenarios
