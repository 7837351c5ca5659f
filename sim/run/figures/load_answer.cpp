#include "sim/run/figures/load_answer.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>

#include "analysis/exact/full_disks.hpp"
#include "analysis/load/slowed.hpp"
#include "analysis/report/format.hpp"
#include "analysis/stats/replication.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "models/workload/capacity.hpp"
#include "models/workload/losses.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/slowdown.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/capacity_evidence.hpp"
#include "sim/run/figures/load_study.hpp"
#include "sim/run/figures/slow_figures.hpp"
#include "sim/run/figures/stopped_words.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::Metrics;
using analysis::Origin;
namespace named = analysis::named;

constexpr std::size_t most_integrated = 256;  // The maximum number of partitions for which the capacity is recalculated at every change.

std::string place(const workload::Limit& limit, const workload::Deployment& deployment) {
  using enum workload::Resource;
  if (limit.resource == secondary_storage && deployment.storage.is_assumed) return "assumed size";
  if (limit.where < 0) return {};
  switch (limit.resource) {
    case cpu:
    case disk_bytes:
    case flush_rate:
    case network_bytes: return deployment.machines[static_cast<std::size_t>(limit.where)].name;
    case partition_thread:
    case flush:
    case replication_window:
    case request_limit:
    case no_leader: return "partition " + std::to_string(limit.where + 1);
    case secondary_storage:
    case write_limit:
    case workers: break;
  }
  return {};
}

// For example "CPU of brokers-0 binds, then partition thread at 319; bottleneck law".
std::string binding(const workload::Capacity& capacity, const workload::Deployment& deployment) {
  const std::string where = place(capacity.binding, deployment);
  std::string words = workload::name(capacity.binding.resource) + (where.empty() ? "" : " of " + where) + " is the bottleneck";
  if (std::isfinite(capacity.next.per_s) && capacity.per_s > 0)
    words += std::string(", then ") + workload::name(capacity.next.resource) + " at " +
             (capacity.next.per_s >= 1000 ? analysis::grouped(static_cast<std::uint64_t>(std::llround(capacity.next.per_s)))
                                          : analysis::significant(capacity.next.per_s, 3));
  return words + "; bottleneck analysis";
}

Metric throughput(const std::string& name, const workload::Capacity& capacity, const workload::Deployment& deployment, const std::string& what) {
  Metric metric{.name = name, .value = {}, .low = {}, .high = {}, .unit = "1/s", .method = "nothing limits it", .origin = Origin::calculated};
  if (!std::isfinite(capacity.per_s)) return metric;
  metric.value = metric.low = metric.high = capacity.per_s;
  metric.exact = true;
  metric.method = binding(capacity, deployment) + what;
  metric.binding = analysis::Bottleneck{capacity.binding.resource, place(capacity.binding, deployment)};
  return metric;
}

// Adds a range to a throughput: published tests of similar clusters disagree, unless the user measured the costs, and so do benchmarks of some
// machines. `on_fastest` is the throughput at the upper end of their speeds.
void add_band(const Cluster& cluster, double on_fastest, Metric& metric) {
  if (!metric.value) return;
  const double least = cluster.calibration ? 1 : cluster.costs.least_carried, most = cluster.calibration ? 1 : cluster.costs.most_carried;
  if (least >= 1 && most <= 1 && on_fastest <= *metric.value) return;
  metric.band_low = *metric.value * least;
  metric.band_high = std::max(*metric.value, on_fastest) * most;
}

// A leader with fewer followers sends less. That is no capacity to plan with, because the cluster cannot sustain it when they return.
void limit_to_healthy(const Metric& healthy, const std::string& what_is_lost, Metric& after_loss) {
  if (!healthy.value || !after_loss.value || *after_loss.value <= *healthy.value) return;
  const std::string surplus = analysis::significant(100 * (*after_loss.value / *healthy.value - 1), 2);
  const std::string method = "as without the loss, although fewer replicas would allow " + surplus + " % more: " + healthy.method + what_is_lost;
  const std::string name = after_loss.name;
  after_loss = healthy;
  after_loss.name = name;
  after_loss.method = method;
}

