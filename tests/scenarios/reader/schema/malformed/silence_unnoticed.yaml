# Nobody tells a silent group that its leader is gone.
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
  raft: {quiesceAfter: 3s}
# expect: 15:24: quiesceAfter needs leaderGoneAfter, because a group without heartbeats cannot detect a dead leader
