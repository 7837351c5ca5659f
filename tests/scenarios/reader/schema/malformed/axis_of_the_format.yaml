# What the reader needs cannot vary, and 'repeat' is taken.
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
sweep: {axes: {kind: [Scenario], sweep.repeats: [1, 2], repeat: {zip: {cluster.brokers: [3]}}}}
# expect: 15:16: 'kind' cannot vary
# expect: 15:34: 'sweep' cannot vary
# expect: 15:57: an axis cannot be called 'repeat', because 'repeats' uses that name
