#include "sim/run/figures/withheld.hpp"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/report/obstacle_names.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/workload/carried.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/kafka/self_defeating.hpp"
#include "sim/run/figures/machine_notes.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

using analysis::Alarm;
using analysis::Metric;
namespace named = analysis::named;

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) { return std::ranges::find(words, word) != words.end(); }

bool is_of_requests(std::string_view name) { return name.starts_with("requests.") || analysis::is_expected_cost(name); }

bool is_of_outages(std::string_view name, const analysis::KnownMetric& known) {
  if (known.group == analysis::MetricGroup::data) return false;
  if (is_of_requests(name) || name == named::demand_met || name.ends_with(".long_run")) return true;
  return is_one_of(known.section, {"availability", "downtime", "budget", "quorum", "failover", "clients", "topics", "capabilities"}) ||
         name == "disk.full_fraction";
}

// What a fault loses and how often it occurs do not depend on whether the cluster returns.
bool is_of_recovery(std::string_view name, const analysis::KnownMetric& known) {
  if (known.section == "losses") return !name.ends_with(".data") && !name.ends_with(".per_year");
  return known.section == "impact" || known.name.starts_with(named::rto);
}

// The capabilities that combine several clusters depend only on their brokers.
bool is_of_features(std::string_view name, const analysis::KnownMetric& known) {
  const auto mentions = [&](const char* capability) { return name.find(capability) != std::string_view::npos; };
  return known.section == "capabilities" && !mentions(named::every_cluster) && !mentions(named::some_cluster);
}

bool affects(Harm harm, const Metric& metric) {
  const analysis::KnownMetric* known = analysis::known_metric(metric);
  if (known == nullptr) return false;
  const std::string_view name = analysis::without_cluster(metric);
  switch (harm) {
    case Harm::computed: break;
    case Harm::overload: return is_of_requests(name);
    case Harm::rejections: return is_of_requests(name) || name == named::demand_met;
    case Harm::features: return is_of_features(name, *known);
    case Harm::outages: return is_of_outages(name, *known);
    case Harm::outages_and_data: return is_of_outages(name, *known) || known->name.find("data_loss.") != std::string_view::npos;
    case Harm::service:
    case Harm::writes: return known->section == "load" || is_of_outages(name, *known) || is_of_recovery(name, *known);
  }
  return false;
}

// Which requests fail after each fault, and for how long.
bool is_of_failure_table(const Metric& metric) {
  const analysis::KnownMetric* known = analysis::known_metric(metric);
  return known != nullptr && known->section == "losses" && is_of_recovery(analysis::without_cluster(metric), *known);
}

// Under a load, the size also decides which requests succeed, and whether a fault overloads the cluster.
bool needs_machine_size(const Metric& metric, double demand_per_s) {
  const analysis::KnownMetric* known = analysis::known_metric(metric);
  if (known == nullptr) return false;
  const std::string_view name = analysis::without_cluster(metric);
  if (known->section == "load" || name.starts_with("machine.") || name == named::rebuild) return true;
  return demand_per_s > 0 && (is_of_requests(name) || is_of_failure_table(metric));
}

// The figures of the whole scenario depend on every cluster. The first problem that affects a figure is its reason.
void withhold_if(const std::function<bool(const Metric&)>& is_affected, const std::string& cluster, const std::string& reason, analysis::Metrics& metrics) {
  for (Metric& metric : metrics) {
    if (is_withheld(metric) || (!metric.cluster.empty() && metric.cluster != cluster) || !is_affected(metric)) continue;
    Metric absent = analysis::without_figure(metric.name, metric.unit, "not known, because " + reason);
    absent.origin = analysis::Origin::withheld;
    absent.detail = absent.method;  // Sweeps store one method for all designs, but the detail of each.
    absent.cluster = metric.cluster;
    metric = std::move(absent);
  }
}

void withhold(Harm harm, const std::string& cluster, const std::string& reason, analysis::Metrics& metrics) {
  withhold_if(std::bind_front(affects, harm), cluster, reason, metrics);
}

void withhold_for_timers(const Alarm& alarm, analysis::Metrics& metrics) {
  if (std::ranges::count(alarm.subjects, short_session_subject) > 0) withhold(Harm::outages, alarm.cluster, "healthy brokers are fenced", metrics);
  if (std::ranges::count(alarm.subjects, short_requests_subject) > 0)
    withhold(Harm::overload, alarm.cluster, "producers give up on healthy brokers", metrics);
}

