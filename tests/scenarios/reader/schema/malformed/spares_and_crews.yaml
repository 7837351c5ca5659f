# Hands or parts, not both.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}, faults: {node-loss: {repair: {crews: 1}}}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
faults: {node-replacement: {repair: {crews: 1, spares: 2, delivery: 10days}}, node-loss: {repair: {spares: 2, delivery: 10days}}}
# expect: 8:113: a fault cannot wait for both spares and crews. Remove one of them
# expect: 15:56: a fault cannot wait for both spares and crews. Remove one of them
