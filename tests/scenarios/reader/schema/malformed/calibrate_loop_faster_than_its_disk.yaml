# One answer took less than one fsync.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: etcd-3.5
  brokers: 3
  replication: 3
  load:
    appends: 100/s
    calibrate:
      closedLoop: {rtt: 0.3ms, flush: 2ms, rows: [{clients: 1, throughput: 1000/s, latency: 1ms}, {clients: 1000, throughput: 44341/s}]}
# expect: 16:93: one client waits 1 ms, which is less than one fsync plus one round trip, 2.3 ms. One of them must come from a different system
