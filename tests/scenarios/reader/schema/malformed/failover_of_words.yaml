# A step of a failover takes a time or a law, and is one that there is.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a]}, {name: us-east-2, zones: [a]}]
  nodePools:
    brokers: {zones: [us-east-1/*, us-east-2/*], nodes: 4}
cluster: {profile: zeebe-8.9, brokers: 4, replication: 4, load: none}
operations: {failover: {detecton: 5min, removal: soon}}
# expect: 10:25: unknown key 'detecton'; did you mean 'detection'?
# expect: 10:50: expected a duration such as '2.5s', '250ms' or '3days', not 'soon'
