# The pool has no node in that zone.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 2}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 5, partitions: 5, replication: 3, load: none}
script: [{at: 1h, fault: stop, on: spot/us-east-1/c, for: 1h}]
# expect: 11:36: there is no element named 'spot/us-east-1/c'; expected a region, a zone 'region/zone', a broker 'broker-0' or 'cluster/0', a node 'pool-0', a pool in a zone 'pool/region/zone', a cluster or 'backbone'
