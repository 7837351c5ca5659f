# TiKV as of 8.x. The files named were read at tikv/tikv and tikv/raft-rs, the configuration as of 2020 to 2021; the values agree with its later ones as far as those were seen.
apiVersion: nines/v1
kind: Profile
metadata:
  name: tikv
  description: >-
    TiKV, one Raft group a region. Hibernating followers of a store that cannot be reached go on counting where they stopped, at 8 ticks of
    10 to 19; here they are told when the first of two would have campaigned on average, and not if the store is back before. The log waits for
    a slow follower up to a limit by entries and by size; only the entries count here.
product:
  name: TiKV
  words: {broker: store, appends: writes}
  elections: {value: assumed, source: "the rules follow the source code; no cluster was measured"}
  capacity: {value: assumed, source: "the costs are those of etcd 3.4"}
  placement: {value: across-zones, source: "unverified: PD isolates replicas by location-labels; that the stores have labels is an assumption"}
  zoneSetting: {value: "set 'location-labels' in PD and each store's 'labels'", source: "unverified: docs.pingcap.com, Schedule Replicas by Topology Labels"}
  balancesEvery: {value: 1min, source: "unverified: PD balance-leader-scheduler runs all the time; the interval is an assumption"}
  clientWay: {value: leader, source: "TiKV: clients send to the store that leads the region"}
  keepAlive: {value: 13s, source: "assumption, unverified: client-go, grpc-keepalive-time 10s and grpc-keepalive-timeout 3s"}
  members:
    witness: {value: true, source: "TiDB docs, Use Witness Replicas to Save Costs; experimental"}
    healing: {value: copies, source: "TiDB docs, Scheduling: replicas of a store that is down are made again"}
    healsAfter: {value: 30min, source: "tikv/pd, defaultMaxStoreDownTime"}
    stableAfter: {value: 10min, source: "assumption: as CockroachDB"}
  steps:
    fewerBrokers: {value: "take these stores offline first, for example with tiup cluster scale-in, and wait for their status Tombstone", source: "docs.pingcap.com, tiup cluster scale-in"}
    moreBrokers: {value: in-place, source: "assumption: the cluster splits, merges and moves its ranges itself"}
    fewerPartitions: {value: in-place, source: "assumption: the cluster splits, merges and moves its ranges itself"}
    morePartitions: {value: in-place, source: "assumption: the cluster splits, merges and moves its ranges itself"}
    replication: {value: in-place, source: "assumption: the cluster splits, merges and moves its ranges itself"}
