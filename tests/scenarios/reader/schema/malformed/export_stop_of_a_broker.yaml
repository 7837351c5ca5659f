# What stops exporting hits a cluster; a run knows nothing of it.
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
incidents: {x: [{at: 1s, fault: export-stop, on: broker-0, for: 1s}]}
# expect: 15:50: an export-stop hits the cluster whose commands are simulated: 'cluster'
