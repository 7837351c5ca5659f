# A step that leads away from the end, and ends that are one.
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
sweep: {axes: {cluster.partitions: {from: 9, to: 1, step: 2}, cluster.brokers: {from: 3, to: 3, values: 2}}}
# expect: 15:59: this step does not lead from 'from' to 'to'
# expect: 15:94: 'from' and 'to' are the same
