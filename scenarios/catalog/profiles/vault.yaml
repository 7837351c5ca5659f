# Vault 1.x with integrated storage, default settings: performance_multiplier 5 and Shamir keys. From its documentation and source; it was never run.
apiVersion: nines/v1
kind: Profile
metadata:
  name: vault
  description: >-
    Vault with integrated storage, on hashicorp/raft as Consul is. A server starts sealed, and takes no part in Raft until people have entered their
    keys, unless the scenario says 'unseal: auto'. The time that a new leader needs to load its mounts and leases is assumed.
groups: {value: one, source: "Vault physical/raft/raft.go: a RaftBackend has one raft.Raft"}
product:
  name: Vault
  words: {broker: server, appends: writes}
  elections: {value: assumed, source: "the rules follow the source code; only its library was measured, and no Vault"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
  maxElectionTimeout: {value: 10s, source: "Vault docs, Integrated storage (Raft) backend: performance_multiplier is at most 10"}
  sizes: {value: [{cores: 2, memory: 8GB}], source: "HashiCorp, Vault with integrated storage reference architecture: a small cluster has 2 to 4 cores and 8 to 16 GB"}
  clientWay: {value: any-member, source: "unverified: Vault docs, High availability: a standby forwards requests to the active server"}
  keepAlive: {value: 60s, source: "assumption, unverified: Vault api/client.go, DefaultConfig: a request times out after 60 s"}
  members:
    promotion: {value: redundancy-zones, source: "Vault docs, Autopilot: redundancy zones; they need Vault Enterprise"}
    promotesAfter: {value: 10s, source: "Vault docs, Autopilot: last_contact_threshold"}
    witness: {value: false, source: "Vault docs, Autopilot: a server is a voter or a non-voter"}
    healing: {value: removes, source: "Vault docs, Autopilot: cleanup_dead_servers"}
    healsByDefault: {value: false, source: "Vault docs, Autopilot: cleanup_dead_servers is off"}
    healsAfter: {value: 24h, source: "Vault docs, Autopilot: dead_server_last_contact_threshold"}
    minQuorum: {value: 3, source: "Vault docs, Autopilot: min_quorum must be 3 or more"}
    looksEvery: {value: 10s, source: "hashicorp/raft-autopilot autopilot.go, DefaultReconcileInterval"}
    stableAfter: {value: 10s, source: "Vault docs, Autopilot: server_stabilization_time"}
    rejoins: {value: false, source: "hashicorp/vault pull requests 17455 and 20583: a removed server joins again only after its Raft data are deleted; issue 8854"}
    removesNeeded: {value: true, source: "Vault physical/raft/raft.go, RemovePeer, and hashicorp/raft-autopilot raft.go, RemoveServer: neither checks the other servers"}
  steps:
    fewerBrokers: {value: "take one server at a time out of the cluster first, with vault operator raft remove-peer", source: "hashicorp/vault, docs/concepts/integrated-storage, Removing Peers"}
    moreBrokers: {value: in-place, source: "hashicorp/vault, docs/concepts/integrated-storage, Joining Nodes; assumes retry_join, and that the new server is unsealed"}
    replication: {value: in-place, source: "hashicorp/vault, docs/concepts/integrated-storage, Joining Nodes; assumes retry_join, and that the new server is unsealed"}
    downgrade: {value: "also restore the data from before the upgrade, which loses all later writes", source: "hashicorp/vault@03583e9, docs/upgrading/index.mdx"}
    skippedRelease: {value: in-place, source: "hashicorp/vault@03583e9, docs/upgrading/index.mdx: large jumps are supported"}
raft:
  heartbeat: {value: 75ms, source: "hashicorp/raft replication.go, replicate: an empty append after CommitTimeout, 50 ms and up to twice that, is contact too; the mean"}
  heartbeatOnlyWhenIdle: {value: false, source: "hashicorp/raft replication.go: heartbeats have a goroutine of their own"}
  heartbeatChecksLog: {value: false, source: "hashicorp/raft replication.go, heartbeat: without PrevLogEntry"}
  electionTimeout: {value: 5s, source: "hashicorp/raft config.go, HeartbeatTimeout 1s; Vault physical/raft/raft.go, applyConfigSettings: the multiplier is 5"}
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
  transferOnStop: {value: true, source: "Vault physical/raft/raft.go, RaftLock.Unlock: the active server gives up its lock by LeadershipTransfer"}
  transferTimeout: {value: 0, source: "unverified: hashicorp/raft raft.go, leadershipTransfer: given up after ElectionTimeout"}
  rebalance: {value: none, source: "hashicorp/raft has none"}
  membership: {value: single, source: "hashicorp/raft raft.go, appendConfigurationEntry; hashicorp/raft membership.md"}
  configurationCounts: {value: appended, source: "hashicorp/raft raft.go, appendConfigurationEntry: setLatestConfiguration right after dispatchLogs"}
  snapshotPeriod: {value: 0, source: "hashicorp/raft config.go: SnapshotInterval is how often it looks"}
  snapshotEntries: {value: 8192, source: "Vault docs, Integrated storage (Raft) backend: snapshot_threshold"}
  snapshotKeep: {value: 10000, source: "Vault docs, Integrated storage (Raft) backend: trailing_logs"}
  snapshotPrefer: {value: 0, source: "unverified: hashicorp/raft replication.go: a snapshot only for what has been compacted"}
  snapshotOnDemand: {value: false, source: "unverified: hashicorp/raft replication.go, sendLatestSnapshot"}
  snapshotChunk: {value: 0, source: "hashicorp/raft raft.go, installSnapshot: one stream"}
  snapshotTimeout: {value: 0, source: "unverified: hashicorp/raft replication.go: the stream fails or ends"}
  reads: {value: lease, source: "assumption: the active server reads its own state while it leads"}
  lease: {value: 2.5s, source: "hashicorp/raft config.go, LeaderLeaseTimeout 500ms, times 5"}
  quiesceAfter: {value: 0, source: "hashicorp/raft has none"}
  hungDiskStopsHeartbeats: {value: false, source: "hashicorp/raft issue 503: heartbeats go on while the disk hangs"}
  leaderGoneAfter: {value: 0, source: "Vault has no gossip"}
  followerFlushBeforeAck: {value: true, source: "hashicorp/raft raft.go, appendEntries: StoreLogs before the answer"}
  leaderFlushBeforeCommit: {value: true, source: "hashicorp/raft raft.go, dispatchLogs: the leader stores entries before it sends them, which takes as long as flushing before the commit"}
  flushDelay: {value: 0, source: "hashicorp/raft raft.go, StoreLogs is synchronous"}
  afterPause: {value: messages-first, source: "assumption"}
  gateway: {value: embedded, source: "unverified: Vault docs, High availability: every unsealed server takes requests"}
  clientTimeout: {value: 60s, source: "unverified: Vault api/client.go, DefaultConfig"}
  servicesStart: {value: 1s, source: "assumption: a new active server loads its mounts and policies; many leases take much longer"}
  linkHeartbeat: {value: 0, source: "assumption: one connection, and nothing but the messages themselves"}
start:
  process: {value: 2s, source: "assumption: a native program"}
  replay: {value: 20us, source: "assumption: what an entry costs a follower of etcd"}
  transfer: {value: 50MB/s, source: "assumption: as measured with Zeebe, camunda issue 938"}
  transferWindow: {value: 4MiB, source: "assumption: one TCP connection with the largest send buffer of Linux, tcp_wmem"}
  restore: {value: 500MB/s, source: "assumption: a snapshot is a database file, which replaces the old one"}
  keepsLog: {value: false, source: "Vault docs, Integrated storage (Raft) backend, trailing_logs: the log can be truncated before a large snapshot is restored"}
  minSnapshotInterval: {value: 120s, source: "hashicorp/raft config.go, SnapshotInterval"}
  unseal: {value: 5min, source: "assumption: three of five key holders enter their keys; Vault docs, Seal/Unseal: each server is unsealed by itself after each start"}
  callOut: {value: 15min, source: "assumption: an alert fires, and three key holders answer it"}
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
  maxWrite: {value: 1MiB, source: "Vault physical/raft/raft.go, defaultMaxEntrySize: two chunks of 512 KiB; max_entry_size"}
flowControl:
  requests: {value: off, source: "assumption: no limit of requests in work that clients would meet first"}
  writes: {value: off, source: "assumption: no limit of what is written"}
measured:
  total: {value: 0/s, source: "no published test is known that counts the appends of its Raft log"}
support:
  hotStandby: {value: disaster recovery replication of Vault Enterprise, source: "unverified: developer.hashicorp.com/vault/docs/enterprise/replication"}
