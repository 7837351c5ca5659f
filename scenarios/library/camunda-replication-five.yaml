# yaml-language-server: $schema=../schema/scenario.schema.json
# What do five replicas gain over three zones? Two zones hold two of them and one holds one: the loss of any zone leaves three of five, a quorum, and in two of three cases not
# one broker more may go. Every record is written five times instead of three.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-replication-five
  question: "How much does replication factor 5 help in three zones?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 5, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 5
  partitions: 5
  replication: 5
  load: {processInstances: 100/s, payload: 0.5KiB}
simulation: {replications: 100}   # Enough for elections; the quorum is solved.
