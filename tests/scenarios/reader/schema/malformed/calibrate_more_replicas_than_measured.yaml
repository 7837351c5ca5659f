# Three replicas on two brokers.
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
  replication: 3
  load:
    processInstances: 100/s
    calibrate:
      cpu: [{rate: 150/s, cores: 1.25}, {rate: 240/s, cores: 1.78}]
      brokers: 2
# expect: 16:12: 3 replicas need as many brokers; 2 were measured
