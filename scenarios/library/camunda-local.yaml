# yaml-language-server: $schema=../schema/scenario.schema.json
# How available is Camunda 8 Run on a developer's machine? One process holds everything, and nobody but the developer starts it again: a scenario to try things out with,
# and no promise. Every rate of its faults (local-dev) is an assumption.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-local
  question: "How available is Camunda 8 Run on a developer's machine?"
catalogs: {prices: own-hardware, faults: local-dev}
topology:
  regions:
    - {name: desk, zones: [laptop]}
  nodePools:
    laptop: {zones: desk/laptop, nodes: 1, type: laptop, disk: {type: local-nvme, size: 32Gi}}
cluster:
  profile: camunda-8.9
  brokers: 1
  partitions: 1
  replication: 1
  resources: {cpu: 2}
  load: {processInstances: 1/s, payload: 0.5KiB}
  components: {secondaryStorage: {replicas: 1}}
operations: {platform: vm}
