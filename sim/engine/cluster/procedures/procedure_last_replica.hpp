// People force the surviving replicas back into service when a majority has lost its disks (Options::last_replicas).
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class LastReplicaProcedure {
 public:
  LastReplicaProcedure(const Options& options, std::size_t index) : index_(index), cluster_(options.last_replicas[index].cluster) {}

  Instant due() const { return due_; }
  void observe(Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);

  std::uint16_t cluster() const { return cluster_; }
  bool is_in_charge() const { return is_reacting_; }
  bool is_idle() const { return !is_reacting_ && !has_news_ && due_ == never; }
  void hear(Controls& world, Notice notice, Instant at);
  void report(const Controls& world, Record& record) const;

 private:
  void begin(const Controls& world, const failure::Change& change);
  void stand_down(Controls& world, Instant at);
  std::uint64_t losses(const Controls& world) const;
  void release_brokers(Controls& world, Instant at);

  std::size_t index_;
  std::uint16_t cluster_;
  bool is_reacting_ = false;
  bool has_news_ = false;  // Disks were lost since people last looked.
  Instant due_ = never;
  std::uint64_t losses_seen_ = 0;    // losses() when people last looked.
  std::vector<std::uint32_t> held_;  // Brokers that are kept down.
  std::vector<Rescue> rescues_;
  std::set<std::size_t> stood_down_;  // The rescues that were abandoned because they were no longer needed.
};

}  // namespace nines::world