// The workload knows no controllers. Without their quorum, partitions stop although they have enough replicas.
workload::Loss with_controllers(workload::Loss loss, failure::Scope scope, const world::Options& world, std::size_t cluster) {
  if (loss.left.per_s <= 0 || world.clusters[cluster].controllers().empty()) return loss;
  const world::Consequences consequences(world, cluster);
  const std::size_t places = scope == failure::Scope::zone ? world.topology.zones.size() : world.topology.regions.size();
  for (std::uint32_t place = 0; place < places; ++place) {
    const world::PartitionCounts counts = consequences.without(consequences.inside(scope, place));
    if (counts.without_controllers == 0) continue;
    loss.which = static_cast<int>(place);
    loss.stopped = counts.no_quorum;
    loss.left = {};
    loss.left.binding.resource = workload::Resource::no_leader;
  }
  return loss;
}

Metrics solve(const Scenario& scenario, const world::Options& world, std::size_t index, const workload::Deployment& deployment, const std::string& at) {
  const Cluster& cluster = scenario.clusters[index];
  const std::optional<workload::Deployment> fastest = fastest_deployment(scenario, world, index);
  Metrics out;
  out.push_back(throughput(at + named::throughput_healthy, workload::capacity(deployment, workload::healthy(deployment)), deployment,
                           std::string("; ") + command_words(cluster)));
  add_band(cluster, fastest ? workload::capacity(*fastest, workload::healthy(*fastest)).per_s : 0, out.back());
  // `worst` finds the worst loss of a deployment, and `which` names the place that is lost.
  const auto lost = [&](const char* name, const auto& worst, const auto& which) {
    const workload::Loss loss = worst(deployment);
    const std::string tried =
        loss.looked_at < loss.of ? ", the worst in a sample of " + std::to_string(loss.looked_at) + " out of " + std::to_string(loss.of) : std::string();
    const std::string what_is_lost = "; " + which(loss) + " lost" + tried;
    out.push_back(throughput(at + name, loss.left, deployment, what_is_lost));
    add_band(cluster, fastest ? worst(*fastest).left.per_s : 0, out.back());
    limit_to_healthy(out.front(), what_is_lost, out.back());
    if (const std::size_t all = deployment.partitions.size(); loss.stopped > 0 && loss.stopped < all)
      out.back().detail = stopped_words(loss.stopped, all, product_of(cluster).words, default_load(cluster).routing);
  };
  using workload::Deployment;
  if (deployment.machines.size() > 1)
    lost(
        named::throughput_node_lost, [](const Deployment& d) { return workload::node_lost(d); },
        [&](const workload::Loss& loss) { return lost_node(deployment, loss); });
  const std::size_t zones = std::set(deployment.zone_of.begin(), deployment.zone_of.end()).size();
  const std::size_t regions = std::set(deployment.region_of.begin(), deployment.region_of.end()).size();
  const bool fails_over = world::failover_of(world, index) != nullptr;
  const auto region_said = [&](const workload::Loss& loss) {
    return (fails_over ? "after a failover, " : "") + world.topology.regions[static_cast<std::size_t>(loss.which)].name;
  };
  if (zones > 1 && zones == regions && fails_over)  // Each zone is a whole region.
    lost(
        named::throughput_zone_lost, [](const Deployment& d) { return workload::region_lost_with_failover(d); }, region_said);
  else if (zones > 1)
    lost(
        named::throughput_zone_lost, [&](const Deployment& d) { return with_controllers(workload::zone_lost(d), failure::Scope::zone, world, index); },
        [&](const workload::Loss& loss) { return world.topology.zones[static_cast<std::size_t>(loss.which)].name; });
  if (regions > 1) {
    lost(
        named::throughput_region_lost,
        [&](const Deployment& d) {
          return fails_over ? workload::region_lost_with_failover(d) : with_controllers(workload::region_lost(d), failure::Scope::region, world, index);
        },
        region_said);
  }
  return out;
}

