# yaml-language-server: $schema=../schema/scenario.schema.json
# What is lost when the three brokers of a Camunda 8 cluster all stand in one zone? The Helm chart keeps brokers apart by node, not by zone.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-single-zone
  question: "How much availability is lost if all three brokers run in one zone?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a]}
  nodePools:
    brokers: {zones: us-east-1/a, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
