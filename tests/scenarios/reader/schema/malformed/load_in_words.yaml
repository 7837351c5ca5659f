# A load in words.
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
  load: heavy
# expect: 14:9: expected none, {processInstances: 100/s, payload: 0.5KiB} or {appends: 10/s, size: 1KiB}, not 'heavy'
