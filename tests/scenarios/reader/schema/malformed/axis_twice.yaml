# Two axes for one path, and one that would take another's value away.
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
sweep: {axes: {cluster.brokers: [3], size: {zip: {cluster.brokers: [5]}}, cluster: [{}]}}
# expect: 15:51: 'cluster.brokers' varies twice
# expect: 15:75: 'cluster.brokers' is inside this path and would be overwritten. Put this axis before it
