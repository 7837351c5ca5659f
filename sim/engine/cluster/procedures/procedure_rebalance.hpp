// People, or the product's own balancer, return leadership to the members of first choice: after planned work or at intervals (Cluster::rebalancing).
// Only faults move leaders, so the rounds at intervals are skipped while nothing has happened for a while.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class RebalanceProcedure {
 public:
  RebalanceProcedure(const Options& options, std::uint16_t cluster);

  Instant due() const { return after_work_.empty() ? regular_ : std::min(regular_, after_work_.front().due); }
  void observe(const Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);

 private:
  struct Round {
    Instant due;
    std::vector<std::uint32_t> groups;
  };

  void resume_rounds(Duration every, const failure::Change& change);

  std::uint16_t cluster_;
  int degradations_ = 0;           // Faults under which leaders can move at any time.
  Instant changed_at_{};           // The last change in the world.
  Instant regular_ = never;        // The next round for all groups.
  std::vector<Round> after_work_;  // The earliest first.
};

}  // namespace nines::world
