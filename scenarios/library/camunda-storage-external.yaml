# yaml-language-server: $schema=../schema/scenario.schema.json
# Is a managed secondary storage better than three self-hosted nodes? It is somebody else's: its outages are a rate of the catalogue (external-outage, an assumption to be
# replaced by the provider's promise), and no machine of the scenario takes it down. Compare with camunda-one-program.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-storage-external
  question: "Is a managed secondary storage better than three self-hosted nodes?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: opensearch, runs: external}}
costs:
  services: {opensearch.m7i.large: 3, opensearch-gp3: 768}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
