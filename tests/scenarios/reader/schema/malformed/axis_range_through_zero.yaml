# Equal ratios from zero.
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
sweep: {axes: {cluster.load.appends: {from: 0/s, to: 9/s, values: 3, spacing: geometric}}}
# expect: 15:79: geometric spacing requires 'from' and 'to' to be above zero
