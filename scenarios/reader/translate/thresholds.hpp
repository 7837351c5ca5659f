// An assumed load, state or distance must not rule a design out. If a fault of the design disappears with a
// more favourable assumption, its alarm states the limit instead.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct DesignFault {
  std::string subject;
  std::string otherwise;  // What holds without the fault. "up to a load of 17/s" continues it.
  std::function<bool(const Scenario&, const world::Options&)> occurs;
};

// For a fault that occurs in the cluster: the alarm of kind `conditional` that replaces its own.
// Absent if no assumption decides the fault. The text names the cluster if there are several.
std::optional<analysis::Alarm> threshold_alarm(const Scenario& scenario, std::size_t cluster, const DesignFault& fault);

// The same for a cluster that is too small for its load. Absent if it is large enough.
std::optional<analysis::Alarm> capacity_threshold(const Scenario& scenario, const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
