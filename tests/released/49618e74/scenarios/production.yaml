# Own machines and disks, the procedures of the platform, and clients that retry.
apiVersion: nines/v1
kind: Scenario
metadata: {name: production}
catalogs: {prices: aws, faults: public-cloud, files: [disks.yml]}
topology:
  clients: outside
  regions: [{name: us-east-1, zones: [a, b, c]}]
  machines: {ours: {cores: 8, memory: 32Gi, network: 1GB/s, speed: 1, price: 250 USD/month}}
  nodePools:
    brokers: {zones: us-east-1/*, nodes: 3, type: ours, disk: {type: san, size: 64Gi}}
    data: {zones: us-east-1/*, nodes: 3, cores: 8, memory: 32Gi, price: 200 USD/month}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: 3
  partitions: 3
  replication: 3
  load: {rate: 5/s}
  compression: gzip
  compressionRatio: 3
  resources: {memory: 8Gi, requests: {cpu: 1, memory: 2Gi}}
  footprint: {freeForCommands: 2Gi, freeForReplication: 1Gi, memoryPerReplica: 512Mi, quota: 0, retention: 0}
  service: {storage: 1ms, optimize: 1ms}
  start: {addToFaults: true, keepsLog: false, minSnapshotInterval: 0, open: 700MB/s, probe: 10min, process: 20s, replay: 0.5ms, restore: 100MB/s,
          transfer: 50MB/s, transferWindow: 1Mi}
  components:
    secondaryStorage: {kind: elasticsearch, replicas: 3, nodePool: data, capacity: 12000/s, resources: {requests: {cpu: 2}}}
operations:
  platform: kubernetes
  reserved: {cpu: 0.1, memory: 1Gi}
  backup: {every: 1h, continuous: false}
  lastReplica: {detection: 5min, decision: 30min, force: 10min}
  nodeReplacement: {eviction: 5min, detach: 6min, attach: 1min, newNode: 3min, spareNodes: 0, shortageRate: 0.5/year, shortageDuration: 2h}
  upgrades: {every: 30days, by: broker, waitFor: pause, pause: 10min, restart: 1min}
costs:
  disks: {san: {perGiB: 0.10 USD/month}}
  interconnect: peering
  traffic: {meanLoad: 50%}
faults:
  node-loss: {rate: 2/year, evidence: measured}
incidents:
  zone:
    length: 1min
    clients: {retries: {attempts: 3, backoff: 100ms, maxBackoff: 2s, multiplier: 2, jitter: 20%, afterTimeout: true}}
    script: [{at: 20s, fault: stop, on: us-east-1/a, for: 20s}]
simulation: {years: 1, replications: 2}
