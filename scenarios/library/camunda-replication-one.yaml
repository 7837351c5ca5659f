# yaml-language-server: $schema=../schema/scenario.schema.json
# How available are three brokers without replication? Every partition stands on one machine: process instances can be started as long as one of the three runs
# (uptime.any), and those of a partition go on only where its broker does (uptime.all). Compare with camunda-single-node: three machines, three single points of failure.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-replication-one
  question: "How available are three brokers without replication?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 1
  load: {processInstances: 100/s, payload: 0.5KiB}
