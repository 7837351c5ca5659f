# yaml-language-server: $schema=../schema/scenario.schema.json
# What is lost when three brokers in three zones are kept apart by node only? With more machines than brokers the Helm chart's default (anti-affinity on
# kubernetes.io/hostname, camunda-platform-helm 8.9, values.yaml) may put two of three replicas of every partition in one zone, as here; the loss of that zone stops them all.
# topologySpreadConstraints came in 2026-07 (charts 8.8-13.12.4 and 8.9-14.8.0). Compare with camunda-three-zones.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-three-zones-by-node
  question: "What happens if the brokers are spread over nodes but not over zones, which is the Helm chart's default?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  spread: node
  load: {processInstances: 100/s, payload: 0.5KiB}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
