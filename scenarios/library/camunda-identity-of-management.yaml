# yaml-language-server: $schema=../schema/scenario.schema.json
# How much availability is lost if an orchestration cluster uses the management cluster's identity provider? Its log-ins then need a Keycloak and a PostgreSQL that stand
# elsewhere and are managed for another purpose. The price is the difference in capability.log-in.uptime to camunda-management-one, on the same machines.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-identity-of-management
  question: "How much availability is lost if an orchestration cluster uses the management cluster's identity provider?"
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
  components: {identityProvider: {runs: management}}
management: {nodePool: management, manages: [cluster], identity: bundled}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
