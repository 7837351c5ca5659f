# A lossy link that loses nothing, or everything.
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
faults: {zone-partition: {effect: lossy}, gray-network: {loss: 100%}}
# expect: 15:35: the effect lossy needs a loss such as '15%'
# expect: 15:43: the loss must be below 100 %. To drop all packets, use the effect cut
