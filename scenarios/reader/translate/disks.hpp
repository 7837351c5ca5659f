// What the brokers' disks hold, and how long they last without exports. `run`, `explain`, `advise` and `incident` all take that from here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "models/workload/requests.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// A broker's volume, or a machine's disk where its brokers share one. All sizes are bytes.
struct BrokerDisk {
  std::string name, pool;
  int replicas = 0;  // Of this cluster.
  double size = 0;
  double state = 0;   // Of these replicas. A state of assumed size takes at most half of the room: an assumption alone must not fill a disk.
  double others = 0;  // What other clusters keep on it.
  double log_per_s = 0;
  double kept_s{};                   // How much log its replicas keep, on average.
  std::vector<double> retained_s{};  // The same of each replica, ascending. Empty without topics.
  std::vector<double> weights{};     // The load of each of these, relative to their mean. Empty if it is the same.

  double time_to_hold_s(double bytes) const;  // From an empty log, while old segments are deleted.
  double room(std::int64_t kept_free) const { return size - others - state - static_cast<double>(kept_free); }
};

class BrokerDisks {
 public:
  BrokerDisks(const Scenario& scenario, const world::Options& world, std::size_t cluster);  // `scenario` must outlive it.

  // The disks that have a size. The one that fills first comes first.
  const std::vector<BrokerDisk>& all() const { return disks_; }
  // From a stop of exports until less than `kept_free` is free. The log that was exported before is deleted with the next snapshot, so it does not count.
  Duration time_to_fill(const BrokerDisk& disk, std::int64_t kept_free) const;
  // How much log such a stop leaves, in seconds of the load. It is less than the stop if writes are limited.
  double written_s(Duration stop) const;
  // The size with which every disk takes commands throughout such a stop.
  double size_for(Duration stop) const;
  // The limits and the state for the simulation of every command.
  workload::LogOptions log_options(const Scenario& scenario) const;

 private:
  const Cluster& cluster_;
  std::vector<BrokerDisk> disks_;
};

// Adds the exporters, their failure modes, and the modes that name full disks as a cause. The rest of the world must be complete.
void add_exporters(const Scenario& scenario, const failure::Shift& shift, world::Options& world);

}  // namespace nines::scenarios
