# A distance between a region and a zone.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  distances: [{between: [us-east-1, us-east-1/b], rtt: {p50: 1ms}}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 7:37: a distance must be between two regions or between two zones, not between a region and a zone
