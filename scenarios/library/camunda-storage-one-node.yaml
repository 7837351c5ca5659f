# yaml-language-server: $schema=../schema/scenario.schema.json
# How does a single-node secondary storage affect users while the brokers stay up? Operate, Tasklist, log-ins and REST queries read it and stop with it; brokers go on
# and keep what they cannot export, until their disks are full. Compare with camunda-one-program, which has three nodes.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-storage-one-node
  question: "How does a single-node secondary storage affect users while the brokers stay up?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    data: {zones: us-east-1/a, nodes: 1, type: m6i.2xlarge, disk: {type: gp3, size: 256Gi}}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 1, nodePool: data}}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
