// Imports Kafka with its data partitions. The scenario's brokers are then the nodes with the role broker, and not the controllers.
#pragma once

#include <string_view>
#include <vector>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {

inline constexpr std::string_view kafka_partitions_profile = "kafka-4";
inline constexpr std::string_view kafka_controllers_profile = "kafka-kraft-4";

// Gives Kafka's programs the row of that profile, and points brokers to their controllers. The programs must not move afterwards.
void choose_kafka_partitions(std::vector<SeenProgram>& programs);

// If `brokers` have that row, it adds controllers, racks, topics and the settings of replication to what read_brokers() has read.
// If they are Kafka's controllers, it names the topics as not read, and keeps them for the gate. Otherwise it does nothing.
Result<void> finish_kafka(const Brokers& brokers, const std::vector<SeenProgram>& programs,
                          const Lists& lists, const ImportInputs& inputs, Deployment& deployment);

}  // namespace nines::scenarios
