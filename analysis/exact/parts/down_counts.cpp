#include "analysis/exact/detail/down_counts.hpp"

#include <algorithm>
#include <cmath>

namespace nines::analysis {
namespace {

constexpr double first_age_s = 0.05, age_growth = 1.2;

// Faults of more than a minute outlast their elections, so they are all alike.
std::size_t octave_of(Duration length) {
  constexpr double shortest_s = 0.5, longest_s = 64;
  return static_cast<std::size_t>(std::ilogb(std::clamp(seconds(length), shortest_s, longest_s) / shortest_s));
}

// The part of the time `none_s`, in which one slice shows no partition in some state, in which `further` slices do.
double seen_by_others(double none_s, double one_s, double two_s, double further) {
  if (none_s <= 0 || one_s <= 0) return 0;
  return further * one_s / (1 + further * std::max(two_s / one_s, one_s / none_s));
}

}  // namespace

DownCounts::DownCounts(const std::vector<Stretch>& stretches, Duration lasts, std::uint32_t partitions, std::uint32_t slices)
    : slices_(slices), pools_(2 * octave_of(lasts) + 2) {
  Pool& first = pools_[pools_.size() - 2];
  Pool& later = pools_.back();
  int outages = 0;
  Instant began = never, ended = never;
  for (const Stretch& stretch : stretches) {
    if (stretch.from != ended) {
      began = stretch.from;
      ++outages;
    }
    ended = stretch.to;
    (outages == 1 ? first : later).add(stretch, began, partitions);
  }
  first.outages = 1;
  later.outages = static_cast<float>(std::max(1, outages - 1));
}

void DownCounts::Pool::add(const Stretch& stretch, Instant began, std::uint32_t partitions) {
  const double to_s = seconds(stretch.to - began);
  double from_s = seconds(stretch.from - began), edge_s = first_age_s;
  for (std::size_t bin = 0; from_s < to_s; ++bin, edge_s *= age_growth) {
    if (edge_s <= from_s) continue;
    const auto time_s = static_cast<float>(stretch.weight * (std::min(edge_s, to_s) - from_s));
    from_s = edge_s;
    by_age.resize(std::max(by_age.size(), bin + 1));
    Seconds& sum = by_age[bin];
    sum.some_down += time_s;
    if (stretch.down == 1) sum.one_down += time_s;
    if (stretch.down == 2) sum.two_down += time_s;
    if (stretch.down == partitions) sum.none_up += time_s;
    if (stretch.down + 1 == partitions) sum.one_up += time_s;
    if (stretch.down + 2 == partitions) sum.two_up += time_s;
  }
}

void DownCounts::add(const DownCounts& other, double times) {
  const auto weight = static_cast<float>(times);
  slices_ = std::max(slices_, other.slices_);
  pools_.resize(std::max(pools_.size(), other.pools_.size()));
  for (std::size_t p = 0; p < other.pools_.size(); ++p) {
    const Pool& from = other.pools_[p];
    Pool& to = pools_[p];
    to.outages += weight * from.outages;
    to.by_age.resize(std::max(to.by_age.size(), from.by_age.size()));
    for (std::size_t bin = 0; bin < from.by_age.size(); ++bin)
      for (const auto field : {&Seconds::some_down, &Seconds::one_down, &Seconds::two_down, &Seconds::none_up, &Seconds::one_up, &Seconds::two_up})
        to.by_age[bin].*field += weight * from.by_age[bin].*field;
  }
}

DownCounts::Unseen DownCounts::unseen() const {
  const double further = slices_ - 1;
  Unseen sum;
  for (const Pool& pool : pools_) {
    double from_s = 0, to_s = first_age_s;
    for (const Seconds& in : pool.by_age) {
      const double none_down_s = static_cast<double>(pool.outages) * (to_s - from_s) - static_cast<double>(in.some_down);
      sum.more_some_s += seen_by_others(none_down_s, static_cast<double>(in.one_down), static_cast<double>(in.two_down), further);
      sum.less_every_s += seen_by_others(static_cast<double>(in.none_up), static_cast<double>(in.one_up), static_cast<double>(in.two_up), further);
      from_s = to_s;
      to_s *= age_growth;
    }
  }
  return sum;
}

std::size_t DownCounts::bytes() const {
  std::size_t sum = pools_.capacity() * sizeof(Pool);
  for (const Pool& pool : pools_) sum += pool.by_age.capacity() * sizeof(Seconds);
  return sum;
}

}  // namespace nines::analysis
