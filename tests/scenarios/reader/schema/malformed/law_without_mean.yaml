# A law without a mean.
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
  load: {appends: 10/s, size: 1KiB}
faults: {zone-outage: {duration: {pareto: {least: 1h, tail: 0.9}}}}
# expect: 15:34: this distribution has no finite mean, so the downtime cannot be computed. A pareto distribution needs a tail above 1
