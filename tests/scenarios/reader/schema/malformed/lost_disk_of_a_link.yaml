# Between two zones there is no disk.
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
  load: {appends: 10/s, size: 1KiB}
faults: {lost-disk: {scope: zone-pair, effect: replace, rate: 1/year, duration: 1h}}
# expect: 15:48: a link between two places can only be cut, slow or lossy
