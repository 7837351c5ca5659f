# A time without a day is none.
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
faults: {trace: {file: log.csv, columns: {timeFormat: '%H:%M'}}}
# expect: 15:42: timeFormat '%H:%M' is not a valid format; expected %Y or %y, %m, %d and, if there are any, %H, %M, %S, each once: '%m/%d/%Y %H:%M'
