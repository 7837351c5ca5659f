// What the lives of a GapSampler add up to, and how the faults of a life are shared among the modes.
#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>
#include <limits>
#include <numeric>
#include <utility>

#include "analysis/stats/interval.hpp"
#include "analysis/stats/metric.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::analysis {

GapSum::GapSum(const GapSampler& sampler, std::size_t cluster, std::vector<std::uint32_t> times)
    : GapSum(sampler.rates(), cluster, sampler.clusters(), std::move(times)) {}

GapSum::GapSum(std::vector<double> per_s, std::size_t cluster, std::size_t clusters, std::vector<std::uint32_t> times)
    : per_s_(std::move(per_s)), cluster_(cluster), clusters_(clusters), times_(std::move(times)), by_mode_(per_s_.size()), some_squares_(per_s_.size()) {}

namespace {

constexpr double least_share = 5e-3;             // Of all gaps: what leaves less is tried no more often than it must be.
constexpr double rare = 0.02, very_rare = 1e-4;  // Of all faults.

constexpr double Excess::*fields[] = {&Excess::some_s,     &Excess::every_s,      &Excess::mean_s,   &Excess::failovers,
                                      &Excess::failover_s, &Excess::every_lost_s, &Excess::delayed_s};

std::size_t position_of_field(double Excess::*field) {
  return static_cast<std::size_t>(std::find(std::begin(fields), std::end(fields), field) - std::begin(fields));
}

// Adds the n-th value to a mean. Returns what it adds to the sum of squared deviations.
double add_to_mean(double value, std::uint64_t n, double& mean) {
  const double difference = value - mean;
  mean += difference / static_cast<double>(n);
  return difference * (value - mean);
}

bool is_rarer_than(double share, const std::vector<double>& per_s, std::size_t mode) {
  return per_s[mode] < share * std::accumulate(per_s.begin(), per_s.end(), 0.0);
}

Lives lives_of(const GapSampler& sampler, std::vector<std::uint32_t> times, std::uint64_t first, std::uint64_t count, const ForEach& for_each) {
  Lives lived{.times = std::move(times), .excess = {}, .rests = {}};
  lived.excess.resize(count);
  lived.rests.resize(count);
  const auto one = [&](std::uint64_t i) { lived.excess[i] = sampler.life(first + i, lived.times, first == first_pilot ? nullptr : &lived.rests[i]); };
  if (for_each)
    for_each(count, one);
  else
    for (std::uint64_t i = 0; i < count; ++i) one(i);
  return lived;
}

double variance_of_mean(double squares, std::uint64_t n) {
  const double lives = static_cast<double>(n);
  return n < 2 ? 0 : squares / (lives - 1) / lives;
}

// A relative standard error. It allows for one more fault with a second round of elections, which the whole cluster would have once for each slice.
double error_of_second_rounds(std::uint32_t slices, std::uint64_t faults) {
  constexpr double most = 0.25;
  return slices == 1 ? 0 : std::min(most, slices / std::max(1.0, static_cast<double>(faults)));
}

}  // namespace

// Those of a window count as few.
std::size_t GapSampler::simulated_brokers() const { return windows_ ? 1 : plan_->options.brokers.size(); }

bool GapSampler::is_rare(std::size_t mode) const { return is_rarer_than(rare, rates_, mode); }

std::uint64_t GapSampler::pilot_count() const {
  const bool is_small = windows_ || (simulated_brokers() < 9 && plan_->groups.size() <= few_partitions);
  return is_small ? pilot_lives : pilot_lives / 2;
}

std::vector<std::uint32_t> GapSampler::pilot_times() const {
  const auto usual = static_cast<std::uint32_t>(pilot_faults * pilot_lives / pilot_count());
  std::vector<std::uint32_t> times;
  for (std::size_t m = 0; m < modes(); ++m) times.push_back(is_rarer_than(very_rare, rates_, m) ? now_and_then : is_rare(m) ? least_faults : usual);
  return affordable(std::move(times));
}

// With five faults for each broker, the main modes hit every broker once.
std::vector<std::uint32_t> GapSampler::times_after(const std::vector<GapSum>& pilot) const {
  const std::size_t faults = std::clamp<std::size_t>(5 * simulated_brokers(), usual_faults, 100);
  return affordable(in_rounds(allocate(pilot, modes(), static_cast<std::uint32_t>(faults))));
}

