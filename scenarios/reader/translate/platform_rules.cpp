#include "scenarios/reader/translate/platform_rules.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/history.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/storage_size.hpp"

namespace nines::scenarios {
namespace {

struct CheckedContainer {
  std::string component;  // Empty for the brokers.
  std::string path;       // Of its key `resources`.
  Resources request, limit;
  std::int64_t heap_bytes = 0;

  std::string said() const { return component.empty() ? "each broker" : "each process of " + component; }
};

std::vector<CheckedContainer> containers_of(const Scenario& scenario, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  std::vector<CheckedContainer> all{{{}, cluster.path + ".resources", cluster.request, {cluster.cpu_limit, cluster.memory_limit_bytes}, cluster.heap_bytes}};
  const auto add = [&](const std::string& owner, const std::vector<Component>& components) {
    for (const Component& one : components)
      if (one.spec.runs == Runs::process && !one.of_management && (one.cpu_limit > 0 || one.memory_limit_bytes > 0))
        all.push_back(
            {one.spec.name, fmt::format("{}.components.{}.resources", owner, one.spec.name), one.spec.request, {one.cpu_limit, one.memory_limit_bytes}, one.heap_bytes});
  };
  add(cluster.path, cluster.components);
  if (index == 0 && scenario.management) add("management", scenario.management->components);
  return all;
}

// Sizes that conflict can be close to each other, so they are not rounded.
std::string exact_size_said(std::int64_t bytes) {
  constexpr std::int64_t gibi = 1 << 30;
  return bytes % gibi == 0 ? fmt::format("{} GiB", bytes / gibi) : fmt::format("{:.7g} MiB", static_cast<double>(bytes) / 0x1p20);
}

Breach refused_request(const CheckedContainer& container, const char* kind, const char* key, const std::string& request, const std::string& limit) {
  return {fmt::format("The {} request of {} is {}, above its limit of {}.", kind, container.said(), request, limit) +
              as_detail(" Kubernetes refuses such pods. Lower the request, or raise the limit."),
          {container.path + ".requests." + key, container.path + '.' + key},
          container.component};
}

// A measured fsync overrides the rule, because caches and file servers differ widely.
Breaches log_on(const Scenario& scenario, std::size_t index, std::string_view type, const Wording& words) {
  const std::vector<std::string>& own = scenario.clusters[index].pools;
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.disk.type == type && !pool.disk.is_fsync_given && std::find(own.begin(), own.end(), pool.name) != own.end())
      return {{"The brokers of pool " + analysis::plain(pool.name) + " keep their log on " + words, {"topology.nodePools." + pool.name + ".disk.type"}}};
  return {};
}

}  // namespace

Breaches cpu_above_limit(const Scenario& scenario, std::size_t cluster) {
  Breaches all;
  for (const CheckedContainer& one : containers_of(scenario, cluster))
    if (is_request_too_large(one.request.cpu, one.limit.cpu))
      all.push_back(refused_request(one, "CPU", "cpu", fmt::format("{:g}", one.request.cpu), fmt::format("{:g}", one.limit.cpu)));
  return all;
}

Breaches memory_above_limit(const Scenario& scenario, std::size_t cluster) {
  Breaches all;
  for (const CheckedContainer& one : containers_of(scenario, cluster))
    if (is_request_too_large(static_cast<double>(one.request.memory_bytes), static_cast<double>(one.limit.memory_bytes)))
      all.push_back(refused_request(one, "memory", "memory", exact_size_said(one.request.memory_bytes), exact_size_said(one.limit.memory_bytes)));
  return all;
}

Breaches heap_above_limit(const Scenario& scenario, std::size_t cluster) {
  Breaches all;
  for (const CheckedContainer& one : containers_of(scenario, cluster))
    if (is_heap_too_large(static_cast<double>(one.heap_bytes), static_cast<double>(one.limit.memory_bytes)))
      all.push_back({fmt::format("The Java heap of {} may grow to {}, but its container is limited to {}.", one.said(),
                                 exact_size_said(one.heap_bytes), exact_size_said(one.limit.memory_bytes)) +
                         as_detail(" The container is killed at that limit. Use a smaller heap, or raise the limit."),
                     {one.path + ".heap", one.path + ".memory"},
                     one.component});
  return all;
}

