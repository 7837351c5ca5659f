# One crew has one number of hands.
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
faults: {node-loss: {repair: {crew: hardware, crews: 1}}, node-replacement: {repair: {crew: hardware, crews: 2}}}
# expect: 0:0: 'node-loss' and 'node-replacement' share the crew 'hardware', but one gives 1 crews, the other 2
