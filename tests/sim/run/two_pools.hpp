// A scenario with one cluster on two node pools, one with steady and one with spot nodes.
#pragma once

#include <vector>

#include <gtest/gtest.h>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::two_pools {

inline constexpr const char* text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: two-pools}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot:
      zones: us-east-1/*
      nodes: 4
      disk: {fsync: {fixed: 5ms}}
      faults:
        node-loss: {rate: 120/year}
        eviction: {scope: pool-in-zone, effect: stop, rate: 200/year, duration: {lognormal: {median: 40min, sigma: 1}}, source: assumption}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 7, partitions: 7, replication: 5, load: none}
faults:
  node-loss: {scope: node, effect: stop, rate: 40/year, duration: 4h}
simulation: {years: 1, replications: 60}
)";

inline Scenario scenario_of(const std::vector<Setting>& settings = {}) {
  const auto scenario = read_scenario(text, "test.yaml", embedded_catalogs(), settings);
  EXPECT_TRUE(scenario.has_value()) << (scenario ? "" : render(scenario.error(), text));
  return scenario ? *scenario : Scenario{};
}

}  // namespace nines::scenarios::two_pools
