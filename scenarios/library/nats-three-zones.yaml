# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is NATS JetStream with a server in each of three zones, and what does a power failure lose? Each stream is a Raft group. The same
# machines and load as etcd-three-zones.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: nats-three-zones
  question: "How available is NATS JetStream in three zones, and how much data does a power failure destroy?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    servers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
cluster:
  profile: nats-2.14
  brokers: 3
  partitions: 3   # Streams. With more servers than replicas, add 'placement: across-zones' if they have a unique_tag.
  replication: 3
  load: {appends: 100/s, size: 1KiB}
simulation: {replications: 150}   # Enough for elections; the quorum is solved.
