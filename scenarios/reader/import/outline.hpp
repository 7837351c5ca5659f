// The parts of read_outline() that look at programs. An outline lets the gate compare the settings of files
// that the model cannot express, such as those of Kafka with ZooKeeper.
#pragma once

#include <vector>

#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Sets the servers, and notes the files that they need and that were not given. It sets the release only for
// a Kafka whose brokers can change to a later release one at a time. `resources` may include those of Strimzi.
// It fails for a release of Kafka that cannot use the ZooKeeper of the files.
Result<void> add_outline_of_programs(const std::vector<SeenProgram>& programs, const std::vector<Node>& resources, Deployment& outline);

// Reads the configuration files of the ZooKeeper services in these Compose files, so that they are compared.
void open_files_of_zookeeper(const std::vector<Node>& compose, const ReadNeighbour& read_neighbour);

}  // namespace nines::scenarios
