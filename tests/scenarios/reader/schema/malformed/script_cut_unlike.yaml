# A cut between a broker and a zone.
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
script: [{at: 1h, fault: cut, on: [broker-0, us-east-1/a], for: 1h}]
# expect: 15:35: a link must connect two brokers, two zones or two regions
