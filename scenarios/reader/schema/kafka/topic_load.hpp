// How the load of a cluster is split between its topics.
#pragma once

#include <vector>

#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Turns the throughputs of topics into shares. Call it when the topics and the load are resolved.
void resolve_topic_loads(const ClusterDocument& written, Cluster& cluster, Context& context);

// Sets the weight of each topic. Together, the topics must have all partitions of their cluster.
void put_weights(std::vector<Topic>& topics);

// The part of the cluster's load that a topic of topics_of() gets.
double share_of_load(const Cluster& cluster, const Topic& topic);

// Whether the cluster has a load, and several topics share a part of it for lack of a throughput.
bool is_split_assumed(const Cluster& cluster);

}  // namespace nines::scenarios
