# A cut cannot grow to a pool.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 3, faults: {lonely: {scope: node, effect: cut, rate: 1/year, duration: 1h, escalates: {to: pool-in-zone, probability: 1%}}}}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 5, partitions: 5, replication: 3, load: none}
# expect: 9:81: the nodes of a pool cannot be cut off, because they have no separate link to the rest of their zone
