# yaml-language-server: $schema=../schema/scenario.schema.json
# What do five etcd members over three zones gain against three?
apiVersion: nines/v1
kind: Scenario
metadata:
  name: etcd-five-nodes
  question: "How much better are five members than three, in three zones?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    members: {zones: us-east-1/*, nodes: 5, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
cluster:
  profile: etcd-3.5
  brokers: 5
  replication: 5
  load: {appends: 100/s, size: 1KiB}
simulation: {replications: 30}   # Enough for elections; the quorum is solved.
