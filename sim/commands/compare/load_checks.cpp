// The gate's checks of the load.
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/brokers_capacity.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/run/conclusion.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
namespace named = analysis::named;

constexpr double large_loss = 0.4;  // Of a capacity that nothing else judges.

struct LoadCase {
  const char* metric;
  const char* when;
  const char* label;  // Shorter, for the table.
};
constexpr std::array load_cases{LoadCase{named::throughput_healthy, "", ""},
                                LoadCase{named::throughput_node_lost, " after a node fails", " without a node"},
                                LoadCase{named::throughput_zone_lost, " after a zone fails", " without a zone"},
                                LoadCase{named::throughput_region_lost, " after a region fails", " without a region"}};

// The index of the cluster that has this throughput.healthy.
std::size_t cluster_index(const Side& side, const Metric& healthy) {
  const auto is_healthy = [](const Metric& metric) { return analysis::without_cluster(metric) == named::throughput_healthy; };
  return static_cast<std::size_t>(std::count_if(side.metrics.data(), &healthy, is_healthy));
}

// Absent for results of earlier versions without a scenario.
std::optional<double> load_of_cluster(const Side& side, const Metric& healthy) {
  const std::size_t index = cluster_index(side, healthy);
  if (side.scenario != nullptr && index < side.scenario->clusters.size()) return demand_of(side.scenario->clusters[index]);
  return index < side.stored_loads.size() ? std::optional(side.stored_loads[index]) : std::nullopt;
}

std::string of_cluster(const std::string& prefix) { return prefix.empty() ? "" : " of " + analysis::plain(prefix.substr(0, prefix.size() - 1)); }

double bytes_of(const Side& side, const Metric& healthy) { return analysis::command_bytes_in(side.metrics, metric_prefix(healthy)); }

// How many commands of BASE one of HEAD is worth.
double size_ratio(const Side& base, const Side& head, const Pair& healthy) {
  const double was = bytes_of(base, *healthy.base), is = bytes_of(head, *healthy.head);
  return was > 0 && is > 0 ? is / was : 1;
}

// What one cluster carries in one case.
struct Carrying {
  const Metric* metric = nullptr;  // Null if the cluster has only one node, zone or region, so that it carries nothing without it.
  double load = 0;
  double command_bytes = 0;
  bool is_load_assumed = false;

  double per_s() const { return metric == nullptr ? 0 : metric->value.value_or(infinity); }
  bool is_enough() const { return per_s() > 0 && per_s() >= load; }
  double share() const { return is_enough() ? 1 : load > 0 ? per_s() / load : 0; }
  std::string text() const {
    if (per_s() <= 0) return "stops";
    if (is_enough()) return load > 0 ? "all of " + analysis::carried_said(load, command_bytes) : "keeps running";
    return analysis::rate_number(command_bytes > 0 ? per_s() * command_bytes / 1e6 : per_s()) + " of " + analysis::carried_said(load, command_bytes);
  }
};

// `allowed` is a throughput by which HEAD may fall short of BASE.
Check::Finding finding_of(const Carrying& was, const Carrying& is, double allowed) {
  constexpr double noise = 0.02;  // Of what a cluster carries that was too small before.
  if (is.share() == was.share()) return Check::Finding::same;
  if (is.share() > was.share()) return Check::Finding::better;
  if (!was.is_enough() && is.share() >= (1 - noise) * was.share()) return Check::Finding::allowed;
  if (is.is_load_assumed && is.per_s() > 0) return Check::Finding::uncertain;
  return allowed > 0 && is.load <= was.load && is.per_s() >= was.per_s() - allowed ? Check::Finding::allowed : Check::Finding::worse;
}

Check load_check(const LoadCase& one, const std::string& prefix, const Carrying& was, const Carrying& is, double allowed) {
  const std::string of = of_cluster(prefix);
  Check check{.gate = {.text = "the load" + of + " is sustained" + one.when,
                       .verdict = analysis::Verdict::passed,
                       .because = was.text() + " in BASE, " + is.text() + " in HEAD (" + prefix + one.metric + ')',
                       .row = {"Load" + of + one.label, was.text(), is.text()}},
              .finding = finding_of(was, is, allowed),
              .group = Affected::load,
              .metric = prefix + one.metric};
  if (check.finding == Check::Finding::worse) {
    check.gate.verdict = analysis::Verdict::failed;
    const std::string cluster = prefix.empty() ? "the cluster" : of.substr(4);
    check.gate.summary = is.per_s() <= 0 ? cluster + " stops" + one.when : cluster + " is too small for its load" + one.when + ": it sustains " + is.text();
  } else if (check.finding == Check::Finding::uncertain) {
    check.gate.row.remark = "assumed load";
  } else if (!is.is_enough()) {
    check.gate.row.remark = check.finding == Check::Finding::better ? "better" : was.is_enough() ? "tolerated" : "as before";
  }
  return check;
}

