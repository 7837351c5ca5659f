# A loss for what loses nothing.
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
faults: {zone-outage: {loss: 10%, extraDelay: 1s}}
# expect: 15:30: loss applies only to the effects lossy and slow-cpu
# expect: 15:47: extraDelay applies only to the effects slow and slow-disk
