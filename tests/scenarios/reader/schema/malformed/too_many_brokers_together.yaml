# More brokers over all clusters than are simulated.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
clusters:
  a: {profile: etcd-3.5, brokers: 1500, partitions: 15000, replication: 3, load: none}
  b: {profile: etcd-3.5, brokers: 1500, partitions: 15000, replication: 3, load: none}
# expect: 10:3: 3000 brokers over all clusters; at most 2,000 are simulated
# expect: 10:3: 30000 partitions over all clusters; at most 20,000 are simulated
