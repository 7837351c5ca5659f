// Checks how a scenario describes its own sites. A site is a data centre and is written as a region; its halls are zones.
#pragma once

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

// Warns if the failure catalogue is on-prem, and the names or round trips of a region's zones suggest separate data centres.
void warn_of_sites_as_zones(const Node& root, const Scenario& scenario, Context& context);

}  // namespace nines::scenarios
