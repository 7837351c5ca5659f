// A running cluster gets more or fewer brokers, at the times that a script names (Options::member_steps).
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/engine/cluster/procedures/controls.hpp"

namespace nines::world {

// The cluster has only so many of its brokers at `at`, by its script. Without a step that scales, that is at least all of them.
int brokers_at(const Options& options, std::uint16_t cluster, Instant at);

class ScaleProcedure {
 public:
  ScaleProcedure(const Options& options, std::uint16_t cluster) : cluster_(cluster) { find_next(options, Instant{}); }

  Instant due() const { return due_; }
  void observe(const Controls& world, const failure::Change& change);
  void act(Controls& world, Instant at);

  std::uint16_t cluster() const { return cluster_; }
  static bool is_in_charge() { return false; }
  void hear(const Controls& /*world*/, Notice /*notice*/, Instant /*at*/) {}
  void report(const Controls& world, Record& record) const;

 private:
  enum class Phase : std::uint8_t { waiting, starting, copying, moving, rebalancing };
  struct Run {
    int brokers = 0;
    Instant begun, ready = never, done = never;
    std::uint32_t moves = 0;
  };
  void find_next(const Options& options, Instant from);
  void move_on(Controls& world, Instant at);

  std::uint16_t cluster_;
  std::size_t step_ = 0, partition_ = 0;
  Phase phase_ = Phase::waiting;
  Instant due_ = never, last_news_{};
  std::vector<Run> runs_;
};

}  // namespace nines::world
