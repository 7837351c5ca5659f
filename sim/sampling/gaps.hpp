// How long partitions cannot be written although a quorum is there: elections, pauses, restarts and what follows the return of a quorum. Measured on
// one fault at a time, by the simulator's own core, and weighed with how often such faults come.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "analysis/exact/excess.hpp"
#include "models/failure/timeline.hpp"
#include "models/world/plan.hpp"
#include "models/world/record.hpp"
#include "sim/engine/cluster/world.hpp"

namespace nines::analysis {

class GapSum;
class Slices;
class Window;
struct Windows;

// Single faults in a world that is otherwise whole. Leaders stand where a life under all failure modes has put them: the world is taken at a random
// instant of the horizon, and what is going on there is waited for. Of a large cluster, most lives simulate only a few nodes or a few
// of the partitions (parts/).
class GapSampler {
 public:
  enum class Extent : std::uint8_t { automatic, whole_cluster };
  GapSampler(std::shared_ptr<const world::Plan> plan, std::uint64_t seed, Extent extent = Extent::automatic);

  std::size_t modes() const { return rates_.size(); }
  std::size_t clusters() const { return plan_->options.clusters.size(); }
  double per_s(std::size_t mode) const { return rates_[mode]; }  // Faults of a mode, of all its elements together.
  const std::vector<double>& rates() const { return rates_; }    // The same, by mode.
  bool uses_windows() const { return windows_ != nullptr; }
  bool uses_slices() const { return slices_ != nullptr; }
  // A life of many brokers costs more and says more. Such a cluster gets fewer lives, with more faults in each.
  std::uint64_t pilot_count() const;
  std::vector<std::uint32_t> pilot_times() const;                                  // The faults of each mode in a life of the pilot.
  std::vector<std::uint32_t> times_after(const std::vector<GapSum>& pilot) const;  // The same for the lives that count. `pilot` is by cluster.
  // The nearest numbers of faults with which every element of a mode is hit equally often: which of them leads is then no matter of chance.
  std::vector<std::uint32_t> in_rounds(std::vector<std::uint32_t> times) const;

  // A world in which nothing goes on.
  struct Rest {
    world::World world;
    Instant since;
    std::shared_ptr<const Rest> whole{};  // If `world` is a window: the whole cluster, in those lives that simulate it too.

    std::size_t bytes() const { return world.bytes() + (whole ? whole->bytes() : 0); }
  };
  // One life: `times[m]` faults of each mode m, every one in a copy of the same instant. Per mode and cluster (mode * clusters() + cluster) the
  // excess per fault, averaged. Lives are independent of each other; equal arguments give equal results, on any thread. `kept`: gets that instant.
  std::vector<Excess> life(std::uint64_t index, const std::vector<std::uint32_t>& times, std::unique_ptr<const Rest>* kept = nullptr) const;
  // The same. It also adds the number of protocol events that it simulates to `events`.
  std::vector<Excess> life(std::uint64_t index, const std::vector<std::uint32_t>& times, std::unique_ptr<const Rest>* kept, std::uint64_t& events) const;
  // By cluster: what the faults of mode `m` in that life would have cost, had they been as `fault` says. Not for modes that come regularly.
  std::vector<Excess> again(const Rest& rest, std::uint64_t index, std::size_t m, std::uint32_t times, const failure::Mode& fault) const;

 private:
  struct Scene;
  struct Trial;
  class Life;

  std::size_t simulated_brokers() const;
  bool is_rare(std::size_t mode) const;
  // The same numbers of faults, but only one of each mode whose faults are followed through all their elections.
  std::vector<std::uint32_t> affordable(std::vector<std::uint32_t> times) const;

  std::shared_ptr<const world::Plan> plan_;
  std::uint64_t seed_;
  std::vector<std::vector<failure::Element>> elements_;  // By mode.
  std::vector<std::vector<failure::Element>> struck_;    // Those that are tried, unless the fault escalates.
  std::vector<double> rates_;
  std::vector<failure::Mode> before_;  // What puts leaders where they stand: lossy links take long to simulate, and do that soon or never.
  Duration longest_life_{};
  Duration harmless_{};  // A shorter pause starts no election.
  // At most one of them is not null. Without either, every life simulates the whole cluster.
  std::shared_ptr<const Windows> windows_;
  std::shared_ptr<const Slices> slices_;
  std::vector<std::shared_ptr<const world::Plan>> steady_plans_;  // Usually empty. See parts/steady_groups.hpp.
};

// With more partitions, a life has so many elections that fewer lives do, and long cuts are worth shortening.
inline constexpr std::size_t few_partitions = 12;

// What lives add up to, weighed with how often the faults of each mode come.
class GapSum {
 public:
  // `times`: how often each mode is tried in a life.
  GapSum(const GapSampler& sampler, std::size_t cluster, std::vector<std::uint32_t> times);
  // Weighed with other rates than those the lives were lived under.
  GapSum(std::vector<double> per_s, std::size_t cluster, std::size_t clusters, std::vector<std::uint32_t> times);

  void add(const std::vector<Excess>& life);
  std::size_t cluster() const { return cluster_; }
  std::size_t modes() const { return per_s_.size(); }
  std::uint64_t lives() const { return lives_; }
  std::uint64_t faults() const;
  bool is_of_slices() const { return slices_ > 1; }

