# A production cluster with backups and a standby.
apiVersion: nines/v1
kind: Scenario
metadata: {name: standby, question: "What does a standby in another region save?"}
catalogs: {prices: aws, distances: aws}
topology:
  regions: [{name: eu-central-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: eu-central-1/*, nodes: 3, type: m6i.xlarge}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 20/s, tasksPerInstance: 2}
  raft: {linkHeartbeat: 0}
  service: {leastCarried: 0.8, mostCarried: 1.2}
operations:
  rebalance: never
  backup: {every: 1h, place: another-region, size: 10GiB}
  standby: {kind: hot, behind: 10s, decision: 10min, machines: 1min, storage: 1min, reroute: 5min}
costs: {convertTo: EUR}
faults:
  promised: {scope: node, effect: stop, availability: 99.99%, duration: 30min}
  neighbours-loss: {within: 10ms}
simulation: {years: 1, replications: 2}
