// The commands that cause the fault of a drill and end it again, in Markdown.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/commands/incident/observed/forecast.hpp"

namespace nines::scenarios {

// What the Helm values of the scenario create. Without names, the instructions have placeholders.
struct DrillPods {
  std::vector<std::string> names{};  // The pod of each broker of the cluster.
  std::string container{};           // The container in which the broker runs.
};

std::string linux_steps(const Drill& drill);

// `victims` are numbers of brokers in the cluster. There is at least one, and all are in one region.
std::string kubernetes_steps(const Drill& drill, const Played& played,
                             const std::vector<std::size_t>& victims, const DrillPods& pods);

}  // namespace nines::scenarios
