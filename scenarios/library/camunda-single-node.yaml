# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is Camunda 8 on a single machine, the cheapest deployment there is? A virtual machine without Kubernetes (faults cloud-vm).
# Its network volume survives the machine, and all data are lost if the volume fails. camunda-single-node-backups is the same machine with backups.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-single-node
  question: "How available is Camunda 8 on a single machine?"
catalogs: {prices: aws, faults: cloud-vm}
topology:
  regions:
    - {name: us-east-1, zones: [a]}
  nodePools:
    brokers: {zones: us-east-1/a, nodes: 1, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: camunda-8.9
  brokers: 1
  partitions: 1
  replication: 1
  load: {processInstances: 30/s, payload: 0.5KiB}
operations: {platform: vm}
