// Finds designs that cannot work as they are described, such as a state that is larger than its disk. Their files stay valid and still run, but the
// figures leave the obstacle out, so it is the first line of every answer.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/run/translate/platform_rules.hpp"
#include "scenarios/schema/scenario.hpp"

namespace nines::scenarios {

// One text of whole sentences for each obstacle. The texts do not name the cluster.
// Assumed values count as given here: nines must not propose a design that fails its own assumptions.
std::vector<std::string> cannot_work(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// Those that follow from the scenario alone, with their keys.
Breaches breaches_of(const Scenario& scenario, std::size_t cluster);
// The obstacles of one cluster or of all, as alarms. Those that an assumed value decides are only conditional.
std::vector<analysis::Alarm> obstacles_of(const Scenario& scenario, const world::Options& world, std::size_t cluster);
std::vector<analysis::Alarm> obstacles_of(const Scenario& scenario, const world::Options& world);

}  // namespace nines::scenarios
