// How long a broker needs from the moment its process runs until its replicas count again. It opens their state. If their partitions went on without
// it, it then fetches what it missed, as a snapshot if the leader has deleted that log. If they had no quorum, it replays the log since its last
// snapshot, because a leader serves only after that. A process that starts sealed, as Vault does, waits for people before all of this.
#pragma once

#include <algorithm>
#include <cstdint>

#include "models/base/law.hpp"
#include "models/base/time.hpp"
#include "models/failure/detail/effects.hpp"

namespace nines::failure {

// What the steps cost a product. A rate of 0 means that the step takes no time.
struct StartCosts {
  bool is_added = false;               // Starts lengthen the faults. If false, the durations of faults are taken to contain them.
  Duration process{0};                 // Until the process runs. It is part of every fault's duration, so only a probe counts it.
  double open_bytes_per_s = 0;         // A broker opens the states of its replicas one after the other.
  Duration replay{0};                  // For one entry of the log. Each replica has one thread for it.
  double transfer_bytes_per_s = 50e6;  // Of one snapshot between neighbours; always above 0. The default is that of Camunda's issue 938.
  std::int64_t window_bytes = 0;       // The sender waits for one round trip after so many bytes; 0: it never waits.
  double restore_bytes_per_s = 0;      // From a received snapshot until the replica accepts entries again.
  bool keeps_log = false;              // A leader deletes no log while it sends a snapshot.
  Duration least_interval{0};          // Between snapshots that are taken by entries.
  Duration unseal{};                   // People enter their keys after each start; 0: the process needs none.
  Duration call_out{};                 // Before that, they are called together, unless the stop was planned.
  bool sends_missed{};                 // A follower is sent only the entries that it lacks, also if it has missed a snapshot.
  Duration connect{};                  // After it has opened its state, until its leaders begin to send it what it has missed.
  Duration transfer_entry{};           // To send one entry of the log, in addition to its bytes. The replicas of a broker receive theirs in parallel.

  bool is_sealed() const { return is_added && unseal > Duration{0}; }
  // From the start of the process until it is unsealed, while people are at work.
  Duration sealed_for(Effect stop) const { return !is_sealed() ? Duration{0} : traits(stop).planned ? unseal : call_out + unseal; }
  // Bytes a second of one snapshot over a link. A bandwidth of 0 has no limit.
  double transfer_rate(double round_trip_s, double bandwidth_bytes_per_s) const;
};

// One start.
struct Start {
  Duration open{0};
  Duration catch_up{0};  // Connecting, receiving the missed log, and a snapshot if it needs one.
  Duration replay{0};
  bool needs_snapshot = false;
  Duration sealed{};  // Comes first.

  // Until a readiness probe can pass: the broker has joined its groups. The probe does not wait for the replay.
  Duration ready() const { return sealed + open + catch_up; }
  // Until its replicas count for commits, and can lead if no other replica can.
  Duration counts() const { return sealed + open + std::max(catch_up, replay); }
};

// The default time from the start of a broker until its readiness probe passes. It is an assumption.
inline constexpr Duration readiness_delay = 30s;

// When the platform counts a broker as available again. Rolling updates and disruption budgets wait for that.
struct Readiness {
  enum class When : std::uint8_t {
    joined,   // The probe fails until the broker has joined its groups.
    running,  // The probe only looks for the process or its port, or there is no probe.
  };
  Duration delay = readiness_delay;  // Counted from that moment.
  When when = When::joined;
  bool is_assumed = true;  // The scenario gives neither value.

  // The time from when the process runs until the broker is available.
  Duration after(const Start& start) const { return delay + (when == When::joined ? start.ready() : Duration{0}); }
  bool operator==(const Readiness&) const = default;
};

enum class Replays : std::uint8_t { no, yes };

// The steps of one broker, or of the slowest of several that stop together. All times are seconds.
struct StartSteps {
  double open_s = 0;
  double period_s = 0;        // Between two snapshots; 0: none is taken.
  double kept_s = 0;          // The log before its snapshot that a leader still sends.
  double replay_s = 0;        // For the log of a whole period.
  double snapshot_s = 0;      // To receive and restore the snapshots of all its replicas.
  double log_share = 0;       // The time to receive the log of one second.
  bool takes_quorum = false;  // Some partition stands still without these brokers.
  double sealed_s{};          // Until people have unsealed them, without the wait for working hours.
  double connect_s{};         // Until leaders that went on without them begin to send.

  // Until they ask for what they have missed.
  double until_joined_s() const { return sealed_s + open_s; }
  // The last snapshot was `age_s` old when the broker stopped, and its partitions then went on for `missed_s`.
  Start after(double age_s, double missed_s, Replays replays) const;
  // The same for a stop of `down_s` while all other brokers run.
  Start after(double age_s, double down_s) const;
  // The mean of Start::counts() for stops of this duration that begin at a random age. Exact.
  double mean_s(const Law& duration) const;
  // The share of such stops after which a snapshot is sent.
  double snapshot_share(const Law& duration) const;
  // Whether the leader always deletes the log behind a snapshot before the follower has restored it, unless it keeps that log for followers.
  bool is_overtaken() const;

  bool operator==(const StartSteps&) const = default;
};

}  // namespace nines::failure
