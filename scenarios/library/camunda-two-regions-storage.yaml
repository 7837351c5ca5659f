# yaml-language-server: $schema=../schema/scenario.schema.json
# What does the dual-region layout cost with a secondary storage in each region, as both regions serve users? Three of the six brokers and three storage nodes in each region
# (camunda-docs, dual-region.md@089a450: active-active, four replicas, round trips of at most 100 ms). Every partition needs three of four replicas: the loss of either region
# stops processing until people intervene. The storages only count on the bill here; describe them under 'cluster.components' to let them fail too.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-two-regions-storage
  question: "What does the dual-region layout cost with a secondary storage in each region?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: eu-west-2, zones: [a, b, c]}
    - {name: eu-west-3, zones: [a, b, c]}
  nodePools:
    brokers: {zones: [eu-west-2/*, eu-west-3/*], nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 6          # Even numbers in London, odd ones in Paris: one in each zone, so that no zone holds two copies of a partition.
  partitions: 6
  replication: 4
  load: {processInstances: 100/s, payload: 0.5KiB}
costs:
  secondaryStorage: {nodes: 3, disk: {type: gp3, size: 256Gi}}   # In each region.
  services: {nat-gateway: 6, load-balancer: 2}
simulation: {replications: 100}   # Enough for elections and for episodes of rare faults; the quorum is solved.
