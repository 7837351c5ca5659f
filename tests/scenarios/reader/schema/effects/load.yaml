- base: plain
  figures: formulas
  with: {topology.nodePools.small: {zones: us-east-1/a, nodes: 3, type: m6i.large}}
  changes:
    catalogs.distances: azure
    catalogs.files: [slow-disks.yaml]
    topology.nodePools.pool.disk.fsync: 9ms
    cluster.profile: etcd-3.5
    cluster.nodePool: small
    cluster.brokers: 4
    cluster.partitions: 3
    cluster.replication: 1
    cluster.load.processInstances: 50/s
    cluster.load.appendsPerInstance: 9
    cluster.load.tasksPerInstance: 3
    cluster.client.roundTrip: 10ms
    cluster.resources.cpu: 0.5
    cluster.service.processing: 2ms
    cluster.service.leader: 2ms
    cluster.service.leaderBatch: 2ms
    cluster.service.linger: 20ms
    cluster.service.follower: 2ms
    cluster.service.followerBatch: 2ms
    cluster.service.perFollower+cluster.replication: [0.2, 1]
    cluster.service.gateway: 2ms
    cluster.service.exporter: 2ms
    cluster.service.idleCores: 1
    cluster.service.cpuShare: 0.5
    cluster.service.leastCarried: 0.5
    cluster.service.mostCarried: 2
    cluster.service.variability: fixed
    cluster.flowControl.requests.fixed: 1
    cluster.flowControl.requests.aimd.most+cluster.flowControl.requests.aimd.initial: [1, 1]
    cluster.flowControl.writes.limit: 300/s
    cluster.raft.followerFlushBeforeAck: false
    cluster.raft.leaderFlushBeforeCommit: false
    cluster.raft.flushDelay: 1s
  warns: {cluster.resources.cpu: 16}
- base: plain
  figures: formulas
  with: {cluster.service.storage: 9ms}
  changes: {cluster.service.exported: 20}
- base: plain
  figures: formulas
  with: {cluster.components.secondaryStorage: off}
  warns: {cluster.service.exporter: 2ms, cluster.service.exported: 5, cluster.service.storage: 9ms, cluster.flowControl.writes.throttling: {}}
- base: plain
  figures: formulas
  with: {cluster.components.secondaryStorage.resources.cpu: 1}
  changes:
    cluster.service.storage: 2ms
    cluster.service.optimize: 2ms
    cluster.components.optimize: off
    cluster.components.secondaryStorage.kind: postgresql
    cluster.components.secondaryStorage.resources.cpu: 0.5
    cluster.components.secondaryStorage.capacity: 1000/s
  warns: {cluster.components.connectors.capacity: 1000/s, cluster.components.connectors.resources.cpu: 1}
- base: plain
  figures: formulas
  with: {cluster.components.secondaryStorage.capacity: 1000/s}
  warns: {cluster.service.optimize: 2ms, cluster.components.secondaryStorage.resources.cpu: 1}
- base: two-regions
  figures: formulas
  with:
    cluster.load: {appends: 50/s}
    topology.distances: [{between: [us-east-1, us-east-2], rtt: {p50: 30ms, p99: 60ms}}]
  changes:
    topology.distances.0.between: [us-east-1/a, us-east-1/b]
    topology.distances.0.rtt.p50: 40ms
    topology.distances.0.rtt.p99: 90ms
    topology.distances.0.rtt.max: 61ms
    topology.distances.0.rtt.bandwidth: 100kB/s
    cluster.load.appends: 100/s
    cluster.load.size: 16KiB
    cluster.raft.appendWindow: 1
    cluster.raft.appendBatch: 1KiB
- base: two-regions
  figures: formulas
  with: {cluster.load: {rate: 50/s}}
  changes: {cluster.load.rate: 100/s}
- base: two-regions
  figures: formulas
  with:
    cluster.replication: 3
    cluster.placement.zoneAware: [{zone: us-east-1, replicas: 2, priority: 3}, {zone: us-east-2, replicas: 1, priority: 2}]
  changes:
    cluster.placement.zoneAware.0.priority: 1
    cluster.placement.zoneAware.0.replicas+cluster.placement.zoneAware.1.replicas: [1, 2]
- base: two-regions
  figures: formulas
  with:
    cluster.replication: 2
    cluster.placement.zoneAware: [{zone: us-east-1/a, replicas: 1, priority: 3}, {zone: us-east-1/b, replicas: 1, priority: 2}]
  changes: {cluster.placement.zoneAware.1.zone: us-east-2/a}
