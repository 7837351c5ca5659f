# The price of downtime in business hours, and how brokers catch up.
apiVersion: nines/v1
kind: Scenario
metadata: {name: business}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3, type: m6i.2xlarge, disk: {type: gp3, size: 64Gi}}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 2/s}
  start: {connect: 1s, sendsMissed: false, transferEntry: 0.1ms}
  components: {connectors: {inbound: false}}
operations: {downtimeCost: 5000 USD/h, businessHours: Mon-Fri 8-18, maintenanceWindow: true, backup: {every: 1h, noticed: 8h}}
simulation: {years: 1, replications: 2}
