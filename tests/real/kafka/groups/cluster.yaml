# The cluster of rig.py. One broker leads no data, and only coordinates a group.
apiVersion: nines/v1
kind: Scenario
metadata: {name: groups}
topology:
  regions: [{name: us-east-1, zones: [a]}]
  nodePools:
    brokers: {zones: us-east-1/a, nodes: 4}
    small: {zones: us-east-1/a, nodes: 1}
cluster:
  profile: kafka-4
  nodePool: brokers
  brokers: 4
  partitions: 3
  replication: 3
  controllers: {count: 1, nodePool: small}
  inSync: {minReplicas: 2, preferredLeadersEvery: 2s}
  load: {appends: 12/s, size: 64B}
  topics:
    - {name: orders, partitions: 2}
    - {name: clicks, partitions: 1, replication: 2, minReplicas: 1}
    - {name: __consumer_offsets, partitions: 4}
