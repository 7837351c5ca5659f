# What belongs to the other kind.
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
      closedLoop: {rtt: 0.3ms, flush: 1ms, rows: [{clients: 1, throughput: 583/s}, {clients: 1000, throughput: 44341/s}]}
      brokers: 3
# expect: 17:16: 'brokers' applies only to cpu. With closedLoop, use 'replicas'
