# yaml-language-server: $schema=../schema/scenario.schema.json
# What do three orchestration clusters share when one management cluster manages them? Console and Web Modeler are one for all; the clusters, each in three zones, have machines of
# their own and fail apart, but for a zone, a region and whoever manages them. Compare with camunda-management-one.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-management-three
  question: "What do three orchestration clusters share when one management cluster manages them?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    orders: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    claims: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    tests: {zones: us-east-1/a, nodes: 1, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    management: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
clusters:
  orders: {profile: camunda-8.9, nodePool: orders, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 100/s, payload: 0.5KiB}, components: {}}
  claims: {profile: camunda-8.9, nodePool: claims, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 30/s, payload: 0.5KiB}, components: {}}
  tests:
    profile: camunda-8.9
    nodePool: tests
    brokers: 1
    partitions: 1
    replication: 1
    load: {processInstances: 1/s, payload: 0.5KiB}
    components: {secondaryStorage: {replicas: 1}}
management: {nodePool: management, manages: [orders, claims, tests], identity: bundled}
simulation: {replications: 300}   # Enough for elections; the quorum is solved.
