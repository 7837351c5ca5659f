#include "scenarios/reader/import/fit/fit_faults.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/stats/interval.hpp"

namespace nines::scenarios {
namespace {

// Whether a Poisson count with this mean reaches `count` in less than 1 % of all cases.
bool is_beyond_chance(std::uint64_t count, double mean) { return count > 0 && analysis::garwood(count, 0.98).low > mean; }

// The probability that exactly `k` of `n` independent elements are down.
double binomial_term(std::uint64_t n, std::uint64_t k, double down) {
  double logarithm = static_cast<double>(k) * std::log(down) + static_cast<double>(n - k) * std::log1p(-down);
  for (std::uint64_t i = 0; i < k; ++i) logarithm += std::log(static_cast<double>(n - i) / static_cast<double>(i + 1));
  return std::exp(logarithm);
}

struct MajorityOutage {
  IncidentRecord time;     // Its cause is that of the fault which completed the majority.
  bool is_sudden = false;  // A majority failed within together_within.
};

std::vector<MajorityOutage> majority_outages(const std::vector<IncidentRecord>& faults, std::uint64_t majority) {
  std::vector<MajorityOutage> outages;
  std::set<std::pair<Duration, std::size_t>> running;  // The ends of the faults that have begun.
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const IncidentRecord& fault = faults[i];
    while (!running.empty() && running.begin()->first <= fault.start) running.erase(running.begin());
    running.emplace(fault.end, i);
    if (running.size() < majority) continue;
    // Faults that end before the last `majority` ones decide nothing.
    if (running.size() > majority) running.erase(running.begin());
    if (outages.empty() || outages.back().time.end < fault.start) {
      const auto is_recent = [&](const auto& one) { return fault.start - faults[one.second].start <= together_within; };
      outages.push_back({{.start = fault.start, .end = fault.start, .element = "", .cause = fault.cause, .line = fault.line},
                         std::all_of(running.begin(), running.end(), is_recent)});
    }
    outages.back().time.end = running.begin()->first;
    outages.back().time.is_open = faults[running.begin()->second].is_open;
  }
  return outages;
}

// The part of a fault that lies outside the shared faults, which are sorted and do not overlap.
Duration length_outside(const IncidentRecord& fault, const std::vector<IncidentRecord>& shared) {
  Duration length = fault.end - fault.start;
  auto other = std::partition_point(shared.begin(), shared.end(), [&](const IncidentRecord& one) { return one.end <= fault.start; });
  for (; other != shared.end() && other->start < fault.end; ++other) length -= std::min(fault.end, other->end) - std::max(fault.start, other->start);
  return length;
}

// The step to which the log rounds its times, such as a minute. At most a day.
Duration resolution_of(const std::vector<IncidentRecord>& faults) {
  Duration::rep step = Duration(std::chrono::days{1}).count();
  for (const IncidentRecord& fault : faults)
    if (!fault.lacks_time_of_day) step = std::gcd(step, fault.start.count());
  return Duration(step);
}

// The mean number of independent faults that begin within `reach` after the first fault of a step: those of the same step, and of each whole step
// after it. The first term is the mean of a Poisson count that is known to be at least 1, without that one.
double followers_by_chance(Duration reach, Duration step, double faults_per_s) {
  const double per_step = faults_per_s * seconds(step);
  const Duration::rep whole_steps = reach / step;
  return per_step / -std::expm1(-per_step) - 1 + per_step * static_cast<double>(whole_steps);
}

}  // namespace

std::vector<IncidentRecord> element_faults(std::vector<IncidentRecord> records) {
  std::erase_if(records, [](const IncidentRecord& record) { return record.end <= record.start; });
  std::stable_sort(records.begin(), records.end(), [](const IncidentRecord& a, const IncidentRecord& b) {
    return std::tie(a.element, a.start, b.end, a.cause) < std::tie(b.element, b.start, a.end, b.cause);
  });
  std::vector<IncidentRecord> faults;
  for (IncidentRecord& record : records) {
    if (faults.empty() || faults.back().element != record.element || faults.back().end < record.start) {
      faults.push_back(std::move(record));
    } else if (IncidentRecord& last = faults.back(); record.end > last.end && hyphenated(record.cause) == hyphenated(last.cause)) {
      last.end = record.end;
      last.is_open = record.is_open;
    } else if (record.end > last.end) {
      record.start = last.end;
      faults.push_back(std::move(record));
    }
  }
  std::stable_sort(faults.begin(), faults.end(), [](const IncidentRecord& a, const IncidentRecord& b) { return a.start < b.start; });
  return faults;
}

