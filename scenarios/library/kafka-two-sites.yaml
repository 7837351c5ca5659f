# yaml-language-server: $schema=../schema/scenario.schema.json
# What does a stretched cluster survive? Each of two sites has two replicas, and a third has only a controller. A minimum of 2 survives
# a site. With --set min.insync.replicas=3 every record is at both sites, but the loss of one stops all writes.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: kafka-two-sites
  question: "Which failures does Kafka survive at two sites, with a controller at a third?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: eu-central-1, zones: [a, b]}
    - {name: eu-west-3, zones: [a, b]}
    - {name: eu-west-2, zones: [a]}
  nodePools:
    brokers: {zones: [eu-central-1/*, eu-west-3/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 1500Gi}}
    controllers: {zones: [eu-central-1/a, eu-west-3/a, eu-west-2/a], nodes: 3, type: m6i.large, disk: {type: gp3, size: 20Gi}}
cluster:
  profile: kafka-4
  nodePool: brokers
  brokers: 4
  partitions: 8
  replication: 4
  placement: across-zones
  controllers: {count: 3, nodePool: controllers}
  inSync: {minReplicas: 2}
  load: {throughput: 2MiB/s, consumerGroups: 2}
simulation: {replications: 100}
