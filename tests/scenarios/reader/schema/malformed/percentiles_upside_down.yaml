# Percentiles that fall.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  distances: [{between: [us-east-1/a, us-east-1/b], rtt: {p50: 2ms, p99: 1ms, max: 0.5ms, loss: 60%, bandwidth: fast}}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 7:74: p99 is below p50
# expect: 7:84: max is below p99
# expect: 7:97: the loss must be at most 50 %. For a broken link, use a fault with the effect cut
# expect: 7:113: expected a bandwidth such as '10Gbit/s' or '125MB/s', not 'fast'
