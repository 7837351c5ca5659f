# m may be minutes or months.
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
  client: {timeout: 15m}
# expect: 15:21: expected a duration such as '2.5s', '250ms' or '3days', not '15m'; is 'm' minutes ('min') or months ('month')?
