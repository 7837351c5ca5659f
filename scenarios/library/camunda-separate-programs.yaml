# yaml-language-server: $schema=../schema/scenario.schema.json
# What do users of Camunda 8.7 see, where gateways, Operate, Tasklist, their importers and Identity are programs of their own? Two gateways, one of each of the others, and a
# Keycloak on one PostgreSQL, as the chart brings them (camunda-platform-helm 8.7, values.yaml). The same machines as camunda-one-program.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-separate-programs
  question: "How available is Camunda 8.7, which runs gateways and web applications as separate services?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    data: {zones: us-east-1/*, nodes: 3, type: m6i.2xlarge, disk: {type: gp3, size: 256Gi}}
cluster:
  profile: camunda-8.7
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: data}}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
