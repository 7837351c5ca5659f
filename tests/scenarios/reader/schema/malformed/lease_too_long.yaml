# A voter may have forgotten its leader while the leader still serves reads.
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
  raft: {reads: lease, lease: 950ms}
# expect: 15:31: the lease must end before any voter can forget the leader. Here the limit is 0.9s, which is the election timeout minus a tick
