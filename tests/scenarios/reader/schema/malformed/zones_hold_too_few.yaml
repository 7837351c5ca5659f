# Zone-aware placement that does not add up.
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
    zoneAware:
      - {zone: us-east-1/a, replicas: 2, priority: 3}
      - {zone: us-east-1/a, replicas: 1, priority: 2}
      - {zone: us-east-1/z, replicas: 1, priority: 1}
# expect: 16:5: the zones hold 4 replicas in total, but the replication factor is 3
# expect: 17:39: 2 replicas of a partition need as many brokers; us-east-1/a has 1
# expect: 18:16: the zone 'us-east-1/a' is listed twice
# expect: 19:16: the node pool has no zone 'us-east-1/z'; did you mean 'us-east-1/a'?
