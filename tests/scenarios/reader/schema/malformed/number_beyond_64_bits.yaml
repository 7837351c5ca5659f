# A number beyond all integers.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 99999999999999999999
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 11:12: expected a whole number such as '3', without quotes, not '99999999999999999999'
