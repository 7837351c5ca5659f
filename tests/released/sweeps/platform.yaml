# Every built-in catalogue, with capabilities, two clusters, spot machines, and a fault whose name later catalogues took.
apiVersion: nines/v1
kind: Scenario
metadata: {name: platform}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {main: {zones: us-east-1/*, nodes: 6, type: m6i.2xlarge, disk: {type: gp3, size: 64Gi}}}
clusters:
  orders: {profile: camunda-8.9, brokers: 3, partitions: 1, replication: 3, load: {processInstances: 20/s}, components: {connectors: on}}
  keys: {profile: etcd-3.5, brokers: 3, replication: 3, load: none}
operations: {backup: {every: 1h}}
costs: {purchase: spot}
faults:
  zone-loss: {scope: zone, effect: stop, rate: 5/year, duration: 1h}
simulation: {years: 1, replications: 2}
sweep: {axes: {catalogs.faults: [public-cloud, cloud-vm, on-prem, local-dev]}}
