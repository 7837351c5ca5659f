apiVersion: nines/v1
kind: Scenario
metadata: {name: shop}
catalogs: {prices: aws, faults: none}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools:
    pool:
      zones: eu-west-1/*
      nodes: 3
      type: m6i.xlarge
      disk: {type: gp3, size: 64Gi}
cluster:
  profile: zeebe-8.9
  nodePool: pool
  brokers: 3
  partitions: 3
  replication: 3
  resources:
    cpu: 2
    memory: 8Gi
  load: {processInstances: 100/s}
faults:
  disk-gone: {scope: node, effect: replace, rate: 0.1/year, duration: 1h}
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: {exponential: {mean: 1h}}}
operations: {backup: {every: 1h}}
expect: [cost.month <= 5000 USD]
simulation: {years: 1, replications: 10}
# The scenario of the tests of the gate. They rely on its line numbers.
