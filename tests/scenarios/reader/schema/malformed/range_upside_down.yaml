# A range that ends before it begins.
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
  raft: {timeoutLaw: uniform, electionTimeoutMax: 1s, voteTimeoutMax: 1s, appendBatch: 0}
# expect: 15:51: electionTimeoutMax is below electionTimeout
# expect: 15:71: voteTimeoutMax is below voteTimeoutMin
# expect: 15:88: appendBatch must be at least one byte
