# A rate of what.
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
      cpu: [{rate: 150, cores: 1.25}, {rate: 240/s, cores: 1.78}]
# expect: 16:20: expected a rate such as '0.15/year', '100/s' or '4/month', not '150'
