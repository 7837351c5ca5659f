# yaml-language-server: $schema=../schema/scenario.schema.json
# What does a second zone buy three brokers? One of the two zones holds two of the three replicas of every partition: its loss is a loss of quorum, and only the loss of the
# other is stood. A third zone, however small, is what is missing.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-two-zones
  question: "Does a second zone help three brokers, given that one zone must hold two of them?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
