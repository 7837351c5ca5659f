# A typing error in an effect.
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
faults: {wiped-ssd: {scope: node, effect: replaced, rate: 1/year, duration: 1h}}
# expect: 15:10: 'wiped-ssd' is not in the catalogue, so it needs effect
# expect: 15:43: 'replaced' is not known here; did you mean 'replace'?
