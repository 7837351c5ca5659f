# Whether it was fast for its disk or for its code is not known.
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
      closedLoop: {rtt: 0.3ms, rows: [{clients: 1, throughput: 583/s}, {clients: 1000, throughput: 44341/s}]}
# expect: 16:19: 'flush' is missing: The mean fsync time of the measured disks.
