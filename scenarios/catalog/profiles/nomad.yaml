# Nomad 1.x servers, default settings: raft_multiplier 1. From its documentation and source; it was never run.
apiVersion: nines/v1
kind: Profile
metadata:
  name: nomad
  description: >-
    Nomad servers, on hashicorp/raft as Consul is, with timers that are five times as short. Without a quorum nothing is scheduled, but the
    allocations on the clients keep running.
groups: {value: one, source: "Nomad nomad/server.go: a server has one raft.Raft"}
product:
  name: Nomad
  words: {broker: server, appends: writes}
  scope: "Nomad's servers only, not the jobs that run"
  elections: {value: assumed, source: "the rules follow the source code; only its library was measured, and no Nomad"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
  maxElectionTimeout: {value: 10s, source: "Nomad command/agent/agent.go, MaxRaftMultiplier"}
  sizes: {value: [{cores: 4, memory: 16GB}], source: "unverified: Nomad docs, Installation requirements: 4 to 8 cores and 16 to 32 GB"}
  clientWay: {value: any-member, source: "unverified: Nomad docs, Architecture: a client talks to one server, which forwards to the leader"}
  keepAlive: {value: 40s, source: "assumption, unverified: hashicorp/yamux, DefaultConfig: a ping every 30 s, and 10 s for its answer"}
  members:
    promotion: {value: redundancy-zones, source: "Nomad docs, Autopilot: redundancy zones; they need Nomad Enterprise"}
    promotesAfter: {value: 10s, source: "assumption: as Consul"}
    witness: {value: false, source: "Nomad docs, Autopilot: a server is a voter or a non-voter"}
    healing: {value: removes, source: "Nomad docs, Autopilot: cleanup_dead_servers"}
    healsAfter: {value: 10s, source: "assumption: as measured with Consul"}
    looksEvery: {value: 10s, source: "hashicorp/raft-autopilot autopilot.go, DefaultReconcileInterval"}
    stableAfter: {value: 10s, source: "Nomad docs, Autopilot: server_stabilization_time"}
    rejoins: {value: true, source: "Nomad nomad/leader.go, reconcileMember: the leader adds each server that gossip finds alive"}
    removesNeeded: {value: true, source: "Nomad nomad/operator_endpoint.go, RaftRemovePeerByID: it does not check the other servers"}
  steps:
    fewerBrokers: {value: "stop one server at a time, and run nomad server force-leave unless nomad server members shows that it has left", source: "hashicorp/web-unified-docs@5841917, nomad/v1.10.x, docs/upgrade/index.mdx"}
    moreBrokers: {value: in-place, source: "assumption: a server that has joined becomes a voter, as in Consul"}
    replication: {value: in-place, source: "assumption: a server that has joined becomes a voter, as in Consul"}
    downgrade: {value: "provision a new cluster, since Nomad supports no downgrade", source: "hashicorp/web-unified-docs@5841917, nomad/v1.10.x, docs/upgrade/index.mdx"}
    skippedRelease: {value: "upgrade by at most two releases at a time", source: "hashicorp/web-unified-docs@5841917, nomad/v1.10.x, docs/upgrade/index.mdx"}
    maxReleases: {value: 2, source: "hashicorp/web-unified-docs@5841917, nomad/v1.10.x, docs/upgrade/index.mdx"}
raft:
  heartbeat: {value: 75ms, source: "hashicorp/raft replication.go, replicate: an empty append after CommitTimeout, 50 ms and up to twice that, is contact too; the mean"}
  heartbeatOnlyWhenIdle: {value: false, source: "hashicorp/raft replication.go: heartbeats have a goroutine of their own"}
  heartbeatChecksLog: {value: false, source: "hashicorp/raft replication.go, heartbeat: without PrevLogEntry"}
  electionTimeout: {value: 1s, source: "hashicorp/raft config.go, HeartbeatTimeout; Nomad command/agent/agent.go, DefaultRaftMultiplier 1"}
  electionTimeoutMax: {value: 2s, source: "hashicorp/raft util.go, randomTimeout: up to twice the value"}
  timeoutLaw: {value: uniform, source: "hashicorp/raft util.go, randomTimeout"}
  redraw: {value: each-end, source: "hashicorp/raft raft.go, runFollower: no contact resets the timer; at its end the last contact must be HeartbeatTimeout ago"}
  tick: {value: 0, source: "continuous time (assumption)"}
  priorityElection: {value: false, source: "hashicorp/raft has none"}
  preVote: {value: freshness, source: "hashicorp/raft raft.go, requestPreVote: rejected by who has a leader; preVoteDisabled is off"}
  preVoteTimeout: {value: 0, source: "hashicorp/raft raft.go, runCandidate: the election timer runs on"}
  leaderGrantsPreVotes: {value: false, source: "hashicorp/raft raft.go, requestPreVote: rejected by who has a leader"}
  voteLease: {value: ignore, source: "hashicorp/raft raft.go, requestVote: rejected by who has a leader, and its term is not taken"}
  trust: {value: own-wait, source: "hashicorp/raft raft.go, runFollower: the leader is forgotten when the heartbeat timer has ended"}
  answersStaleVotes: {value: true, source: "hashicorp/raft raft.go, requestVote: answered with the present term"}
  answersStaleLeaders: {value: true, source: "hashicorp/raft raft.go, appendEntries: answered with the present term"}
  checkQuorumWindow: {value: 500ms, source: "hashicorp/raft config.go, LeaderLeaseTimeout; hashicorp/raft raft.go, checkLeaderLease"}
  checkQuorumInterval: {value: 0, source: "hashicorp/raft raft.go, leaderLoop: when the lease may end next; taken for each heartbeat (assumption)"}
  voteTimeoutMin: {value: 0, source: "hashicorp/raft raft.go, runCandidate: ElectionTimeout, which is as long as HeartbeatTimeout"}
  voteTimeoutMax: {value: 0, source: "hashicorp/raft raft.go, runCandidate: up to twice ElectionTimeout"}
  voteAttempts: {value: 0, source: "hashicorp/raft raft.go, runCandidate: without limit, with pre-votes each time"}
  candidateYields: {value: false, source: "hashicorp/raft raft.go, runCandidate: refused, it waits for its timer"}
  appendWindow: {value: 2, source: "hashicorp/raft net_transport.go, DefaultMaxRPCsInFlight"}
  appendBatch: {value: 64KiB, source: "hashicorp/raft config.go, MaxAppendEntries 64, of 1 KiB each (assumption)"}
  probeAfterElection: {value: true, source: "unverified: hashicorp/raft replication.go: pipelined after the first success"}
  matchMayFall: {value: false, source: "unverified: hashicorp/raft commitment.go"}
  announceCommit: {value: true, source: "unverified: hashicorp/raft replication.go, replicate: empty appends after CommitTimeout, 50ms and up to twice that"}
  replication: {value: push, source: "hashicorp/raft replication.go"}
  transferOnStop: {value: false, source: "unverified: Nomad docs, agent configuration: leave_on_terminate and leave_on_interrupt are false"}
  transferTimeout: {value: 0, source: "unverified: hashicorp/raft raft.go, leadershipTransfer: given up after ElectionTimeout"}
  rebalance: {value: none, source: "hashicorp/raft has none"}
  membership: {value: single, source: "hashicorp/raft raft.go, appendConfigurationEntry; hashicorp/raft membership.md"}
  configurationCounts: {value: appended, source: "hashicorp/raft raft.go, appendConfigurationEntry: setLatestConfiguration right after dispatchLogs"}
  snapshotPeriod: {value: 0, source: "hashicorp/raft config.go: SnapshotInterval is how often it looks"}
  snapshotEntries: {value: 8192, source: "hashicorp/raft config.go, SnapshotThreshold; Nomad command/agent/agent.go changes it only for raft_snapshot_threshold"}
  snapshotKeep: {value: 10240, source: "hashicorp/raft config.go, TrailingLogs"}
  snapshotPrefer: {value: 0, source: "unverified: hashicorp/raft replication.go: a snapshot only for what has been compacted"}
  snapshotOnDemand: {value: false, source: "unverified: hashicorp/raft replication.go, sendLatestSnapshot"}
  snapshotChunk: {value: 0, source: "hashicorp/raft raft.go, installSnapshot: one stream"}
  snapshotTimeout: {value: 0, source: "unverified: hashicorp/raft replication.go: the stream fails or ends"}
  reads: {value: lease, source: "unverified: Nomad docs, consistency modes: by default the leader answers within its lease"}
  lease: {value: 500ms, source: "hashicorp/raft config.go, LeaderLeaseTimeout"}
  quiesceAfter: {value: 0, source: "hashicorp/raft has none"}
  hungDiskStopsHeartbeats: {value: false, source: "hashicorp/raft issue 503: heartbeats go on while the disk hangs"}
  leaderGoneAfter: {value: 0, source: "unverified: Nomad: Serf reports failed servers, but starts no election"}
  followerFlushBeforeAck: {value: true, source: "hashicorp/raft raft.go, appendEntries: StoreLogs before the answer"}
  leaderFlushBeforeCommit: {value: true, source: "hashicorp/raft raft.go, dispatchLogs: the leader stores entries before it sends them, which takes as long as flushing before the commit"}
  flushDelay: {value: 0, source: "hashicorp/raft raft.go, StoreLogs is synchronous"}
  afterPause: {value: messages-first, source: "assumption"}
  gateway: {value: embedded, source: "Nomad: every server takes requests"}
  clientTimeout: {value: 5s, source: "unverified: Nomad nomad/config.go, RPCHoldTimeout"}
  servicesStart: {value: 0, source: "assumption: a barrier and the restored state take no time"}
  linkHeartbeat: {value: 0, source: "assumption: one connection, and nothing but the messages themselves"}
start:
  process: {value: 2s, source: "assumption: a native program"}
  open: {value: 100MB/s, source: "assumption: the last snapshot is decoded into memory"}
  replay: {value: 20us, source: "assumption: what an entry costs a follower of etcd"}
  transfer: {value: 50MB/s, source: "assumption: as measured with Zeebe, camunda issue 938"}
  transferWindow: {value: 4MiB, source: "assumption: one TCP connection with the largest send buffer of Linux, tcp_wmem"}
  restore: {value: 100MB/s, source: "assumption: as open"}
  keepsLog: {value: false, source: "hashicorp/raft snapshot.go, compactLogs: only TrailingLogs entries stay, whatever followers need"}
  minSnapshotInterval: {value: 120s, source: "hashicorp/raft config.go, SnapshotInterval"}
service:
  processing: {value: 22.55us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  leader: {value: 42us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  leaderBatch: {value: 400us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  follower: {value: 20us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  followerBatch: {value: 250us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  perFollower: {value: 0.045, source: "assumption: as etcd 3.4"}
  gateway: {value: 0, source: "assumption: as etcd 3.4; nobody measured this system here"}
  exporter: {value: 0, source: "assumption: as etcd 3.4; nobody measured this system here"}
  exported: {value: 0, source: "assumption: as etcd 3.4; nobody measured this system here"}
  idleCores: {value: 0.05, source: "assumption"}
  cpuShare: {value: 0.85, source: "assumption: beyond it queues grow faster than load"}
  variability: {value: exponential, source: "assumption"}
flowControl:
  requests: {value: off, source: "assumption: no limit of requests in work that clients would meet first"}
  writes: {value: off, source: "assumption: no limit of what is written"}
measured:
  total: {value: 0/s, source: "no published test is known that counts the appends of its Raft log"}
