# Partitions that are placed twice, wrongly or not at all.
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
  placement:
    fixed:
      - {partition: 1, replicas: [{broker: 0, priority: 3}, {broker: 0, priority: 2}, {broker: 3, priority: 1}]}
      - {partition: 1, replicas: [{broker: 0, priority: 2}, {broker: 1, priority: 1}]}
      - {partition: 4, replicas: [{broker: 0, priority: 1}]}
# expect: 16:5: only 1 of 3 partitions are placed
# expect: 17:70: broker 0 is listed twice
# expect: 17:96: there is no broker 3; brokers are numbered from 0 to 2
# expect: 18:21: partition 1 is listed twice
# expect: 18:34: 2 replicas are listed, but the replication factor is 3
# expect: 19:21: there are only 3 partitions
