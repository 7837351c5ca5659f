# Consul 1.x with hashicorp/raft. Defaults of a server outside development mode: raft_multiplier 5. The files named were read as of hashicorp/raft 1.7.
apiVersion: nines/v1
kind: Profile
metadata:
  name: consul-1
  description: >-
    Consul 1.x servers. A voter keeps to its leader until its own timer ends, so that a candidate wins only when a majority has timed out. The model
    differs in two things. Followers hear of committed entries at once, and not after 50 to 100 ms. The leader writes to its disk after the quorum has
    answered, and not before it sends; a commit takes as long.
groups: {value: one, source: "Consul agent/consul/server.go: a server has one raft.Raft"}
product:
  name: Consul
  words: {broker: server, appends: writes}
  elections: {value: measured, source: "failovers of its library, hashicorp/raft 1.7: tests/reference/hashicorp"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
  maxElectionTimeout: {value: 10s, source: "Consul agent/consul/config.go, MaxRaftMultiplier"}
  clientWay: {value: any-member, source: "Consul: an agent talks to one server, which forwards to the leader"}
  keepAlive: {value: 40s, source: "assumption: as the API server of Kubernetes with etcd"}
  members:
    promotion: {value: redundancy-zones, source: "Consul docs, Redundancy zones; they need Consul Enterprise"}
    promotesAfter: {value: 10s, source: "assumption: as soon as a dead server is removed"}
    witness: {value: false, source: "Consul docs, Consensus: a server is a voter or a non-voter"}
    healing: {value: removes, source: "Consul docs, Autopilot: cleanup_dead_servers is on"}
    healsAfter: {value: 10s, source: "measured with Consul 1.7.3: a killed server is removed after 10 to 20 s"}
    looksEvery: {value: 10s, source: "hashicorp/raft-autopilot autopilot.go, DefaultReconcileInterval"}
    stableAfter: {value: 10s, source: "Consul docs, Autopilot: server_stabilization_time"}
    rejoins: {value: true, source: "Consul agent/consul/leader.go, handleAliveMember: the leader adds each server that gossip finds alive; seen with 1.7.3"}
    removesNeeded: {value: true, source: "Consul, Operator.RaftRemovePeerByAddress, and hashicorp/raft-autopilot raft.go, RemoveServer: neither checks the other servers"}
  steps:
    fewerBrokers: {value: "take one server at a time out of the cluster first, with consul leave", source: "hashicorp/consul, commands/leave.mdx"}
    moreBrokers: {value: in-place, source: "hashicorp/consul CHANGELOG.md, New Server Stabilization: a new server becomes a voter"}
    replication: {value: in-place, source: "hashicorp/consul CHANGELOG.md, New Server Stabilization: a new server becomes a voter"}
    skippedRelease: {value: "upgrade by at most two releases at a time", source: "hashicorp/consul, docs/upgrading/instructions, General Upgrade Path"}
    maxReleases: {value: 2, source: "hashicorp/consul, docs/upgrading/instructions, General Upgrade Path"}
raft:
  heartbeat: {value: 75ms, source: "hashicorp/raft replication.go, replicate: an empty append after CommitTimeout, 50 ms and up to twice that, is contact too; the mean"}
  heartbeatOnlyWhenIdle: {value: false, source: "hashicorp/raft replication.go: heartbeats have a goroutine of their own"}
  heartbeatChecksLog: {value: false, source: "hashicorp/raft replication.go, heartbeat: without PrevLogEntry"}
  electionTimeout: {value: 5s, source: "hashicorp/raft config.go, HeartbeatTimeout 1s; Consul agent/consul/config.go, DefaultRaftMultiplier 5"}
  electionTimeoutMax: {value: 10s, source: "hashicorp/raft util.go, randomTimeout: up to twice the value"}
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
  checkQuorumWindow: {value: 2.5s, source: "hashicorp/raft config.go, LeaderLeaseTimeout 500ms, times 5; hashicorp/raft raft.go, checkLeaderLease"}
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
  transferOnStop: {value: false, source: "unverified: Consul, leave_on_terminate is false and skip_leave_on_interrupt true for servers"}
  transferTimeout: {value: 0, source: "unverified: hashicorp/raft raft.go, leadershipTransfer: given up after ElectionTimeout"}
  rebalance: {value: none, source: "Consul has none"}
  membership: {value: single, source: "hashicorp/raft raft.go, appendConfigurationEntry; hashicorp/raft membership.md"}
  configurationCounts: {value: appended, source: "hashicorp/raft raft.go, appendConfigurationEntry: setLatestConfiguration right after dispatchLogs"}
  snapshotPeriod: {value: 0, source: "hashicorp/raft config.go: SnapshotInterval is how often it looks"}
  snapshotEntries: {value: 16384, source: "Consul agent/consul/config.go, SnapshotThreshold; looked at each 30 to 60s"}
  snapshotKeep: {value: 10240, source: "hashicorp/raft config.go, TrailingLogs"}
  snapshotPrefer: {value: 0, source: "unverified: hashicorp/raft replication.go: a snapshot only for what has been compacted"}
  snapshotOnDemand: {value: false, source: "unverified: hashicorp/raft replication.go, sendLatestSnapshot"}
  snapshotChunk: {value: 0, source: "hashicorp/raft raft.go, installSnapshot: one stream"}
  snapshotTimeout: {value: 0, source: "unverified: hashicorp/raft replication.go: the stream fails or ends"}
  reads: {value: lease, source: "unverified: Consul docs, consistency modes: by default the leader answers within its lease"}
  lease: {value: 2.5s, source: "hashicorp/raft config.go, LeaderLeaseTimeout 500ms, times 5"}
  quiesceAfter: {value: 0, source: "Consul has none"}
  hungDiskStopsHeartbeats: {value: false, source: "hashicorp/raft issue 503: heartbeats go on while the disk hangs"}
  leaderGoneAfter: {value: 0, source: "unverified: Consul: Serf tells of failed servers, but starts no election"}
  followerFlushBeforeAck: {value: true, source: "hashicorp/raft raft.go, appendEntries: StoreLogs before the answer"}
  leaderFlushBeforeCommit: {value: true, source: "hashicorp/raft raft.go, dispatchLogs: StoreLogs before the replicators are told; as long, in another order"}
  flushDelay: {value: 0, source: "hashicorp/raft raft.go, StoreLogs is synchronous"}
  afterPause: {value: messages-first, source: "assumption"}
  gateway: {value: embedded, source: "Consul: every server takes requests"}
  clientTimeout: {value: 7s, source: "Consul agent/config/default.go, rpc_hold_timeout"}
  servicesStart: {value: 0, source: "assumption: a barrier and the restored state take no time"}
  linkHeartbeat: {value: 0, source: "assumption: one connection, and nothing but the messages themselves"}
start:
  process: {value: 2s, source: "assumption: a native program"}
  open: {value: 100MB/s, source: "assumption: the last snapshot is decoded into memory"}
  replay: {value: 20us, source: "assumption: what an entry costs a follower of etcd"}
  transfer: {value: 50MB/s, source: "assumption: as measured with Zeebe, camunda issue 938"}
  transferWindow: {value: 4MiB, source: "assumption: one TCP connection with the largest send buffer of Linux, tcp_wmem"}
  restore: {value: 100MB/s, source: "assumption: as open; consul issue 9609: a follower accepts entries only after it has restored the snapshot"}
  keepsLog: {value: false, source: "consul issue 9609 and pull request 6186: the log is truncated during a restore, and the follower needs another snapshot"}
  minSnapshotInterval: {value: 30s, source: "consul issue 9609: the number of writes is checked every 30 s"}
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
footprint:
  maxWrite: {value: 512KiB, source: "unverified: Consul docs, agent configuration, limits: kv_max_value_size"}
flowControl:
  requests: {value: off, source: "assumption: no limit of requests in work that clients would meet first"}
  writes: {value: off, source: "assumption: no limit of what is written"}
measured:
  total: {value: 0/s, source: "no published test is known that counts the appends of its Raft log"}
