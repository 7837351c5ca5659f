# yaml-language-server: $schema=../schema/scenario.schema.json
# What do three virtual machines without Kubernetes promise, supervised by their operating system? Camunda's reference on EC2: three m7i.xlarge with gp3 volumes, one in each zone,
# OpenSearch from AWS (camunda/camunda-deployment-references e33e88a6d, aws/compute/ec2-single-region). The faults are those of virtual machines; as the disks are volumes, a
# replaced machine keeps them, which is the one mode that differs.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-vms
  question: "How available are three virtual machines without Kubernetes, and what do they cost?"
catalogs: {prices: aws, faults: cloud-vm}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    hosts: {zones: us-east-1/*, nodes: 3, type: m7i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 100/s, payload: 0.5KiB}
  components:
    secondaryStorage: {kind: opensearch, runs: external}
operations: {platform: vm}
costs:
  services: {nat-gateway: 3, load-balancer: 1, opensearch.m7i.large: 3, opensearch-gp3: 150}
faults:
  node-replacement: {effect: stop}   # A volume is attached to the next machine.
simulation: {replications: 500}   # Enough for elections; the quorum is solved.
