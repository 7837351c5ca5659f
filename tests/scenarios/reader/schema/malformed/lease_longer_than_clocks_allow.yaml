# Without ticks what clocks drift apart is left out.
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
  raft: {reads: lease, voteLease: ignore, lease: 2.499s}
# expect: 15:50: the lease must end before any voter can forget the leader. Here the limit is 2.4975s, which is the election timeout minus the clock drift