// What the brokers alone carry. Absent if it is not known.
std::optional<double> brokers_per_s(const Side& side, const Metric& healthy) {
  const std::size_t index = cluster_index(side, healthy);
  if (side.scenario == nullptr || index >= side.scenario->clusters.size()) return std::nullopt;
  const double per_s = capacity_without_storage(deployment_of(*side.scenario, to_world(*side.scenario), index));
  return std::isfinite(per_s) ? std::optional(per_s) : std::nullopt;
}

// While the secondary storage limits the throughput, the brokers can lose most of their capacity without moving it. The storage's limit is only an
// estimate, so a large loss fails.
std::optional<Check> brokers_check(const Side& base, const Side& head, const Pair& healthy, const GateRules& rules) {
  if (!healthy.base->binding || healthy.base->binding->resource != workload::Resource::secondary_storage) return std::nullopt;
  const std::optional<double> was = brokers_per_s(base, *healthy.base), is = was ? brokers_per_s(head, *healthy.head) : std::nullopt;
  if (!was || !is || *is >= *was) return std::nullopt;
  const double share = std::max(large_loss, allowance_of(rules, *healthy.head, *healthy.base, base).amount / healthy.base->value.value());
  const std::string of = of_cluster(metric_prefix(*healthy.head)), before = analysis::rate_said(*was), after = analysis::rate_said(*is);
  const bool is_worse = *is < (1 - share) * *was;
  return Check{.gate = {.text = "the brokers" + of + " keep their capacity",
                        .verdict = is_worse ? analysis::Verdict::failed : analysis::Verdict::passed,
                        .because = "without the limit of the secondary storage: " + before + " in BASE, " + after + " in HEAD",
                        .summary = is_worse ? "the capacity of the brokers" + of + " falls from " + before + " to " + after : "",
                        .row = {"Brokers' capacity" + of, before, after, is_worse ? "" : fmt::format("within {:.0f}%", 100 * share)}},
               .finding = is_worse ? Check::Finding::worse : Check::Finding::allowed,
               .group = Affected::load};
}

std::string unknown_load_note(const std::string& label) {
  return label + ": the load is not known, so the capacity may be too low. Set it with --load or in the scenario.";
}

// Without a load, nothing says how much capacity is needed. So the policy fails only a large loss, beyond what more replicas can cost.
std::optional<Check> capacity_check(const Side& base, const Side& head, const Pair& healthy, const GateRules& rules) {
  const std::size_t before = cluster_index(base, *healthy.base), after = cluster_index(head, *healthy.head);
  if (base.scenario == nullptr || head.scenario == nullptr || !healthy.base->value || !healthy.head->value) return std::nullopt;
  const int replicas_before = base.scenario->clusters[before].replication, replicas = head.scenario->clusters[after].replication;
  const double was = *healthy.base->value, is = *healthy.head->value * size_ratio(base, head, healthy),
               kept = std::min(1.0, static_cast<double>(replicas_before) / replicas);
  std::optional<Check> of_brokers = kept < 1 ? std::nullopt : brokers_check(base, head, healthy, rules);
  if (of_brokers) of_brokers->gate.row.note = unknown_load_note(of_brokers->gate.row.label);
  if (is >= was || (of_brokers && of_brokers->finding == Check::Finding::worse)) return of_brokers;
  const bool has_tolerance = tolerance_of(rules, *healthy.head) != nullptr;
  const double allowed = has_tolerance ? allowance_of(rules, *healthy.head, *healthy.base, base).amount : was * (1 - kept * (1 - large_loss));
  const std::string of = of_cluster(metric_prefix(*healthy.head)), text = "the capacity" + of + " is kept";
  analysis::Gate::Row row{"Capacity" + of, analysis::carried_said(was, bytes_of(base, *healthy.base)),
                          analysis::carried_said(is, bytes_of(base, *healthy.base)), "", unknown_load_note("Capacity" + of)};
  const std::string because = row.base + " in BASE, " + row.head + " in HEAD, and no load is given";
  const std::string summary = "the capacity" + of + " falls from " + row.base + " to " + row.head;
  const bool is_worse = is < was - allowed;
  if (!is_worse) row.remark = fmt::format("within {:.0f}%", 100 * allowed / was);
  Check check = is_worse ? failed_check(text, summary, because, row) : passed_check(text, because, row, Check::Finding::allowed);
  check.group = Affected::load;
  return check;
}

