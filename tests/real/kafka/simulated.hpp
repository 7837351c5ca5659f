// The scenario of a recorded Kafka cluster, and what its simulation says about one partition.
#pragma once

#include <algorithm>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/world/record.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/real/kafka/table.hpp"

namespace nines::real_kafka {

struct Setup {
  int controllers = 3;
  bool are_apart = true;
  std::vector<std::vector<int>> replicas;  // By partition, the preferred leader first.
  std::string in_sync;                     // Keys of cluster.inSync.
};

// Three brokers on the nodes node-0 to node-2. A start takes no time, so the script must contain it.
inline world::Options world_of(const Setup& setup, const std::vector<std::string>& script, Duration horizon) {
  std::vector<std::string> partitions;
  partitions.reserve(setup.replicas.size());
  for (const std::vector<int>& brokers : setup.replicas)
    partitions.push_back(
        fmt::format("{{partition: {}, replicas: [{{broker: {}, priority: 3}}, {{broker: {}, priority: 2}}, {{broker: {}, priority: 1}}]}}",
                    partitions.size() + 1, brokers.at(0), brokers.at(1), brokers.at(2)));
  const std::string text = fmt::format(R"(apiVersion: nines/v1
kind: Scenario
metadata: {{name: real-kafka}}
catalogs: {{faults: none}}
topology:
  regions: [{{name: lab, zones: [a, b, c]}}]
  nodePools: {{node: {{zones: lab/*, nodes: 3}}, small: {{zones: lab/*, nodes: 3}}}}
cluster:
  profile: kafka-4
  nodePool: node
  brokers: 3
  partitions: {}
  replication: 3
  placement: {{fixed: [{}]}}
  controllers: {{count: {}{}}}
  inSync: {{preferredLeadersEvery: 2s, {}}}
  load: {{appends: 75/s, size: 64B}}
  start: {{addToFaults: false}}
script: [{}]
)",
                                       partitions.size(), fmt::join(partitions, ", "), setup.controllers, setup.are_apart ? ", nodePool: small" : "",
                                       setup.in_sync, fmt::join(script, ", "));
  const auto scenario = scenarios::read_scenario(text, "real-kafka.yaml", scenarios::embedded_catalogs());
  if (!scenario) throw std::runtime_error(scenario.error().front().what + '\n' + text);
  world::Options world = scenarios::to_world(*scenario);
  world.horizon = horizon;
  return world;
}

inline std::string fault_line(double at_s, const std::string& effect, const std::string& place, double lasts_s) {
  return fmt::format("{{at: {:.2f}s, fault: {}, on: {}, for: {:.2f}s}}", at_s, effect, place, lasts_s);
}

inline Brokers in_sync_at(const world::Record& record, PartitionId partition, Instant at) {
  Brokers in_sync{0, 1, 2};
  for (const world::VoterChange& change : record.voter_changes) {
    if (change.partition != partition || change.at > at) continue;
    if (change.votes)
      in_sync.insert(static_cast<int>(change.broker.value));
    else
      in_sync.erase(static_cast<int>(change.broker.value));
  }
  return in_sync;
}

}  // namespace nines::real_kafka
