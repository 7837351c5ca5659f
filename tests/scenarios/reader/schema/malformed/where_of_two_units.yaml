# A condition that compares a time with a number.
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
sweep: {axes: {cluster.client.timeout: [1s, 5s]}, where: "brokers >= 3 and client.timeout > 2"}
# expect: 15:91: a time and a number cannot be compared
