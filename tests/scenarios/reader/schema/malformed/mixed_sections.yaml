# Wrong values at the ends of long and otherwise right sections.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
  spread: node
  placement: {zoneAware: [{zone: us-east-1/a, replicas: 3, priority: 1}]}
  client: {timeout: 5s}
  raft: {electionTimeout: 5s, priorityElection: true, preVote: freshness, appendWindow: 4, appendBatch: 64KiB}
  components: {optimize: on, secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: brokers}}
catalogs: {prices: aws, distances: azure, faults: none}
management: {nodePool: brokers, manages: [cluster], identity: bundled}
operations: {platform: vm, coverage: 8x5, backup: {every: 15min}, downtimeCost: 5000 USD/h}
simulation: {years: 0.5, replications: 10, fidelity: full, seed: 7}
faults:
  own: {scope: node, effect: slow, rate: 1/year, arrival: {gamma: {shape: 2}}, duration: {lognormal: {mean: 1h, p99: 4h}, max: 1d}, extraDelay: 5ms, source: me}
  other: {scope: zone-pair, effect: cut-out, rate: {low: 1/year, base: 2/year, high: 3/year}, arrival: regular, duration: {weibull: {mean: 1h, shape: 0.7}}}
  third: {scope: region, effect: pause, rate: 1/year, arrival: {weibull: {shape: 0.7}}, duration: {gamma: {mean: 1h, shape: 2}, min: 1s}}
  fourth: {scope: broker, effect: lossy, rate: 1/year, arrival: exponential, duration: {pareto: {least: 1min, tail: 2}}, loss: 10%}
  fifth: {scope: rack, effect: stop, rate: 1/year, duration: {uniform: {low: 1s, high: 2s}}}
  sixth: {scope: cluster, effect: stop, rate: 1/year, duration: {exponential: {mean: 1h}}}
script:
  - {at: 1h, fault: cut, on: [cluster/0, broker-1], for: 10min}
  - {at: 2h, fault: own, on: brokers-0, for: 10s}
  - {at: 3h, fault: other, on: [us-east-1/a, us-east-1/b], for: 10s}
incidents: {zone-dies: [{at: 3min, fault: third, on: us-east-1, for: 0min}]}
sweep: {axes: {cluster.replication: [1, 3]}, where: replication < brokers}
expect: [nines >= 3, failover.p99 <= 10s, cost.month < 1500 USD, throughput.healthy > 10/s, cluster.uptime.all >= 101%]
# expect: 16:57: 3 replicas of a partition need as many brokers; us-east-1/a has 1
# expect: 35:70: 0min is out of range: expected more than 0s to 100years
# expect: 37:93: a fraction must be between 0% and 100%
