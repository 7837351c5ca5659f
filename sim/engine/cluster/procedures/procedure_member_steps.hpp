// People remove, add and promote members at the times that a script names (Options::member_steps).
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class MemberStepsProcedure {
 public:
  MemberStepsProcedure(const Options& options, std::uint16_t cluster) : cluster_(cluster) { find_next(options); }

  Instant due() const { return due_; }
  void observe(const Controls& /*world*/, const failure::Change& /*change*/) {}
  void act(Controls& world, Instant at);

  std::uint16_t cluster() const { return cluster_; }
  static bool is_in_charge() { return false; }
  void hear(const Controls& /*world*/, Notice /*notice*/, Instant /*at*/) {}
  void report(const Controls& world, Record& record) const;

 private:
  void find_next(const Options& options);

  std::uint16_t cluster_;
  std::uint32_t next_ = 0;
  Instant due_ = never;
  std::set<std::uint32_t> stopped_;  // Brokers that have left although nobody could remove them.
  std::vector<StepOutcome> outcomes_;
};

}  // namespace nines::world
