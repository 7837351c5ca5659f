// Answers the points of a sweep with the exact method, in any order and on any thread. It measures gaps only once for all
// points of a kind: points whose worlds differ only in how often faults occur and how long they last. A point takes milliseconds, and each new kind
// takes seconds.
#pragma once

#include <cstdint>
#include <memory>

#include "analysis/report/report.hpp"
#include "models/base/result.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

class ExactPoints {
 public:
  static constexpr std::uint64_t lives = 84;  // The sampled runs of a kind with three brokers: see GapLives::least().
  // The relative error of gaps that were measured with fault rates up to 1.42 times too high or too low. See
  // tests/sim/run/exact_point_test.cpp.
  static constexpr double off = 0.05;
  static constexpr std::size_t most_bytes = std::size_t{256} << 20;  // The default limit for results that are kept in memory.

  // `base` is the scenario that the points are variations of. If a point changes fault rates, its gaps are measured with rates derived from `base`:
  // see analysis::canonical().
  // `jobs` is the number of threads that measure the gaps of one kind. More than one is useful if the points are answered one after the other.
  ExactPoints(const world::Options& base, std::uint64_t seed, std::size_t memory_bytes = most_bytes, int jobs = 1);
  ~ExactPoints();

  // Can be called on several threads at once. The answer depends only on the point, the base and the seed. `world` must be to_world(scenario). The
  // report lacks the elapsed time and the provenance that only the caller knows. Fails if the method refuses the point; a broken invariant is thrown as an
  // exception.
  Result<analysis::Report> operator()(const Scenario& scenario, const world::Options& world) const;

  struct Counts {
    std::uint64_t points = 0;  // Answered points.
    std::uint64_t kinds = 0;   // Kinds whose gaps were measured.
    std::uint64_t worlds = 0;  // Worlds that were solved. Points with the same world differ only in prices and machines.
    std::uint64_t loads = 0;   // Calculations of capacity and latency. Points that differ only in fault rates share one.
  };
  Counts counts() const;

 private:
  struct Memory;
  std::unique_ptr<Memory> memory_;
};

}  // namespace nines::scenarios
