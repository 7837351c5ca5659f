# A mode that nobody has, switched off for one pool.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 3, faults: {node-los: off}}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 5, partitions: 5, replication: 3, load: none}
# expect: 9:51: there is no 'node-los' to switch off; did you mean 'node-loss'?
