# yaml-language-server: $schema=../schema/scenario.schema.json
# What does the reference size on AKS promise, and what does it cost? Four machines of four cores and 16 GiB over three zones (camunda-docs, kubernetes.md@01cc7db, which names
# D4as_v4; the catalogue has D4s_v5 in Camunda's reference region). Elasticsearch runs beside the brokers, three nodes, as the chart brings it.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-aks
  question: "How available is the reference installation on AKS, and what does it cost?"
catalogs: {prices: azure, distances: azure}
topology:
  regions:
    - {name: swedencentral, zones: ["1", "2", "3"]}
  nodePools:
    nodes: {zones: swedencentral/*, nodes: 4, type: D4s_v5, disk: {type: premium-ssd-v2, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  resources: {cpu: 2}
  load: {processInstances: 50/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 3}}
operations: {platform: kubernetes}
costs:
  secondaryStorage: {nodes: 3, disk: {type: premium-ssd-v2, size: 64Gi}}
  services: {load-balancer: 1}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
