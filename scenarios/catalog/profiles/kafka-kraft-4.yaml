# Kafka 4.0, the controllers of its metadata (KRaft). The files named lie under raft/src/main/java/org/apache/kafka/ in apache/kafka and were read as of 2024 to 2025.
apiVersion: nines/v1
kind: Profile
metadata:
  name: kafka-kraft-4
  description: >-
    Kafka 4.0 controllers (KRaft). Followers fetch: the longest wait of a fetch is the heartbeat, the fetch timeout the election timeout, and the
    leader resigns after 1.5 fetch timeouts without a quorum as by a check-quorum. Fetch timers are not random but start with each follower's own
    last fetch; that is taken as half a second of spread. A failed candidate tries again after a random backoff; here after a fetch timeout.
groups: {value: one, source: "KIP-500: the metadata log is one partition"}
product:
  name: KRaft
  words: {broker: controller, appends: records}
  scope: "Kafka's controllers only, not its data partitions"
  elections: {value: assumed, source: "the rules follow the source code; no cluster was measured"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
  sizes: {value: [{memory: 5GiB}], source: "apache/kafka docs, operations, KRaft: 5 GB of memory and 5 GB of disk for a controller"}
  clientWay: {value: leader, source: "KIP-590: brokers send their requests to the active controller"}
  keepAlive: {value: 30s, source: "assumption, after Kafka broker configuration, request.timeout.ms"}
  members:
    needsReplacing: {value: true, source: "Kafka docs, KRaft: remove-controller and add-controller replace a controller whose disk has failed"}
    promotion: {value: by-hand, source: "Kafka docs, KRaft: an observer becomes a voter with add-controller"}
    witness: {value: false, source: "Kafka docs, KRaft: every voter can become the active controller"}
  steps:
    fewerBrokers: {value: "remove the controllers first, with kafka-metadata-quorum.sh remove-controller (this needs a dynamic quorum: kraft.version 1)", source: "apache/kafka@0909aff, docs/operations/kraft.md, Controller membership changes"}
    moreBrokers: {value: "add each controller when it has caught up, with kafka-metadata-quorum.sh add-controller (this needs a dynamic quorum: kraft.version 1)", source: "apache/kafka@0909aff, docs/operations/kraft.md, Controller membership changes"}
    replication: {value: "add or remove each controller with kafka-metadata-quorum.sh (this needs a dynamic quorum: kraft.version 1)", source: "apache/kafka@0909aff, docs/operations/kraft.md, Controller membership changes"}
    downgrade: {value: "check that no metadata version between the two releases changes the metadata, since a downgrade is impossible otherwise", source: "apache/kafka@01c9fc0, docs/getting-started/upgrade.md"}
    skippedRelease: {value: in-place, source: "apache/kafka@01c9fc0, docs/getting-started/upgrade.md: from any release since 3.3"}
raft:
  heartbeat: {value: 500ms, source: "Kafka raft/KafkaRaftClient.java, MAX_FETCH_WAIT_MS"}
  heartbeatOnlyWhenIdle: {value: true, source: "Kafka raft/KafkaRaftClient.java: a fetch is answered when there is something, or after the wait"}
  heartbeatChecksLog: {value: true, source: "unverified: Kafka raft/KafkaRaftClient.java, validateOffsetAndEpoch: a fetch names the offset and epoch before"}
  electionTimeout: {value: 2s, source: "Kafka raft/QuorumConfig.java, controller.quorum.fetch.timeout.ms"}
  electionTimeoutMax: {value: 2.5s, source: "assumption: fetches of different followers are up to MAX_FETCH_WAIT_MS apart"}
  timeoutLaw: {value: uniform, source: "assumption: Kafka raft/FollowerState.java has a fixed timer that starts with each fetch"}
  redraw: {value: each-reset, source: "Kafka raft/FollowerState.java, resetFetchTimeout"}
  tick: {value: 0, source: "continuous time (assumption)"}
  priorityElection: {value: false, source: "KRaft has none"}
  preVote: {value: freshness, source: "Kafka pull requests 17807 and 18240 (KIP-996), 4.0: a follower that has fetched from its leader grants none"}
  preVoteTimeout: {value: 1s, source: "Kafka raft/QuorumConfig.java, controller.quorum.election.timeout.ms; Kafka raft/ProspectiveState.java: 1 to 2 times that"}
  leaderGrantsPreVotes: {value: false, source: "Kafka pull request 18240: a leader denies all pre-votes"}
  voteLease: {value: off, source: "Kafka raft/QuorumState.java: a vote request of a newer epoch is considered by a follower too"}
  trust: {value: own-wait, source: "Kafka pull request 18240: a follower refuses until its fetch timer has ended"}
  answersStaleVotes: {value: true, source: "unverified: Kafka raft/KafkaRaftClient.java answers FENCED_LEADER_EPOCH"}
  answersStaleLeaders: {value: true, source: "unverified: Kafka raft/KafkaRaftClient.java answers FENCED_LEADER_EPOCH"}
  checkQuorumWindow: {value: 3s, source: "Kafka raft/LeaderState.java, CHECK_QUORUM_TIMEOUT_FACTOR 1.5 fetch timeouts"}
  checkQuorumInterval: {value: 0, source: "Kafka raft/LeaderState.java, a timer of its own; taken for each heartbeat (assumption)"}
  voteTimeoutMin: {value: 1s, source: "Kafka raft/QuorumConfig.java, controller.quorum.election.timeout.ms"}
  voteTimeoutMax: {value: 2s, source: "Kafka raft/QuorumState.java, randomElectionTimeoutMs: the election timeout plus a random part below it"}
  voteAttempts: {value: 1, source: "Kafka pull request 18240: a candidate that fails asks for pre-votes again"}
  candidateYields: {value: true, source: "unverified: Kafka raft/CandidateState.java: rejected by a majority, it backs off"}
  appendWindow: {value: 1, source: "Kafka raft/KafkaRaftClient.java: one fetch of a follower at a time"}
  appendBatch: {value: 1MiB, source: "Kafka 4.4, controller.quorum.fetch.max.bytes"}
  probeAfterElection: {value: true, source: "Kafka raft/KafkaRaftClient.java: where logs differ is found out by fetches"}
  matchMayFall: {value: false, source: "unverified: Kafka raft/LeaderState.java"}
  announceCommit: {value: false, source: "unverified: Kafka raft/KafkaRaftClient.java: the high watermark goes with the next answer to a fetch"}
  replication: {value: pull, source: "Kafka raft/KafkaRaftClient.java: followers fetch (KIP-595)"}
  transferOnStop: {value: true, source: "unverified: Kafka raft/KafkaRaftClient.java, shutdown: the leader resigns and names its successors (EndQuorumEpoch)"}
  transferTimeout: {value: 0, source: "assumption: KRaft resigns at once"}
  rebalance: {value: none, source: "KRaft has none"}
  membership: {value: single, source: "unverified: Kafka raft/internals/AddVoterHandler.java, RemoveVoterHandler.java (KIP-853): one voter at a time"}
  configurationCounts: {value: appended, source: "unverified: Kafka raft/internals/KRaftControlRecordStateMachine.java: the last voter set in the log counts"}
  snapshotPeriod: {value: 1h, source: "Kafka metadata.log.max.snapshot.interval.ms; also each 20 MiB of records, which is left out"}
  snapshotEntries: {value: 0, source: "Kafka: by time, and by bytes, which is left out"}
  snapshotKeep: {value: 0, source: "assumption"}
  snapshotPrefer: {value: 0, source: "unverified: Kafka raft/KafkaRaftClient.java: a snapshot only for what is before the log start"}
  snapshotOnDemand: {value: false, source: "unverified: Kafka raft/KafkaRaftClient.java: the latest one that was written"}
  snapshotChunk: {value: 1MiB, source: "Kafka 4.4, controller.quorum.fetch.snapshot.max.bytes"}
  snapshotTimeout: {value: 2s, source: "Kafka raft/QuorumConfig.java, controller.quorum.request.timeout.ms"}
  reads: {value: log, source: "assumption: brokers read the metadata they have fetched; no read asks the quorum"}
  lease: {value: 0, source: "KRaft has none"}
  quiesceAfter: {value: 0, source: "KRaft has none"}
  hungDiskStopsHeartbeats: {value: true, source: "unverified: Kafka raft/KafkaRaftClientDriver.java: one thread answers fetches and flushes the log"}
  leaderGoneAfter: {value: 0, source: "KRaft has no gossip"}
  followerFlushBeforeAck: {value: true, source: "Kafka raft/KafkaRaftClient.java, appendAsFollower: a voter flushes before its next fetch"}
  leaderFlushBeforeCommit: {value: false, source: "Kafka raft/KafkaRaftClient.java, flushLeaderLog: parked fetches return before the flush"}
  flushDelay: {value: 0, source: "Kafka raft/KafkaRaftClient.java, flushLeaderLog after each batch"}
  afterPause: {value: messages-first, source: "assumption"}
  gateway: {value: embedded, source: "KRaft: the active controller takes requests"}
  clientTimeout: {value: 30s, source: "unverified: Kafka request.timeout.ms"}
  servicesStart: {value: 0, source: "unverified: the new active controller has replayed the log already"}
  linkHeartbeat: {value: 0, source: "assumption: one connection, and nothing but the messages themselves"}
start:
  process: {value: 10s, source: "assumption: the start of the JVM"}
  open: {value: 100MB/s, source: "assumption: the last snapshot is decoded into memory"}
  replay: {value: 20us, source: "assumption: what an entry costs a follower of etcd"}
  transfer: {value: 50MB/s, source: "assumption: as measured with Zeebe, camunda issue 938"}
  transferWindow: {value: 4MiB, source: "assumption: one TCP connection with the largest send buffer of Linux, tcp_wmem"}
service:
  processing: {value: 22.55us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  leader: {value: 42us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  leaderBatch: {value: 400us, source: "assumption: as etcd 3.4; nobody measured this system here"}
  linger: {value: 25ms, source: "Kafka raft/QuorumConfig.java, DEFAULT_QUORUM_LINGER_MS: controller.quorum.append.linger.ms"}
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
  maxWrite: {value: 8MiB, source: "Kafka raft/KafkaRaftClient.java, MAX_BATCH_SIZE_BYTES"}
flowControl:
  requests: {value: off, source: "assumption: no limit of requests in work that clients would meet first"}
  writes: {value: off, source: "assumption: no limit of what is written"}
measured:
  total: {value: 0/s, source: "no published test is known that counts the appends of its Raft log"}
