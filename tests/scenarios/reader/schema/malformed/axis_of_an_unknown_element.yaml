# An axis into a list by a name that is not in it.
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
sweep: {axes: {topology.regions.mars.zones: [[a]]}}
# expect: 15:16: this axis does not fit: there is no element named 'mars' in this list; list elements are addressed by name
