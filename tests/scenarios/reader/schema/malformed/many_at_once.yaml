# Several errors, all of them reported.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-2/*, nodes: -3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: three
  partitions: 3
  replicaton: 5
  load: {appends: 10/s, size: 1KiB}
expect: [uptime.all >= 99.95]
# expect: 8:22: there is no zone named 'us-east-2/*'; did you mean 'us-east-1/*'?
# expect: 8:42: -3 is out of range: expected 1 to 10000
# expect: 11:12: expected a whole number such as '3', without quotes, not 'three'
# expect: 13:3: unknown key 'replicaton'; did you mean 'replication'?
# expect: 15:10: a fraction must be between 0% and 100%
