# yaml-language-server: $schema=../schema/scenario.schema.json
# What does the company's identity provider change for the management cluster? In place of Keycloak's process stands a service whose outages are a rate of the catalogue
# (external-outage, an assumption to be replaced by the provider's promise); PostgreSQL stays, for Web Modeler. Compare manage-clusters and model with camunda-management-one.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-management-external
  question: "What does the company's identity provider change for the management cluster?"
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
management: {nodePool: management, manages: [cluster], identity: external}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
