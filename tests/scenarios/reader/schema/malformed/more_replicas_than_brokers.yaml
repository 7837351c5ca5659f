# Replication above the number of brokers.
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
  replication: 5
  load: {appends: 10/s, size: 1KiB}
# expect: 13:16: a replication factor of 5 needs at least as many brokers, but the cluster has 3
