- base: crashing
  figures: run
  with: {faults.crash.effect: planned-stop}
  changes: {operations.maxUnavailable: 1, operations.rebalance: never}
  warns: {operations.maxUnavailable: 3}
- base: crashing
  figures: run
  with: {cluster.raft.rebalance: none}
  warns: {operations.maxUnavailable: 1, operations.rebalance: daily, operations.coverage: 8x5, operations.failover: {}, operations.standby: {}}
- base: plain
  figures: run
  with:
    cluster.replication: 1
    faults.disk: {scope: node, effect: replace, rate: 2/day, duration: 1min}
    operations.backup.every: 1h
  changes:
    operations.coverage: 8x5
    operations.backup.every: 2h
    operations.backup.takes: 50min
    operations.backup.detection: 1h
    operations.backup.decision: 1h
    operations.backup.download: 1h
    operations.backup.start: 1h
- base: plain
  figures: run
  with:
    faults.fire: {scope: region, effect: replace, rate: 1/day, duration: 10h}
    operations.standby.kind: hot
  changes:
    operations.standby.behind: 1min
    operations.standby.decision: 1h
    operations.standby.machines: 1h
    operations.standby.storage: 1h
    operations.standby.reroute: 1h
- base: plain
  figures: run
  with:
    faults.fire: {scope: region, effect: replace, rate: 1/day, duration: 10h}
    cluster.components.secondaryStorage: off
    operations: {backup: {every: 1h}, standby: {}}
  warns: {operations.standby.behind: 1min, operations.standby.storage: 1h}
- base: two-regions
  figures: run
  with:
    faults.outage: {scope: region, effect: stop, rate: 1/day, duration: 3h}
    operations.failover: {}
  changes:
    operations.failover.detection: 1h
    operations.failover.decision: 1h
    operations.failover.reroute: 1h
    operations.failover.removal: 1h
    operations.failover.redeploy: 20h
    operations.failover.restore: 20h
    cluster.raft.configurationCounts: applied
- base: plain
  figures: run
  with:
    script: [{at: 1h, fault: planned-stop, on: broker-0, for: 1h}, {at: 90min, fault: planned-stop, on: broker-1, for: 1h}]
  changes: {operations.maxUnavailable: 1}
- base: crashing
  figures: run
  with: {cluster.brokers: 6, cluster.partitions: 2, operations.upgrades: {every: 12h}}
  changes:
    operations.upgrades.every: 6h
    operations.upgrades.by: zone
    operations.upgrades.waitFor: caught-up
    operations.upgrades.pause: 1h
    cluster.start.readyAfter: 1h
    cluster.start.readyWhen: running
    operations.upgrades.restart: 1h
  warns: {operations.maxUnavailable: 1, operations.nodeReplacement: {}, operations.lastReplica: {}}
- base: plain
  figures: run
  with:
    cluster.replication: 1
    faults.node-replacement: {scope: node, effect: stop, rate: 5/day, duration: 1min}
    operations.nodeReplacement: {newNode: 10min, shortageRate: 10/day}
  changes:
    operations.nodeReplacement.eviction: 1min
    operations.nodeReplacement.detach: 1h
    operations.nodeReplacement.spareNodes: 1
    operations.nodeReplacement.newNode: 1h
    operations.nodeReplacement.attach: 1h
    operations.nodeReplacement.shortageRate: 0/year
    operations.nodeReplacement.shortageDuration: 1min
  warns: {faults.node-replacement.duration: 1h}
- base: plain
  figures: run
  with:
    script: [{at: 1h, fault: replace, on: broker-0, for: 9h}, {at: 2h, fault: replace, on: broker-1, for: 9h}]
    operations.lastReplica: {}
  changes: {operations.lastReplica.detection: 1h, operations.lastReplica.decision: 1h, operations.lastReplica.force: 1h}
- base: priced
  figures: formulas
  with:
    cluster.load.processInstances: 1000000/week
    cluster.components: {optimize: {}}
    cluster.history: {}
    operations: {backup: {every: 1h}, standby: {kind: warm}}
  changes:
    cluster.load.busyHours: 8
    cluster.load.workingDays: 250
    cluster.history.retention: 90days
    cluster.history.optimizeRetention: 3days
    cluster.history.instancesPerDay: 1000
    cluster.history.running: 50000000
    cluster.history.size: 5TiB
    operations.recoveryRegion: eu-central-1
- base: priced
  figures: solved
  with: {operations.backup.every: 1h}
  changes: {operations.dataIn: eu}
- base: priced
  figures: solved
  with:
    operations.backup.every: 1h
    costs.backups.kept: 24
    faults.mistake: {scope: cluster, effect: replace, deletes: true, rate: 1/year, duration: 1h}
  changes: {operations.backup.noticed: 3days}
- base: plain
  figures: obstacles
  with: {cluster.history.size: 500GiB}
  changes: {cluster.history.disk: 10GiB}
- base: plain
  figures: run
  with:
    cluster.history.size: 50GiB
    faults.mistake: {scope: cluster, effect: replace, rate: 2/day, duration: 1min}
    operations.backup.every: 1h
  changes: {cluster.history.restoreRate: 5MiB/s}
- base: plain
  figures: run
  with:
    faults.mistake: {scope: cluster, effect: replace, rate: 2/day, duration: 1min}
    operations: {backup: {every: 1h}, standby: {kind: hot}}
  changes: {faults.mistake.deletes: true}
- base: plain
  figures: run
  with:
    faults.outage: {scope: region, effect: stop, rate: 100/year, duration: 5h}
    operations.standby.kind: hot
  changes: {operations.standby.movesAfter: 10min}
