# A range whose ends and step have different units.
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
sweep: {axes: {cluster.client.timeout: {from: 500ms, to: 2s, values: 3}, cluster.load.appends: {from: 1/s, to: 9/s, step: 1/min}}}
# expect: 15:58: expected the unit of '500ms', so that the values between are clear
# expect: 15:123: expected the unit of '1/s'
