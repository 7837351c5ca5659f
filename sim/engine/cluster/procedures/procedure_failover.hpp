// People remove a lost region by force, and add it again when it is back (Options::failovers).
#pragma once

#include <cstddef>
#include <cstdint>

#include "models/world/procedures/operators.hpp"
#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class FailoverProcedure {
 public:
  FailoverProcedure(const Options& options, std::size_t index) : index_(index), cluster_(options.failovers[index].cluster) {}

  Instant due() const { return team_.due; }
  void observe(Controls& world, const failure::Change& change) { watch(world, change.at, change.mode); }
  void act(Controls& world, Instant at);

  std::uint16_t cluster() const { return cluster_; }
  bool is_in_charge() const { return team_.state == Operators::State::reacting; }
  void hear(Controls& world, Notice notice, Instant at);
  void report(const Controls& world, Record& record);

 private:
  enum class Draw : std::uint8_t { detection, decision, reroute, removal, redeploy, restore };

  Duration time_of(const Controls& world, Draw step) const;
  void watch(Controls& world, Instant at, std::uint16_t mode);
  void begin(const Controls& world, RegionId region, Instant at, std::uint16_t mode);
  void stand_down(Instant at);
  void remove_region(Controls& world, Instant at);
  bool is_back(const Controls& world) const;
  void release_brokers(Controls& world, Instant at);
  void note_whole(const Controls& world);

  std::size_t index_;
  std::uint16_t cluster_;
  Operators team_;
};

}  // namespace nines::world
