#include "analysis/exact/procedures/steps.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

namespace nines::analysis {

double average_of(const Quantiles& lengths) { return std::accumulate(lengths.begin(), lengths.end(), 0.0) / static_cast<double>(lengths.size()); }

Quantiles quantiles_of(const Law& law, std::size_t count) {
  const auto n = static_cast<double>(count);
  Quantiles lengths(count);
  for (std::size_t i = 0; i < count; ++i) lengths[i] = seconds(law.sample((static_cast<double>(i) + 0.5) / n));
  if (const double missing = law.sample_mean_s() - average_of(lengths); std::isfinite(missing))
    lengths.back() = std::max(0.0, lengths.back() + n * missing);
  return lengths;
}

// Combines the quantiles of the steps on a lattice, and averages neighbouring sums. The mean is kept.
Quantiles time_of_steps(const failure::Shift& shift, std::initializer_list<const Law*> steps) {
  constexpr std::size_t points = 336, kept = 48;                   // One point for each half hour of the week.
  constexpr std::array<std::size_t, 4> strides{127, 71, 145, 41};  // Coprime to `points`.
  Quantiles sums(points);
  for (std::size_t i = 0; i < points; ++i) sums[i] = seconds(failure::wait_for(shift, 15min + static_cast<int>(i) * 30min));
  std::size_t number = 0;
  for (const Law* step : steps) {
    const Quantiles lengths = quantiles_of(*step, points);
    const std::size_t stride = strides.at(number++);
    for (std::size_t i = 0; i < points; ++i) sums[i] += lengths[(i + number * kept) * stride % points];
  }
  std::sort(sums.begin(), sums.end());
  Quantiles result(kept, 0.0);
  for (std::size_t i = 0; i < points; ++i) result[i * kept / points] += sums[i] * kept / points;
  return result;
}

double capped_mean_s(const Law& duration, double limit_s) {
  if (limit_s >= seconds(duration.maximum)) return duration.sample_mean_s();
  const Duration limit = from_seconds(limit_s);
  return limit <= duration.minimum ? limit_s : duration.truncated(duration.minimum, limit).sample_mean_s();
}

double capped_mean_s(const Law& duration, const Quantiles& limit) {
  double sum = 0;
  for (const double s : limit) sum += capped_mean_s(duration, s);
  return sum / static_cast<double>(limit.size());
}

double capped_with_start_s(const Law& duration, double start_s, double limit_s) {
  return limit_s <= start_s ? limit_s : start_s + capped_mean_s(duration, limit_s - start_s);
}

double capped_with_start_s(const Law& duration, double start_s, Quantiles limits) {
  const double mean_s = average_of(limits);
  for (double& limit_s : limits) limit_s = std::max(0.0, limit_s - start_s);
  return mean_s - average_of(limits) + capped_mean_s(duration, limits);
}

double chance_to_outlast(const Law& duration, const Quantiles& limit) {
  double sum = 0;
  for (const double s : limit) sum += s < seconds(duration.minimum) ? 1 : s >= seconds(duration.maximum) ? 0 : duration.survival(s);
  return sum / static_cast<double>(limit.size());
}

double with_restarts_s(const Quantiles& work, double interruptions_per_s) {
  if (interruptions_per_s <= 0) return average_of(work);
  constexpr double endless = 50;  // Keeps the sum finite.
  double sum = 0;
  for (const double s : work) sum += std::expm1(std::min(endless, interruptions_per_s * s)) / interruptions_per_s;
  return sum / static_cast<double>(work.size());
}

}  // namespace nines::analysis