void GapSum::add(const std::vector<Excess>& life) {
  ++lives_;
  Excess total;
  for (std::size_t m = 0; m < by_mode_.size(); ++m) {
    Excess one;
    one.add(life[m * clusters_ + cluster_], per_s_[m]);
    failover_times_.add(life[m * clusters_ + cluster_].failover_times, per_s_[m], lives_);
    total.add(one, 1);
    failover_squares_[m].numbers += one.failovers * one.failovers;
    failover_squares_[m].mixed += one.failovers * one.failover_s;
    failover_squares_[m].times += one.failover_s * one.failover_s;
    for (std::size_t position = 0; double Excess::*field : fields) {
      const double squares = add_to_mean(one.*field, lives_, by_mode_[m].at(position++));
      if (field == &Excess::some_s) some_squares_[m] += squares;
    }
  }
  for (double Excess::*field : fields) {
    total_squares_.*field += add_to_mean(total.*field, lives_, total_.*field);
    largest_.*field = std::max(largest_.*field, total.*field);
    smallest_.*field = lives_ == 1 ? total.*field : std::min(smallest_.*field, total.*field);
  }
  for (std::size_t m = 0; m < per_s_.size(); ++m) {
    const DownCounts& down = life[m * clusters_ + cluster_].down;
    if (down.slices() == 1) continue;
    slices_ = down.slices();
    down_.resize(per_s_.size());
    unseen_.resize(per_s_.size());
    down_[m].add(down, 1);
    unseen_[m] = down_[m].unseen();
  }
}

double GapSum::mean_of(std::size_t mode, double Excess::*what) const { return by_mode_[mode].at(position_of_field(what)); }

double GapSum::unseen(double DownCounts::Unseen::*what) const {
  double sum = 0;
  for (std::size_t m = 0; m < unseen_.size(); ++m) sum += per_s_[m] * unseen_[m].*what / static_cast<double>(lives_);
  return sum;
}

GapSum::Mean GapSum::sampled_some() const {
  Mean sampled = mean(&Excess::some_s);
  sampled.error = std::hypot(sampled.error, error_of_second_rounds(slices_, faults()) * sampled.value);
  return sampled;
}

// The error allows for the extrapolation. "Sampling elections" in the README says how `of_unseen` was calibrated and tested.
GapSum::Mean GapSum::with_unseen(const Mean& sampled, double more) const {
  if (slices_ == 1 || sampled.value <= 0) return sampled;
  constexpr double of_unseen = 0.3, of_all = 0.01;  // Standard errors.
  const double value = std::max(0.0, sampled.value + more), times = value / sampled.value;
  const double error = std::hypot(times * sampled.error, of_unseen * more, std::hypot(of_all, error_of_second_rounds(slices_, faults())) * value);
  return {value, error, times * sampled.largest, times * sampled.smallest};
}

std::size_t GapSum::bytes() const {
  const std::size_t of_slices =
      std::transform_reduce(down_.begin(), down_.end(), unseen_.size() * sizeof(DownCounts::Unseen), std::plus<>(), std::mem_fn(&DownCounts::bytes));
  return sizeof(*this) + per_s_.size() * (sizeof(by_mode_[0]) + 2 * sizeof(double) + sizeof(std::uint32_t)) +
         failover_squares_.size() * sizeof(FailoverSquares) + failover_times_.bytes() + of_slices;
}

void GapSum::forget_failover_times() {
  failover_times_ = {};
  down_ = std::vector<DownCounts>();
  failover_squares_ = std::vector<FailoverSquares>();
}

std::uint64_t GapSum::faults() const {
  const double each = std::transform_reduce(times_.begin(), times_.end(), 0.0, std::plus<>(), faults_on_average);
  return static_cast<std::uint64_t>(static_cast<double>(lives_) * each);
}

GapSum::Mean GapSum::mean(double Excess::*what) const {
  double variance = variance_of_mean(total_squares_.*what, lives_);
  for (std::size_t m = 0; m < by_mode_.size() && lives_ > 0; ++m) {
    const double one = mean_of(m, what) / (static_cast<double>(lives_) * faults_on_average(times_[m]));
    variance += one * one;
  }
  // The correction of a window may be negative, and by chance larger than all the rest.
  return {std::max(0.0, total_.*what), std::sqrt(variance), largest_.*what, std::max(0.0, smallest_.*what)};
}

// The gaps of all partitions at once, and of the mean partition, are short. They are only reported together with the time without a quorum.
bool GapSum::is_negligible(std::size_t mode) const {
  if (!is_rarer_than(rare, per_s_, mode) || total_.some_s <= 0) return false;
  const auto is_small = [&](double Excess::*field, double beside) { return mean_of(mode, field) <= least_share * (total_.*field + beside); };
  return is_small(&Excess::some_s, 0) && is_small(&Excess::failovers, 0) && is_small(&Excess::failover_s, 0) &&
         is_small(&Excess::every_s, total_.every_lost_s) && is_small(&Excess::mean_s, total_.every_lost_s);
}