// What the brokers carry with only the CPU that they request. That is all that a busy node guarantees: Kubernetes, "Resource Management for Pods".
double guaranteed_per_s(Scenario scenario, std::size_t index) {
  Cluster& cluster = scenario.clusters[index];
  cluster.cpu_limit = cluster.request.cpu;
  return capacity_without_storage(deployment_of(scenario, to_world(scenario), index));
}

// The figures assume that brokers get the CPU up to their limit, so they do not show a lower request.
std::optional<Check> request_check(const Side& base, const Side& head, const Pair& healthy, std::optional<double> load, const GateRules& rules) {
  if (base.scenario == nullptr || head.scenario == nullptr || !healthy.base->value) return std::nullopt;
  const std::size_t before = cluster_index(base, *healthy.base), after = cluster_index(head, *healthy.head);
  const Cluster& cluster = head.scenario->clusters[after];
  const double cpu = cluster.request.cpu;
  if (cpu <= 0 || cpu >= base.scenario->clusters[before].request.cpu || (cluster.cpu_limit > 0 && cpu >= cluster.cpu_limit)) return std::nullopt;
  const double was = guaranteed_per_s(*base.scenario, before), is = guaranteed_per_s(*head.scenario, after) * size_ratio(base, head, healthy);
  if (!std::isfinite(was) || is >= was) return std::nullopt;
  const double tolerated = allowance_of(rules, *healthy.head, *healthy.base, base).amount / *healthy.base->value;
  const bool is_worse = load ? is < *load * size_ratio(base, head, healthy) && is < (1 - tolerated) * was : is < (1 - std::max(large_loss, tolerated)) * was;
  const std::string of = of_cluster(metric_prefix(*healthy.head)), text = "the requested CPU" + of + " is enough";
  analysis::Gate::Row row{"On busy nodes" + of, analysis::carried_said(was, bytes_of(base, *healthy.base)),
                          analysis::carried_said(is, bytes_of(base, *healthy.base))};
  const std::string because = "with only the CPU that the brokers request: " + row.base + " in BASE, " + row.head + " in HEAD";
  if (is_worse && !load) row.note = unknown_load_note(row.label);
  const std::string summary = "the brokers" + of + " request less CPU, so on busy nodes their capacity falls from " + row.base + " to " + row.head;
  Check check = is_worse ? failed_check(text, summary, because, row) : passed_check(text, because, row, Check::Finding::allowed);
  check.group = Affected::load;
  check.setting = cluster.path + ".resources.requests.cpu";
  return check;
}

bool is_load_assumed(const Side& side, const Metric& healthy) {
  const std::size_t index = cluster_index(side, healthy);
  return side.scenario != nullptr && index < side.scenario->clusters.size() && side.scenario->clusters[index].load.is_assumed;
}

}  // namespace

Checks load_checks(const Side& base, const Side& head, const GateRules& rules) {
  Checks checks;
  for (const Pair& healthy : pairs_of(base, head, named::throughput_healthy)) {
    if (healthy.base == nullptr || healthy.head == nullptr) continue;
    if (is_withheld(*healthy.base) || is_withheld(*healthy.head)) continue;  // The checks of the alarms judge its problem.
    const std::optional<double> load_before = load_of_cluster(base, *healthy.base), load_after = load_of_cluster(head, *healthy.head);
    const std::string prefix = metric_prefix(*healthy.head);
    const bool is_assumed = is_load_assumed(head, *healthy.head);
    for (const LoadCase& one : load_cases) {
      const Carrying was{analysis::find(base.metrics, metric_prefix(*healthy.base) + one.metric), load_before.value_or(load_after.value_or(0)),
                         bytes_of(base, *healthy.base)};
      const Carrying is{analysis::find(head.metrics, prefix + one.metric), load_after.value_or(was.load), bytes_of(head, *healthy.head), is_assumed};
      const bool is_healthy = is.metric == healthy.head;
      if ((was.metric == nullptr && is.metric == nullptr) || (is_healthy && is.load <= 0)) continue;
      const bool is_tolerated = !is_healthy && was.metric != nullptr && tolerance_of(rules, *was.metric) != nullptr;
      checks.push_back(load_check(one, prefix, was, is, is_tolerated ? allowance_of(rules, *was.metric, *was.metric, base).amount : 0));
    }
    const auto add = [&](std::optional<Check> check) {
      if (check) checks.push_back(std::move(*check));
    };
    if (rules.policy) {
      const bool is_stated = load_after > 0 && !is_assumed;
      if (!is_stated) add(capacity_check(base, head, healthy, rules));
      add(request_check(base, head, healthy, is_stated ? load_after : std::nullopt, rules));
    } else if (makes_default_checks(rules)) {
      add(brokers_check(base, head, healthy, rules));
    }
  }
  return checks;
}

}  // namespace nines::scenarios
