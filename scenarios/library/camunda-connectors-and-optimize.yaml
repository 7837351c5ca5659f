# yaml-language-server: $schema=../schema/scenario.schema.json
# How much does a second instance of Connectors and Optimize help? Both are single in the charts and stateless; Optimize's importer may work once only and stays single, and inbound
# connectors that run twice have to be idempotent (camunda-docs, reference-architecture.md@030655e). Compare call-out, be-called and read-reports with camunda-one-program.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-connectors-and-optimize
  question: "How much does a second instance of Connectors and Optimize help?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    data: {zones: us-east-1/*, nodes: 3, type: m6i.2xlarge, disk: {type: gp3, size: 256Gi}}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components:
    secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: data}
    connectors: {replicas: 2}
    optimize: {replicas: 2}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
