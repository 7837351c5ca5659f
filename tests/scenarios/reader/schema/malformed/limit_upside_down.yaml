# Limits whose bounds lie the wrong way round.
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
  flowControl: {requests: {aimd: {initial: 5000}}, writes: {limit: 1/s, throttling: {minimum: 10/s}}}
# expect: 15:34: expected least <= initial <= most
# expect: 15:60: 'throttling.minimum' must not be above 'limit'
