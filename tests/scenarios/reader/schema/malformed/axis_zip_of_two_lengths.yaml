# What moves together has different numbers of values, and labels.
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
sweep: {axes: {size: {zip: {cluster.brokers: [3, 5], cluster.partitions: [1, 2, 3]}, labels: [small, small, large]}}}
# expect: 15:54: all paths of a zip need the same number of values, but there are 3 here and 2 for 'cluster.brokers'
# expect: 15:94: 3 labels are given for 2 values
# expect: 15:102: the label 'small' is given twice
