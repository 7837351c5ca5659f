// Recognises the changes of a Compose file that create topics and do nothing else to the cluster. A new topic
// may have a single replica only if the cluster has a single broker.
#pragma once

#include "sim/commands/compare/files/kafka_listeners.hpp"
#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

// True if the changed service only creates topics. The service must be among BrokerReach::clients. With
// several brokers, the difference may only add to it.
bool adds_only_topics(const RawDifference& one, const ComparedFiles& files, BrokerCount brokers);

// True if the difference adds entries to KAFKA_CREATE_TOPICS, which some images of Kafka read when they start.
bool extends_list_of_topics(const RawDifference& one, BrokerCount brokers);

}  // namespace nines::scenarios
