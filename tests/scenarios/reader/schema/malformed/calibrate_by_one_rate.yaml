# One rate, twice, is no line.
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
      cpu: [{rate: 150/s, cores: 1.25}, {rate: 150/s, cores: 1.3}]
# expect: 16:12: only one rate was measured, 150/s. The fit needs two rates that are far apart. An idle broker ('rate: 0/s') can be one of them
