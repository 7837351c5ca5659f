# An external database with one writer, and an own price for a service.
apiVersion: nines/v1
kind: Scenario
metadata: {name: failovers}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: us-east-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {processInstances: 5/s}
  components:
    secondaryStorage:
      kind: postgresql
      runs: external
      writer: {zone: us-east-1/a, zoneFailover: auto, zoneFailoverTakes: 1min, regionFailover: by-hand, regionFailoverTakes: 20min}
costs: {services: {kubernetes: 1}, servicePrices: {kubernetes: {price: 20 USD}}}
simulation: {years: 1, replications: 10}
