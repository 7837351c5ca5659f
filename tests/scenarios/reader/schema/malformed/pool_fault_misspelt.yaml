# A mode that nobody has, for one pool.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 3, faults: {node-los: {rate: 1/year}}}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 5, partitions: 5, replication: 3, load: none}
# expect: 9:51: there is no 'node-los'; did you mean 'node-loss'? A mode of your own needs scope, effect, rate and duration
