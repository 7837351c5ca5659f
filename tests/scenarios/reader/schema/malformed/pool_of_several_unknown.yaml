# One of several pools does not exist.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 3}
cluster: {profile: zeebe-8.9, nodePool: [steady, spots], brokers: 5, partitions: 5, replication: 3, load: none}
# expect: 10:50: there is no node pool named 'spots'; did you mean 'spot'?
