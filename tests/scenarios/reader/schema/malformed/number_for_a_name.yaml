# A name that is a number elsewhere.
apiVersion: nines/v1
kind: Scenario
metadata: {name: 2024}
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
# expect: 4:18: expected a name of letters, digits, '-', '_' and '.'; other YAML parsers do not read 2024 as a string, so write it in quotes: "2024"
