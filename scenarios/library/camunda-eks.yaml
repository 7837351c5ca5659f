# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is Camunda's reference installation on EKS, and what does it cost? Six m6i.xlarge over three zones, OpenSearch (three m7i.large.search of 50 GB,
# three masters m5.large.search) and one Aurora instance from AWS (camunda/camunda-deployment-references e33e88a6d, aws/kubernetes/eks-single-region; the region
# there is eu-west-2, here us-east-1, whose prices are published). The chart limits each broker to two cores. NAT gateways and the load balancer are on the bill;
# the nodes' boot disks of 20 GiB, about 10 USD a month, are not.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-eks
  question: "How available is Camunda's reference installation on EKS, and what does it cost?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    nodes: {zones: us-east-1/*, nodes: 6, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  resources: {cpu: 2}
  load: {processInstances: 50/s, payload: 0.5KiB}
  components:
    secondaryStorage: {kind: opensearch, runs: external}
    identityProvider: {runs: process}   # Keycloak, on the Aurora instance.
operations: {platform: kubernetes}
costs:
  services: {nat-gateway: 3, load-balancer: 1, opensearch.m7i.large: 3, opensearch.m5.large: 3, opensearch-gp3: 150, aurora.db.t3.medium: 1}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
