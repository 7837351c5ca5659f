# An anchor and an alias.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: &three 3
  partitions: 3
  replication: *three
  load: {appends: 10/s, size: 1KiB}
# expect: 11:12: anchors (&name) are not supported; write the values out
# expect: 13:16: aliases (*name) are not supported; write the values out
