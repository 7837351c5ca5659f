#include "analysis/exact/detail/failover_times.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "analysis/stats/interval.hpp"

namespace nines::analysis {
namespace {

constexpr double shortest_failover_s = 1e-3, bin_growth = 1.02;

double seconds_at_bin(double position) { return shortest_failover_s * std::pow(bin_growth, position); }

// The position, in bins, below which this share of all weight lies.
double position_of(double share, const std::vector<double>& weights) {
  double left = std::accumulate(weights.begin(), weights.end(), 0.0) * std::clamp(share, 0.0, 1.0);
  for (std::size_t b = 0; b < weights.size(); ++b) {
    if (weights[b] > 0 && left <= weights[b]) return static_cast<double>(b) + left / weights[b];
    left -= weights[b];
  }
  return static_cast<double>(weights.size());
}

}  // namespace

FailoverTimes::Sample::Sample(double seconds, double times)
    : bin(static_cast<std::uint32_t>(std::log(std::max(1.0, seconds / shortest_failover_s)) / std::log(bin_growth))), weight(static_cast<float>(times)) {}

void FailoverTimes::add(std::span<const Sample> samples, double times, std::uint64_t run) {
  const std::size_t batch = run % batches;
  for (const Sample& sample : samples) {
    if (sample.bin >= bins_.size()) bins_.resize(sample.bin + std::size_t{1});
    bins_[sample.bin].at(batch) += static_cast<float>(times) * sample.weight;
  }
}

double FailoverTimes::margin_of(double share, double level, const std::vector<double>& weights) const {
  const double position = position_of(share, weights);
  std::array<double, batches> surplus{};  // The weight of shorter failovers in each batch, beyond what `share` leads to expect.
  double total = 0;
  for (std::size_t b = 0; b < bins_.size(); ++b) {
    if (bins_[b] == Bin{}) continue;
    const double shorter = std::clamp(position - static_cast<double>(b), 0.0, 1.0);
    for (std::size_t batch = 0; batch < batches; ++batch) {
      const auto weight = static_cast<double>(bins_[b].at(batch));
      surplus.at(batch) += (shorter - share) * weight;
      total += weight;
    }
  }
  const double squares = std::inner_product(surplus.begin(), surplus.end(), surplus.begin(), 0.0);
  return student(share, std::sqrt(squares / (batches - 1)) * batches / total, batches, level).high - share;
}

// One or two samples in the tail say little about its spread or its slope. So both come from a tail that is ten times as large.
double FailoverTimes::limit_beyond_samples(double share, double own_margin, double level, const std::vector<double>& weights) const {
  constexpr double times = 10;
  const double tail = 1 - share, inner = 1 - times * tail;
  if (tail <= 0 || inner <= 0) return 0;
  const double margin = std::max(own_margin, margin_of(inner, level, weights) / std::sqrt(times));
  const double in_last_bin = weights.back() / std::accumulate(weights.begin(), weights.end(), 0.0);
  if (margin <= tail || in_last_bin > tail + margin) return 0;
  const double value_s = seconds_at_bin(position_of(share, weights));
  return value_s + (value_s - seconds_at_bin(position_of(inner, weights))) / std::log(times) * margin / tail;
}

std::optional<FailoverTimes::Percentile> FailoverTimes::percentile(double share, double level) const {
  std::vector<double> weights(bins_.size());
  std::transform(bins_.begin(), bins_.end(), weights.begin(), [](const Bin& bin) { return std::accumulate(bin.begin(), bin.end(), 0.0); });
  if (std::accumulate(weights.begin(), weights.end(), 0.0) <= 0) return std::nullopt;
  const double margin = margin_of(share, level, weights), top = std::ceil(position_of(share + margin, weights));
  const double beyond_s = top < static_cast<double>(weights.size()) ? 0 : limit_beyond_samples(share, margin, level, weights);
  return Percentile{.value = seconds_at_bin(position_of(share, weights)),
                    .low = seconds_at_bin(std::floor(position_of(share - margin, weights))),
                    .high = std::max(seconds_at_bin(top), beyond_s),
                    .is_extrapolated = beyond_s > seconds_at_bin(top)};
}

}  // namespace nines::analysis
