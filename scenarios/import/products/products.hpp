// Reads the settings of a product other than Camunda, as its row in table.hpp describes them.
#pragma once

#include <span>

#include "scenarios/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Reads profile, partitions, replication, timers and load. `deployment.brokers` must be set.
Result<void> read_product(const SeenProgram& member, std::span<const SourceFile> files, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
