# yaml-language-server: $schema=../schema/scenario.schema.json
# What does the reference size on OpenShift promise, and what does it cost? Four machines of four cores and 16 GiB (camunda-docs, kubernetes.md@01cc7db), here as Red Hat's
# service on AWS over three zones. Its fee of 0.25 USD an hour for a cluster and 0.171 USD for each four cores is an assumption, and is billed as a licence.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-openshift
  question: "How available is the reference installation on OpenShift, and what does it cost?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    nodes: {zones: us-east-1/*, nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  resources: {cpu: 2}
  load: {processInstances: 50/s, payload: 0.5KiB}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 3}}
operations: {platform: kubernetes}
costs:
  kubernetesFee: false
  licence: 8187 USD/year   # (0.25 + 4 x 0.171) x 8,766 h.
  secondaryStorage: {nodes: 3, disk: {type: gp3, size: 64Gi}}
  services: {nat-gateway: 3, load-balancer: 1}
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
