# An axis along which nothing lies.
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
sweep: {axes: {cluster.replicas: [1, 3]}}
# expect: 15:16: this axis does not fit: unknown key 'replicas'; the choices are profile, nodePool, brokers, partitions, replication, learners, promotion, witness, selfHealing, spread, placement, load, state, start, unseal, compression, compressionRatio, client, raft, inSync, controllers, topics, service, resources, footprint, history, flowControl, components
