# Repeats that are none, a method that is none, an expectation of nothing.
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
sweep: {axes: {cluster.replication: [1, 3]}, repeats: 0, method: guess, expect: [uptime.al >= 3%]}
# expect: 15:55: 0 is out of range: expected 1 to 10000
# expect: 15:66: 'guess' is not known here; the choices are simulate, exact, adaptive
# expect: 15:82: there is no metric named 'uptime.al'; did you mean 'uptime.all'?