- base: crashing
  figures: run
  with:
    cluster.partitions: 2
    cluster.replication: 2
    cluster.placement.fixed:
      - {partition: 1, replicas: [{broker: 0, priority: 3}, {broker: 1, priority: 2}]}
      - {partition: 2, replicas: [{broker: 1, priority: 3}, {broker: 2, priority: 2}]}
  changes:
    cluster.placement.fixed.0.partition+cluster.placement.fixed.1.partition: [2, 1]
    cluster.placement.fixed.0.replicas.0.broker: 2
    cluster.placement.fixed.0.replicas.0.priority: 1
- base: plain
  figures: formulas
  with: {cluster.load.calibrate.cpu: [{rate: 150/s, cores: 1.25}, {rate: 240/s, cores: 1.78}]}
  changes:
    cluster.load.calibrate.cpu.0.rate: 140/s
    cluster.load.calibrate.cpu.0.cores: 1.3
    cluster.load.calibrate.brokers: 6
    cluster.load.calibrate.replication: 1
    cluster.load.calibrate.exporting: false
    cluster.load.calibrate.type: m5.xlarge
  warns: {cluster.service.leastCarried: 0.5}
- base: etcd
  figures: formulas
  with:
    cluster.load.calibrate.closedLoop: {rtt: 0.3ms, flush: 1ms, rows: [{clients: 1, throughput: 583/s, latency: 1.6ms}, {clients: 100, throughput: 14000/s},
      {clients: 1000, throughput: 44000/s}]}
  changes:
    cluster.load.calibrate.closedLoop.rtt: 0.1ms
    cluster.load.calibrate.closedLoop.flush: 0.5ms
    cluster.load.calibrate.closedLoop.replicas: 1
    cluster.load.calibrate.closedLoop.value: 1MiB
    cluster.load.calibrate.closedLoop.rows.0.latency: 1.7ms
    cluster.load.calibrate.closedLoop.rows.1.clients: 50
    cluster.load.calibrate.closedLoop.rows.1.throughput: 10000/s
- base: plain
  figures: disks
  changes: {cluster.footprint.freeForCommands: 5GiB, cluster.footprint.freeForReplication: 0}
- base: plain
  figures: obstacles
  with: {cluster.state: 3GiB}
  changes:
    cluster.footprint.retention: 30days
    cluster.footprint.quota: 2GiB
    cluster.footprint.maxWrite: 100B
    cluster.footprint.memoryPerReplica: 20GiB
    cluster.resources.memory: 256MiB
- base: etcd
  figures: obstacles
  warns: {cluster.resources.memory: 1MiB}
- base: plain
  figures: obstacles
  with: {cluster.components: {}, cluster.resources.memory: 4GiB}
  changes: {cluster.resources.heap: 5GiB, cluster.components.secondaryStorage.persistent: false}
  warns: {cluster.components.connectors.resources.heap: 5GiB, cluster.components.connectors.persistent: false,
          cluster.components.connectors.replicated: false}
- base: plain
  figures: obstacles
  with: {operations.maxUnavailable: 2}
  changes: {operations.budgets: 2}
- base: plain
  figures: obstacles
  with: {cluster.components: {}}
  changes:
    cluster.resources.requests.cpu: 4
    cluster.resources.requests.memory: 16GiB
    cluster.components.connectors.resources.requests.cpu: 3
    operations.reserved.cpu: 2
    operations.reserved.memory: 14GiB
    topology.nodePools.pool.cores: 2
    topology.nodePools.pool.memory: 4GiB
  warns: {cluster.components.operate.resources.requests: {cpu: 4}}
- base: plain
  figures: obstacles
  with: {topology.nodePools.pool: {zones: "*/*", nodes: 3}}
  warns: {cluster.resources.requests: {cpu: 16}, operations.reserved: {cpu: 4}}
- base: etcd
  figures: obstacles
  warns: {operations.reserved: {cpu: 4}}
- base: own-machines
  figures: obstacles
  changes: {topology.machines.own.memory: 2GiB}
- base: own-machines
  figures: formulas
  with: {cluster.components.secondaryStorage: off}
  changes: {topology.machines.own.cores: 2, topology.machines.own.speed: 2, topology.machines.own.network: 1MB/s}
- base: plain
  figures: obstacles
  with: {topology.nodePools.pool.disk: {type: gp3, size: 100Ti}}
  changes: {topology.nodePools.pool.disk.volumes: 2}
