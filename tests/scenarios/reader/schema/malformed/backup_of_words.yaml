# A backup has an interval; its steps take a time or a law each.
apiVersion: nines/v1
kind: Scenario
metadata: {name: wrong}
topology:
  regions: [{name: us-east-1, zones: [a]}]
  nodePools:
    brokers: {zones: [us-east-1/*], nodes: 1}
cluster: {profile: zeebe-8.9, brokers: 1, replication: 1, load: none}
operations: {backup: {takes: -1min, detection: soon}}
# expect: 10:22: 'every' is missing: The time between the starts of two backups.
# expect: 10:30: a duration cannot be negative
# expect: 10:48: expected a duration such as '2.5s', '250ms' or '3days', not 'soon'