  struct Mean {
    double value = 0;  // Per second of time.
    // Standard error: the spread between lives, and for each mode as if one more fault had left no gap. Where all that were tried cost the same, one
    // in so many may yet not.
    double error = 0;
    double largest = 0, smallest = 0;  // Of one life.
  };
  Mean some() const { return with_unseen(mean(&Excess::some_s), unseen(&DownCounts::Unseen::more_some_s)); }
  Mean every() const { return with_unseen(mean(&Excess::every_s), -unseen(&DownCounts::Unseen::less_every_s)); }
  // some() without what is calculated for other slices. More lives reduce only this error.
  Mean sampled_some() const;
  Mean of_mean() const { return mean(&Excess::mean_s); }
  Mean delayed() const { return mean(&Excess::delayed_s); }
  Mean failovers() const { return mean(&Excess::failovers); }
  Mean failover_time() const { return mean(&Excess::failover_s); }
  // The mean length of the failovers after faults of these modes, in seconds. Absent if there was none. The error holds however the modes are correlated.
  std::optional<Mean> failover_after(std::span<const std::size_t> modes) const;
  const FailoverTimes& failover_times() const { return failover_times_; }
  bool is_negligible(std::size_t mode) const;  // Is the mode rare, and has it added next to nothing to any of the figures above?
  bool is_very_rare(std::size_t mode) const;
  double mean_of(std::size_t mode, double Excess::*what) const;  // One mode's part of a mean.
  Mean some_of(std::size_t mode) const;                          // One mode's part of some(); with the spread between lives only.

  // Where no fault left a gap: at most so many of them did (rule of three, each mode by itself). Infinity before the first life.
  double unseen_per_s() const;

  void forget_failover_times();  // They take most of the memory. Afterwards, add() and failover_after() must not be called.
  std::size_t bytes() const;

 private:
  Mean mean(double Excess::*what) const;
  double unseen(double DownCounts::Unseen::*what) const;  // Per second of time.
  Mean with_unseen(const Mean& sampled, double more) const;

  std::vector<double> per_s_;
  std::size_t cluster_, clusters_;
  std::vector<std::uint32_t> times_;
  std::uint64_t lives_ = 0;
  Excess total_, total_squares_;                // Running mean and sum of squared deviations (Welford), field by field.
  Excess largest_, smallest_;                   // Of one life.
  std::vector<std::array<double, 7>> by_mode_;  // Only the means of an Excess, because sweeps keep thousands of sums. See mean_of().
  std::vector<double> some_squares_;            // By mode.
  struct FailoverSquares {                      // Sums over lives, of the products of a mode's number of failovers and their time.
    double numbers = 0, mixed = 0, times = 0;
  };
  std::vector<FailoverSquares> failover_squares_ = std::vector<FailoverSquares>(per_s_.size());
  FailoverTimes failover_times_;
  std::uint32_t slices_ = 1;
  // Both by mode, summed over the lives, and empty without slices. The second follows from the first, and outlasts forget_failover_times().
  std::vector<DownCounts> down_;
  std::vector<DownCounts::Unseen> unseen_;
};

inline constexpr std::uint32_t least_faults = 1;  // Of each mode in a life; one more where gaps of the pilot matter.
inline constexpr std::uint32_t pilot_faults = 3;
// In place of a number of faults in a life: one fault in every 4th or 16th life, which counts so many times.
inline constexpr std::uint32_t now_and_then = std::numeric_limits<std::uint32_t>::max(), seldom = now_and_then - 1;
constexpr std::uint32_t lives_apart(std::uint32_t times) { return times == now_and_then ? 4 : times == seldom ? 16 : 1; }
constexpr double faults_on_average(std::uint32_t times) { return lives_apart(times) > 1 ? 1.0 / lives_apart(times) : times; }

// How often each mode is to be tried in a life, from a few lives with one fault each: by its share of the spread.
std::vector<std::uint32_t> allocate(const GapSum& pilot, std::size_t modes, std::uint32_t faults);

// The same for several clusters in one world, by their pilots: each mode as often as the cluster needs that needs it most.
inline constexpr std::uint32_t usual_faults = 40;  // In a life, beside the least of each mode.
std::vector<std::uint32_t> allocate(const std::vector<GapSum>& pilots, std::size_t modes, std::uint32_t faults = usual_faults);
inline constexpr std::uint64_t pilot_lives = 16, first_pilot = std::uint64_t{1} << 32;  // Numbered apart from the lives that count.

// Lives as they were lived, to be weighed with other rates later: see GapSampler::life().
struct Lives {
  std::vector<std::uint32_t> times;                            // Faults of each mode in a life.
  std::vector<std::vector<Excess>> excess;                     // By life.
  std::vector<std::unique_ptr<const GapSampler::Rest>> rests;  // By life, for GapSampler::again().
};
// Calls `call` with 0, 1, ... count - 1, in any order and on any thread.
using ForEach = std::function<void(std::uint64_t count, const std::function<void(std::uint64_t)>& call)>;
Lives pilot_of(const GapSampler& sampler, const ForEach& for_each = {});
// A pilot, and after it so many lives that count. Without `for_each`, they are simulated one after the other.
Lives live(const GapSampler& sampler, std::uint64_t count, const ForEach& for_each = {});
// The same after a pilot that is known.
Lives live_after(const Lives& pilot, const GapSampler& sampler, std::uint64_t count, const ForEach& for_each = {});
// What lives add up to, by cluster.
std::vector<GapSum> sum_of(const std::vector<std::vector<Excess>>& lives, const std::vector<std::uint32_t>& times, const std::vector<double>& per_s,
                           std::size_t clusters);
inline std::vector<GapSum> sum_of(const Lives& lives, const std::vector<double>& per_s, std::size_t clusters) {
  return sum_of(lives.excess, lives.times, per_s, clusters);
}

}  // namespace nines::analysis
