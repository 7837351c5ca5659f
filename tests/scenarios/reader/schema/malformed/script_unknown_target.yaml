# A fault of something that does not exist.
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
script: [{at: 1h, fault: stop, on: us-east-1/d, for: 1h}]
# expect: 15:36: there is no element named 'us-east-1/d'; expected a region, a zone 'region/zone', a broker 'broker-0' or 'cluster/0', a node 'pool-0', a pool in a zone 'pool/region/zone', a cluster or 'backbone'
