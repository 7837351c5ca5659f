# A word is no measurement.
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
    calibrate: fast
# expect: 15:16: expected {cpu: [{rate: 150/s, cores: 1.25}, ...]} or {closedLoop: {rows: [{clients: 1, throughput: 500/s}, ...], rtt, flush}}
