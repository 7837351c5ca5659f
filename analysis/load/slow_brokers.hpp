// What commands suffer over the years because the disk or the CPU of some broker is slow.
//
// The figures are calculated for one fault at a time, while all brokers run and the primaries lead. Each mode is
// examined at the place where it slows the most partitions. Its other places count by their partitions.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "analysis/load/latency.hpp"
#include "models/world/options.hpp"

namespace nines::analysis {

struct SlowLoad {
  std::size_t first_broker = 0;  // The deployment's broker 0 in the world.
  double per_s = 0;
  workload::Routing routing = workload::Routing::even;
  Duration timeout{0};                // Of a whole command.
  Latency usual{};                    // While nothing is slow.
  std::optional<int> state_fsyncs{};  // See workload::Load.
  double free_share = 0;              // See clients::Rules.
};

// The shares are of all commands of the years. In SlowFaults, they are of the commands during one fault.
struct SlowBrokers {
  std::size_t mode = 0;  // As in failure::Change: the scripted faults are numbered after the modes.
  double failed = 0;     // They are rejected, or time out.
  double slowed = 0;     // They pass a slow broker, and are answered.
  double delayed = 0;    // The part of `slowed` that succeeds, but takes longer than the usual p99.
  Latency latency{};     // Of `slowed`.
  double p99_s = 0;      // Of all commands while such a fault lasts. Infinite if queues grow without end.
  // An overloaded CPU also delays the gateway of its broker, which no request limit protects. The latencies omit that queue.
  bool omits_queue = false;
};

// The faults of one mode that hit the same kind of place, while they last. Nothing here depends on how often they occur or how long they last.
struct SlowFaults {
  struct Place {
    double of_faults = 0;      // See world::Consequence::share.
    double of_partitions = 0;  // The share that waits for its brokers.
    double of_clients = 0;     // The share that is connected to its brokers.
  };
  std::size_t mode = 0;
  std::vector<Place> places{};
  std::optional<SlowBrokers> waiting{};      // During the fault for which the most partitions wait.
  std::optional<SlowBrokers> own_clients{};  // During the fault with the most brokers, if their clients wait too.
  std::optional<double> scripted_share{};    // For scripted faults: the share of the time for which they last.
};

// A mode has a second entry for its faults that grow. A script has one for each period in which the same brokers are slow.
// Empty if the healthy cluster does not sustain the load.
std::vector<SlowFaults> slow_faults(const world::Options& world, std::size_t cluster, const workload::Deployment& deployment, const SlowLoad& load);

// Weighs `waiting` and `own_clients` by the rates and durations of these modes.
std::vector<SlowBrokers> over_the_years(std::span<const SlowFaults> faults, std::span<const failure::Mode> modes);

// The time within which this share of the answered commands is done, if some of them are slowed.
double quantile_with(const Latency& usual, std::span<const SlowBrokers> slow, double share);

}  // namespace nines::analysis
