// People bring a cluster back from its last backup when its data are lost (Options::restores).
#pragma once

#include <cstddef>
#include <cstdint>

#include "models/world/procedures/restorers.hpp"
#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

class RestoreProcedure {
 public:
  RestoreProcedure(const Options& options, std::size_t index) : index_(index), cluster_(options.restores[index].cluster) {}

  Instant due() const { return team_.due; }
  void observe(Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);

  std::uint16_t cluster() const { return cluster_; }
  bool is_in_charge() const { return team_.state != Restorers::State::watching; }
  void hear(const Controls& world, Notice notice, Instant at);
  void report(const Controls& world, Record& record) const;

 private:
  enum class Draw : std::uint8_t { detection, decision, download, start, phase, standby };

  Duration time_of(const Controls& world, Draw step) const;
  Instant last_backup(const Controls& world, Instant t) const;
  bool begin(const Controls& world, const failure::Change& change);
  void hold(Controls& world, std::uint32_t broker, Instant at);
  void watch_machines(const Controls& world, Instant at);
  void start_brokers(Controls& world, Instant at);

  std::size_t index_;
  std::uint16_t cluster_;
  Restorers team_;
};

}  // namespace nines::world
