#include "sim/commands/compare/difference.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/time.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/expect.hpp"

namespace nines::scenarios {
namespace {

using analysis::Bound;
using analysis::Difference;
using analysis::Metric;
using analysis::without_cluster;

const analysis::Series::Cluster* series_of(const Side& side, const std::string& prefix) {
  if (side.series.size() == 1 && prefix.empty()) return &side.series.front();
  for (const auto& cluster : side.series)
    if (cluster.name + '.' == prefix) return &cluster;
  return nullptr;
}

bool starts_alike(const std::vector<double>& a, const std::vector<double>& b) {
  const auto n = static_cast<std::ptrdiff_t>(std::min(a.size(), b.size()));
  return n > 0 && std::equal(a.begin(), a.begin() + n, b.begin());
}

bool follows_from_the_world(std::string_view name) {
  for (const char* family : {"uptime.", "nines", "downtime.", "quorum_loss.", "failover.", "client.", "data_loss.", "topic."})
    if (name.starts_with(family)) return true;
  return false;
}
bool follows_from_world_and_load(std::string_view name) {
  return name.starts_with("throughput") || name.starts_with("latency.") || name == analysis::named::demand_met;
}

// Whether both metrics come from the same design under the same seed.
bool is_one_answer(const Side& base, const Side& head, const Metric& was, const Metric& is) {
  if (base.seed != head.seed || was.name != is.name || !is_one_design(base, head, is)) return false;
  const auto *before = series_of(base, metric_prefix(was)), *after = series_of(head, metric_prefix(is));
  // Under one seed, the shorter run is the beginning of the longer one. A run by another build of this program can differ, so the values are
  // compared.
  if (before != nullptr && after != nullptr) return starts_alike(before->down_s, after->down_s);
  return before == nullptr && after == nullptr && was.value == is.value && was.low == is.low && was.high == is.high;
}

// Returns "; 3 of 12 fault sources in common", or nothing if all are in common.
std::string common_words(const Side& base, const Side& head) {
  const std::size_t all = std::max(base.signature->sources.size(), head.signature->sources.size()), common = common_sources(*base.signature, *head.signature);
  if (common == all) return {};
  return common == 0 ? std::string("; under different random failures")
                     : "; " + analysis::grouped(common) + " of " + analysis::counted(all, "fault sources") + " in common";
}

// The share of time without a quorum. Null unless it is exact.
const Metric* exact_quorum(const Side& side, const std::string& prefix) {
  const Metric* metric = analysis::find(side.metrics, prefix + analysis::named::quorum_fraction);
  return metric != nullptr && metric->exact && metric->value ? metric : nullptr;
}

// The calculated share of time with full disks. The replications' downtime apart from quorum losses does not include it.
double full_disks(const Side& side, const std::string& prefix) {
  const Metric* metric = analysis::find(side.metrics, prefix + analysis::named::disk_full_fraction);
  return metric != nullptr ? metric->value.value_or(0) : 0;
}

// Compares the share of time that is down, replication by replication. If the time without a quorum is solved exactly on both sides, only the other
// downtime is estimated from the replications. If that downtime is not recorded by replication, the result is empty, because the limits of the two
// answers are then more precise. The longest possible outage must be known for both sides, because the interval must allow for an outage that has not
// occurred yet.
std::optional<Difference> paired_downtime(const Side& base, const Side& head, const std::string& base_prefix, const std::string& head_prefix, std::string& why_not) {
  const auto *before = series_of(base, base_prefix), *after = series_of(head, head_prefix);
  if (before == nullptr || after == nullptr || base.seed != head.seed || !(base.horizon_s > 0)) return std::nullopt;
  if (std::fabs(base.horizon_s / head.horizon_s - 1) > 1e-9) return std::nullopt;
  if (!base.signature || !head.signature) {
    why_not = std::string(": the longest possible outage is not known for ") + (base.signature ? "HEAD" : "BASE");
    return std::nullopt;
  }
  const Metric *was = exact_quorum(base, base_prefix), *is = exact_quorum(head, head_prefix);
  if (was == nullptr || is == nullptr) {
    const double longest = std::max(base.signature->longest_s, head.signature->longest_s);
    Difference difference = scaled(analysis::paired(before->down_s, after->down_s, longest), 1 / base.horizon_s);
    difference.method += common_words(base, head);
    return difference;
  }
  if (before->beside_s.empty() || after->beside_s.empty()) {
    why_not = std::string(": the downtime from causes other than quorum loss is not known per replication for ") + (before->beside_s.empty() ? "BASE" : "HEAD");
    return std::nullopt;
  }
  const double longest = std::max(base.signature->longest_beside_s, head.signature->longest_beside_s);
  Difference difference = scaled(analysis::paired(before->beside_s, after->beside_s, longest), 1 / base.horizon_s);
  const double exact = *is->value + full_disks(head, head_prefix) - *was->value - full_disks(base, base_prefix);
  for (std::optional<double>* part : {&difference.value, &difference.low, &difference.high})
    if (*part) **part += exact;
  difference.method = "quorums exact, the rest " + difference.method + common_words(base, head);
  return difference;
}

// HEAD minus BASE, for two estimates whose errors are independent or have common causes (Zou and Donner, Statistics in Medicine 27, 2008).
// Both need a value and two limits.
Difference with_errors_of_both(const Metric& base, const Metric& head, const char* method) {
  const double was = base.value.value(), is = head.value.value();
  const double below = std::hypot(is - head.low.value(), base.high.value() - was);
  const double above = std::hypot(head.high.value() - is, was - base.low.value());
  return {is - was, is - was - below, is - was + above, method};
}

bool has_sampling_error(const Metric& metric) {
  const bool is_sampled = metric.origin == analysis::Origin::simulated || metric.origin == analysis::Origin::combined;
  return is_sampled && metric.value && metric.bound() == Bound::two_sided;
}

// Compares two answers as wholes. Unless both have only errors of sampling, the limits combine their worst cases.
Difference unpaired(const Metric& base, const Metric& head) {
  if (has_sampling_error(base) && has_sampling_error(head)) return with_errors_of_both(base, head, "unpaired");
  Difference difference{{}, {}, {}, "unpaired"};
  const auto is_sure = [](const Metric& metric) { return metric.value && (metric.exact || is_closed_form(metric)); };
  const auto lowest = [&](const Metric& metric) { return is_sure(metric) ? metric.value : metric.low; };
  const auto highest = [&](const Metric& metric) { return is_sure(metric) ? metric.value : metric.high; };
  if (base.value && head.value) difference.value = *head.value - *base.value;
  if (lowest(head) && highest(base)) difference.low = *lowest(head) - *highest(base);
  if (highest(head) && lowest(base)) difference.high = *highest(head) - *lowest(base);
  if (!difference.low && !difference.high) difference.method = "unpaired, no interval";
  return difference;
}

Difference surely(double by, const char* method) { return {by, by, by, method}; }

double width_of(const Difference& difference) { return difference.low && difference.high ? *difference.high - *difference.low : infinity; }

// Whether the answer also rests on episodes of rare faults. It is then not the mean of its replications plus its solved parts.
// Result files do not store this, so it is computed.
bool has_episodes(const Side& side, const Metric& up) {
  const std::string prefix = metric_prefix(up);
  const analysis::Series::Cluster* series = series_of(side, prefix);
  const Metric* quorum = exact_quorum(side, prefix);
  if (series == nullptr || !up.value || (quorum == nullptr && up.origin != analysis::Origin::simulated)) return false;
  const std::vector<double>& times_s = quorum != nullptr ? series->beside_s : series->down_s;
  if (times_s.empty()) return false;
  const double plain = std::accumulate(times_s.begin(), times_s.end(), 0.0) / static_cast<double>(times_s.size()) / side.horizon_s;
  const double solved = quorum != nullptr ? *quorum->value + full_disks(side, prefix) : 0;
  constexpr double rounding = 1e-12;
  return std::fabs(1 - *up.value - solved - plain) > rounding;
}

// Both designs have the same episodes, so the difference of their answers is the best estimate. Their errors are not negatively correlated, so adding
// them as if they were independent is cautious. If the designs suffer almost alike, pairing their plain years gives narrower limits.
Difference with_episodes(Difference of_years, const Metric& was_up, const Metric& is_up) {
  if (was_up.bound() != Bound::two_sided || is_up.bound() != Bound::two_sided || !was_up.value || !is_up.value) return of_years;
  Difference apart = with_errors_of_both(is_up, was_up, "the same years and episodes; the interval adds the errors of both results");
  if (width_of(of_years) > width_of(apart) || apart.value < of_years.low || apart.value > of_years.high) return apart;
  of_years.value = apart.value;
  of_years.method += "; the value includes the episodes";
  return of_years;
}

// The difference in the share of time that is down, if pairing the replications is the better way to estimate it.
std::optional<Difference> downtime_change(const Side& base, const Side& head, const Metric& was_up, const Metric& is_up, std::string& why_not) {
  auto paired = paired_downtime(base, head, metric_prefix(was_up), metric_prefix(is_up), why_not);
  if (!paired) return std::nullopt;
  const auto is_approximated = [](const Metric& up) { return up.origin == analysis::Origin::approximated; };
  if ((has_episodes(base, was_up) || has_episodes(head, is_up)) && !is_approximated(was_up) && !is_approximated(is_up))
    return with_episodes(std::move(*paired), was_up, is_up);
  const Difference apart = scaled(unpaired(was_up, is_up), -1);
  if (exact_quorum(base, metric_prefix(was_up)) != nullptr && exact_quorum(head, metric_prefix(is_up)) != nullptr) {
    // With too few replications for an estimate, the difference of the two values is a usable one, because most of it is exact.
    if (!paired->value && apart.value && paired->low && paired->high && *paired->low <= *apart.value && *apart.value <= *paired->high)
      paired->value = apart.value;
    return paired;
  }
  // The replications hold only simulated time, so their difference is not that of two answers with a solved part.
  const auto has_solved_part = [](const Metric& up) { return up.origin != analysis::Origin::simulated && up.origin != analysis::Origin::unknown; };
  const bool is_apart_better = has_solved_part(was_up) || has_solved_part(is_up) || width_of(apart) < width_of(*paired) / 2;
  return is_apart_better && std::isfinite(width_of(apart)) ? std::nullopt : paired;
}

// The share of time in which the cluster is up but too slow. The limits of demand_met are those of uptime.all minus these.
Metric shortfall_of(const Metric& up, const Metric& met) {
  const auto minus = [](std::optional<double> a, std::optional<double> b) { return a && b ? std::optional(*a - *b) : std::nullopt; };
  return {.name = {}, .value = minus(up.value, met.value), .low = minus(up.high, met.high).value_or(0), .high = minus(up.low, met.low), .unit = "1", .method = {}};
}

// All metrics that restate the downtime take their difference from one estimate, so that they get one verdict. Absent for other metrics.
std::optional<Difference> restated_downtime(const Side& base, const Side& head, const Metric& was, const Metric& is, std::string& why_not) {
  namespace named = analysis::named;
  const std::string_view own = without_cluster(is);
  const bool is_demand = own == named::demand_met && !was.exact && !is.exact;
  if (own != named::downtime && own != named::uptime_all && own != named::nines && !is_demand) return std::nullopt;
  const Metric* was_up = analysis::find(base.metrics, metric_prefix(was) + named::uptime_all);
  const Metric* is_up = analysis::find(head.metrics, metric_prefix(is) + named::uptime_all);
  if (was_up == nullptr || is_up == nullptr) return std::nullopt;
  const auto down = downtime_change(base, head, *was_up, *is_up, why_not);
  if (!down) return std::nullopt;
  Difference by = scaled(*down, own == named::downtime ? minutes_a_year : -1);
  if (is_demand) {
    const Difference slow = scaled(unpaired(shortfall_of(*was_up, was), shortfall_of(*is_up, is)), -1);
    for (const auto part : {&Difference::value, &Difference::low, &Difference::high})
      by.*part = by.*part && slow.*part ? std::optional(*(by.*part) + *(slow.*part)) : std::nullopt;
  } else if (own == named::nines) {
    if (!was_up->value) return std::nullopt;
    const double before = 1 - *was_up->value;
    for (std::optional<double>* gain : {&by.value, &by.low, &by.high})
      *gain = *gain && **gain < before ? std::optional(-std::log10(1 - **gain / before)) : std::nullopt;
  }
  return by;
}

}  // namespace

int worse_is(analysis::MetricName name) {
  const analysis::KnownMetric* known = analysis::known_metric(name.own());
  if (known == nullptr || known->better == analysis::Better::neither) return 0;
  return known->better == analysis::Better::higher ? -1 : 1;
}

bool is_one_design(const Side& base, const Side& head, analysis::MetricName metric) {
  if (!base.signature || !head.signature || !is_one_world(*base.signature, *head.signature)) return false;
  const std::string_view own = metric.own();
  if (own.starts_with("capability.")) return base.signature->services == head.signature->services;
  return follows_from_the_world(own) || (follows_from_world_and_load(own) && base.signature->load == head.signature->load);
}

Difference scaled(Difference difference, double factor) {
  const auto times = [&](std::optional<double>& value) {
    if (value) *value *= factor;
  };
  times(difference.value), times(difference.low), times(difference.high);
  if (factor < 0) std::swap(difference.low, difference.high);
  return difference;
}

Change change_of(const Side& base, const Side& head, const Metric& was, const Metric& is) {
  if (is_one_answer(base, head, was, is)) return {&was, &is, surely(0, "exact: the same model and the same seed"), true, true};
  if (was.value && is.value) {
    const double by = *is.value - *was.value;
    if (was.exact && is.exact) return {&was, &is, surely(by, "exact"), true};
    if ((was.exact || is_closed_form(was)) && (is.exact || is_closed_form(is))) return {&was, &is, surely(by, "closed form, no interval"), true};
  }
  Change change{&was, &is, {}, false};
  std::string why_not;
  if (auto by = restated_downtime(base, head, was, is, why_not)) return {&was, &is, std::move(*by), false};
  change.by = unpaired(was, is);
  change.by.method += why_not;
  return change;
}

std::vector<Pair> pairs_of(const Side& base, const Side& head, const std::string& name) {
  const auto named = [&](const Side& side) {
    std::vector<const Metric*> all;
    for (const Metric& metric : side.metrics)
      if (metric.name == name || without_cluster(metric) == name) all.push_back(&metric);
    return all;
  };
  const auto before = named(base), after = named(head);
  std::vector<Pair> pairs;
  if (before.size() == 1 && after.size() == 1) return {{before.front(), after.front()}};
  for (const Metric* metric : after) pairs.push_back({analysis::find(base.metrics, metric->name), metric});
  for (const Metric* metric : before)
    if (analysis::find(head.metrics, metric->name) == nullptr) pairs.push_back({metric, nullptr});
  return pairs;
}

std::string pairing_words(const Side& base, const Side& head) {
  std::string words = "paired: replication by replication";
  if (!base.signature || !head.signature || base.seed != head.seed) return words;
  const std::size_t before = base.signature->sources.size(), after = head.signature->sources.size(), common = common_sources(*base.signature, *head.signature);
  if (common == before && common == after) return words + ", under the same random failures";
  if (common == 0) return words + ", but they share no fault source, so their random failures differ";
  return words + "; of " + analysis::counted(before, "fault sources") + " in BASE and " + analysis::grouped(after) + " in HEAD " +
         analysis::grouped(common) + " are the same; the random failures of the others differ";
}

}  // namespace nines::scenarios
