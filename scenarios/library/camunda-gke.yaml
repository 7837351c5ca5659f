# yaml-language-server: $schema=../schema/scenario.schema.json
# What does the reference size on GKE promise, and what does it cost? Four n2-standard-4 over three zones (camunda-docs, kubernetes.md@01cc7db). Elasticsearch runs beside the
# brokers, three nodes, as the chart brings it. Nobody publishes round trips between Google's zones in a form the catalogue could take: those of AWS stand for them.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-gke
  question: "How available is the reference installation on GKE, and what does it cost?"
catalogs: {prices: gcp}
topology:
  regions:
    - {name: europe-west1, zones: [b, c, d]}
  nodePools:
    nodes: {zones: europe-west1/*, nodes: 4, type: n2-standard-4, disk: {type: pd-ssd, size: 64Gi}}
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
  secondaryStorage: {nodes: 3, disk: {type: pd-ssd, size: 64Gi}}
  services: {load-balancer: 1}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
