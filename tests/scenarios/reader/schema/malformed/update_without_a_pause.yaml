# An update that waits for nothing else needs a pause.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 3, replication: 3, load: none}
operations: {upgrades: {every: 7days, waitFor: pause}}
# expect: 10:48: 'waitFor: pause' needs 'pause', the time from one stop to the next
