# A script takes its loss from a mode that is off.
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
faults: {gray-network: off}
script: [{at: 1h, fault: gray-network, on: brokers-0, for: 1h}]
# expect: 16:26: 'gray-network' is switched off, so its delay or loss is unknown
