# yaml-language-server: $schema=../schema/scenario.schema.json
# Are seven brokers in three zones worth their cost? The ring does not close: brokers 6, 0 and 1 stand in zones a, a and b, and a partition of theirs has two of its three
# replicas in one zone.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-seven-brokers
  question: "Are seven brokers in three zones worth their cost?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 7, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 7
  partitions: 7
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
simulation: {replications: 300}   # Enough for elections; the quorum is solved.
