// Writes the topics of any form of file into a deployment.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/brokers.hpp"

namespace nines::scenarios {

// As a file declares it. Nothing is checked yet.
struct WrittenTopic {
  Node name;
  Node partitions{}, replicas{};  // Missing: the brokers' default.
  Node config{};
  std::vector<Place> places{};  // Of the other values that only make it a topic of this cluster.
  bool exists = false;          // A running cluster has described it, so Kafka has accepted its settings.
};

// Sets the keys that follow from the settings of the broker and the topics, and Deployment::topics. Topics of one kind need no
// list. The deployment must have its number of brokers.
Result<void> read_topics(const SeenProgram& broker, const std::vector<WrittenTopic>& written,
                         const ImportInputs& inputs, Deployment& deployment);

}  // namespace nines::scenarios
