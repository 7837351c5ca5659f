# yaml-language-server: $schema=../schema/scenario.schema.json
# What does one machine with regular backups promise, and what does it not? Camunda's documentation names it as the choice where a cluster is not wanted (camunda-docs,
# reference-architecture.md@030655e). Its network volume survives the machine. If the volume fails, what came after the last backup is lost, and the cluster
# waits until that is restored: data_loss.per_year says how often, rto.backup and rpo.backup how long and how much.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-single-node-backups
  question: "How available is a single machine with hourly backups, how often is one restored, and what does that cost?"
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
operations:
  platform: vm
  backup: {every: 1h, continuous: true}   # As measured (Zeebe chaos days, 2026-03-19). The steps back, and how long each takes: nines validate --explain.
costs:
  backups: {kept: 24}   # A day of them, each with the state and the log of an hour.
