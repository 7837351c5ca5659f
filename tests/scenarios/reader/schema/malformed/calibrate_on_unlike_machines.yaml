# On which of them it was measured is not said.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    fast: {zones: us-east-1/*, nodes: 1, type: m7i.xlarge}
    slow: {zones: us-east-1/*, nodes: 2, type: m6i.xlarge}
cluster:
  profile: zeebe-8.9
  brokers: 3
  replication: 3
  load:
    processInstances: 100/s
    calibrate:
      cpu: [{rate: 150/s, cores: 1.25}, {rate: 240/s, cores: 1.78}]
  nodePool: [fast, slow]
# expect: 17:12: the cluster's pools have machines of different speeds. Use 'type' to say which one was measured
