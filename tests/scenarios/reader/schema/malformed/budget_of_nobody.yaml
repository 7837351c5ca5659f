# A budget lets at least one be worked on.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 3, replication: 3, load: none}
operations: {maxUnavailable: 0}
# expect: 10:30: 0 is out of range: expected 1 to 2000
