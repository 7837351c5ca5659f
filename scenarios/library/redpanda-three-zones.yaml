# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is Redpanda with a broker in each of three zones? Each of its partitions is a Raft group; three of them here, so that each broker leads one. The same machines and
# load as etcd-three-zones.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: redpanda-three-zones
  question: "How available is Redpanda with a broker in each of three zones?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 80Gi}}   # Topics keep 7 days.
cluster:
  profile: redpanda-24
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 100/s, size: 1KiB}
simulation: {replications: 200}   # Enough for elections; the quorum is solved.
