# Raft as published: no pre-vote, no check-quorum, no leases.
apiVersion: nines/v1
kind: Profile
metadata:
  name: raft-paper
  description: "The Raft paper, figure 2, with the timeouts its section 9.3 recommends."
groups: {value: one, source: "the paper describes one group"}
product:
  name: Raft
  words: {broker: server}
  elections: {value: published, source: "Ongaro and Ousterhout 2014, figure 16: tests/reference/raft_paper"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
raft:
  heartbeat: {value: 75ms, source: "Ongaro and Ousterhout 2014, section 9.3: half of the least election timeout"}
  heartbeatOnlyWhenIdle: {value: true, source: "Ongaro and Ousterhout 2014, section 5.2: empty AppendEntries during idle periods"}
  heartbeatChecksLog: {value: true, source: "Ongaro and Ousterhout 2014, figure 2: a heartbeat is an AppendEntries with no entries"}
  electionTimeout: {value: 150ms, source: "Ongaro and Ousterhout 2014, section 9.3: 150-300 ms"}
  electionTimeoutMax: {value: 300ms, source: "Ongaro and Ousterhout 2014, section 9.3: 150-300 ms"}
  timeoutLaw: {value: uniform, source: "Ongaro and Ousterhout 2014, section 5.2"}
  redraw: {value: each-reset, source: "LogCabin RaftConsensus.cc, setElectionTimer"}
  tick: {value: 0, source: "continuous time"}
  priorityElection: {value: false, source: "Ongaro and Ousterhout 2014, has none"}
  preVote: {value: off, source: "Ongaro and Ousterhout 2014, has none"}
  preVoteTimeout: {value: 0, source: "Ongaro and Ousterhout 2014, has none"}
  leaderGrantsPreVotes: {value: false, source: "Ongaro and Ousterhout 2014, has no pre-votes"}
  voteLease: {value: off, source: "Ongaro and Ousterhout 2014, figure 2 has none"}
  trust: {value: election-timeout, source: "no rule of this profile asks for it"}
  answersStaleVotes: {value: true, source: "Ongaro and Ousterhout 2014, figure 2: reply false if term < currentTerm"}
  answersStaleLeaders: {value: true, source: "Ongaro and Ousterhout 2014, figure 2: reply false if term < currentTerm"}
  checkQuorumWindow: {value: 0, source: "Ongaro and Ousterhout 2014, figure 2 has none"}
  checkQuorumInterval: {value: 0, source: "Ongaro and Ousterhout 2014, figure 2 has none"}
  voteTimeoutMin: {value: 0, source: "Ongaro and Ousterhout 2014, section 5.2: a candidate waits for an election timeout"}
  voteTimeoutMax: {value: 0, source: "Ongaro and Ousterhout 2014, section 5.2: a candidate waits for an election timeout"}
  voteAttempts: {value: 0, source: "Ongaro and Ousterhout 2014, section 5.2: until it wins or hears of a leader"}
  candidateYields: {value: false, source: "Ongaro and Ousterhout 2014, section 5.2: a candidate waits until it wins, hears of a leader or times out"}
  appendWindow: {value: 1, source: "Ongaro and Ousterhout 2014, figure 2: one AppendEntries and its answer"}
  appendBatch: {value: 1MiB, source: "assumption"}
  probeAfterElection: {value: true, source: "Ongaro and Ousterhout 2014, section 5.3: nextIndex is found by trial"}
  matchMayFall: {value: false, source: "Ongaro and Ousterhout 2014, figure 2: matchIndex increases monotonically"}
  announceCommit: {value: false, source: "Ongaro and Ousterhout 2014, section 5.3: leaderCommit comes with the next AppendEntries"}
  replication: {value: push, source: "Ongaro and Ousterhout 2014, figure 2: invoked by leader"}
  transferOnStop: {value: false, source: "Ongaro and Ousterhout 2014, has none"}
  transferTimeout: {value: 0, source: "Ongaro and Ousterhout 2014, has no transfer"}
  rebalance: {value: none, source: "Ongaro and Ousterhout 2014, has none"}
  membership: {value: joint, source: "Ongaro and Ousterhout 2014, section 6"}
  configurationCounts: {value: appended, source: "Ongaro and Ousterhout 2014, section 6: as soon as the entry is in the log"}
  snapshotPeriod: {value: 0, source: "Ongaro and Ousterhout 2014, section 7: by the size of the log"}
  snapshotEntries: {value: 0, source: "Ongaro and Ousterhout 2014, section 7 names no size; taken as never (assumption)"}
  snapshotKeep: {value: 0, source: "Ongaro and Ousterhout 2014, section 7: all before the snapshot is dropped"}
  snapshotPrefer: {value: 0, source: "Ongaro and Ousterhout 2014, section 7: a snapshot only for what has been dropped"}
  snapshotOnDemand: {value: false, source: "Ongaro and Ousterhout 2014, section 7: the last one that was taken"}
  snapshotChunk: {value: 0, source: "Ongaro and Ousterhout 2014, figure 13: in chunks of no stated size; taken as whole (assumption)"}
  snapshotTimeout: {value: 0, source: "Ongaro and Ousterhout 2014, section 5.5: tried again without end; after two election timeouts here (assumption)"}
  reads: {value: heartbeat, source: "Ongaro and Ousterhout 2014, section 8: a round of heartbeats before the answer"}
  lease: {value: 0, source: "Ongaro and Ousterhout 2014, section 8: only named as another way"}
  quiesceAfter: {value: 0, source: "Ongaro and Ousterhout 2014, has none"}
  hungDiskStopsHeartbeats: {value: false, source: "LogCabin RaftConsensus.cc: the leader's disk has a thread of its own, leaderDiskThreadMain"}
  leaderGoneAfter: {value: 0, source: "Ongaro and Ousterhout 2014, has no gossip"}
  followerFlushBeforeAck: {value: true, source: "Ongaro and Ousterhout 2014, figure 2: updated on stable storage before responding"}
  leaderFlushBeforeCommit: {value: false, source: "Ongaro 2014 (thesis), section 10.2.1: written to the leader's disk in parallel"}
  flushDelay: {value: 0, source: "Ongaro and Ousterhout 2014, figure 2: on stable storage before responding"}
  afterPause: {value: timers-first, source: "assumption"}
  gateway: {value: embedded, source: "Ongaro and Ousterhout 2014, section 8: clients talk to the leader"}
  clientTimeout: {value: 15s, source: "assumption"}
  servicesStart: {value: 0, source: "Ongaro and Ousterhout 2014, section 8: with the commit of its no-op"}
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
  total: {value: 0/s, source: "no published test is known that counts the appends of its Raft log"}
