# Heartbeats that nobody answers confirm no read.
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
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
  raft: {replication: pull, reads: heartbeat}
# expect: 15:36: 'replication: pull' needs 'reads: log', because followers that fetch do not acknowledge heartbeats