// With fewer than three voters, no budget keeps the quorum. Each of several budgets is assumed to cover an equal share of the replicas.
Breaches budget_beyond_quorum(const Scenario& scenario, std::size_t cluster) {
  const int voters = scenario.clusters[cluster].replication, spare = write_rule_of(scenario.clusters[cluster]).tolerated(voters);
  if (!scenario.operations || spare == 0) return {};
  const int budgets = scenario.operations->budgets;
  const int stopped = (std::min(scenario.operations->max_unavailable, voters) + budgets - 1) / budgets;
  if (stopped <= spare) return {};
  return {{fmt::format("The disruption budget lets a drain stop {} of {} replicas, which loses the quorum.", stopped, voters) +
               as_detail(" Allow at most " + analysis::number_of(static_cast<std::size_t>(spare), "broker", "brokers") + " to be unavailable."),
           {"operations.maxUnavailable"}}};
}

Breaches log_on_hard_disks(const Scenario& scenario, std::size_t cluster) {
  if (product_of(scenario.clusters[cluster]).allows_hard_disks) return {};
  return log_on(scenario, cluster, "hdd",
                "hard disks." + as_detail(" Slow writes delay heartbeats and cause elections. Use SSDs" +
                                          as_hint(" or, if the disks have a write cache, give your measured disk.fsync") + "."));
}

Breaches log_on_network_file_system(const Scenario& scenario, std::size_t cluster) {
  return log_on(scenario, cluster, "nfs",
                "a network file system, which can stall writes or corrupt the log." +
                    as_detail(" Use SSDs" + as_hint(" or, if your release supports this file system, give your measured disk.fsync") + "."));
}

Breaches storage_without_volumes(const Scenario& scenario, std::size_t cluster) {
  const Component* storage = storage_component(scenario.clusters[cluster]);
  if (storage == nullptr || storage->is_persistent || storage->spec.runs != Runs::process) return {};
  return {
      {"The secondary storage has no persistent volumes." + as_detail(" It loses its data when its pods are replaced, and the brokers do not export "
                                                                      "that data again. Give it volumes."),
       {scenario.clusters[cluster].path + ".components.secondaryStorage.persistent"}}};
}

// Of an unlimited history, only the first day counts: every disk is full in the end.
Breaches history_beyond_disks(const Scenario& scenario, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  const double there = cluster.history ? cluster.history->disk_bytes : cluster.storage.disk_bytes;
  if (there <= 0) return {};
  const double bytes = cluster.history ? cluster.history->bytes : history_bytes_per_s(cluster) * cluster.load.busy_hours * 3600;
  const double needed = history_disk_bytes(bytes, cluster.storage.is_relational ? 1 : cluster.storage.copies);
  if (needed <= there) return {};
  const std::string what = cluster.history ? "The history of " + analysis::size_said(bytes)
                                           : fmt::format("At a load of {}, one day of history", analysis::rate_said(cluster.load.process_instances_per_s));
  Breach breach{fmt::format("{} needs {} of disk space, including copies and headroom, but the secondary storage has {}.", what,
                            analysis::size_said(needed), analysis::size_said(there)) +
                    as_detail(fmt::format(" Exports stop when it is full. {} larger disks.", cluster.history ? "Keep less history, or use" : "Use")),
                {cluster.path + ".history.retention", cluster.path + ".history.disk", "costs.secondaryStorage.disk.size"}};
  const Component* storage = storage_component(cluster);
  if (storage != nullptr && !scenario.costs.secondary_storage && std::count(cluster.pools.begin(), cluster.pools.end(), storage->node_pool) == 0)
    breach.paths.push_back("topology.nodePools." + storage->node_pool + ".disk.size");
  return {breach};
}

}  // namespace nines::scenarios