Metric most_measured(const std::string& at, const Cluster& cluster) {
  const double per_s = most_measured_per_s(cluster);
  const bool is_cited = !cluster.measured.source.empty() && !cluster.calibration;
  const std::string test = is_cited ? cluster.measured.source : "the largest load test of the profile or the scenario, for this many brokers";
  return {.name = at + named::throughput_measured,
          .value = per_s,
          .low = per_s,
          .high = per_s,
          .unit = "1/s",
          .method = per_s > 0 ? test : "no load test of this product is known",
          .exact = true,
          .origin = Origin::calculated};
}

// Adds the latency at the demand while all brokers run. There is no value if the demand exceeds the capacity.
void add_latency(const std::string& at, const Cluster& cluster, const workload::Deployment& deployment, double demand, Metrics& out) {
  if (demand <= 0) return;
  const ClientLatency latency = client_latency(cluster, deployment, workload::healthy(deployment), demand);
  const std::string rate = analysis::significant(demand, 3) + " per second, with all brokers healthy";
  const auto add = [&](const char* name, double value) {
    Metric metric{.name = at + name,
                  .value = {},
                  .low = {},
                  .high = {},
                  .unit = "s",
                  .method = "none, because the load exceeds the throughput and queues grow without limit: " + rate,
                  .origin = Origin::approximated};
    if (std::isfinite(value)) {
      metric.value = value;
      metric.method = "analytical approximation at " + rate + (latency.is_limited ? "; back pressure rejects some commands to keep it there" : "");
    }
    out.push_back(std::move(metric));
  };
  add(named::latency_p50, latency.p50_s);
  add(named::latency_p99, latency.p99_s);
}

Metric long_run(const std::string& at, const analysis::LongRun& of, double longest_s, double lost_by_storage) {
  analysis::Estimate estimate = of.throughput(longest_s);
  for (std::optional<double>* part : {&estimate.value, &estimate.low, &estimate.high})
    if (*part) **part = std::max(0.0, **part - lost_by_storage);
  return {.name = at + named::throughput_long_run,
          .value = estimate.value,
          .low = estimate.low,
          .high = estimate.high,
          .unit = "1/s",
          .method = estimate.method + (lost_by_storage > 0 ? "; the loss by failed storage nodes is calculated" : ""),
          .origin = Origin::simulated};
}

std::string per_second(double value) { return analysis::significant(value, 3) + " per second"; }

// Returns demand_met without a simulation. That is only possible if the demand is carried always or never.
std::optional<Metric> demand_met_surely(const std::string& at, const Metric* up, workload::Carried carried, double demand, double carried_per_s) {
  if (carried == workload::Carried::never)
    return Metric{
        .name = at + named::demand_met,
        .value = 0,
        .low = 0,
        .high = 0,
        .unit = "1",
        .method = per_second(demand) + " are needed, and the healthy cluster sustains " + per_second(carried_per_s) + "; bottleneck analysis",
        .exact = true,
        .origin = Origin::calculated};
  if (carried != workload::Carried::always || up == nullptr) return std::nullopt;
  Metric metric = *up;
  metric.name = at + named::demand_met;
  metric.method = "uptime.all: the cluster sustains " + per_second(carried_per_s) + " even if one broker leads all of its partitions; " + up->method;
  return metric;
}

Metric unknown_demand_met(const std::string& at) {
  const std::string why =
      "not known, because it depends on the leaders, which are followed for at most " + std::to_string(most_integrated) + " partitions";
  Metric metric = analysis::without_figure(at + named::demand_met, "1", why);
  metric.detail = why;
  return metric;
}

// The demand is missed while the cluster is down, and while it is up but too slow. Both shares are subtracted. Subtracting their limits too gives a
// cautious interval.
Metric demand_met(const std::string& at, const Metric& up, const analysis::Estimate& short_of, double demand) {
  Metric metric{.name = at + named::demand_met, .value = {}, .low = {}, .high = {}, .unit = "1", .method = {}};
  metric.origin = up.origin == Origin::simulated ? Origin::simulated : Origin::combined;
  const auto uptime = [](double value) { return std::clamp(value, 0.0, analysis::largest_below_one); };
  if (up.value) metric.value = uptime(*up.value - short_of.value.value_or(0));
  if (up.low && short_of.high) metric.low = uptime(*up.low - *short_of.high);
  if (up.high) metric.high = uptime(*up.high - short_of.low.value_or(0));
  metric.method = "uptime.all minus the time with a throughput below " + analysis::significant(demand, 3) + " per second: " + short_of.method;
  return metric;
}

