// Reads the settings of a product other than Camunda, as its row in table.hpp describes them.
#pragma once

#include <span>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Reads profile, partitions, replication, timers and load. `deployment.brokers` must be set.
Result<void> read_product(const SeenProgram& member, std::span<const SourceFile> files, const Catalogs& catalogs, Deployment& deployment);

// The tag of the member's image in the product's own numbers, such as "3.6" for cp-kafka:7.6.2. Empty if the image has other numbers.
std::string tag_of_product(const SeenProgram& member);

}  // namespace nines::scenarios
