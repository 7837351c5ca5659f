// Deployment files for the tests of the gate's subject, and functions that edit them and judge the edits.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include <boost/algorithm/string/replace.hpp>
#include <gtest/gtest.h>

#include "sim/commands/compare/files/account.hpp"
#include "sim/commands/compare/files/subject.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios::subject_test {

using enum FileChange::Status;

inline constexpr const char* etcd = R"(apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keys}
spec:
  replicas: 3
  selector: {matchLabels: {app: keys}}
  template:
    metadata: {labels: {app: keys}}
    spec:
      containers:
        - name: server
          image: etcd:v3.6.4
          args: [--data-dir=/data]
          resources: {requests: {cpu: 500m, memory: 2Gi}, limits: {cpu: 2, memory: 4Gi}}
          livenessProbe: {tcpSocket: {port: 2379}, failureThreshold: 3}
          volumeMounts: [{name: data, mountPath: /data}]
        - {name: helper, image: "helper:1"}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 30Gi}}}}]
)";
inline constexpr const char* values = R"(orchestration:
  image: {tag: 8.9.13}
  clusterSize: "3"
  partitionCount: "6"
  env: [{name: ZEEBE_BROKER_NETWORK_ADVERTISEDHOST, value: here}]
  data: {secondaryStorage: {type: elasticsearch, elasticsearch: {url: "https://es.example:9200"}}}
optimize: {database: {elasticsearch: {url: {host: es.example}}}}
)";
inline constexpr const char* queues = R"(apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: jobs}
spec:
  replicas: 3
  image: rabbitmq:4.2.1
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = pause_minority
      default_user = a
)";

inline constexpr const char* project = R"(services:
  engine:
    image: camunda/zeebe:8.7.4
    container_name: first
    restart: always
    ports: ["26500:26500", "26502:26502"]
    environment: {ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: "http://index:9200"}
    volumes: ["records:/usr/local/zeebe/data", "/etc/localtime:/etc/localtime:ro"]
    depends_on: {index: {condition: service_started}}
  index:
    image: elasticsearch:8.17.4
    container_name: finder
    environment: {network.publish_host: finder}
    healthcheck: {test: [CMD, "true"]}
  prepare: {image: "shell:1", restart: "no", volumes: ["records:/records"]}
  shop: {image: "${HOST:-example.org}/shop:1", ports: ["81:80"], volumes: ["carts:/carts", "/etc/localtime:/etc/localtime:ro"]}
  blog: {image: "blog:1", ports: ["82:80"]}
volumes: {records: {labels: {a: b}}, carts: {labels: {a: c}}}
)";
inline constexpr const char* kafka = R"(apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: log, annotations: {strimzi.io/kraft: enabled, a: b}}
spec:
  kafka: {version: 4.1.0, metadataVersion: 4.0-IV3, config: {num.io.threads: 8}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: log}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 50Gi, deleteClaim: true}}
)";
inline constexpr const char* old_values = R"(zeebe: {image: {tag: 8.7.4}}
zeebe-gateway: {env: [{name: THREADS, value: "2"}]}
elasticsearch: {image: {tag: 8.17.4}}
postgresql: {enabled: false}
)";

inline Source imported(const std::string& text) {
  return with_basis({.scenario = {"cluster.yaml", text}}, {}).and_then([](Inputs all) { return Source::of(std::move(all)); }).value();
}

inline std::vector<FileChange> changes_between(const std::string& before, const std::string& after, Caution caution = Caution::subject) {
  return file_changes(imported(before), imported(after), {}, caution);
}

inline FileChange::Status gravest(const std::string& before, const std::string& after, Caution caution = Caution::subject) {
  const std::vector<FileChange> all = changes_between(before, after, caution);
  EXPECT_FALSE(all.empty());
  return all.empty() ? inert : std::ranges::max(all, {}, &FileChange::status).status;
}

inline std::string with(std::string text, const std::string& old, const std::string& now) {
  boost::algorithm::replace_first(text, old, now);
  return text;
}

inline std::string resource(const std::string& kind, const std::string& rest, const std::string& name = "own") {
  return "---\n{apiVersion: example.org/v1, kind: " + kind + ", metadata: {name: " + name + "}, " + rest + "}\n";
}

struct Edit {
  const char* text;
  const char* old;
  const char* now;
};

inline void expect_all(FileChange::Status status, std::initializer_list<Edit> edits) {
  for (const auto& [text, old, now] : edits) EXPECT_EQ(gravest(text, with(text, old, now)), status) << old << " -> " << now;
}

}  // namespace nines::scenarios::subject_test
