// Records the keys of Strimzi's resources, of server.properties, and of the topics that a cluster describes.
#pragma once

#include <vector>

#include "sim/server/review/own_files.hpp"

namespace nines::scenarios::serve::review {

// The roles of keys that are no settings of Kafka.
namespace kafka_role {
inline constexpr const char* brokers = "brokers";    // The replicas of a node pool that has only brokers.
inline constexpr const char* combined = "combined";  // The same of a pool whose nodes have both roles.
inline constexpr const char* disk = "disk";          // The size of the only volume of a pool with brokers.
inline constexpr const char* pod = "pod";            // The spread constraints that apply to such a pool.
inline constexpr const char* config = "config";      // Its key is the prefix of the other settings.
inline constexpr const char* replicas = "replicas";  // Of a topic.
inline constexpr const char* partitions = "partitions";  // Of a topic.
}  // namespace kafka_role

// It leaves the kind `other` for a Kafka in other containers, whose images each name the settings differently.
void add_kafka_keys(const std::vector<SourceFile>& files, const Deployment& deployment, OwnFiles& own);

}  // namespace nines::scenarios::serve::review
