#include "analysis/exact/detail/failover_times.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "analysis/stats/interval.hpp"
#include "analysis/stats/metric.hpp"

namespace nines::analysis {
namespace {

constexpr double shortest_failover_s = 1e-3, bin_growth = 1.02;

double seconds_at_bin(double position) { return shortest_failover_s * std::pow(bin_growth, position); }

}  // namespace

FailoverTimes::Sample::Sample(double seconds, double times)
    : bin(static_cast<std::uint32_t>(std::log(std::max(1.0, seconds / shortest_failover_s)) / std::log(bin_growth))), weight(static_cast<float>(times)) {}

void FailoverTimes::add(std::span<const Sample> samples, double times, std::uint64_t run) {
  for (const Sample& sample : samples) {
    if (sample.bin >= bins_.size()) bins_.resize(sample.bin + std::size_t{1});
    bins_[sample.bin].at(run % batches) += static_cast<float>(times) * sample.weight;
  }
}

double FailoverTimes::position_of(double share) const {
  const auto weight_of = [](const Bin& bin) { return std::accumulate(bin.begin(), bin.end(), 0.0); };
  double left = 0;
  for (const Bin& bin : bins_) left += weight_of(bin);
  left *= std::clamp(share, 0.0, 1.0);
  for (std::size_t b = 0; b < bins_.size(); ++b) {
    const double weight = weight_of(bins_[b]);
    if (weight > 0 && left <= weight) return static_cast<double>(b) + left / weight;
    left -= weight;
  }
  return static_cast<double>(bins_.size());
}

std::optional<FailoverTimes::Percentile> FailoverTimes::percentile(double share) const {
  const double position = position_of(share);
  std::array<double, batches> surplus{};  // The weight of shorter failovers in each batch, beyond what `share` leads to expect.
  double total = 0;
  for (std::size_t b = 0; b < bins_.size(); ++b) {
    const double shorter = std::clamp(position - static_cast<double>(b), 0.0, 1.0);
    for (std::size_t batch = 0; batch < batches; ++batch) {
      const auto weight = static_cast<double>(bins_[b].at(batch));
      surplus.at(batch) += (shorter - share) * weight;
      total += weight;
    }
  }
  if (total <= 0) return std::nullopt;
  const double squares = std::inner_product(surplus.begin(), surplus.end(), surplus.begin(), 0.0);
  const Interval shares = student(share, std::sqrt(squares / (batches - 1)) * batches / total, batches, confidence);
  return Percentile{seconds_at_bin(position), seconds_at_bin(std::floor(position_of(shares.low))), seconds_at_bin(std::ceil(position_of(shares.high)))};
}

}  // namespace nines::analysis
