// Makes room in a scenario for the brokers that a script adds by scaling.
#pragma once

#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

bool scales(const std::vector<world::MemberStep>& steps);

// Each cluster that the steps scale gets its largest number of brokers, and as many more nodes if each broker had its own. Its partitions stay where they
// were. A scenario that has this room already is returned unchanged.
Scenario with_room_for(const std::vector<world::MemberStep>& steps, Scenario scenario);

}  // namespace nines::scenarios
