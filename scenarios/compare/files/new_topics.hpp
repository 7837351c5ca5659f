// Recognises a Compose service that creates Kafka's topics and does nothing else to the cluster.
#pragma once

#include "scenarios/compare/files/kafka_listeners.hpp"
#include "scenarios/compare/files/raw_differences.hpp"

namespace nines::scenarios {

// True if the difference only adds to such a service. The service must be among BrokerReach::clients. A topic
// may have a single replica only if the cluster has a single broker.
bool adds_only_topics(const RawDifference& one, const RawTree& after, BrokerCount brokers);

}  // namespace nines::scenarios
