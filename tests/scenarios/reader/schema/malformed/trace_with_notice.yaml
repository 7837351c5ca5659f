# Nobody records when notice was given.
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
faults: {trace: {file: log.csv, effect: planned-stop}}
# expect: 15:41: a trace cannot have this effect, because its records give only a start and an end; expected stop, pause, cut, cut-one-way, replace, corrupt or hung-disk
