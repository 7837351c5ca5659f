# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is login with the company's identity provider? Nothing of the scenario takes it down; its outages are a rate of the catalogue (external-outage, an assumption to be
# replaced by the provider's promise). A log-in needs the secondary storage too, as the catalogue has it. Compare with camunda-identity-bundled.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-identity-external
  question: "How available is login with the company's identity provider?"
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
    identityProvider: {runs: external}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
