# A name that could not stand in a path.
apiVersion: nines/v1
kind: Scenario
metadata: {name: three zones}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 4:18: 'three zones' is not a valid name; expected a name of letters, digits, '-', '_' and '.'
