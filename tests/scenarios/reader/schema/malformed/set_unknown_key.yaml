# A typing error on the command line.
# set: cluster.brokrs=5
# set: topology.regions.us-east-1.zone=[a]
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
# expect: 0:0: unknown key 'brokrs'; did you mean 'brokers'?
# expect: 0:0: unknown key 'zone'; did you mean 'zones'?
