#include "analysis/exact/procedures/operations.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/exact/combine.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <boost/math/special_functions/gamma.hpp>

#include "analysis/exact/detail/mode_losses.hpp"
#include "analysis/exact/procedures/only_bounded.hpp"
#include "analysis/stats/text.hpp"
#include "models/clients/response.hpp"

namespace nines::analysis {
namespace {

const double year_s = seconds(year);
constexpr double informative = 5;  // Expected events: fewer say nothing.

struct Share {
  std::optional<double> value, low, high;
};

Share sum_of(const Recurring& solved, const Estimate& excess) {
  Share share;
  if (excess.value || solved.fraction > 0) share.value = solved.fraction + excess.value.value_or(0);
  if (excess.low || solved.fraction > 0) share.low = std::max(0.0, solved.fraction - solved.off) + excess.low.value_or(0);
  if (excess.high) share.high = std::min(1.0, solved.fraction + solved.off + solved.unexamined + *excess.high);
  return share;
}

std::optional<double> mapped(const std::optional<double>& value, double (*f)(double)) {
  return value ? std::optional<double>(f(*value)) : std::nullopt;
}
double minutes(double down) { return down * year_s / 60; }

// Lower and upper tail of a Poisson law of mean m at n, both with n itself; n need not be whole.
std::pair<double, double> tails(double n, double m) {
  if (m <= 0) return {1, n > 0 ? 0.0 : 1.0};
  return {boost::math::gamma_q(n + 1, m), n > 0 ? boost::math::gamma_p(n, m) : 1.0};
}

// The value within `off` of `expected` that is nearest to what was seen. An approximation is only refuted beyond its margin.
double nearest_to(double seen, double expected, double off) { return std::clamp(seen, std::max(0.0, expected - off), expected + off); }

// A long simulation can be more precise than an approximation, even if it has too few outages for more than a lower limit of the uptime.
bool is_narrower(const Metric* simulated, const Share& down) {
  return simulated != nullptr && simulated->low && down.low && down.high && simulated->high.value_or(1) - *simulated->low < *down.high - *down.low;
}

}  // namespace

Metrics loss_metrics(const std::string& prefix, const Recurring& lost, const std::string& approximation) {
  const bool is_exact = lost.off == 0 && lost.per_s_off == 0;
  const auto metric = [&](const char* name, double value, double low, std::optional<double> high, const char* unit) {
    return Metric{.name = prefix + name,
                  .value = value,
                  .low = low,
                  .high = high,
                  .unit = unit,
                  .method = is_exact ? "exact" : approximation,
                  .exact = is_exact && lost.unexamined == 0,
                  .origin = is_exact ? Origin::calculated : Origin::approximated};
  };
  const double least = std::max(0.0, lost.fraction - lost.off), most = lost.fraction + lost.off + lost.unexamined;
  const double rarely = std::max(0.0, lost.per_s - lost.per_s_off), often = lost.per_s + lost.per_s_off;
  Metrics all{metric("per_year", lost.per_s * year_s, rarely * year_s, often * year_s, "1/year"), metric("fraction", lost.fraction, least, most, "1")};
  if (is_incomplete(lost)) {
    keep_limit(&Metric::low, all[0]);  // Losses that begin in unexamined states are not counted.
    all[1].value.reset();
    all[0].method = all[1].method = "only a bound, because not every state was examined";
  } else if (lost.unexamined > 0 && is_exact) {
    all[0].high.reset();
    all[0].method = "without rare states that were not examined";
    all[1].method = "certified bounds: not every state was examined";
  }
  if (lost.per_s > 0 && lost.unexamined == 0)
    all.push_back(metric("mean", lost.mean_s(), least / often, rarely > 0 ? std::optional(most / rarely) : std::nullopt, "s"));
  return all;
}

void put_solved_requests(const QuorumAnswer& solved, double free_share, const Estimate& excess, const std::string& prefix, Metrics& metrics) {
  Recurring lost;
  for (double Recurring::*field : {&Recurring::fraction, &Recurring::off, &Recurring::unexamined})
    lost.*field = clients::failing_share(free_share, solved.every.*field, solved.mean.*field);
  const Share failed = sum_of(lost, excess);
  const auto found = std::find_if(metrics.begin(), metrics.end(), [&](const Metric& one) { return one.name == prefix + named::requests_succeeded; });
  if (found == metrics.end() || is_only_bounded(lost, excess.value.value_or(0)) || (lost.off > 0 && is_narrower(&*found, failed))) return;
  found->value = mapped(failed.value, uptime_of);
  found->low = mapped(failed.high, uptime_of);
  found->high = mapped(failed.low, uptime_of);
  found->method = (lost.off > 0 ? "quorum approximated; the rest: " : "quorum exact; the rest: ") + excess.method;
  found->origin = lost.off > 0 ? Origin::approximated : Origin::combined;
}

void put_solved(const QuorumAnswer& solved, const Summary::Excess& excess, const std::string& prefix, Metrics& metrics) {
  const Share all = sum_of(solved.some, excess.all);
  const bool is_approximate = solved.some.off > 0;
  if (is_only_bounded(solved.some, excess.all.value.value_or(0))) return;
  if (is_approximate && is_narrower(find(metrics, prefix + named::uptime_all), all)) return;
  const auto put = [&](Metric figure) {
    const auto found = std::find_if(metrics.begin(), metrics.end(), [&](const Metric& metric) { return metric.name == figure.name; });
    if (found == metrics.end()) return;
    figure.unit = found->unit;
    figure.cluster = found->cluster;
    *found = std::move(figure);
  };
  const auto put_share = [&](const std::string& name, const Share& down, double (*f)(double), const Estimate& from) {
    put({.name = prefix + name,
         .value = mapped(down.value, f),
         .low = mapped(down.low, f),
         .high = mapped(down.high, f),
         .unit = {},
         .method = (is_approximate ? "quorum approximated; the rest: " : "quorum exact; the rest: ") + from.method,
         .origin = is_approximate ? Origin::approximated : Origin::combined});
  };
  const auto falling = [&](const std::string& name, const Share& down, double (*f)(double), const Estimate& from) {
    put_share(name, {down.value, down.high, down.low}, f, from);
  };
  falling(named::uptime_all, all, uptime_of, excess.all);
  falling(named::uptime_mean, sum_of(solved.mean, excess.mean), uptime_of, excess.mean);
  falling(named::uptime_any, sum_of(solved.every, excess.any), uptime_of, excess.any);
  falling("nines", all, nines_of, excess.all);
  put_share(named::downtime, all, minutes, excess.all);
  const auto loss = [&](const std::string& name, const Recurring& lost) {
    if (lost.unexamined > 0) return;  // What is simulated is then as good as what is bounded.
    for (Metric& metric : loss_metrics(prefix + name, lost, "approximation")) put(std::move(metric));
  };
  loss("quorum_loss.", solved.mean);
  loss("quorum_loss.cluster.", solved.some);
}

double p_of_sum(double sum, double variance, double expected) {
  const double weight = sum > 0 && variance > 0 ? variance / sum : 1;
  const auto [lower, upper] = tails(sum / weight, expected / weight);
  return std::min(1.0, 2 * std::min(lower, upper));
}

double variance_of_losses(const Model& model, std::size_t cluster, const std::vector<failure::Mode>& modes) {
  return variance_of_losses(model, cluster, modes, loss_rates(model, cluster));
}

Recurring start_bias(const Model& model, std::size_t cluster, Duration horizon) {
  Recurring bias;
  if (!model.operations) return bias;
  const double horizon_s = seconds(horizon);
  double longest_s = 0;
  for (const HandledOutage& outage : model.operations->outages(model, cluster)) {
    bias.off += outage.per_s * outage.length_s * std::min(1.0, outage.length_s / horizon_s);
    bias.per_s_off += outage.per_s * outage.length_s / horizon_s;
    longest_s = std::max(longest_s, outage.length_s);
  }
  for (const Atom& atom : model.atoms) {
    if (atom.role != Atom::Role::shortened || atom.cluster != cluster) continue;
    const double present = model.atoms[atom.source].unavailability;  // The failover begins at the start then.
    bias.off += present * std::min(1.0, longest_s / horizon_s);
    bias.per_s_off += present / horizon_s;
  }
  return bias;
}

SelfCheck self_check(const QuorumAnswer& solved, double variance_per_s, const Summary& summary, std::size_t cluster, const std::string& name,
                     const std::optional<MeasuredGaps>& gaps) {
  SelfCheck check;
  check.cluster = name;
  const double exposure = summary.exposure_s();
  const auto replications = static_cast<double>(summary.totals().replications);
  const Summary::Seen losses = summary.quorum_losses(cluster), time = summary.quorum_time(cluster);
  // Who looks at the start finds some of them under way.
  const double expected = solved.some.per_s * exposure + solved.some.fraction * replications;
  check.quorum_over = counted(losses.events, "quorum losses") + ", " + significant(expected, 3) + " expected";
  if (solved.some.unexamined <= 0.01 * solved.some.fraction && (expected >= informative || static_cast<double>(losses.events) >= informative)) {
    double p = p_of_sum(losses.sum, std::max(losses.sum, losses.variance), nearest_to(losses.sum, expected, solved.some.per_s_off * exposure));
    const double mean = nearest_to(time.sum, solved.some.fraction * exposure, solved.some.off * exposure), variance = variance_per_s * exposure;
    if (mean * mean >= static_cast<double>(enough_events) * variance) {
      // Scaled to a Poisson count as the solution has it, so that what was seen cannot make itself plausible.
      const double weight = variance / mean;
      p = std::min(1.0, 2 * std::min(p, p_of_sum(time.sum / weight, time.sum / weight, mean / weight)));
    }
    check.quorum = p;
  }
  if (!gaps) return check;
  const Summary::Seen beside = summary.excess_time(cluster);
  check.gaps_over = counted(beside.events, "gaps") + " against " + counted(gaps->faults, "single faults");
  if (beside.events < enough_events || gaps->error <= 0) return check;
  const double seen = beside.sum / exposure, difference = seen - std::clamp(seen, gaps->value - gaps->less, gaps->value + gaps->more);
  const double error = std::hypot(std::sqrt(beside.variance) / exposure, gaps->error);
  check.gaps = std::erfc(std::abs(difference) / error / std::sqrt(2.0));
  return check;
}

}  // namespace nines::analysis
