# An incident of a cluster that is not there, too long, with a misspelt routing.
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
incidents: {x: {cluster: orders, length: 100days, clients: {routing: event}, script: [{at: 1s, fault: stop, on: broker-0, for: 1s}]}}
# expect: 15:26: there is no cluster named 'orders'; the only choice is cluster
# expect: 15:42: 100days is out of range: expected 1s to 604800s
# expect: 15:70: 'event' is not known here; did you mean 'even'?
