# An empty map of clusters.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
clusters: {}
# expect: 9:11: 'clusters' is empty, but a scenario needs at least one cluster
