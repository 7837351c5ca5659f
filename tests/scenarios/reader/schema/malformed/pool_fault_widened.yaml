# A mode of a pool that grows out of it.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 3, faults: {node-loss: {scope: region}}}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 5, partitions: 5, replication: 3, load: none}
# expect: 9:70: a pool's own faults have the scopes broker, node and pool-in-zone; 'node-loss' hits a region and belongs under the scenario's faults
