# A profile that extends a built-in one.
apiVersion: nines/v1
kind: Scenario
metadata: {name: extended}
catalogs: {faults: none, files: [shardkv.yml]}
topology:
  regions: [{name: lab, zones: [a, b, c]}]
  nodePools: {servers: {zones: lab/*, nodes: 3}}
cluster: {profile: shardkv, brokers: 3, partitions: 3, replication: 3, service: {perFollower: 0.1}}
faults:
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: 30min}
simulation: {years: 1, replications: 10}
