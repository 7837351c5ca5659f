# The zone called no, which YAML 1.1 takes for false.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a, b, no]}]
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, disk: {type: gp3, size: 64Gi}}
cluster:
  profile: zeebe-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {appends: 10/s, size: 1KiB}
# expect: 6:45: expected a name of letters, digits, '-', '_' and '.'; other YAML parsers do not read no as a string, so write it in quotes: "no"
