- base: rough
  figures: run
  changes:
    cluster.client.timeout: 5s
    cluster.raft.heartbeat: 400ms
    cluster.raft.heartbeatOnlyWhenIdle: false
    cluster.raft.electionTimeout: 2s
    cluster.raft.priorityElection: false
    cluster.raft.preVote: freshness
    cluster.raft.preVoteTimeout: 1s
    cluster.raft.leaderGrantsPreVotes: true
    cluster.raft.voteLease: ignore
    cluster.raft.checkQuorumWindow: 9s
    cluster.raft.checkQuorumInterval: 2s
    cluster.raft.probeAfterElection: true
    cluster.raft.announceCommit: true
    cluster.raft.replication: pull
    cluster.raft.transferOnStop: true
    cluster.raft.rebalance: none
    cluster.raft.hungDiskStopsHeartbeats: false
    cluster.raft.leaderGoneAfter: 1s
    cluster.raft.afterPause: timers-first
    cluster.raft.clientTimeout: 5s
    cluster.raft.servicesStart: 1s
    cluster.raft.linkHeartbeat: 1s
    cluster.raft.quiesceAfter: 500ms
- base: rough
  figures: run
  with: {cluster.raft: {priorityElection: false, timeoutLaw: uniform, electionTimeoutMax: 3s, preVote: off, transferOnStop: true}}
  changes:
    cluster.raft.electionTimeoutMax: 4s
    cluster.raft.timeoutLaw: fixed
    cluster.raft.redraw: each-term
    cluster.raft.answersStaleVotes: false
    cluster.raft.voteTimeoutMin: 1s
    cluster.raft.voteTimeoutMax: 9s
    cluster.raft.voteAttempts: 1
    cluster.raft.candidateYields: false
    cluster.raft.answersStaleLeaders: false
- base: rough
  figures: run
  with: {cluster.profile: etcd-3.5}
  changes: {cluster.raft.tick: 50ms, cluster.raft.trust: own-wait}
- base: plain
  figures: run
  with:
    simulation.years: 0.002
    faults.disk: {scope: broker, effect: replace, rate: 10/day, duration: 10s}
    faults.damage: {scope: broker, effect: corrupt, rate: 1/h, duration: 10s}
    faults.crash: {scope: broker, effect: stop, rate: 3/h, duration: 3min}
  changes:
    cluster.raft.heartbeatChecksLog: false
    cluster.raft.matchMayFall: false
    cluster.raft.snapshotPeriod: 1s
    cluster.raft.snapshotPrefer: 1
    cluster.raft.snapshotOnDemand: true
    cluster.raft.snapshotChunk: 100MiB
    cluster.raft.snapshotEntries+cluster.raft.snapshotPeriod: [10, 0s]
- base: plain
  figures: run
  with:
    simulation.years: 0.001
    cluster.state: 10MiB
    script:   # The quorum needs a broker whose snapshot was lost in a crash.
      - {at: 60s, fault: replace, on: broker-1, for: 10s}
      - {at: 70s, fault: pause, on: broker-2, for: 5min}
      - {at: 70.3s, fault: stop, on: broker-1, for: 100ms}
  changes: {cluster.raft.snapshotTimeout: 1min}
- base: plain
  figures: run
  with:
    simulation.years: 0.001
    cluster.state: 1GiB
    cluster.start.addToFaults: false
    cluster.raft.snapshotPrefer: 0
    script:   # The quorum needs a broker that lost its disk. It is sent the log if that is still there, else a snapshot.
      - {at: 60s, fault: replace, on: broker-1, for: 10s}
      - {at: 71s, fault: pause, on: broker-2, for: 5min}
  changes: {cluster.raft.snapshotKeep: 100000}
- base: plain
  figures: run
  with:
    simulation.years: 0.001
    cluster.raft.rebalance: transfer
    faults.delay: {scope: broker, effect: slow, rate: 0.001/year, duration: 1min, extraDelay: 400ms}
    script:   # The preferred leader is slow when it gets its leadership back.
      - {at: 1min, fault: planned-stop, on: broker-0, for: 1min}
      - {at: 6min, fault: delay, on: broker-0, for: 2min}
  changes: {cluster.raft.transferTimeout: 1ms}
- base: crashing
  figures: run
  with: {cluster.client.timeout: 5s, cluster.raft: {preVote: off, checkQuorumWindow: 0s}}
  changes: {cluster.raft.gateway: standalone, cluster.raft.snapshotChunk: 1MiB}
  warns:
    cluster.raft.reads: heartbeat
    cluster.raft.membership: single
    cluster.raft.configurationCounts: applied
    cluster.raft.electionTimeoutMax: 9s
    cluster.raft.preVoteTimeout: 1s
    cluster.raft.leaderGrantsPreVotes: true
    cluster.raft.checkQuorumInterval: 1s
    cluster.raft.transferOnStop: true
    cluster.raft.transferTimeout: 1s
    cluster.raft.hungDiskStopsHeartbeats: false
    cluster.raft.clientTimeout: 1s
- base: crashing
  figures: run
  with: {cluster.raft: {voteLease: ignore, reads: lease, lease: 1s}}
  warns: {cluster.raft.lease: 2s}
- base: rough
  figures: run
  with: {cluster.profile: rabbitmq-4}
  changes:
    cluster.raft.detectorInterval: 1s
    cluster.raft.detectorSilence: 2s
    cluster.raft.shortWaitMin: 400ms
    cluster.raft.shortWaitMax: 3s
    cluster.raft.hurriesAfterClose: false
    cluster.raft.hurriesAfterStart: false
    cluster.raft.reconnectAfter: 2s
- base: rough
  figures: run
  with: {cluster.profile: nats-2.9}
  changes: {cluster.raft.afterRefusal: keeps-waiting, cluster.raft.staleLeaderResetsTimer: false}
