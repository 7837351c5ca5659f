# An axis with nothing between two commas, and one with a value twice.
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
sweep: {axes: {cluster.partitions: [1, null, 3], cluster.brokers: [3, 3]}}
# expect: 15:40: this element has no value
# expect: 15:71: 3 is given twice. The values of an axis must be different
