- base: plain
  figures: run
  with:
    simulation.years: 0.001
    script:   # The first broker misses a snapshot, and the quorum needs it.
      - {at: 1min, fault: stop, on: broker-1, for: 10min}
      - {at: 10min, fault: stop, on: broker-2, for: 10min}
      - {at: 1h, fault: stop, on: cluster, for: 1min}
  changes:
    cluster.start.addToFaults: false
    cluster.start.open: 100MB/s
    cluster.start.replay: 10ms
    cluster.start.transfer: 10MB/s
    cluster.start.transferWindow: 10KiB
    cluster.start.restore: 10MB/s
    cluster.start.connect: 1min
    cluster.start.sendsMissed: true
    cluster.start.transferEntry: 1ms
    cluster.raft.snapshotPeriod: 1min
    cluster.raft.snapshotKeep+cluster.raft.snapshotPrefer: [1000000, 0]
- base: plain
  figures: obstacles
  changes: {cluster.start.probe: 10s}
- base: plain
  figures: obstacles
  with: {cluster.state: 20GiB, cluster.start.probe: 1h}
  changes: {cluster.start.keepsLog: true, cluster.start.process: 2h}
- base: etcd
  figures: run
  with:
    simulation.years: 0.001
    cluster.raft.snapshotEntries: 10
    cluster.start.replay: 10ms
    script: [{at: 1h, fault: stop, on: cluster, for: 1min}]
  changes: {cluster.start.minSnapshotInterval: 1h}
- base: crashing
  figures: run
  with: {cluster.start.addToFaults: false}
  warns:
    cluster.start.open: 100MB/s
    cluster.start.replay: 10ms
    cluster.start.transfer: 10MB/s
    cluster.raft.snapshotPeriod: 1min
    cluster.start.process: 1min
    cluster.start.connect: 1min
    cluster.start.sendsMissed: true
    cluster.start.keepsLog: true
- base: etcd
  figures: run
  with:
    simulation.years: 0.001
    cluster.profile: vault
    script: [{at: 1h, fault: stop, on: cluster, for: 1min}]
  changes: {cluster.unseal: auto, cluster.start.unseal: 1min, cluster.start.callOut: 1h}
- base: etcd
  figures: run
  with: {simulation.years: 0.001}
  warns: {cluster.unseal: auto, cluster.start.callOut: 1h}