bool GapSum::is_very_rare(std::size_t mode) const { return is_rarer_than(very_rare, per_s_, mode); }

GapSum::Mean GapSum::some_of(std::size_t mode) const {
  const Mean own{.value = std::max(0.0, mean_of(mode, &Excess::some_s)), .error = std::sqrt(variance_of_mean(some_squares_[mode], lives_))};
  return unseen_.empty() ? own : with_unseen(own, per_s_[mode] * unseen_[mode].more_some_s / static_cast<double>(lives_));
}

// The error of a ratio follows from the spread of time - ratio * number (Cochran, Sampling Techniques, 6.4).
std::optional<GapSum::Mean> GapSum::failover_after(std::span<const std::size_t> modes) const {
  Excess all;
  for (const std::size_t m : modes) {
    all.failovers += mean_of(m, &Excess::failovers);
    all.failover_s += mean_of(m, &Excess::failover_s);
  }
  if (all.failovers <= 0) return std::nullopt;
  Mean ratio{.value = std::max(0.0, all.failover_s / all.failovers)};
  for (const std::size_t m : modes) {
    const auto& [numbers, mixed, times] = failover_squares_[m];
    const double mean = mean_of(m, &Excess::failover_s) - ratio.value * mean_of(m, &Excess::failovers);
    const double squares = times - 2 * ratio.value * mixed + ratio.value * ratio.value * numbers - static_cast<double>(lives_) * mean * mean;
    ratio.error += std::sqrt(variance_of_mean(std::max(0.0, squares), lives_)) / all.failovers;
  }
  return ratio;
}

double GapSum::unseen_per_s() const {
  if (lives_ == 0) return std::numeric_limits<double>::infinity();
  const double most_events = garwood(0, confidence, Sides::upper_only).high;
  double often = 0;
  for (std::size_t m = 0; m < per_s_.size(); ++m) often += per_s_[m] * most_events / (faults_on_average(times_[m]) * static_cast<double>(lives_));
  return often;
}

std::vector<std::uint32_t> allocate(const GapSum& pilot, std::size_t modes, std::uint32_t faults) {
  double all = 0, gaps = 0;
  for (std::size_t m = 0; m < modes; ++m) {
    all += pilot.some_of(m).error;
    gaps += pilot.some_of(m).value;
  }
  std::vector<std::uint32_t> times(modes, least_faults);
  for (std::size_t m = 0; m < modes; ++m) {
    if (pilot.some_of(m).value > least_share * gaps) ++times[m];
    if (all > 0) times[m] += static_cast<std::uint32_t>(faults * pilot.some_of(m).error / all);
    if (pilot.is_negligible(m)) times[m] = pilot.is_very_rare(m) ? seldom : now_and_then;
  }
  return times;
}

std::vector<std::uint32_t> allocate(const std::vector<GapSum>& pilots, std::size_t modes, std::uint32_t faults) {
  const auto is_fewer = [](std::uint32_t a, std::uint32_t b) { return faults_on_average(a) < faults_on_average(b); };
  std::vector<std::uint32_t> times(modes, pilots.empty() ? least_faults : seldom);
  for (const GapSum& pilot : pilots) {
    const std::vector<std::uint32_t> own = allocate(pilot, modes, faults);
    for (std::size_t m = 0; m < modes; ++m) times[m] = std::max(times[m], own[m], is_fewer);
  }
  return times;
}

Lives pilot_of(const GapSampler& sampler, const ForEach& for_each) {
  return lives_of(sampler, sampler.pilot_times(), first_pilot, sampler.pilot_count(), for_each);
}

Lives live(const GapSampler& sampler, std::uint64_t count, const ForEach& for_each) {
  return live_after(pilot_of(sampler, for_each), sampler, count, for_each);
}

Lives live_after(const Lives& pilot, const GapSampler& sampler, std::uint64_t count, const ForEach& for_each) {
  return lives_of(sampler, sampler.times_after(sum_of(pilot, sampler.rates(), sampler.clusters())), 0, count, for_each);
}

std::vector<GapSum> sum_of(const std::vector<std::vector<Excess>>& lives, const std::vector<std::uint32_t>& times, const std::vector<double>& per_s,
                           std::size_t clusters) {
  std::vector<GapSum> sums;
  for (std::size_t c = 0; c < clusters; ++c) {
    GapSum& sum = sums.emplace_back(per_s, c, clusters, times);
    for (const std::vector<Excess>& life : lives) sum.add(life);
  }
  return sums;
}

}  // namespace nines::analysis
