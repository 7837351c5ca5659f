# A failover is simulated where several members can be changed at once.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a]}, {name: us-east-2, zones: [a]}]
  nodePools:
    members: {zones: [us-east-1/*, us-east-2/*], nodes: 4}
cluster: {profile: etcd-3.5, brokers: 4, replication: 4, load: none}
operations: {failover: {detection: 5min}}
# expect: 10:24: cluster: etcd-3.5 changes its members one at a time, but a failover is only simulated for systems that change several at once. Leave failover out
