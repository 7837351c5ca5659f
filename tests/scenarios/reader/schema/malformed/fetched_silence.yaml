# Who fetches is not silent.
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
  raft: {replication: pull, reads: log, quiesceAfter: 5s, leaderGoneAfter: 5s}
# expect: 15:55: 'replication: pull' needs 'quiesceAfter: 0', because followers never stop fetching