void add_bytes(double command_bytes, Metrics& metrics) {
  for (Metric metric : Metrics(metrics)) {
    if (metric.unit != "1/s") continue;
    metric.name = analysis::in_bytes(metric.name);
    metric.unit = "B/s";
    metric.method += "; batches have " + analysis::grouped(static_cast<std::uint64_t>(command_bytes)) + " bytes";
    for (std::optional<double>* part : {&metric.value, &metric.low, &metric.high, &metric.band_low, &metric.band_high})
      if (*part) **part *= command_bytes;
    metrics.push_back(std::move(metric));
  }
}

// For time in which the cluster stays up but rejects a part of its load. `why` names the cause.
void subtract_shortfall(double share, const char* why, Metric& met) {
  if (share <= 0 || met.exact) return;
  if (!met.value && met.low) met.value = met.high = 1;
  for (std::optional<double>* part : {&met.value, &met.low, &met.high})
    if (*part) **part = std::max(0.0, **part - share);
  met.method += std::string("; ") + why + " is calculated";
}

}  // namespace

LoadAnswer::LoadAnswer(const Scenario& scenario, const world::Options& world) {
  const std::vector<failure::Change> slow = world::kinds_of_slowdowns(world);
  std::size_t partitions = 0;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const std::string prefix = scenario.clusters.size() > 1 ? scenario.clusters[c].name + "." : std::string();
    const workload::Deployment deployment = deployment_of(scenario, world, c);
    const double demand = demand_of(scenario.clusters[c]);
    double worst = 0;
    workload::Carried carried = demand > 0 ? workload::carried(deployment, demand, &worst) : workload::Carried::always;
    const bool may_be_too_slow = demand > 0 && carried == workload::Carried::always && analysis::least_while_slow(deployment, slow) < demand;
    if (may_be_too_slow) carried = workload::Carried::sometimes;
    Metrics others{most_measured(prefix, scenario.clusters[c])};
    add_latency(prefix, scenario.clusters[c], deployment, demand, others);
    clusters_.push_back({.prefix = prefix,
                         .solved = solve(scenario, world, c, deployment, prefix),
                         .others = std::move(others),
                         .long_run = analysis::LongRun(deployment, {first_broker(scenario, c), partitions}, demand),
                         .demand_per_s = demand,
                         .carried = carried,
                         .worst_per_s = worst,
                         .integrates = deployment.partitions.size() <= most_integrated,
                         .may_be_too_slow = may_be_too_slow,
                         .command_bytes = command_bytes_of(scenario.clusters[c]),
                         .slow = std::make_shared<const SlowStudy>(slow_study(scenario, world, c, deployment))});
    partitions += deployment.partitions.size();
  }
  weigh_faults(world);
}

void LoadAnswer::weigh_faults(const world::Options& world) {
  const analysis::RepairTimes repairs(world);
  longest_s_ = seconds(repairs.longest());
  longest_words_ = analysis::human_time(longest_s_, 2) + (repairs.longest_mode().empty() ? "" : " (mean repair of " + repairs.longest_mode() + ")");
  for (std::size_t c = 0; c < clusters_.size(); ++c) {
    Cluster& cluster = clusters_[c];
    const SlowFigures slow = cluster.slow->figures(world);
    cluster.with_slow = cluster.others;
    slow.put_latencies(cluster.prefix, cluster.with_slow);
    cluster.throttled_share = analysis::FullDisks(world, c).throttled_share();
    cluster.by_storage = analysis::storage_losses(world, c, cluster.long_run.deployment(), cluster.long_run.place().first_broker, cluster.demand_per_s);
    cluster.slow_failed = slow.sum(&analysis::SlowBrokers::failed);
    cluster.slow_delayed = slow.sum(&analysis::SlowBrokers::delayed);
  }
}

