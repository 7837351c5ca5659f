# A process instance goes through the log several times.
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
      closedLoop: {rtt: 0.3ms, flush: 1ms, rows: [{clients: 1, throughput: 583/s}, {clients: 1000, throughput: 44341/s}]}
# expect: 16:19: a closed loop measures single appends; with processInstances write {cpu: [{rate, cores}, ...]}
