// What Strimzi's resources say about a cluster besides its pods. Source: strimzi.io, "Custom Resource API Reference".
#pragma once

#include <vector>

#include "scenarios/reader/import/kafka/topics.hpp"

namespace nines::scenarios {

const Node* kafka_resource_of(const SeenProgram& broker, const Lists& lists);  // May be null.

// The topics of the broker's cluster. Those of no cluster of the files are named as not read.
std::vector<WrittenTopic> strimzi_topics(const SeenProgram& broker, const Lists& lists,
                                         Deployment& deployment);

// Reads the racks and the version of the metadata, and names what a scenario lacks.
void read_kafka_resource(const Node& kafka, const Lists& lists, Deployment& deployment);

}  // namespace nines::scenarios
