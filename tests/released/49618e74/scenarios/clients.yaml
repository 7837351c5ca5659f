# What clients see, the history in the secondary storage, and where backups lie.
apiVersion: nines/v1
kind: Scenario
metadata: {name: clients}
catalogs: {prices: aws, faults: none}
topology:
  regions: [{name: eu-central-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: eu-central-1/*, nodes: 3, type: m6i.xlarge, disk: {type: gp3, size: 64Gi}}}
cluster:
  profile: camunda-8.9
  brokers: 3
  partitions: 3
  replication: 3
  load: {rate: 100000/month, busyHours: 8, workingDays: 250}
  client: {way: gateway, keepAlive: {min: 20s, max: 45s}, tokenLifetime: 5min}
  resources: {memory: 8Gi, heap: 2Gi}
  footprint: {maxWrite: 4Mi}
  history: {retention: 30days, optimizeRetention: 90days, instancesPerDay: 5000, running: 1000, size: 20Gi, disk: 128Gi, restoreRate: 40MiB/s}
  components: {secondaryStorage: {kind: elasticsearch, replicas: 3, persistent: true}}
operations: {backup: {every: 1h}, maxUnavailable: 1, budgets: 1, recoveryRegion: eu-west-1, dataIn: eu}
faults:
  reboot: {scope: node, effect: stop, rate: 3/year, duration: 5min, source: assumption}
  data-deletion: {scope: cluster, effect: replace, deletes: true, rate: 0.5/year, duration: 1min, source: assumption}
simulation: {years: 1, replications: 10}
