// Places brokers and components on the nodes that their pods run on.
#pragma once

#include <vector>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {

// Sets the number of brokers, the regions, the pools and the node of each broker.
Result<void> place_as_running(const Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportSettings& settings,
                              Deployment& deployment);

}  // namespace nines::scenarios
