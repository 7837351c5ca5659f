# A limit that is fixed and grows.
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
  flowControl: {requests: {fixed: 1, aimd: {}}, writes: {limit: 0/s}}
# expect: 15:27: expected off, {fixed: 20}, aimd, {aimd: {...}}, vegas or {vegas: {...}}
# expect: 15:57: expected off, {limit: 4000/s} or {throttling: {acceptableBacklog: 100000}}
