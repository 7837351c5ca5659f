// The gate's rules for Kafka's topics. They compare topics of the same name, need no simulation, and apply with every method.
#pragma once

#include <cstddef>
#include <vector>

#include "models/world/options.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/transition.hpp"

namespace nines::scenarios {

// Those of the side's files, and further ones of its scenario. The one without a name stands for all others.
std::vector<Topic> declared_topics(const Side& side, std::size_t cluster);

// One check that fails for each topic that is weaker in HEAD, or else one that passes. None unless both sides have topics.
Checks topic_checks(const Side& base, const Side& head, const ClusterPair& pair);

// Whether acknowledged records are as safe as before. Absent unless both sides have topics.
std::optional<Check> in_sync_check(const world::Cluster& before, const world::Cluster& after,
                                   const std::string& of);

// Adds the steps of single topics. If both sides name all topics, they replace those of the cluster's partitions and replicas.
void put_steps_of_topics(const Side& base, const Side& head, const ClusterPair& pair, Transitions& all);

}  // namespace nines::scenarios
