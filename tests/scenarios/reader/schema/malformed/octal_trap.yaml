# 012 is 10 for some readers of YAML and 12 for others.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 012
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 11:12: 012 begins with a zero, so some YAML parsers read it as octal; remove the zero
