// The Pareto frontier of designs over cost and three aims: little downtime, few quorum losses and a high throughput. A sweep may add others.
#pragma once

#include <array>
#include <cstddef>
#include <limits>
#include <span>
#include <vector>

namespace nines::analysis {

// A figure that is not known is NaN.
struct Aims {
  static constexpr double unknown = std::numeric_limits<double>::quiet_NaN();
  double cost = unknown;           // A month, in one currency for all designs.
  double downtime = unknown;       // Minutes a year.
  double quorum_losses = unknown;  // A year.
  double throughput = unknown;     // A second, while everything runs.
  static constexpr std::size_t most_others = 6;
  std::array<float, most_others> others{};  // Further figures, such as the RPO. Less is better in each.
};

// For each design, whether it is on the frontier: no other design is at least as good in all figures and better in one. Figures are compared as
// tables print them, with two or three digits, so noise in further digits puts no design on the frontier.
// An unknown figure counts as the worst. A design without a downtime is never on the frontier.
std::vector<bool> pareto_frontier(std::span<const Aims> designs);

// A downtime as the frontier compares it, in percent of the time.
float printed_downtime(double minutes_per_year);

}  // namespace nines::analysis
