# yaml-language-server: $schema=../schema/scenario.schema.json
# What do three regions with one replica each promise? The loss of a region is an election and nothing more: two of three replicas are left (camunda-docs,
# multi-region-rdbms.md@9f95f31, of 8.10). A commit waits for the nearer of the other two regions. Placement is zone-aware: all primaries stand in the first region.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-three-regions
  question: "How available are three regions with one replica each, and what does the distance cost?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: eu-central-1, zones: [a]}
    - {name: eu-west-1, zones: [a]}
    - {name: eu-north-1, zones: [a]}
  nodePools:
    brokers: {zones: [eu-central-1/a, eu-west-1/a, eu-north-1/a], nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.10
  brokers: 3
  partitions: 3
  replication: 3
  placement: {zoneAware: [{zone: eu-central-1, replicas: 1, priority: 1000}, {zone: eu-west-1, replicas: 1, priority: 500}, {zone: eu-north-1, replicas: 1, priority: 10}]}
  load: {processInstances: 100/s, payload: 0.5KiB}
costs: {interconnect: transit-gateway}   # As in Camunda's reference for three regions on EKS.
simulation: {replications: 400}   # Enough for elections; the quorum is solved.
