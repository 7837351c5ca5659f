# A key that resembles none.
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
  bananas: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 12:3: unknown key 'bananas'; the choices are profile, nodePool, brokers, partitions, replication, learners, promotion, witness, selfHealing, spread, placement, load, state, start, unseal, compression, compressionRatio, client, raft, inSync, controllers, topics, service, resources, footprint, history, flowControl, components
