# The caret counts characters, not bytes.
apiVersion: nines/v1
kind: Scenario
metadata: {name: "Zürich für alle", question: "Größe?"}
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
# expect: 4:18: 'Zürich für alle' is not a valid name; expected a name of letters, digits, '-', '_' and '.'
