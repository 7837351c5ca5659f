// The size of a backup, the time that a restore takes, and the conditions of continuous backups.
#include "scenarios/reader/schema/backup.hpp"

#include <algorithm>
#include <cmath>

#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/writes.hpp"

namespace nines::scenarios {
namespace {

Law taking(double seconds, double seconds_per_gib, double bytes) {
  return Law::fixed(from_seconds(seconds + seconds_per_gib * bytes / static_cast<double>(std::int64_t{1} << 30)));
}

const Backup* backup_in(const Scenario& scenario) {
  return scenario.operations && scenario.operations->backup ? &*scenario.operations->backup : nullptr;
}

// Of the slowest disk below the brokers; 0: no limit.
double disk_rate_of(const Scenario& scenario, const Cluster& cluster) {
  double rate = 0;
  for (const NodePool& pool : scenario.topology.pools)
    if (std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) != cluster.pools.end()) rate = lower_limit(rate, pool.disk.bytes_per_s);
  return rate;
}

// The share of a backup that the broker with the most replicas holds.
double share_of_a_broker(const Cluster& cluster, int copies) {
  return std::min(1.0, std::ceil(1.0 * cluster.partitions * copies / cluster.brokers) / cluster.partitions);
}

Duration time_at(const Scenario& scenario, const Cluster& cluster, Duration every) {
  const Backup* backup = backup_in(scenario);
  return backup != nullptr && !backup->follows_size ? backup->takes : std::max(least_backup_time, copy_time(scenario, cluster, every));
}

}  // namespace

double backup_bytes(const Scenario& scenario, const Cluster& cluster) {
  const double state = static_cast<double>(cluster.state_bytes) * cluster.partitions;
  const Backup* backup = backup_in(scenario);
  if (backup != nullptr && backup->bytes) return static_cast<double>(*backup->bytes);
  if (scenario.costs.backups && scenario.costs.backups->bytes && scenario.clusters.size() == 1)
    return static_cast<double>(*scenario.costs.backups->bytes);
  const double log_s = backup != nullptr && backup->continuous ? seconds(backup->every) : uncompacted_log_s(cluster);
  const double retained_s = product_of(cluster).backup == BackupContent::retained_log ? mean_readable_s(cluster) : 0;
  return state + std::max(log_s, retained_s) * log_bytes_per_s(cluster.load);
}

double copied_bytes(const Scenario& scenario, const Cluster& cluster, Duration every) {
  const double whole = backup_bytes(scenario, cluster);
  const Backup* backup = backup_in(scenario);
  if (product_of(cluster).backup != BackupContent::retained_log || (backup != nullptr && backup->bytes)) return whole;
  return std::min(whole, static_cast<double>(cluster.state_bytes) * cluster.partitions + seconds(every) * log_bytes_per_s(cluster.load));
}

// Camunda backs up the secondary storage first, and snapshots of Elasticsearch are incremental (camunda-docs, operational-guides/backup-restore).
Duration copy_time(const Scenario& scenario, const Cluster& cluster, Duration every) {
  constexpr double upload_bytes_per_s = 100 * 0x1p20;  // Assumed to be the rate of the download below.
  double copy_s = copied_bytes(scenario, cluster, every) * share_of_a_broker(cluster, 1) / lower_limit(upload_bytes_per_s, disk_rate_of(scenario, cluster));
  if (const auto& history = cluster.history) {
    const double busy_s = std::min(seconds(every), cluster.load.busy_hours * 3600 * std::ceil(seconds(every) / seconds(24h)));
    copy_s += std::min(history->bytes, busy_s * history->bytes_per_s) / history->copy_bytes_per_s;
  }
  return from_seconds(std::ceil(std::min(copy_s, seconds(year))));
}

Duration backup_time(const Scenario& scenario, const Cluster& cluster) {
  const Backup* backup = backup_in(scenario);
  return backup == nullptr ? 0ns : time_at(scenario, cluster, backup->every);
}

std::optional<Duration> longest_backup_interval(const Scenario& scenario, Duration rpo) {
  const auto takes = [&](Duration every) {
    Duration longest{0};
    for (const Cluster& cluster : scenario.clusters) longest = std::max(longest, time_at(scenario, cluster, every));
    return longest;
  };
  std::chrono::seconds low{0}, high = std::chrono::floor<std::chrono::seconds>(std::min<Duration>(rpo, 365 * 24h)) + 1s;
  while (high - low > 1s) {
    const std::chrono::seconds middle = (low + high) / 2;
    (middle + takes(middle) <= rpo ? low : high) = middle;
  }
  if (const std::chrono::seconds round = std::chrono::floor<std::chrono::minutes>(low); low > 1h && takes(round) <= round) low = round;
  return low > 0s && takes(low) <= low ? std::optional<Duration>(low) : std::nullopt;
}

Law download_time(const Backup& backup, const Scenario& scenario, const Cluster& cluster) {
  constexpr double measured_bytes_per_s = 0x1p30 / 10.2;
  const double slower = measured_bytes_per_s / lower_limit(measured_bytes_per_s, disk_rate_of(scenario, cluster));
  return download_of(backup, slower * backup_bytes(scenario, cluster) * share_of_a_broker(cluster, cluster.replication));
}

// A retained log is the data, so a restore does not replay it. The operators who restore a sealed product are there to unseal it.
Law start_time(const Backup& backup, const Scenario& scenario, const Cluster& cluster) {
  const bool replays = product_of(cluster).backup != BackupContent::retained_log;
  const Law start = start_of(backup, replays ? backup_bytes(scenario, cluster) * share_of_a_broker(cluster, cluster.replication) : 0);
  const Duration sealed = cluster.start.costs.sealed_for(failure::Effect::planned_stop);
  return backup.start || sealed == 0ns ? start : Law::fixed(from_seconds(start.mean_s()) + sealed);
}

std::vector<std::string> obstacles_to_backups(const Scenario& scenario, const Cluster& cluster) {
  if (!scenario.operations || !scenario.operations->backup || !scenario.operations->backup->continuous) return {};
  std::vector<std::string> sentences;
  if (const Product& product = product_of(cluster); !product.has_continuous_backups)
    sentences.push_back(product.counts_instances() ? "Continuous backups need Camunda 8.9 or later, not " + cluster.profile_name
                                                   : product.words.name + " has no continuous backups");
  for (const Component& component : cluster.components)
    if (component.spec.name == "secondaryStorage" && (component.kind == "elasticsearch" || component.kind == "opensearch"))
      sentences.push_back("Continuous backups do not work with " + component.kind + "; they need a relational secondary storage, or none");
  return sentences;
}

void warn_of_continuous_backups(const Scenario& scenario, Context& context) {
  for (const Cluster& cluster : scenario.clusters)
    for (const std::string& sentence : obstacles_to_backups(scenario, cluster))
      context.warning(scenario.place_of("operations.backup.continuous"), scenario.clusters.size() > 1 ? cluster.name + ": " + sentence : sentence);
}

// Both formulas are straight lines through five measured backups of three brokers with three partitions: Zeebe chaos days, 2026-03-19.
Law download_of(const Backup& backup, double bytes) { return backup.download ? *backup.download : taking(27, 10.2, bytes); }
Law start_of(const Backup& backup, double bytes) { return backup.start ? *backup.start : taking(172, 50.3, bytes); }

}  // namespace nines::scenarios
