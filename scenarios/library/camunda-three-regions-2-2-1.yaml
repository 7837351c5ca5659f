# yaml-language-server: $schema=../schema/scenario.schema.json
# Does a small third region carry the cluster over the loss of any region, with two replicas in each large region and one in the small one? The default of the three-region layout of 8.10
# (camunda-docs, multi-region-rdbms.md@9f95f31): three of five replicas are left whichever region goes, and no one has to step in. While the two large ones
# run, a commit waits for the second replica at home and the nearest of the others.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-three-regions-2-2-1
  question: "With a small third region and replicas 2-2-1, does the cluster survive the loss of any region?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: eu-central-1, zones: [a, b]}
    - {name: eu-west-1, zones: [a, b]}
    - {name: eu-north-1, zones: [a]}
  nodePools:
    large: {zones: [eu-central-1/*, eu-west-1/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    small: {zones: eu-north-1/a, nodes: 1, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.10
  nodePool: [large, small]
  brokers: 5
  partitions: 4
  replication: 5
  placement: {zoneAware: [{zone: eu-central-1, replicas: 2, priority: 1000}, {zone: eu-west-1, replicas: 2, priority: 500}, {zone: eu-north-1, replicas: 1, priority: 10}]}
  load: {processInstances: 100/s, payload: 0.5KiB}
costs: {interconnect: transit-gateway}   # As in Camunda's reference for three regions on EKS.
simulation: {replications: 100}   # Enough for elections and for episodes of rare faults; the quorum is solved.
