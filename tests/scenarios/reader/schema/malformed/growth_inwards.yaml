# A zone does not lie in a node.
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
faults: {zone-outage: {escalates: {to: node}}}
# expect: 15:10: a fault of a zone cannot escalate to a node. Faults escalate in the order broker, node, rack, zone, region. A broker can also escalate to its cluster, and a node to its pool-in-zone
