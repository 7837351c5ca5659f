# Fixed placement without its list.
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
  placement: fixed
# expect: 15:14: expected round-robin, across-zones, random, {fixed: [{partition: 1, replicas: [...]}]} or {zoneAware: [{zone, replicas, priority}]}, not 'fixed'
