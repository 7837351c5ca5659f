# A rate of once in a million years.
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
faults: {zone-outage: {rate: 1e-6/year}}
# expect: 15:30: the rate is less than once in 100,000 years. To turn the fault off, write 'zone-outage: off' instead
