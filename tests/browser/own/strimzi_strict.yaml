apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [controller], storage: {type: persistent-claim, size: 20Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [broker], storage: {type: persistent-claim, size: 500Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    version: 4.0.0
    rack: {topologyKey: topology.kubernetes.io/zone}
    config:
      default.replication.factor: 3
      min.insync.replicas: 3
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: orders}}
spec: {partitions: 12, replicas: 3}
