# Kafka's partitions, with controllers on nodes of their own.
apiVersion: nines/v1
kind: Scenario
metadata: {name: kafka}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 1500Gi}}
    controllers: {zones: us-east-1/*, nodes: 3, type: m6i.large}
cluster:
  profile: kafka-4
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  controllers: {count: 3, nodePool: controllers}
  inSync: {minReplicas: 2, capsMinimum: true, acks: all, uncleanElection: false, eligibleLeaders: true, heartbeat: 2s, session: 9s, lag: 30s,
           preferredLeadersEvery: 5min, followerFetching: true, writeback: 30s, segment: 1Gi, segmentAge: 7days, fetch: 1Mi,
           batch: 16Ki, handover: 50ms, admission: 100ms, rejoin: 100ms, fetchBackoff: 1s, stopTimeout: 30s}
  load: {throughput: 1MiB/s, consumerGroups: 2}
simulation: {years: 1, replications: 2}
