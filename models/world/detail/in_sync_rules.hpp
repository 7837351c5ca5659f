// The settings of a cluster whose partitions keep a set of in-sync replicas, as Kafka's do.
// sim/engine/cluster/in_sync/README.md has the rules.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "models/base/id.hpp"
#include "models/base/time.hpp"
#include "models/quorum/detail/write_rule.hpp"

namespace nines::world {

// What a producer waits for.
enum class Acks : std::uint8_t {
  all,     // Every in-sync replica has the record.
  leader,  // The leader has it.
};

// The defaults are those of Kafka 4.1. Comments name its settings.
struct InSyncRules {
  Acks acks = Acks::all;
  int min_replicas = 1;            // min.insync.replicas
  bool unclean_election = false;   // unclean.leader.election.enable
  bool eligible_leaders = true;    // eligible.leader.replicas.version
  Duration heartbeat = 2s;         // broker.heartbeat.interval.ms
  Duration session = 9s;           // broker.session.timeout.ms
  Duration lag = 30s;              // replica.lag.time.max.ms
  Duration balances_every = 300s;  // leader.imbalance.check.interval.seconds; 0: leaders never move back.
  Duration writeback = 30s;        // A record stays in the page cache for so long; 0: each write is flushed.
  Duration handover{0};            // From the choice of a new leader until it accepts writes.
  Duration admission{0};           // From the first heartbeat of a fenced broker until it is unfenced.
  Duration rejoin{0};              // From the first fetch of a replica that lacks nothing until it is in sync.
  Duration fetch_backoff = 1s;     // replica.fetch.backoff.ms
  Duration stop_timeout = 30s;     // An orderly stop waits so long for a controller. Then the broker is killed.
  Duration consumer_timeout{0};    // Consumers stay so long with a silent leader.
  Duration metadata_age = 300s;    // metadata.max.age.ms: clients stay so long with a leader that does not know that it is replaced.
  Duration group_session = 45s;    // session.timeout.ms of consumers

  // A leader goes on acknowledging for this mean time after its successor has stopped fetching (tests/real/kafka/transfers_test.py).
  static constexpr Duration late_notice = 15ms;

  // The controller looks for expired sessions at this interval, and a leader for followers that lag at that one.
  Duration session_check() const { return session / 8; }
  Duration lag_check() const { return lag / 2; }
  Duration longest_stall() const { return std::max(session + session_check(), lag + lag_check()); }
  quorum::WriteRule write_rule() const { return acks == Acks::all ? quorum::WriteRule{min_replicas, true} : quorum::WriteRule{1, false}; }
};

// What one kind of topic has in place of the cluster's rules.
struct TopicRules {
  int min_replicas = 1;
  bool unclean_election = false;
  Duration retention{0};
  double weight = 1;  // The load of one partition, relative to the mean partition of the cluster.

  bool operator==(const TopicRules&) const = default;
};

// The time to catch up on one second of the log, if `share` of a second is needed to copy it. Producers go on writing meanwhile.
// Assumption: a follower always has 5 % of its rate left for that.
constexpr double catch_up_share(double share) { return share / std::max(1 - share, 0.05); }

// A topic that gets its own figures. Its partitions follow each other in Cluster::partitions.
struct NamedTopic {
  std::string name{};
  std::uint32_t first = 0, partitions = 0;
};

struct InSync {
  InSyncRules rules;
  // The voters of the Raft group that chooses the leaders. They may be brokers that also hold replicas.
  std::vector<BrokerId> controllers;
  Duration retention{0};  // How long the log is kept.
  Duration refill{0};     // How long a broker with an empty disk needs to catch up on that log.
  std::vector<NamedTopic> named_topics{};
};

}  // namespace nines::world
