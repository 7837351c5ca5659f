# yaml-language-server: $schema=../schema/scenario.schema.json
# At 100 MiB/s, traffic between zones is most of the bill. Here consumers read from the replica in their own zone. What does that save?
# nines sweep kafka-follower-fetching --vary cluster.inSync.followerFetching=false,true
apiVersion: nines/v1
kind: Scenario
metadata:
  name: kafka-follower-fetching
  question: "What does Kafka cost at 100 MiB/s, and what does fetching from followers save?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 6, type: m6i.2xlarge, disk: {type: gp3, size: 5000Gi}}
    controllers: {zones: us-east-1/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 20Gi}}
cluster:
  profile: kafka-4
  nodePool: brokers
  brokers: 6
  partitions: 12
  replication: 3
  placement: across-zones
  controllers: {nodePool: controllers}
  inSync: {minReplicas: 2, followerFetching: true}
  footprint: {retention: 1day}
  load: {throughput: 100MiB/s, size: 256KiB, consumerGroups: 3}
simulation: {replications: 100}
