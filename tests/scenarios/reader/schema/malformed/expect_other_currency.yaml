# Money is compared with money of the same kind only: a bill in dollars says nothing about euros.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
operations: {downtimeCost: 5000 CHF/h}
expect: [cost.month <= 700 USD, cost.month <= 700 EUR, cost.downtime <= 700 USD]
# expect: 17:33: cost.month is in USD, and cannot be compared with EUR; write the amount in USD, or convert the bill to EUR with 'costs: {convertTo: EUR}'
# expect: 17:56: cost.downtime is in CHF, and cannot be compared with USD; write the amount in CHF
