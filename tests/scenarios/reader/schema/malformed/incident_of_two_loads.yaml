# An incident with two loads, and one with a pause between no clients.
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
incidents:
  two: {load: {rate: 1/s, closed: 3}, script: [{at: 1s, fault: stop, on: broker-0, for: 1s}]}
  pause: {load: {rate: 1/s, think: 3s}, script: [{at: 1s, fault: stop, on: broker-0, for: 1s}]}
# expect: 16:15: expected one of {rate: 100/s}, {steps: [{from: 0s, rate: 100/s}, ...]}, {trace: arrivals.csv} or {closed: 200, think: 0s}
# expect: 17:36: 'think' applies only together with 'closed'
