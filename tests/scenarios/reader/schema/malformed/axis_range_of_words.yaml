# A range of what is no number.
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
sweep: {axes: {cluster.spread: {from: zone, to: node, values: 2}}}
# expect: 15:39: expected a number with or without a unit, such as 3 or 0.5/s, of at most 15 digits, not 'zone'
# expect: 15:49: expected a number with or without a unit, such as 3 or 0.5/s, of at most 15 digits, not 'node'
