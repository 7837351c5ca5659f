// The load that a scenario's clusters can carry: throughput when healthy, degraded and over the years, latency, and the share of time in which the
// demand is met.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "analysis/load/long_run.hpp"
#include "analysis/load/storage_losses.hpp"
#include "analysis/stats/metric.hpp"
#include "models/base/bytes.hpp"
#include "models/workload/carried.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct SlowStudy;

class LoadAnswer {
 public:
  LoadAnswer(const Scenario& scenario, const world::Options& world);
  // Takes the rates and durations of faults from `world`, which must not differ in anything else that the load depends on.
  void weigh_faults(const world::Options& world);

  void add(const world::Record& record);  // Records must be added in order of their replication index.

  // Adds the replications that follow, of the same scenario.
  void merge(const LoadAnswer& later);
  void write(ByteWriter& out) const;  // Writes the sums over the added records.
  void read(ByteReader& in);          // Replaces the sums over the added records.

  // Adds the metrics after each cluster's other metrics. Averages over the simulated years are only added if there are records. With records,
  // demand_met also needs uptime.all in `metrics`, and subtracts the time in which the capacity is too small. Without records, demand_met is only
  // added if the demand is carried in every state or in none.
  void put_into(analysis::Metrics& metrics) const;
  // Adds the commands that slow brokers fail or delay to the figures of requests. put_into() includes this.
  void put_slow_requests(analysis::Metrics& metrics) const;
  // Whether demand_met depends on which brokers run, lead or are slow, so that records are needed.
  bool needs_records() const;
  // Whether some cluster carries less than its demand after the loss of its worst node, zone or region, or while something is slow.
  bool exceeds_what_is_left() const;

 private:
  struct Cluster {
    std::string prefix;
    analysis::Metrics solved, others;  // Metrics that need no simulation: capacities, and the others.
    analysis::LongRun long_run;
    double demand_per_s = 0;
    workload::Carried carried = workload::Carried::sometimes;  // Whether the demand is carried while all partitions are writable.
    double worst_per_s = 0;                                    // The throughput in the worst state that was examined.
    bool integrates = true;        // False for many partitions, where recalculating the capacity at every change takes too long.
    bool may_be_too_slow = false;  // Only slow links or disks can keep it from carrying the demand.
    double command_bytes = 0;      // Above 0, each throughput is also given in bytes.
    std::shared_ptr<const SlowStudy> slow;
    // weigh_faults() sets the following members.
    analysis::Metrics with_slow{};  // `others`, including the latencies of slow brokers.
    double throttled_share = 0;     // Of time, while exports have stopped.
    analysis::StorageLosses by_storage{};
    double slow_failed = 0, slow_delayed = 0;  // Shares of all commands, because a broker's disk or CPU is slow.
  };
  std::vector<Cluster> clusters_;
  double longest_s_ = 0;
  std::string longest_words_;
  bool records_ = false;
};

}  // namespace nines::scenarios
