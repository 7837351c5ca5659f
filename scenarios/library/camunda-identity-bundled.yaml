# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is login with a self-hosted identity provider? A Keycloak of one process on the data machines, as Camunda's charts before 8.10 can bring it
# (camunda-platform-helm 8.9, values.yaml). Whoever holds a token goes on until it expires. Compare with camunda-identity-external.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-identity-bundled
  question: "How available is login with a self-hosted identity provider?"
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
    identityProvider: {runs: process, nodePool: data}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
