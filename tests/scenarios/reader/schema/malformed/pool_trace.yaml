# A recorded history belongs to the scenario.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    steady: {zones: us-east-1/*, nodes: 3}
    spot: {zones: us-east-1/*, nodes: 3, faults: {trace: log.csv}}
cluster: {profile: zeebe-8.9, nodePool: [steady, spot], brokers: 5, partitions: 5, replication: 3, load: none}
# expect: 9:51: a recorded history belongs under the scenario's faults
# expect: 9:58: expected 'off' or a map, '{...}'
