// Writes the components that run in addition to the brokers, as parts of a scenario.
#pragma once

#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/page.hpp"

namespace nines::scenarios {

void write_components(const Deployment& deployment, Page& page);  // Writes them into the cluster's section.
void write_management(const Deployment& deployment, Page& page);  // Writes the section `management:`, if there are components for it.

}  // namespace nines::scenarios
