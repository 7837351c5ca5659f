# yaml-language-server: $schema=../schema/scenario.schema.json
# Kafka as it is usually run: three replicas in three zones, of which two must be in sync. Each broker is also a controller.
# Which replicas and minimum? nines sweep kafka-three-zones --vary replicas=2,3,4 --vary min.insync.replicas=1,2,3
apiVersion: nines/v1
kind: Scenario
metadata:
  name: kafka-three-zones
  question: "How available is Kafka with three replicas in three zones, and what can it lose?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 1500Gi}}   # Topics keep 7 days.
cluster:
  profile: kafka-4
  brokers: 3
  partitions: 6
  replication: 3
  placement: across-zones   # broker.rack is the zone.
  inSync: {minReplicas: 2, acks: all}
  load: {throughput: 2MiB/s, consumerGroups: 2}
simulation: {replications: 200}
