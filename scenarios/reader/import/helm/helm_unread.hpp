// Names the Helm values that can bear on the answer and that a scenario does not contain.
#pragma once

#include "scenarios/reader/import/deployment.hpp"

namespace nines::scenarios {

// `deployment` has its components and pools.
void name_unread_values(Asked& asked, const ChartDefaults& chart, Deployment& deployment);

}  // namespace nines::scenarios
