# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is the management cluster next to one orchestration cluster? Console, Web Modeler, Management Identity, Keycloak and PostgreSQL run once each, on three machines of
# their own, which hold their pods also after a zone is lost; none of them is in the execution path (camunda-docs, reference-architecture.md@030655e).
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-management-one
  question: "How available is the management cluster next to one orchestration cluster?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
    management: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 32Gi}}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components: {}
management: {nodePool: management, manages: [cluster], identity: bundled}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
