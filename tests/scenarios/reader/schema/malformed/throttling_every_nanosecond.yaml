# A rate that is measured a thousand million times a second, and a disk that can hold nothing.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 0B}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
  flowControl: {writes: {throttling: {resolution: 1ns}}}
# expect: 8:69: the disk size must be above 0
# expect: 15:51: 1ns is out of range: expected 0.1s to 604800s