void LoadAnswer::add(const world::Record& record) {
  records_ = true;
  for (Cluster& cluster : clusters_)
    if (cluster.integrates) cluster.long_run.add(record);
}

void LoadAnswer::merge(const LoadAnswer& later) {
  SIM_CHECK(clusters_.size() == later.clusters_.size(), "answers that are merged are of one scenario");
  records_ = records_ || later.records_;
  for (std::size_t c = 0; c < clusters_.size(); ++c) clusters_[c].long_run.merge(later.clusters_[c].long_run);
}

void LoadAnswer::write(ByteWriter& out) const {
  out.byte(records_ ? 1 : 0);
  for (const Cluster& cluster : clusters_) cluster.long_run.write(out);
}

void LoadAnswer::read(ByteReader& in) {
  records_ = in.byte() != 0;
  for (Cluster& cluster : clusters_) cluster.long_run.read(in);
}

void LoadAnswer::put_slow_requests(Metrics& metrics) const {
  for (const Cluster& cluster : clusters_) {
    add_slow_requests(cluster.prefix, cluster.slow_failed, cluster.slow_delayed, metrics);
    cluster.slow->bound_requests(cluster.prefix, metrics);
  }
}

void LoadAnswer::put_into(Metrics& metrics) const {
  put_slow_requests(metrics);
  for (const Cluster& cluster : clusters_) {
    Metrics mine = cluster.solved;
    const Metric* up = analysis::find(metrics, cluster.prefix + named::uptime_all);
    const bool is_integrated = records_ && cluster.integrates;
    if (is_integrated) mine.insert(mine.begin() + 1, long_run(cluster.prefix, cluster.long_run, longest_s_, cluster.by_storage.per_s));
    // If the demand is carried after any single fault, only faults that overlap can cause a shortfall.
    if (is_integrated && (cluster.carried != workload::Carried::always || cluster.long_run.shortfall_s() > 0)) {
      if (up != nullptr && cluster.demand_per_s > 0)
        mine.push_back(demand_met(cluster.prefix, *up, cluster.long_run.shortfall(longest_s_, longest_words_), cluster.demand_per_s));
    } else if (cluster.demand_per_s > 0) {
      const double per_s = cluster.carried == workload::Carried::never ? cluster.solved.front().value.value_or(0) : cluster.worst_per_s;
      if (auto met = demand_met_surely(cluster.prefix, up, cluster.carried, cluster.demand_per_s, per_s))
        mine.push_back(std::move(*met));
      else if (up != nullptr && !cluster.integrates)
        mine.push_back(unknown_demand_met(cluster.prefix));
    }
    for (Metric& metric : mine) {
      if (metric.name != cluster.prefix + named::demand_met) continue;
      subtract_shortfall(cluster.throttled_share, "throttling during export outages", metric);
      subtract_shortfall(cluster.by_storage.short_share, "the shortfall while storage nodes are down", metric);
    }
    mine.insert(mine.end(), cluster.with_slow.begin(), cluster.with_slow.end());
    if (cluster.command_bytes > 0) add_bytes(cluster.command_bytes, mine);
    analysis::add_to_cluster(metrics, cluster.prefix, std::move(mine));
  }
}

bool LoadAnswer::exceeds_what_is_left() const {
  return std::any_of(clusters_.begin(), clusters_.end(), [](const Cluster& cluster) {
    return cluster.may_be_too_slow || std::any_of(cluster.solved.begin(), cluster.solved.end(), [&](const Metric& metric) {
             // A throughput of 0 counts as downtime, not as missing capacity.
             return metric.value && *metric.value > 0 && *metric.value < cluster.demand_per_s;
           });
  });
}

bool LoadAnswer::needs_records() const {
  return std::any_of(clusters_.begin(), clusters_.end(), [](const Cluster& cluster) {
    return cluster.demand_per_s > 0 && cluster.integrates && cluster.carried == workload::Carried::sometimes;
  });
}

}  // namespace nines::scenarios
