# A spacing where a step says it already.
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
sweep: {axes: {cluster.partitions: {from: 1, to: 9, step: 2, spacing: linear}}}
# expect: 15:71: 'spacing' applies only to 'values', and cannot be combined with 'step'