raft:
  heartbeat: {value: 2s, source: "TiKV raftstore/store/config.rs: raft_base_tick_interval 1s, raft_heartbeat_ticks 2"}
  heartbeatOnlyWhenIdle: {value: false, source: "raft-rs raft.rs, tick_heartbeat: sent whatever else is"}
  heartbeatChecksLog: {value: false, source: "raft-rs raft.rs, send_heartbeat: commit index only, and no more than the follower holds"}
  electionTimeout: {value: 10s, source: "TiKV raftstore/store/config.rs: raft_election_timeout_ticks 10"}
  electionTimeoutMax: {value: 19s, source: "TiKV raftstore/store/config.rs, validate: less than twice the election ticks"}
  timeoutLaw: {value: ticks, source: "raft-rs raft.rs, tick_election"}
  redraw: {value: each-term, source: "raft-rs raft.rs, reset_randomized_election_timeout, called by reset"}
  tick: {value: 1s, source: "TiKV raftstore/store/config.rs, raft_base_tick_interval"}
  priorityElection: {value: false, source: "TiKV leaves raft-rs priorities at 0 (unverified)"}
  preVote: {value: freshness, source: "TiKV raftstore/store/config.rs, prevote true; raft-rs raft.rs, step: in its lease a member ignores the request"}
  preVoteTimeout: {value: 0, source: "raft-rs raft.rs, the election timer runs on"}
  leaderGrantsPreVotes: {value: true, source: "raft-rs raft.rs, step: as etcd"}
  voteLease: {value: ignore, source: "raft-rs raft.rs, step: in_lease, with check_quorum"}
  trust: {value: election-timeout, source: "raft-rs raft.rs, step: election_elapsed below election_timeout"}
  answersStaleVotes: {value: false, source: "raft-rs raft.rs, step: as etcd"}
  answersStaleLeaders: {value: true, source: "raft-rs raft.rs, step: with check_quorum or pre_vote an empty MsgAppendResponse"}
  checkQuorumWindow: {value: 10s, source: "TiKV raftstore/store/peer.rs: check_quorum true; raft-rs raft.rs, tick_heartbeat: each election timeout"}
  checkQuorumInterval: {value: 10s, source: "raft-rs raft.rs, tick_heartbeat: MsgCheckQuorum each election timeout"}
  voteTimeoutMin: {value: 0, source: "raft-rs raft.rs, a candidate waits for an election timeout"}
  voteTimeoutMax: {value: 0, source: "raft-rs raft.rs, a candidate waits for an election timeout"}
  voteAttempts: {value: 0, source: "raft-rs raft.rs, a candidate stays one"}
  candidateYields: {value: true, source: "raft-rs raft.rs, poll: VoteResult::Lost, become_follower"}
  appendWindow: {value: 256, source: "TiKV raftstore/store/config.rs, raft_max_inflight_msgs"}
  appendBatch: {value: 1MiB, source: "TiKV raftstore/store/config.rs, raft_max_size_per_msg"}
  probeAfterElection: {value: true, source: "unverified: raft-rs tracker/progress.rs, is_paused: Probe after an election"}
  matchMayFall: {value: false, source: "unverified: raft-rs tracker/progress.rs, as etcd"}
  announceCommit: {value: false, source: "TiKV raftstore/store/peer.rs: skip_bcast_commit true; raft-rs raft.rs, should_bcast_commit"}
  replication: {value: push, source: "raft-rs raft.rs, send_append"}
  transferOnStop: {value: false, source: "unverified: leaders are moved away by PD before a planned stop, not by the store itself"}
  transferTimeout: {value: 0, source: "raft-rs raft.rs, tick_heartbeat: abort_leader_transfer after an election timeout"}
  rebalance: {value: transfer, source: "unverified: PD balance-leader-scheduler moves leaders one by one"}
  membership: {value: joint, source: "unverified: TiKV, ConfChangeV2 from 5.0 on"}
  configurationCounts: {value: applied, source: "raft-rs raft.rs, apply_conf_change: called when the entry is applied"}
  snapshotPeriod: {value: 0, source: "TiKV raftstore: no snapshot by time; the log is dropped on raft_log_gc_tick_interval"}
  snapshotEntries: {value: 73728, source: "TiKV raftstore/store/config.rs, raft_log_gc_count_limit: 3/4 of a region of 96 MiB in KiB; the log waits that long for a slow follower"}
  snapshotKeep: {value: 50, source: "TiKV raftstore/store/config.rs, raft_log_gc_threshold"}
  snapshotPrefer: {value: 0, source: "raft-rs raft.rs, maybe_send_append: a snapshot only for what has been compacted"}
  snapshotOnDemand: {value: true, source: "unverified: TiKV raftstore/store/peer_storage.rs generates it when it is asked for"}
  snapshotChunk: {value: 0, source: "unverified: TiKV server/snap.rs streams all of it"}
  snapshotTimeout: {value: 0, source: "unverified: raft-rs raft.rs, report_snapshot: told when the stream ends"}
  reads: {value: lease, source: "TiKV raftstore/store/config.rs, raft_store_max_leader_lease: the leader reads locally within it"}
  lease: {value: 9s, source: "TiKV raftstore/store/config.rs, raft_store_max_leader_lease; validate: at most the election timeout less a tick"}
  quiesceAfter: {value: 10s, source: "TiKV raftstore/store/config.rs, hibernate_regions true; peer.rs, all_agree_to_hibernate; after about an election timeout without proposals (assumption)"}
  hungDiskStopsHeartbeats: {value: false, source: "unverified: TiKV store-io-pool-size 1 from 8.0 on, writes leave the thread that ticks"}
  leaderGoneAfter: {value: 6s, source: "TiKV raftstore/store/fsm/peer.rs: StoreUnreachable ends hibernation, 1s until the broken connection shows (assumption); on_raft_base_tick: 8 ticks have passed then, so the first of two campaigns about 5.9s later, at the next tick here"}
  followerFlushBeforeAck: {value: true, source: "unverified: TiKV raftstore persists before it answers"}
  leaderFlushBeforeCommit: {value: false, source: "unverified: raft-rs counts the leader when its entries are persisted, beside replication"}
  flushDelay: {value: 0, source: "TiKV raft-engine: each batch is synced (unverified)"}
  afterPause: {value: messages-first, source: "assumption"}
  gateway: {value: embedded, source: "TiKV: clients send to the store that leads the region"}
  clientTimeout: {value: 20s, source: "unverified: client-go gives up a request after 20s of retries"}
  servicesStart: {value: 0, source: "assumption: TiKV serves with its leader's first commit"}
  linkHeartbeat: {value: 0, source: "assumption: one connection, and nothing but the messages themselves"}
start:
  process: {value: 2s, source: "assumption: a native program"}
  transfer: {value: 50MB/s, source: "assumption: as measured with Zeebe, camunda issue 938"}
  transferWindow: {value: 4MiB, source: "assumption: one TCP connection with the largest send buffer of Linux, tcp_wmem"}
  keepsLog: {value: true, source: "assumption: the log is not truncated while a snapshot is in flight"}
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
  maxWrite: {value: 8MiB, source: "TiKV raftstore/store/config.rs, raft_entry_max_size"}
flowControl:
  requests: {value: off, source: "assumption: no limit of requests in work that clients would meet first"}
  writes: {value: off, source: "assumption: no limit of what is written"}
measured:
  total: {value: 43200/s, source: "tikv.org, deploy/performance/overview: updates of YCSB A on three nodes of 40 vCPUs"}
  perBroker: {value: 14400/s, source: "the same test"}
