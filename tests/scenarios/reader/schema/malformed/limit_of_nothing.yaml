# Limits that let nobody in, or are two.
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
  flowControl: {requests: {fixed: 0}, writes: {}}
# expect: 15:35: 0 is out of range: expected 1 to 1e+06
# expect: 15:47: expected off, {limit: 4000/s} or {throttling: {acceptableBacklog: 100000}}