// No more requests succeed than the cluster sustains. Far fewer may, because requests that time out have used up capacity.
void bound_requests(const std::string& prefix, double demand_per_s, analysis::Metrics& metrics) {
  const Metric* sustained = analysis::find(metrics, prefix + named::throughput_healthy);
  const auto served = std::ranges::find(metrics, prefix + named::requests_succeeded, &Metric::name);
  if (served == metrics.end() || sustained == nullptr || sustained->value.value_or(demand_per_s) >= demand_per_s) return;
  served->origin = analysis::Origin::approximated;
  served->high = sustained->value.value_or(0) / demand_per_s;
  served->method = "upper bound: the throughput of the healthy cluster, divided by the load";
  served->detail.clear();
}

}  // namespace

void weigh_problems(const Scenario& scenario, const world::Options& world, std::span<const Alarm> alarms, analysis::Metrics& metrics) {
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const std::string& cluster = scenario.clusters[c].name;
    bool rejects_otherwise = false;
    const auto has = [&](Alarm::Kind kind) {
      return std::ranges::any_of(alarms, [&](const Alarm& alarm) { return alarm.kind == kind && alarm.cluster == cluster; });
    };
    for (const Alarm& alarm : alarms) {
      if (alarm.cluster != cluster) continue;
      if (alarm.kind == Alarm::Kind::self_defeating) withhold_for_timers(alarm, metrics);
      if (alarm.kind != Alarm::Kind::cannot_work) continue;
      for (const std::string& subject : alarm.subjects) {
        const Harm harm = harm_of(subject, scenario, world, c);
        const char* reason = analysis::name_of_subject(alarm.kind, subject);
        withhold(harm, cluster, reason != nullptr ? reason : "the design cannot work", metrics);
        rejects_otherwise = rejects_otherwise || harm >= Harm::service;
      }
    }
    const double demand_per_s = demand_of(scenario.clusters[c]);
    if (has_unknown_capacity(scenario, scenario.clusters[c]))
      withhold_if([&](const Metric& metric) { return needs_machine_size(metric, demand_per_s); }, cluster, "the machine type is unknown", metrics);
    // The figures already include the requests that fail because a broker is slow.
    if (has(Alarm::Kind::often_overloaded) && workload::carried(deployment_of(scenario, world, c), demand_per_s) != workload::Carried::always)
      withhold(Harm::overload, cluster, "the cluster is often overloaded", metrics);
    if (!has(Alarm::Kind::too_small)) continue;
    withhold(Harm::overload, cluster, "the cluster is too small for its load", metrics);
    // A cluster that misses only its peak serves its usual load again after a fault.
    if (const Metric* sustained = analysis::find(metrics, metric_prefix(world, c) + named::throughput_healthy);
        sustained != nullptr && sustained->value.value_or(demand_per_s) < demand_per_s)
      withhold_if(is_of_failure_table, cluster, "the cluster is too small for its load", metrics);
    if (!rejects_otherwise) bound_requests(metric_prefix(world, c), demand_per_s, metrics);
  }
}

void weigh_problems(const Scenario& scenario, const world::Options& world, analysis::Report& report) {
  if (report.alarms.empty()) return;
  analysis::Metrics weighed = report.metrics;
  weigh_problems(scenario, world, report.alarms, weighed);
  analysis::Metrics changed;
  for (std::size_t m = 0; m < weighed.size(); ++m)
    if (weighed[m].origin != report.metrics[m].origin || weighed[m].method != report.metrics[m].method) changed.push_back(weighed[m]);
  if (changed.empty()) return;
  report.without_problems = std::exchange(report.metrics, std::move(weighed));
  for (std::size_t i = 0; i < std::min(scenario.expect.size(), report.expectations.size()); ++i) {
    const Expectation& line = scenario.expect[i];
    const auto is_named = [&](const Metric& metric) { return is_about(line, metric); };
    if (std::ranges::any_of(changed, is_named)) report.expectations[i] = judge({line}, report.metrics).front();
  }
}

const analysis::Metrics& metrics_without_problems(const analysis::Report& report) {
  return report.without_problems.empty() ? report.metrics : report.without_problems;
}

}  // namespace nines::scenarios
