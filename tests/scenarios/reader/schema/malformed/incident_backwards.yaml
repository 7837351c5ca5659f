# A load whose steps go backwards.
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
incidents: {x: {load: {steps: [{from: 2s, rate: 1/s}, {from: 2s, rate: 4/s}]}, script: [{at: 1s, fault: stop, on: broker-0, for: 1s}]}}
# expect: 15:62: this step must begin later than the previous one
