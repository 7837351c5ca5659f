// What the simulation of single requests is given, and the timeline that it returns. The class Pipeline runs it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/histogram.hpp"
#include "models/base/time.hpp"
#include "models/clients/detail/rules.hpp"
#include "models/workload/capacity.hpp"
#include "models/workload/deployment.hpp"
#include "models/workload/limiter.hpp"

namespace nines::workload {

// How a client repeats a command after a rejection or an error. The pauses are those of Camunda's Java client (gateway-service-config.json), with
// the jitter of gRPC (gRFC A6).
struct Retries {
  int attempts = 1;          // Including the first one; 1: the client does not retry.
  Duration backoff = 100ms;  // The pause before the first retry; 0: retries follow at once.
  double multiplier = 3;     // Each further pause is longer by this factor.
  Duration longest_backoff = 5s;
  double jitter = 0.2;         // Each pause differs by up to this share, in either direction.
  bool after_timeout = false;  // The client also retries after a timeout, although the earlier attempt may still take effect.
  // Above 0, it replaces `attempts`: a command is sent again until it is so old. While its partition has no leader, the client keeps it.
  Duration deadline{0};
  bool are_made() const { return attempts > 1 || deadline > 0ns; }
  // The pause after `failures` attempts. `u` is uniform in (0, 1).
  Duration pause(int failures, double u) const;
  bool operator==(const Retries&) const = default;
};

// What is offered, and what a client does with a command that is not taken.
struct Load {
  enum class Kind : std::uint8_t {
    poisson,  // At `rates`, whatever becomes of the commands.
    spaced,   // The same, at equal distances.
    trace,    // At the instants of `instants`.
    closed,   // `outstanding` clients; each waits for the end of its command, thinks, and sends the next.
  } kind = Kind::poisson;
  struct Step {
    Instant from{};
    double per_s = 0;  // Of the whole cluster.
    bool operator==(const Step&) const = default;
  };
  std::vector<Step> rates;        // Ascending; nothing before the first.
  std::vector<Instant> instants;  // Ascending.
  int outstanding = 0;
  Duration think{0};         // Mean of an exponential time.
  Duration after_error{1s};  // closed: a client whose command was rejected or failed waits this long.
  Instant until = never;     // Nothing is sent from here on.
  Duration timeout = 15s;    // A client gives up; its command may still take effect (Zeebe gateway request time-out).
  // free: round robin over the partitions; a gateway tries the next one when there is no leader or it is too busy, never after a time-out
  // (Zeebe RequestRetryHandler). even: a key decides, uniformly; what cannot be taken is an error.
  Routing routing = Routing::free;
  std::vector<std::uint16_t> gateways;  // Brokers that clients connect to, one after the other; empty: all of them.
  Retries retries{};                    // Each attempt has its own `timeout`.
  // Gateways that run in processes of their own; 0: brokers are the gateways. They hold the connections of clients. Their work is still done by the
  // brokers in `gateways`, as in the bottleneck law, but they reach the leaders on links of their own.
  int standalone_gateways{};
  clients::KeepAlive keep_alive{15s, 15s};
  bool resends{};  // These three are as in clients::Rules.
  clients::Library library{};
  clients::Via via{};
  std::vector<Instant> silent_regions{};  // When all servers of one of several regions fall silent.
  // A time in which the servers are back, but a share of the clients is not. That share is linear in between.
  struct Absence {
    Instant from{}, to{};
    double first = 1, last = 1;
    bool operator==(const Absence&) const = default;
  };
  std::vector<Absence> absences{};
  // Present if a broker with a slow disk passes on a commit only after its own write, and answers its clients only after it has applied their
  // command. Applying then waits for a commit of the broker's state, which takes so many fsyncs.
  std::optional<int> state_fsyncs{};
  bool operator==(const Load&) const = default;
};

// What happens to the cluster from outside; elections are not simulated here. Of one instant: in the order of the list.
struct Change {
  enum class Kind : std::uint8_t {
    broker_stops,     // Its process ends: connections are reset, gateways see an error.
    broker_vanishes,  // Nobody is told: gateways wait for their time-outs.
    broker_returns,
    leader_serves,  // Of `partition`: `broker`. What its last leader had not committed is lost.
    leader_lost,
    replica_removed,  // That of `partition` on `broker`: it no longer counts for the quorum.
    replica_joins,    // It counts again.
    link_cut,         // From `broker` to `to` and back. What is under way arrives; what is sent waits, as in TCP, or until it is given up.
    link_heals,
    broker_pauses,  // All threads of `broker` stand still; nothing is lost.
    broker_resumes,
    disk_hangs,  // Fsyncs of `broker` do not end.
    disk_recovers,
    export_stops,  // The secondary storage takes nothing.
    export_resumes,
    // From now on, messages between `broker` and `to` take `extra_delay` longer in each direction and are lost with probability `loss`. If both are
    // the same broker, this applies to the messages between it and its clients.
    link_quality,
    disk_speed,        // From now on, each fsync of `broker` takes `extra_delay` longer.
    gateway_stops,     // The standalone gateway with the number `broker` ends, and its clients get an error.
    gateway_vanishes,  // Its clients stay until their keep-alive ends.
    gateway_returns,
    // Another program that clients need is down. If `extra_delay` is 0, every new command fails. Otherwise the share `loss` of them does, and that
    // grows evenly to all within `extra_delay`, as tokens expire.
    access_lost,
    access_returns,
    storage_speed,  // From now on, the secondary storage lacks the share `loss` of its rate, because some of its nodes are down.
    broker_hidden,  // `broker` is cut off from clients and standalone gateways. Such cuts may overlap; so may those of gateway links.
    broker_seen,
    gateway_pauses,    // The standalone gateway with the number `broker` stands still for `extra_delay`.
    gateway_link_cut,  // Between that gateway and the broker `to`.
    gateway_link_heals,
    replica_learns,  // That of `partition` on `broker` is sent the log from now on, if it was not.
    replica_leaves,  // It is sent nothing any more.
    cpu_speed,       // From now on, the machine of `broker` lacks the share `loss` of its CPU time.
    disk_fills,      // `broker` rejects the commands of the partitions that it leads, and accepts no entries as a follower.
    disk_is_freed,
    writes_blocked,  // All leaders reject new commands, because one disk is full.
    writes_allowed,
  };
  Instant at{};
  Kind kind = Kind::broker_stops;
  std::uint16_t broker = 0;
  std::uint16_t to = 0;
  std::uint16_t partition = 0;
  Duration extra_delay{};
  double loss{};
  bool has_caught_up{};  // Of a broker that returns: its start has already brought it the log that it missed.
  bool operator==(const Change&) const = default;
};
const char* name(Change::Kind kind);

struct FlowControl {
  RequestLimitOptions requests;
  WriteLimitOptions writes;
  bool operator==(const FlowControl&) const = default;
};

// Where the log goes: kept until it is exported and in a snapshot, a segment at a time (Zeebe 8.9 defaults).
struct LogOptions {
  std::int64_t segment_bytes = 128LL << 20;
  Duration snapshot_every = 5min;
  Duration disk_checked_every = 1s;
  std::int64_t free_for_commands = 2LL << 30;     // Less free: commands are rejected and processing pauses.
  std::int64_t free_for_replication = 1LL << 30;  // Less free: a follower accepts nothing.
  std::int64_t state_bytes = 0;                   // Of each broker, beside its log.
  std::int64_t replica_state_bytes{};             // In addition, for each replica that a broker holds.
  bool operator==(const LogOptions&) const = default;
};

struct PipelineOptions {
  Load load;
  FlowControl flow;
  LogOptions log;
  std::vector<Change> changes;  // Ascending in time. Before the first everybody runs and primaries lead.
  std::vector<Instant> edges;   // Ascending, at least two: the intervals of the timeline. Stations are measured from the first to the last.
  std::uint64_t seed = 1;
  std::uint64_t replication = 0;
};

// The cause of a rejection. A leader that cannot commit soon reaches its request limit; that counts as no_leader or disk_full, not as overload.
enum class Rejected : std::uint8_t { request_limit, write_limit, disk_full, no_leader };
inline constexpr std::size_t rejections = 4;
const char* name(Rejected reason);

// What became of commands. Each ends once, with its last attempt: completed + rejected + failed + timed_out + in_flight = offered, over a whole run.
struct Counts {
  std::uint64_t offered = 0;                // Sent by clients, without retries.
  std::uint64_t accepted = 0;               // Attempts that a leader admitted.
  std::uint64_t completed = 0;              // Answered in time.
  std::uint64_t rejected[rejections] = {};  // By their cause.
  std::uint64_t failed = 0;                 // The client was told of an error.
  std::uint64_t timed_out = 0;              // The client gave up.
  std::uint64_t retried = 0;                // By gateways, at another partition.
  std::uint64_t without_quorum{};           // The part of rejected[no_leader] whose partition had too few replicas to elect a leader.
  std::uint64_t client_retries{};           // Attempts of clients after their first one.
  std::uint64_t completed_by_retry{};       // The part of `completed` that needed more than one attempt.
  std::uint64_t rejected_in_all() const;
  void add(const Counts& other);
  bool operator==(const Counts&) const = default;
};

// Of those completed in an interval, from sending to answer.
struct Latency {
  std::uint64_t count = 0;
  Duration p50{0}, p90{0}, p99{0}, max{0};
  double mean_s = 0;
  bool operator==(const Latency&) const = default;
};

struct PartitionInterval {
  std::int16_t leader = -1;    // At the interval's end; -1: none.
  std::int64_t in_flight = 0;  // At its end: let in and not yet answered.
  std::uint64_t completed = 0;
  std::int64_t export_backlog = 0;  // Records, at its end.
  bool operator==(const PartitionInterval&) const = default;
};

struct Interval {
  Instant from{}, to{};
  Counts counts;
  Latency latency;
  std::int64_t in_flight = 0;       // At its end: offered and not yet ended.
  std::int64_t export_backlog = 0;  // Records processed and not yet exported, at its end.
  std::int64_t log_bytes = 0;       // Of the machine whose disk holds most, at its end.
  std::vector<PartitionInterval> partitions;
  Duration longest_error{0};  // The longest time for which one of its `failed` commands had waited.
  double per_s(std::uint64_t count) const { return static_cast<double>(count) / seconds(to - from); }
  bool operator==(const Interval&) const = default;
};

// One place where work waits and is done, from the first edge to the last.
struct Station {
  enum class Kind : std::uint8_t {
    machine_cpu,
    partition_thread,
    append,
    replica_flush,
    replica_window,
    network_out,
    network_in,
    disk,
    disk_rate,
    storage,
    workers
  };
  Kind kind = Kind::machine_cpu;
  Resource resource = Resource::cpu;  // The word of the bottleneck law.
  int where = -1;                     // A machine, or a partition; -1: the cluster.
  int replica = -1;                   // Of the partition: a broker.
  std::uint64_t arrivals = 0, completions = 0;
  double mean_number = 0;     // Time average of what is there, waiting or served.
  double mean_sojourn_s = 0;  // Of what completed.
  double utilisation = 0;     // Of its capacity at full batches.
  bool decides = true;        // false: the quorum does without it, so it limits nobody.
  bool operator==(const Station&) const = default;
};
std::string name(const Station& station, const Deployment& deployment);  // "CPU of node-0", "fsync of partition 2 on broker 1".

struct Timeline {
  std::vector<Interval> intervals;
  Counts total;                // Of the whole run, also outside the intervals.
  std::int64_t in_flight = 0;  // At the end.
  Histogram latency;           // Of all that completed inside the intervals.
  std::vector<Station> stations;
  std::uint64_t committed = 0;                // Entries.
  std::uint64_t lost = 0;                     // Entries that were appended and never committed, because their leader went.
  std::uint64_t batches = 0, replicated = 0;  // Sent to followers, and the entries in them.
  std::uint64_t events = 0;
  std::size_t places = 0;           // Records and places of queues that were ever needed at once: memory, which does not grow with the run.
  std::uint64_t fingerprint = 0;    // Of all events.
  std::int64_t exported_again = 0;  // The most records that one new leader exported a second time.
  // The greatest utilisation among those that decide; nullptr without stations. A window that is full because something else is names that.
  const Station* busiest() const;
};

}  // namespace nines::workload
