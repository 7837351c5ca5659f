#include "analysis/exact/hours.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "analysis/exact/lengths.hpp"

namespace nines::analysis {
namespace {

constexpr std::size_t hours = 168;  // Of a week.
constexpr double step_s = 900;

// By hour of the week: the odds that one element is down, as a multiple of those of repairs that begin at once. Faults come in the middle of each step.
std::vector<double> odds_by_hour(const Repaired& kind, const failure::Shift& shift) {
  constexpr std::size_t weeks = 8;
  const Lengths lengths(kind.repair);
  const double mean_s = lengths.mean_s();
  constexpr std::size_t steps = 4 * hours;
  std::vector<double> chance;  // That a repair takes longer than so many half steps.
  for (std::size_t half = 0; half <= 2 * steps * weeks; ++half) chance.push_back(lengths.chance_beyond(static_cast<double>(half) * step_s / 2));
  // For how long a fault of each step of the week is there at each full hour, over the steps of some weeks.
  std::vector<double> lasts(hours * steps, 0.0);
  for (std::size_t step = 0; step < steps; ++step) {
    const double waits_s = seconds(failure::wait_for(shift, from_seconds((static_cast<double>(step) + 0.5) * step_s)));
    for (std::size_t hour = 0; hour < hours; ++hour) {
      for (std::size_t week = 0; week < weeks; ++week) {
        const std::size_t ago = (4 * hour + steps - 1 - step) % steps + week * steps;
        const double since_s = (static_cast<double>(ago) + 0.5) * step_s;
        lasts[hour * steps + step] += step_s * (waits_s >= since_s ? 1 : chance[static_cast<std::size_t>(std::lround((since_s - waits_s) / step_s * 2))]);
      }
    }
  }
  // What is down does not fail: after a few rounds the two agree.
  std::vector<double> down(hours, 0.0), next(hours);
  for (int round = 0; round < 6; ++round) {
    for (std::size_t hour = 0; hour < hours; ++hour) {
      next[hour] = lengths.beyond_s(static_cast<double>(weeks) * steps * step_s);
      for (std::size_t step = 0; step < steps; ++step) next[hour] += (1 - down[step / 4]) * lasts[hour * steps + step];
      next[hour] = std::min(0.99, next[hour] * kind.per_s);
    }
    down = next;
  }
  std::vector<double> odds;
  odds.reserve(hours);
  for (const double share : down) odds.push_back(share / (1 - share) / (kind.per_s * mean_s));
  return odds;
}

}  // namespace

std::vector<Pace> paces_by_hour(const std::vector<Repaired>& kinds, const failure::Shift& shift) {
  constexpr double alike = 1.1;  // Hours whose odds differ by less are one world.
  struct Hour {
    double faults = 0;
    std::vector<double> times;
  };
  std::vector<Hour> week(hours);
  for (const Repaired& kind : kinds) {
    const std::vector<double> odds = odds_by_hour(kind, shift);
    for (std::size_t hour = 0; hour < hours; ++hour) {
      week[hour].times.push_back(odds[hour]);
      week[hour].faults += odds[hour] * kind.per_s * static_cast<double>(kind.elements) * kind.repair.sample_mean_s();
    }
  }
  std::sort(week.begin(), week.end(), [](const Hour& a, const Hour& b) { return a.faults < b.faults; });
  std::vector<Pace> paces;
  for (std::size_t first = 0, next = 0; first < hours; first = next) {
    Pace& pace = paces.emplace_back(Pace{std::vector<double>(kinds.size(), 0.0), 0});
    while (next < hours && (next == first || week[next].faults <= alike * week[first].faults)) {
      for (std::size_t kind = 0; kind < kinds.size(); ++kind) pace.times[kind] += week[next].times[kind];
      ++next;
    }
    for (double& times : pace.times) times /= static_cast<double>(next - first);
    pace.weight = static_cast<double>(next - first) / hours;
  }
  return paces;
}

}  // namespace nines::analysis
