# A rate into no currency: neither the scenario nor its prices, which are none, name one.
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
costs: {exchange: {USD: {rate: 0.92, date: 2026-07-01, source: a bank}}}
# expect: 15:20: an exchange rate needs a target currency; set costs.currency
