# yaml-language-server: $schema=../schema/scenario.schema.json
# Is Camunda's dual-region layout (four replicas, two in each region) more available than three zones of one region, before anybody steps in?
# Three of four replicas must agree, so the loss of either region stops every partition; what it buys is that no data are lost.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-two-regions
  question: "Is the dual-region layout more available than three zones if nobody intervenes?"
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
simulation: {replications: 100}   # Enough for elections and for episodes of rare faults; the quorum is solved.
