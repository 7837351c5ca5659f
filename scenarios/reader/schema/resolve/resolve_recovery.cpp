#include "scenarios/reader/schema/resolve/resolve_recovery.hpp"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/history.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/storage_size.hpp"
#include "scenarios/reader/text/suggest.hpp"

namespace nines::scenarios {
namespace {

// The nodes of one complete secondary storage, and the disk of each. 0: not known.
struct StorageNodes {
  int count = 3;  // As in Camunda's Helm chart.
  double disk_bytes = 0, disk_bytes_per_s = 0;
};

StorageNodes storage_nodes(const Document& document, const Scenario& scenario, const Cluster& cluster, const Catalogs& catalogs) {
  StorageNodes nodes;
  const Component* storage = storage_component(cluster);
  if (storage != nullptr) nodes.count = nodes_of_one_storage(scenario, cluster, *storage);
  if (const auto& priced = scenario.costs.secondary_storage) {
    if (storage == nullptr) nodes.count = priced->nodes;
    nodes.disk_bytes = static_cast<double>(priced->disk_bytes);
    nodes.disk_bytes_per_s = priced->speed.bytes_per_s;
    for (const DiskType& type : catalogs.disks)
      if (type.name == priced->disk_type && nodes.disk_bytes_per_s <= 0) nodes.disk_bytes_per_s = limits_of(type, priced->disk_bytes).bytes_per_s;
  }
  if (storage == nullptr || storage->spec.runs != Runs::process || prices_own_volumes(document)) return nodes;
  // The disks of a pool with brokers are those of the brokers.
  const bool has_brokers = std::find(cluster.pools.begin(), cluster.pools.end(), storage->node_pool) != cluster.pools.end();
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.name == storage->node_pool && !has_brokers) return {nodes.count, static_cast<double>(pool.disk.size_bytes), pool.disk.bytes_per_s};
  return nodes;
}

bool is_unlimited(const HistoryDocument& written) { return *written.retention == Duration::max(); }

History history_by_rules(const HistoryDocument& written, const Cluster& cluster) {
  const Load& load = cluster.load;
  const bool is_limited = written.retention.ok && !is_unlimited(written);
  const Duration kept = is_limited ? *written.retention : History::usual_retention;
  const Duration in_optimize = written.optimize_retention.ok ? *written.optimize_retention : is_limited ? kept : History::usual_optimize_retention;
  const double per_day = written.per_day.ok ? *written.per_day : load.process_instances_per_s * load.busy_hours * 3600;
  const double reports = cluster.storage.serves_optimize ? optimize_bytes(load, per_day, in_optimize) : 0;
  const bool has_own_reports = cluster.storage.is_relational;
  return {.bytes = written.size.ok ? static_cast<double>(*written.size) : operate_bytes(load, per_day, kept, *written.running) + (has_own_reports ? 0 : reports),
          .reports_bytes = has_own_reports ? reports : 0,
          .bytes_per_s = history_bytes_per_s(cluster)};
}

void resolve_history(const Document& document, const HistoryDocument& written, const Catalogs& catalogs, const Scenario& scenario, Cluster& cluster,
                     Context& context) {
  const std::string path = cluster.path + ".history";
  if (!cluster.exports() || cluster.support.storages.empty())
    return context.warning(written.retention.given ? written.retention.place : Place{scenario.file, 0, 0},
                           "'" + path + "' has no effect without a secondary storage");
  const StorageNodes nodes = storage_nodes(document, scenario, cluster, catalogs);
  const int count = cluster.storage.is_relational ? 1 : std::max(1, nodes.count);
  cluster.storage.disk_bytes = count * (written.disk.ok ? std::max(1.0, static_cast<double>(*written.disk)) : nodes.disk_bytes);
  if (is_unlimited(written) && !written.size.ok) return;
  History history = history_by_rules(written, cluster);
  Cluster idle = cluster;
  idle.load.process_instances_per_s = 0;
  history.bytes_of_load = history.bytes - history_by_rules(written, idle).bytes;
  history.nodes = count;
  history.disk_bytes = cluster.storage.disk_bytes;
  const double each = written.copy_rate.ok ? *written.copy_rate : storage_copy_rate(cluster.storage, nodes.disk_bytes_per_s);
  history.copy_bytes_per_s = std::max(history.nodes * each, history.bytes / seconds(year));
  if (!written.size.ok)
    context.explain_default(
        path + ".size", analysis::ungrouped(history.bytes / 0x1p30, 3) + "GiB",
        "the instances that are kept, by their records and payload: camunda-docs, sizing-your-environment.md; zeebe-chaos 2026-07-09");
  if (!written.copy_rate.ok)
    context.explain_default(path + ".restoreRate", analysis::ungrouped(each / 0x1p20, 3) + "MiB/s",
                            cluster.storage.is_relational ? "assumption: the rate of a usual network disk"
                                                          : "Elasticsearch, index recovery settings: indices.recovery.max_bytes_per_sec");
  cluster.history = history;
}

// With a history, the steps that restore a secondary storage follow from its size.
void replace_assumed_restores(const OperationsDocument& written, const Scenario& scenario, Operations& operations) {
  Duration longest{0};
  for (const Cluster& cluster : scenario.clusters) {
    if (cluster.exports() && !cluster.support.storages.empty() && !cluster.history) return;
    if (cluster.history) longest = std::max(longest, cluster.history->restore_time());
  }
  if (longest == 0ns) return;
  if (operations.standby && written.standby && !written.standby->storage.given) operations.standby->storage = Law::fixed(0ns);
  if (operations.failover && !written.failover->restore.given && seconds(longest) > operations.failover->restore.mean_s())
    operations.failover->restore = Law::fixed(longest);
}

// Explains the size of a backup and the time of a restore, which follow from the load. Only for scenarios with one cluster.
void explain_backup(const Backup& backup, const Scenario& scenario, Context& context) {
  if (scenario.clusters.size() != 1) return;
  const Cluster& cluster = scenario.clusters.front();
  const double bytes = backup_bytes(scenario, cluster);
  if (!backup.bytes)
    context.explain_default("operations.backup.size", analysis::ungrouped(bytes / static_cast<double>(std::int64_t{1} << 30), 3) + "GiB",
                            scenario.costs.backups && scenario.costs.backups->bytes ? "costs.backups.size"
                            : backup.continuous ? "the state, and the log written from one backup to the next: Zeebe chaos days, 2026-03-19"
                            : product_of(cluster).backup == BackupContent::retained_log
                                ? "assumption: the state, and the log of the whole retention"
                                : "assumption: the state, and the log written from one snapshot to the next");
  const auto explain = [&](const char* key, const std::optional<Law>& written, const Law& law, const char* source) {
    if (!written) context.explain_default(std::string("operations.backup.") + key, analysis::ungrouped(law.sample_mean_s(), 3) + "s", source);
  };
  if (backup.follows_size)
    explain("takes", {}, Law::fixed(backup_time(scenario, cluster)),
            "assumption: the time to copy the new history and the partitions, and at least 1 min");
  explain("download", backup.download, download_time(backup, scenario, cluster),
          "27 s and 10.2 s for each GiB of a broker: Zeebe chaos days, 2026-03-19");
  explain("start", backup.start, start_time(backup, scenario, cluster),
          cluster.start.costs.is_sealed() ? "start.unseal, 172 s and 50.3 s for each GiB of a broker: Zeebe chaos days, 2026-03-19"
                                          : "172 s and 50.3 s for each GiB of a broker: Zeebe chaos days, 2026-03-19");
}

void check_recovery_region(const Written<std::string>& name, const Scenario& scenario, const Operations& operations, Context& context) {
  if (!operations.standby && (!operations.backup || operations.backup->place == Backup::Place::same_region))
    return context.warning(name.place, "'operations.recoveryRegion' has no effect without a standby or backups in another region");
  // Listing the regions reads every price, and an advice checks thousands of designs.
  if (!scenario.prices || has_own_sites(scenario) || cost::find_region(*scenario.prices, *name) != nullptr) return;
  const std::vector<std::string> known = cost::regions(*scenario.prices);
  if (!known.empty() && std::find(known.begin(), known.end(), *name) == known.end())
    context.warning(name.place, "the price catalogue has no region '" + *name + "'" + did_you_mean(*name, known, context));
}

void warn_of_hopeful_steps(const OperationsDocument& written, const Scenario& scenario, const Operations& operations, Context& context) {
  if (written.standby && !written.standby->machines.given && *written.standby->kind == Standby::Kind::cold && has_own_sites(scenario))
    context.warning(written.standby->decision.place, "a cold standby assumes that new machines are ready within 40 min, as in a cloud" +
                                                         as_hint(". For your own data centres, give that time under 'standby.machines'"));
  if (!operations.backup || !written.backup || !written.backup->takes.ok) return;
  for (const Cluster& cluster : scenario.clusters)
    if (const Duration copy = copy_time(scenario, cluster, operations.backup->every); copy > std::max(least_backup_time, 2 * *written.backup->takes))
      return context.warning(written.backup->takes.place,
                             fmt::format("a backup of this size takes about {:.0f} s, so more data is lost than this value suggests", seconds(copy)) +
                                 as_hint("; leave 'takes' out, or give the 'size' that a backup copies"));
}

}  // namespace

void resolve_recovery(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (context.error_count() > 0) return;
  const auto resolve_one = [&](const ClusterDocument& written, const std::string& path) {
    for (Cluster& cluster : scenario.clusters)
      if (written.history && cluster.path == path) resolve_history(document, *written.history, catalogs, scenario, cluster, context);
  };
  if (document.cluster) resolve_one(*document.cluster, "cluster");
  for (const ClusterDocument& written : *document.clusters) resolve_one(written, "clusters." + *written.name);
  if (!document.operations || !scenario.operations) return;
  const OperationsDocument& written = *document.operations;
  Operations& operations = *scenario.operations;
  replace_assumed_restores(written, scenario, operations);
  if (operations.backup) explain_backup(*operations.backup, scenario, context);
  if (written.recovery_region.ok) check_recovery_region(written.recovery_region, scenario, operations, context);
  warn_of_hopeful_steps(written, scenario, operations, context);
}

}  // namespace nines::scenarios
