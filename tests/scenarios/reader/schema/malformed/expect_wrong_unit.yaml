# A value of another kind than the metric.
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
expect: [failover.p99 <= 10, uptime.all >= 5min, cost.month <= 5, nines >= 99%, throughput.healthy >= 5]
# expect: 15:10: expected a duration such as '10s' after failover.p99, not '10'
# expect: 15:30: expected a fraction such as '99.95%' after uptime.all, not '5min'
# expect: 15:50: expected a monthly amount such as '1500 USD' after cost.month, not '5'
# expect: 15:67: expected a number such as '4.5' after nines, not '99%'
# expect: 15:81: expected a rate such as '100/s' after throughput.healthy, not '5'
