// Measures gaps on several threads until their sum is known precisely enough. A gap is a time in which a partition has a quorum but cannot be
// written, for example during an election. A "life" is one sampled run: single faults are injected into a world at a random instant.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <vector>

#include "sim/run/answer.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::scenarios {

class GapLives {
 public:
  static constexpr std::uint64_t most = 4096;

  GapLives(const Question& question, WallTime start);
  // Continues from `known`, the first least() runs of the same world and seed. Null: there are none.
  GapLives(const Question& question, WallTime start, const analysis::Lives* known);
  GapLives(const GapLives&) = delete;
  GapLives& operator=(const GapLives&) = delete;

  // The minimum number of sampled runs. With fewer, rare states are not represented well enough.
  static std::uint64_t least(const world::Options& world);
  static std::uint64_t least(const world::Options& world, const analysis::GapSampler& sampler);
  std::uint64_t least() const { return least(question_->world, sampler_); }
  // Continues until there are `lives` sampled runs in total. Returns false if it was stopped earlier or a run broke an invariant.
  bool run(std::uint64_t lives);

  // The protocol events of the runs after the first least(). Earlier runs do not count, because they may have been reused.
  std::uint64_t further_events() const { return further_events_; }

  const world::Options& options() const { return question_->world; }
  bool uses_slices() const { return sampler_.uses_slices(); }
  std::uint64_t lives() const { return sums_.front().lives(); }
  const analysis::GapSum& of(std::size_t cluster) const { return sums_[cluster]; }
  const analysis::GapSum& first_of(std::size_t cluster) const { return first_[cluster]; }  // The same from the first least() runs only.
  const std::vector<analysis::GapSum>& sums() const { return sums_; }                      // One entry per cluster.
  // The length that is assumed for a gap if none was observed.
  double election_s() const { return election_s_; }

  Stop stop() const { return stop_; }
  std::vector<Broken> broken;
  std::shared_ptr<void> under_way;  // See Done::under_way.

 private:
  void run(std::uint64_t first, std::uint64_t count);
  void begin();

  const Question* question_;
  Work work_;
  analysis::GapSampler sampler_;
  double election_s_;
  std::vector<std::uint32_t> times_;
  std::vector<analysis::GapSum> sums_, first_;
  Stop stop_ = Stop::budget;
  std::uint64_t further_events_ = 0;
};

}  // namespace nines::scenarios
