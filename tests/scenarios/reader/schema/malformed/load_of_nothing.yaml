# A load of nothing.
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
  load: {appends: 0/s, size: 0B}
# expect: 14:9: the load must be above 0. For an idle cluster, write 'load: none'
# expect: 14:9: an append must be at least one byte long
