// A Kafka cluster with topics, and the figures of a topic counted directly from the records of a simulation.
#pragma once

#include <algorithm>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "models/world/record.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::testing_topics {

inline constexpr const char* four_topics =
    "[{name: payments, partitions: 12, retention: 30days}, {name: orders, partitions: 12, retention: 7days},"
    " {name: clicks, partitions: 24, replication: 2, minReplicas: 1, retention: 1day},"
    " {name: debug, partitions: 6, replication: 1, retention: 6h}]";

// Six brokers in three zones, with a load of 20 MB/s.
inline Result<Scenario> read_with_topics(const std::string& topics, const std::vector<Setting>& settings = {}) {
  const std::string text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: events}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: eu-west-1/*, nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 2000Gi}}}
cluster:
  profile: kafka-4
  brokers: 6
  replication: 3
  load: {throughput: 20MB/s}
  inSync: {minReplicas: 2}
  topics: )" + topics;
  return read_scenario(text, "events.yaml", embedded_catalogs(), settings);
}

inline Scenario with_topics(const std::string& topics, const std::vector<Setting>& settings = {}) {
  auto scenario = read_with_topics(topics, settings);
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return std::move(*scenario);
}

// The seconds in which at least one of these partitions is down. The record must omit no twins.
inline double seconds_down(const world::Record& record, std::uint32_t first, std::uint32_t partitions) {
  std::vector<std::pair<Instant, Instant>> outages;
  for (const world::Outage& one : record.outages)
    if (one.partition.value - first < partitions) outages.emplace_back(one.start, one.end);
  std::ranges::sort(outages);
  double sum_s = 0;
  Instant counted{};
  for (const auto& [start, end] : outages) {
    if (end > counted) sum_s += seconds(end - std::max(start, counted));
    counted = std::max(counted, end);
  }
  return sum_s;
}

}  // namespace nines::scenarios::testing_topics
