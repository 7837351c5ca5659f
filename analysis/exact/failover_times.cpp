#include "analysis/exact/detail/failover_times.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "analysis/stats/interval.hpp"

namespace nines::analysis {
namespace {

constexpr double shortest_failover_s = 1e-3, bin_growth = 1.02;

double seconds_at_bin(double position) { return shortest_failover_s * std::pow(bin_growth, position); }

}  // namespace

// The sums of the bins that are not empty.
class FailoverTimes::Weights {
 public:
  struct Filled {
    std::size_t bin;
    double weight;
  };

  Weights(const std::vector<Bin>& bins, std::size_t first) : end_(bins.size()) {
    filled_.reserve(bins.size());
    for (std::size_t b = first; b < bins.size(); ++b) {
      if (bins[b] == Bin{}) continue;
      filled_.push_back({b, std::accumulate(bins[b].begin(), bins[b].end(), 0.0)});
      total_ += filled_.back().weight;
    }
  }

  const std::vector<Filled>& filled() const { return filled_; }
  double total() const { return total_; }

  // The position, in bins, below which this share of all weight lies.
  double position_of(double share) const {
    double left = total_ * std::clamp(share, 0.0, 1.0);
    for (const auto& [bin, weight] : filled_) {
      if (weight > 0 && left <= weight) return static_cast<double>(bin) + left / weight;
      left -= weight;
    }
    return static_cast<double>(end_);
  }

 private:
  std::vector<Filled> filled_;
  std::size_t end_;
  double total_ = 0;
};

FailoverTimes::Sample::Sample(double seconds, double times)
    : bin(static_cast<std::uint32_t>(std::log(std::max(1.0, seconds / shortest_failover_s)) / std::log(bin_growth))), weight(static_cast<float>(times)) {}

void FailoverTimes::add(std::span<const Sample> samples, double times, std::uint64_t run) {
  const std::size_t batch = run % batches;
  for (const Sample& sample : samples) {
    if (sample.bin >= bins_.size()) bins_.resize(sample.bin + std::size_t{1});
    first_used_ = std::min<std::size_t>(first_used_, sample.bin);
    bins_[sample.bin].at(batch) += static_cast<float>(times) * sample.weight;
  }
}

double FailoverTimes::margin_of(double share, double level, const Weights& weights) const {
  const double position = weights.position_of(share);
  std::array<double, batches> surplus{};  // The weight of shorter failovers in each batch, beyond what `share` leads to expect.
  for (const Weights::Filled& one : weights.filled()) {
    const double shorter = std::clamp(position - static_cast<double>(one.bin), 0.0, 1.0);
    for (std::size_t batch = 0; batch < batches; ++batch) surplus.at(batch) += (shorter - share) * static_cast<double>(bins_[one.bin].at(batch));
  }
  const double squares = std::inner_product(surplus.begin(), surplus.end(), surplus.begin(), 0.0);
  return student(share, std::sqrt(squares / (batches - 1)) * batches / weights.total(), batches, level).high - share;
}

// One or two samples in the tail say little about its spread or its slope. So both come from a tail that is ten times as large.
double FailoverTimes::limit_beyond_samples(double share, double own_margin, double level, const Weights& weights) const {
  constexpr double times = 10;
  const double tail = 1 - share, inner = 1 - times * tail;
  if (tail <= 0 || inner <= 0) return 0;
  const double margin = std::max(own_margin, margin_of(inner, level, weights) / std::sqrt(times));
  const double in_last_bin = std::accumulate(bins_.back().begin(), bins_.back().end(), 0.0) / weights.total();
  if (margin <= tail || in_last_bin > tail + margin) return 0;
  const double value_s = seconds_at_bin(weights.position_of(share));
  return value_s + (value_s - seconds_at_bin(weights.position_of(inner))) / std::log(times) * margin / tail;
}

std::optional<FailoverTimes::Percentile> FailoverTimes::percentile(double share, double level) const {
  const Weights weights(bins_, first_used_);
  if (weights.total() <= 0) return std::nullopt;
  const double margin = margin_of(share, level, weights), top = std::ceil(weights.position_of(share + margin));
  const double beyond_s = top < static_cast<double>(bins_.size()) ? 0 : limit_beyond_samples(share, margin, level, weights);
  return Percentile{.value = seconds_at_bin(weights.position_of(share)),
                    .low = seconds_at_bin(std::floor(weights.position_of(share - margin))),
                    .high = std::max(seconds_at_bin(top), beyond_s),
                    .is_extrapolated = beyond_s > seconds_at_bin(top)};
}

}  // namespace nines::analysis
