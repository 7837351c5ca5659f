// The scenario with which tests repeat Camunda's published experiments.
#pragma once

namespace nines::scenarios {

// The brokers of Camunda's load tests, and a pool like that of their Elasticsearch.
inline constexpr const char* load_test_text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: load-test}
catalogs: {faults: none}
topology:
  regions: [{name: europe-west1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: europe-west1/*, nodes: 3, type: n2-standard-4, disk: {type: pd-ssd, size: 64Gi}}
    data: {zones: europe-west1/*, nodes: 3, type: n2-standard-8, disk: {type: pd-ssd, size: 256Gi}}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  resources: {cpu: 3}
  load: {processInstances: 51/s}
)";

}  // namespace nines::scenarios
