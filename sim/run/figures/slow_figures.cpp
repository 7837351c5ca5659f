#include "sim/run/figures/slow_figures.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/load_study.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::SlowBrokers;
namespace named = analysis::named;

// A smaller share of slowed commands moves the p99 far less than the error of its approximation.
constexpr double notable_share = 1e-3;
// From this share on, about an hour a year, the short answer spends a line on them.
constexpr double share_to_mention = 1e-4;

// Adds `share` to the value. Its limits move by a third less and by half more, as the calculation is approximate.
void shift(Metric& metric, double share) {
  const auto add = [](std::optional<double>& part, double more) {
    if (part) *part = std::clamp(*part + more, 0.0, 1.0);
  };
  for (std::optional<double>* part : {&metric.value, &metric.band_low, &metric.band_high}) add(*part, share);
  add(metric.low, std::min(share / 1.5, share * 1.5));
  add(metric.high, std::max(share / 1.5, share * 1.5));
  metric.exact = false;
  metric.method += "; slow brokers approximated";
}

// The calculated percentiles can be off by a factor of two, so the share of requests that time out is not known. It is only bounded.
void put_usual_failures(const ClientLatency& usual, Duration timeout, SlowStudy& study) {
  constexpr double off = 2;
  const double timeout_s = seconds(timeout), surely_late_s = off * timeout_s;
  if (!std::isfinite(usual.p99_s)) return;  // The cluster is too small, which has an alarm.
  if (off * usual.p99_s > timeout_s) {
    study.most_answered = usual.p50_s > surely_late_s ? 0.5 : usual.p90_s > surely_late_s ? 0.9 : usual.p99_s > surely_late_s ? 0.99 : 1;
    study.why = "the clients' timeout is too short for the usual latency";
  } else if (usual.is_limited) {
    study.most_answered = 1;
    study.why = "back pressure rejects some requests even without a fault";
  }
}

// Turns the value of a latency into a lower bound.
void leave_out_queue(Metric& latency) {
  latency.low = latency.value;
  keep_limit(&Metric::low, latency);
  latency.method = "lower bound, without the queue at the gateway of a broker whose CPU is overloaded: " + latency.method;
}

}  // namespace

bool slows_brokers(const world::Options& world) {
  const auto is_slow = [&](const failure::ScriptedFault& fault) { return traits(effect_of(fault, world.modes)).slows_brokers(); };
  return std::ranges::any_of(world.modes, [](const failure::Mode& mode) { return traits(mode.effect).slows_brokers(); }) ||
         std::ranges::any_of(world.script, is_slow);
}

double SlowFigures::sum(double SlowBrokers::*share) const {
  double all = 0;
  for (const SlowBrokers& one : modes) all += one.*share;
  return std::min(1.0, all);
}

void SlowFigures::put_latencies(const std::string& prefix, analysis::Metrics& metrics) const {
  if (modes.empty()) return;
  const double slowed = sum(&SlowBrokers::slowed);
  double in_queue = 0;
  for (const SlowBrokers& one : modes) in_queue += one.omits_queue ? one.slowed : 0;
  for (Metric& metric : metrics) {
    const bool is_median = metric.name == prefix + named::latency_p50;
    if (slowed < notable_share || !metric.value || (!is_median && metric.name != prefix + named::latency_p99)) continue;
    const double share = is_median ? 0.5 : 0.99;
    metric.value = std::max(*metric.value, analysis::quantile_with(usual, modes, share));
    metric.method = "analytical approximation, with the " + analysis::significant(100 * slowed, 2) + " % of the commands that pass a slow broker";
    // At worst, all commands in that queue are the slowest.
    if (in_queue > 0 && (share + in_queue >= 1 || analysis::quantile_with(usual, modes, share + in_queue) > 2 * *metric.value))
      leave_out_queue(metric);
  }
  const double worst_s = std::max(usual.p99_s, std::ranges::max(modes, {}, &SlowBrokers::p99_s).p99_s);
  const bool is_finite = std::isfinite(worst_s);
  metrics.push_back({.name = prefix + named::latency_p99_slow,
                     .value = is_finite ? std::optional(worst_s) : std::nullopt,
                     .low = {},
                     .high = {},
                     .unit = "s",
                     .method = is_finite ? "analytical approximation, for the worst fault that slows a broker"
                                         : "none: a slow broker does not sustain its load, so queues grow without limit",
                     .origin = analysis::Origin::approximated});
  if (is_finite && std::ranges::any_of(modes, &SlowBrokers::omits_queue)) leave_out_queue(metrics.back());
  if (const double hit = slowed + sum(&SlowBrokers::failed); hit >= share_to_mention)
    metrics.back().detail = analysis::significant(100 * hit, 2) + " % of the commands";
}

SlowStudy slow_study(const Scenario& scenario, const world::Options& world, std::size_t cluster, const workload::Deployment& deployment) {
  const Cluster& own = scenario.clusters[cluster];
  const double demand = demand_of(own);
  if (demand <= 0) return {};
  const ClientLatency usual = client_latency(own, deployment, workload::healthy(deployment), demand);
  const workload::Load clients = default_load(own);
  const Duration timeout = std::max(clients.timeout, clients.retries.deadline);
  // Each request of a process instance has its own timeout, and needs two rounds.
  const int requests = (deployment.service.rounds + 1) / 2;
  const analysis::SlowLoad load{.first_broker = first_broker(scenario, cluster),
                                .per_s = demand,
                                .routing = clients.routing,
                                .timeout = timeout * requests,
                                .usual = {demand, usual.p50_s, usual.p50_s, usual.p90_s, usual.p99_s},
                                .state_fsyncs = clients.state_fsyncs,
                                .free_share = client_rules_of(own).free_share};
  SlowStudy study{load.usual};
  if (slows_brokers(world)) study.faults = analysis::slow_faults(world, cluster, deployment, load);
  put_usual_failures(usual, timeout, study);
  return study;
}

void SlowStudy::bound_requests(const std::string& prefix, analysis::Metrics& metrics) const {
  const auto served = std::ranges::find(metrics, prefix + named::requests_succeeded, &Metric::name);
  if (!most_answered || served == metrics.end()) return;
  served->high = std::min(served->high.value_or(1), *most_answered);
  keep_limit(&Metric::high, *served);
  served->origin = analysis::Origin::approximated;
  served->detail = why;
  served->method = std::string("upper bound, because ") + why;
}

void add_slow_requests(const std::string& prefix, double failed, double delayed, analysis::Metrics& metrics) {
  for (Metric& metric : metrics) {
    if (failed > 0 && metric.name == prefix + named::requests_succeeded) {
      if (!metric.value && metric.low) metric.value = metric.high = 1;  // No other command was seen to fail.
      shift(metric, -failed);
    }
    if (delayed > 0 && metric.name == prefix + named::requests_delayed) {
      if (!metric.value && metric.high) metric.value = metric.low = 0;
      shift(metric, delayed);
    }
  }
}

}  // namespace nines::scenarios
