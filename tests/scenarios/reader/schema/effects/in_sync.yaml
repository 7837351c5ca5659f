- base: kafka
  figures: obstacles
  with: {cluster.inSync.minReplicas: 4}
  changes: {cluster.inSync.capsMinimum: false}
- base: kafka
  figures: run
  with: {script: [{at: 1h, fault: stop, on: broker-0, for: 10min}]}
  changes:
    cluster.inSync.minReplicas: 3
    cluster.inSync.acks: leader
    cluster.inSync.heartbeat: 500ms
    cluster.inSync.session: 4s
    cluster.inSync.preferredLeadersEvery: 0
    cluster.inSync.handover: 1s
- base: kafka
  figures: run
  with:   # Writes wait for the broker's return.
    cluster.inSync.minReplicas: 3
    script: [{at: 1h, fault: stop, on: broker-0, for: 10min}]
  changes:
    cluster.inSync.admission: 1s
    cluster.inSync.rejoin: 1s
    cluster.inSync.segment: 1MiB
    cluster.inSync.segmentAge: 1min
- base: kafka
  figures: run
  with:   # Both brokers still reach the controllers.
    cluster.controllers.nodePool: pool
    script: [{at: 1h, fault: cut, on: [broker-0, broker-1], for: 10min}]
  changes: {cluster.inSync.lag: 10s}
- base: kafka
  figures: run
  with:   # All replicas stop in turn, and the last one stays away.
    cluster.controllers.nodePool: pool
    script:
      - {at: 60min, fault: planned-stop, on: broker-0, for: 30min}
      - {at: 70min, fault: planned-stop, on: broker-1, for: 1h}
      - {at: 80min, fault: planned-stop, on: broker-2, for: 5h}
  changes: {cluster.inSync.uncleanElection: true, cluster.inSync.eligibleLeaders: false}
- base: kafka
  figures: run
  with: {script: [{at: 1h, fault: stop, on: us-east-1, for: 10min}]}
  changes: {cluster.inSync.writeback: 0}
- base: kafka
  figures: run
  with: {script: [{at: 1h, fault: stop, on: broker-0, for: 1h}]}
  changes: {cluster.controllers.count: 1}
- base: kafka
  figures: run
  with:   # The only controller is down.
    cluster.controllers: {count: 1, nodePool: pool}
    script: [{at: 1h, fault: stop, on: controller-0, for: 1h}, {at: 70min, fault: planned-stop, on: broker-0, for: 10min}]
  changes: {cluster.inSync.stopTimeout: 5min}
- base: kafka
  figures: run
  with:   # Not every return of a leader makes its followers pause.
    script:
      - {at: 1h, fault: stop, on: broker-0, for: 10min}
      - {at: 2h, fault: stop, on: broker-1, for: 10min}
      - {at: 3h, fault: stop, on: broker-2, for: 10min}
      - {at: 4h, fault: stop, on: broker-0, for: 10min}
  changes: {cluster.inSync.fetchBackoff: 5s}
- base: kafka
  figures: run
  with:   # The controllers lose their quorum if they are the first three brokers.
    topology.nodePools.pool.nodes: 6
    cluster.brokers: 6
    cluster.inSync.minReplicas: 1
    script: [{at: 1h, fault: stop, on: broker-0, for: 1h}, {at: 70min, fault: stop, on: broker-1, for: 1h}]
  changes: {cluster.controllers.nodePool: pool}
- base: kafka
  figures: formulas
  with: {catalogs.prices: aws}
  changes: {cluster.load.throughput: 2MiB/s, cluster.load.consumerGroups: 3, cluster.inSync.followerFetching: true}
- base: kafka
  figures: formulas
  changes: {cluster.inSync.batch: 1KiB, cluster.inSync.fetch: 16KiB}
- base: kafka
  figures: run
  with: {script: [{at: 1h, fault: pause, on: broker-0, for: 10min}]}
  changes: {cluster.inSync.consumerTimeout: 2min}
- base: kafka
  figures: run
  with: {script: [{at: 1h, fault: cut, on: [broker-0, broker-1], for: 1h}, {at: 1h, fault: cut, on: [broker-0, broker-2], for: 1h}]}
  changes: {cluster.inSync.metadataAge: 1min}
- base: kafka
  figures: formulas
  with: {topology.distances: [{between: [us-east-1/a, us-east-1/b], rtt: {p50: 30ms}}], cluster.partitions: 12}
  changes: {cluster.inSync.receiveBuffer: 16KiB, cluster.inSync.sendBuffer: 16KiB, cluster.inSync.fetchers: 2}
- base: kafka
  figures: run
  with:   # Writes wait until the empty disk is filled again.
    cluster.topics: [{name: a, partitions: 2, minReplicas: 3}]
    script: [{at: 1h, fault: replace, on: broker-0, for: 10min}]
  changes:
    cluster.topics.0.name: __consumer_offsets
    cluster.topics.0.partitions: 1
    cluster.topics.0.replication: 1
    cluster.topics.0.minReplicas: 2
    cluster.topics.0.retention: 1min
    cluster.topics.0.retentionBytes: 1MiB
    cluster.inSync.retentionBytes: 1MiB
- base: kafka
  figures: run
  with:
    cluster.topics: [{name: a, partitions: 2}]
    cluster.controllers.nodePool: pool
    script:
      - {at: 60min, fault: planned-stop, on: broker-0, for: 30min}
      - {at: 70min, fault: planned-stop, on: broker-1, for: 1h}
      - {at: 80min, fault: planned-stop, on: broker-2, for: 5h}
  changes: {cluster.topics.0.uncleanElection: true}
- base: kafka
  figures: run
  with:
    script: [{at: 1h, fault: replace, on: broker-0, for: 10min}]
    cluster.inSync: {minReplicas: 3, tiered: true, localRetention: 1h, segmentAge: 1min}
    cluster.topics: [{name: a, partitions: 2}]
  changes:
    cluster.inSync.tiered: false
    cluster.inSync.localRetention: 1min
    cluster.topics.0.tiered: false
    cluster.topics.0.localRetention: 1min
- base: kafka
  figures: run
  with:
    cluster.topics: [{name: __consumer_offsets, partitions: 3}]
    script: [{at: 1h, fault: pause, on: broker-0, for: 1h}]
  changes: {cluster.inSync.groupSession: 20s}
- base: kafka
  figures: run
  with:
    cluster.topics: [{name: a, partitions: 2, replication: 1}, {name: b, partitions: 4}]
    script: [{at: 1h, fault: stop, on: broker-0, for: 1h}]
  changes: {cluster.topics.0.throughput: 1kB/s}
