# The catalogue's mode stops single brokers.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 3, replication: 3, load: none}
script: [{at: 1min, fault: rolling-upgrade, on: cluster, for: 1min}]
# expect: 10:49: an update of a whole cluster needs 'operations.upgrades', such as 'operations: {upgrades: {every: 30days}}'
