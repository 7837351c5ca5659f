#include "scenarios/reader/import/fit/fit_update.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <limits>

#include "models/base/check.hpp"

namespace nines::scenarios {
namespace {

// All weights are logarithms, because a log can be very unlikely under the prior.
using LogWeights = std::vector<double>;
constexpr double no_weight = -std::numeric_limits<double>::infinity();

// The grid is even in standard deviations of the prior. It reaches far, because a log may contradict the catalogue.
constexpr std::size_t grid_points = 4001;
constexpr double grid_reach = 40, grid_step = 2 * grid_reach / (grid_points - 1);
double deviations_at(std::size_t point) { return static_cast<double>(point) * grid_step - grid_reach; }

double rate_at(const UncertainRate& prior, double deviations) {
  constexpr double at_bound = 1.959963984540054;  // The 97.5 % quantile of the normal distribution.
  const double bound = deviations < 0 ? prior.low : prior.high;
  return bound > 0 ? prior.base * std::pow(bound / prior.base, std::abs(deviations) / at_bound) : prior.base;
}

double log_of_sum(const LogWeights& terms) {
  const double largest = *std::max_element(terms.begin(), terms.end());
  if (largest == no_weight) return no_weight;
  double sum = 0;
  for (const double term : terms) sum += std::exp(term - largest);
  return largest + std::log(sum);
}

// For each point of the grid: the prior, times the likelihood of the mode's own faults and `more` unclaimed ones. `more` runs from 0 to `unclaimed`.
std::vector<LogWeights> joint_weights(const RateEvidence& mode, std::uint64_t unclaimed, double element_years) {
  std::vector<LogWeights> by_more(unclaimed + 1, LogWeights(grid_points));
  const double excess = mode.dispersion - 1;
  for (std::size_t point = 0; point < grid_points; ++point) {
    const double deviations = deviations_at(point), expected = std::clamp(rate_at(mode.prior, deviations) * element_years, 1e-200, 1e200);
    // The probability of n faults, times n!, is that of none times n such factors. For a Poisson count, each factor is the expected number.
    const auto factor = [&](std::uint64_t before) { return (expected + static_cast<double>(before) * excess) / mode.dispersion; };
    by_more[0][point] = -deviations * deviations / 2 - expected * (excess > 0 ? std::log1p(excess) / excess : 1);
    for (std::uint64_t own = 0; own < mode.faults; ++own) by_more[0][point] += std::log(factor(own));
    for (std::size_t more = 1; more <= unclaimed; ++more)
      by_more[more][point] = by_more[more - 1][point] + std::log(factor(mode.faults + more - 1) / static_cast<double>(more));
  }
  return by_more;
}

// The weights of the sum of two counts.
LogWeights convolved(const LogWeights& a, const LogWeights& b) {
  LogWeights sum;
  for (std::size_t total = 0; total < a.size(); ++total) {
    LogWeights ways;
    for (std::size_t part = 0; part <= total; ++part) ways.push_back(a[part] + b[total - part]);
    sum.push_back(log_of_sum(ways));
  }
  return sum;
}

double posterior_quantile(const UncertainRate& prior, const LogWeights& weights, double probability) {
  const double total = log_of_sum(weights);
  double below = 0;
  for (std::size_t point = 0; point < grid_points; ++point) {
    const double mass = std::exp(weights[point] - total);
    if (below + mass >= probability) return rate_at(prior, deviations_at(point) + ((probability - below) / mass - 0.5) * grid_step);
    below += mass;
  }
  return rate_at(prior, grid_reach);
}

}  // namespace

std::vector<UncertainRate> updated_rates(const std::vector<RateEvidence>& modes, std::uint64_t unclaimed, double element_years) {
  SIM_CHECK(unclaimed <= update_most_faults && element_years > 0, "an update needs few faults and some time");
  std::vector<LogWeights> counts(modes.size());  // For each mode, how likely it has each number of the unclaimed faults.
  for (std::size_t m = 0; m < modes.size(); ++m)
    for (const LogWeights& weights : joint_weights(modes[m], unclaimed, element_years)) counts[m].push_back(log_of_sum(weights));
  std::vector<UncertainRate> rates;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    LogWeights others(unclaimed + 1, no_weight);
    others[0] = 0;
    for (std::size_t other = 0; other < modes.size(); ++other)
      if (other != m) others = convolved(others, counts[other]);
    const std::vector<LogWeights> joint = joint_weights(modes[m], unclaimed, element_years);
    LogWeights posterior(grid_points), ways(unclaimed + 1);
    for (std::size_t point = 0; point < grid_points; ++point) {
      for (std::size_t own = 0; own <= unclaimed; ++own) ways[own] = joint[own][point] + others[unclaimed - own];
      posterior[point] = log_of_sum(ways);
    }
    const auto quantile = [&](double probability) { return posterior_quantile(modes[m].prior, posterior, probability); };
    rates.push_back({.low = quantile(0.025), .base = quantile(0.5), .high = quantile(0.975)});
  }
  return rates;
}

}  // namespace nines::scenarios
