# More appends than records to fill them.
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
  load: {processInstances: 1/s, recordsPerInstance: 3, appendsPerInstance: 4}
# expect: 14:76: there cannot be more appends than records, because each append holds at least one record