double total_seconds(const std::vector<IncidentRecord>& faults) {
  double sum = 0;
  for (const IncidentRecord& fault : faults) sum += seconds(fault.end - fault.start);
  return sum;
}

double observed_seconds(const Exposure& exposure) { return seconds(exposure.window) * exposure.observed; }

bool has_majority(const Exposure& exposure) { return exposure.elements > 1 && exposure.scope != failure::Scope::cluster; }

double independent_majority(std::uint64_t elements, double down) {
  constexpr std::uint64_t most_summed = 100'000;
  if (down <= 0 || down >= 1 || elements > most_summed) return down > 0.5 ? 1 : 0;
  // The terms fall from the middle towards the less likely end, so that tail is the one to sum.
  const bool is_mostly_down = down > 0.5;
  const double p = is_mostly_down ? 1 - down : down;
  const std::uint64_t from = is_mostly_down ? elements - majority_of(elements) + 1 : majority_of(elements);
  double sum = 0, term = binomial_term(elements, from, p);
  for (std::uint64_t k = from; k <= elements; ++k) {
    sum += term;
    term *= static_cast<double>(elements - k) / static_cast<double>(k + 1) * p / (1 - p);
  }
  return is_mostly_down ? 1 - sum : sum;
}

std::optional<failure::Scope> shared_scope(const Exposure& exposure) {
  using enum failure::Scope;
  const bool is_place = exposure.scope == broker || exposure.scope == node || exposure.scope == rack || exposure.scope == zone || exposure.scope == region;
  if (!has_majority(exposure) || !is_place || failure::is_cut(exposure.effect)) return std::nullopt;
  return exposure.scope == zone ? region : cluster;
}

SortedFaults sort_faults(const std::vector<IncidentRecord>& faults, const Exposure& exposure) {
  const std::uint64_t majority = majority_of(exposure.elements);
  const std::vector<MajorityOutage> outages = has_majority(exposure) ? majority_outages(faults, majority) : std::vector<MajorityOutage>{};
  SortedFaults sorted;
  for (const MajorityOutage& outage : outages) sorted.majority_s += seconds(outage.time.end - outage.time.start);
  const double observed_s = observed_seconds(exposure);
  const double down = std::min(total_seconds(faults) / (static_cast<double>(exposure.elements) * observed_s), 1 - 1e-9);
  if (shared_scope(exposure) && independent_majority(exposure.elements, down) * observed_s < 0.8 * sorted.majority_s) {
    // A fault completes a majority by chance if exactly majority - 1 of the other elements are down.
    const double by_chance = static_cast<double>(faults.size()) * binomial_term(exposure.elements - 1, majority - 1, down);
    const bool are_too_many = is_beyond_chance(outages.size(), by_chance);
    for (const MajorityOutage& outage : outages)
      if (outage.is_sudden || are_too_many) sorted.shared.push_back(outage.time);
  }
  for (const IncidentRecord& fault : faults) {
    // A small rest, such as the minute before the other elements failed, is no fault of its own.
    const Duration rest = length_outside(fault, sorted.shared);
    if (rest <= (fault.end - fault.start) / 10) continue;
    sorted.single.push_back(fault);
    sorted.single.back().end = fault.start + rest;
  }
  return sorted;
}

std::optional<FaultGroups> groups_beyond_chance(const std::vector<IncidentRecord>& faults, const Exposure& exposure) {
  if (!has_majority(exposure)) return std::nullopt;
  FaultGroups groups;
  std::uint64_t followers = 0;
  double by_chance = 0;
  const Duration step = resolution_of(faults);
  const double faults_per_s = static_cast<double>(faults.size()) / observed_seconds(exposure);
  for (auto first = faults.begin(); first != faults.end();) {
    const Duration reach = std::min(first->end - first->start - 1ns, together_within);
    const auto end = std::find_if(std::next(first), faults.end(), [&](const IncidentRecord& other) { return other.start - first->start > reach; });
    std::set<std::string_view> elements;
    double down_s = 0;
    for (auto fault = first; fault != end; ++fault) {
      elements.insert(fault->element);
      down_s += seconds(fault->end - fault->start);
    }
    by_chance += followers_by_chance(reach, step, faults_per_s);
    if (elements.size() > 1) {
      ++groups.count;
      groups.down_s += down_s;
      followers += elements.size() - 1;
      if (elements.size() > groups.largest) std::tie(groups.largest, groups.line) = std::pair(elements.size(), first->line);
    }
    first = end;
  }
  constexpr double margin = 1.1;  // In a large log, a window that is a little too long would be significant otherwise.
  return is_beyond_chance(followers, margin * by_chance) ? std::optional(groups) : std::nullopt;
}

}  // namespace nines::scenarios
