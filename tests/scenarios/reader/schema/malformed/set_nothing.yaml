# A setting without a value, one without a path, and one to nowhere.
# set: cluster.brokers=
# set: =5
# set: topology.regions.mars.zones=[a]
# set: faults.zone-outage.rate=[1/year]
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
# expect: 0:0: expected path=value, such as cluster.replication=5
# expect: 0:0: the value is empty or not valid YAML
# expect: 0:0: expected a rate such as '0.15/year', '100/s' or '4/month', not a list
# expect: 0:0: there is no element named 'mars' in this list; list elements are addressed by name
