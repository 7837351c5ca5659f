# A key that must be there.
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
  load: {appends: 10/s, size: 1KiB}
# expect: 10:3: 'replication' is missing: The replication factor, which is the number of voting replicas of each partition.
