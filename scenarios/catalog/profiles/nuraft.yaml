# NuRaft with the defaults of raft_params, as of its 2.x line; ClickHouse Keeper and others set some of them otherwise.
apiVersion: nines/v1
kind: Profile
metadata:
  name: nuraft
  description: >-
    NuRaft. Priorities decay by a fifth with each wait, and are all equal by default: left out. The leader writes to its disk before it replicates;
    here after the quorum and before it commits, which takes as long.
groups: {value: one, source: "NuRaft raft_server.hxx: a raft_server is a member of one group"}
product:
  name: NuRaft
  words: {broker: server}
  elections: {value: assumed, source: "the rules follow the source code; no cluster was measured"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
  members:
    witness: {value: true, source: "NuRaft docs, leader_election_priority.md: a server of priority 0 does not lead"}
raft:
  heartbeat: {value: 125ms, source: "NuRaft raft_params.hxx, heart_beat_interval_"}
  heartbeatOnlyWhenIdle: {value: true, source: "unverified: NuRaft handle_timeout.cxx: a busy peer is not asked again"}
  heartbeatChecksLog: {value: true, source: "unverified: NuRaft handle_append_entries.cxx: an empty request names the entry before"}
  electionTimeout: {value: 250ms, source: "NuRaft raft_params.hxx, election_timeout_lower_bound_"}
  electionTimeoutMax: {value: 500ms, source: "NuRaft raft_params.hxx, election_timeout_upper_bound_"}
  timeoutLaw: {value: uniform, source: "NuRaft docs/leader_election_priority.md: a randomized timer"}
  redraw: {value: each-reset, source: "assumption"}
  tick: {value: 0, source: "continuous time (assumption)"}
  priorityElection: {value: false, source: "NuRaft docs/leader_election_priority.md: equal priorities are the original algorithm"}
  preVote: {value: freshness, source: "NuRaft docs/prevote_protocol.md"}
  preVoteTimeout: {value: 0, source: "assumption: the election timer runs on"}
  leaderGrantsPreVotes: {value: false, source: "unverified: NuRaft handle_vote.cxx"}
  voteLease: {value: off, source: "unverified: NuRaft handle_vote.cxx looks at term, log and priority"}
  trust: {value: own-wait, source: "NuRaft docs/prevote_protocol.md: a voter whose own election timer has not ended refuses"}
  answersStaleVotes: {value: true, source: "unverified: NuRaft handle_vote.cxx answers with its term"}
  answersStaleLeaders: {value: true, source: "unverified: NuRaft handle_append_entries.cxx answers with its term"}
  checkQuorumWindow: {value: 2.5s, source: "NuRaft raft_params.hxx, leadership_expiry_ 0: 20 heartbeats"}
  checkQuorumInterval: {value: 0, source: "assumption: at each heartbeat"}
  voteTimeoutMin: {value: 0, source: "assumption: a candidate waits for an election timeout"}
  voteTimeoutMax: {value: 0, source: "assumption: a candidate waits for an election timeout"}
  voteAttempts: {value: 0, source: "assumption: without limit"}
  candidateYields: {value: false, source: "unverified: NuRaft handle_vote.cxx: a candidate waits for its timer"}
  appendWindow: {value: 1, source: "unverified: NuRaft docs/streaming_mode.md: without it one request at a time"}
  appendBatch: {value: 100KiB, source: "NuRaft raft_params.hxx, max_append_size_ 100 entries, of 1 KiB each (assumption)"}
  probeAfterElection: {value: true, source: "unverified: NuRaft handle_append_entries.cxx finds the next index by trial"}
  matchMayFall: {value: false, source: "unverified: NuRaft handle_append_entries.cxx"}
  announceCommit: {value: true, source: "NuRaft handle_commit.cxx, commit: request_append_entries to each peer, or set_pending_commit"}
  replication: {value: push, source: "NuRaft docs/replication_flow.md"}
  transferOnStop: {value: false, source: "NuRaft: yield_leadership is called by the application"}
  transferTimeout: {value: 0, source: "assumption"}
  rebalance: {value: none, source: "NuRaft raft_params.hxx, leadership_transfer_min_wait_time_ 0: off"}
  membership: {value: single, source: "NuRaft handle_commit.cxx: config_changing_, one change at a time"}
  configurationCounts: {value: applied, source: "NuRaft handle_commit.cxx, commit_conf: reconfigure when it is committed"}
  snapshotPeriod: {value: 0, source: "NuRaft raft_params.hxx, snapshot_distance_: by entries"}
  snapshotEntries: {value: 0, source: "NuRaft raft_params.hxx, snapshot_distance_ 0: off"}
  snapshotKeep: {value: 0, source: "NuRaft raft_params.hxx: reserved_log_items_ 100000 stay once snapshots are on"}
  snapshotPrefer: {value: 0, source: "without consequence: none is taken"}
  snapshotOnDemand: {value: false, source: "without consequence: none is taken"}
  snapshotChunk: {value: 0, source: "without consequence: none is taken"}
  snapshotTimeout: {value: 0, source: "without consequence: none is taken"}
  reads: {value: log, source: "assumption: NuRaft has no read of its own"}
  lease: {value: 0, source: "NuRaft has none"}
  quiesceAfter: {value: 0, source: "NuRaft has none"}
  hungDiskStopsHeartbeats: {value: false, source: "unverified: NuRaft heartbeats have a timer of their own"}
  leaderGoneAfter: {value: 0, source: "NuRaft has no gossip"}
  followerFlushBeforeAck: {value: true, source: "assumption: the log store of the application writes through"}
  leaderFlushBeforeCommit: {value: true, source: "unverified: NuRaft raft_params.hxx, parallel_log_appending_ false: written before it is sent; as long, in another order"}
  flushDelay: {value: 0, source: "assumption: the log store of the application writes through"}
  afterPause: {value: messages-first, source: "assumption"}
  gateway: {value: embedded, source: "NuRaft is a library: every member takes requests"}
  clientTimeout: {value: 3s, source: "NuRaft raft_params.hxx, client_req_timeout_"}
  servicesStart: {value: 0, source: "assumption"}
  linkHeartbeat: {value: 0, source: "assumption: one connection, and nothing but the messages themselves"}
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
  total: {value: 5000/s, source: "NuRaft docs/bench_results.md: one client and a log in memory; the text has no figure for more clients"}
