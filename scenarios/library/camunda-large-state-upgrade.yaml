# yaml-language-server: $schema=../schema/scenario.schema.json
# How does a large state affect a rolling upgrade? Each broker opens 30 GiB when it starts, and is then often sent a snapshot of each partition. An
# update that waits for the broker only takes longer. This one goes on after five minutes, which is enough for a small state, and so stops the next
# broker before the last one counts again. sweep-upgrade-state compares sizes and both ways of waiting.
apiVersion: nines/v1
kind: Scenario
metadata:
  name: camunda-large-state-upgrade
  question: "How does a large state affect a rolling upgrade?"
catalogs: {prices: aws}
topology:
  regions:
    - {name: us-east-1, zones: [a, b, c]}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 128Gi}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  state: 10GiB   # Of each partition: about 1.6 million open instances (Zeebe chaos days, 2021-10-29: 100,000 are 650 MB).
  load: {processInstances: 50/s, payload: 0.5KiB}
operations:
  upgrades: {every: 30days, waitFor: pause, pause: 5min}
incidents:
  upgrade: [{at: 4min, fault: rolling-upgrade, on: cluster, for: 2min}]
