# More commands cannot take fewer cores.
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
      cpu: [{rate: 150/s, cores: 1.78}, {rate: 240/s, cores: 1.25}]
# expect: 16:12: the CPU use does not grow with the rate, so a command would cost -18 core-ms. Measure at rates farther apart, and for longer
