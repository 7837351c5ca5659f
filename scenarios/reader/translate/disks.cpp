#include "scenarios/reader/translate/disks.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "analysis/exact/full_disks.hpp"
#include "models/workload/backlog.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/translate/storage_of.hpp"

namespace nines::scenarios {
namespace {

workload::StoppedExports stopped_exports(const Cluster& cluster) { return {exported_per_s(cluster) / cluster.partitions, cluster.flow.writes}; }

// A disk is named by its broker if each has a volume, and otherwise by its node.
std::size_t disk_of_replica(const Scenario& scenario, const world::Options& world, const world::Replica& replica) {
  return has_volume_per_broker(scenario) ? replica.broker.index() : world.brokers[replica.broker.index()].node.index();
}

std::map<std::size_t, int> replicas_by_disk(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  std::map<std::size_t, int> replicas;
  for (std::size_t p = 0; p < world.clusters[cluster].partitions.size(); ++p)
    for (const world::Replica& replica : world::holders_of(world.clusters[cluster], p)) ++replicas[disk_of_replica(scenario, world, replica)];
  return replicas;
}

struct ReplicaLog {
  double retained_s = 0;
  double weight = 1;  // See Topic::weight.
};

std::map<std::size_t, std::vector<ReplicaLog>> logs_by_disk(const Scenario& scenario, const world::Options& world, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  std::map<std::size_t, std::vector<ReplicaLog>> logs;
  auto partition = world.clusters[index].partitions.begin();
  for (const Topic& topic : topics_of(cluster))
    for (int p = 0; p < topic.partitions; ++p)
      for (const world::Replica& replica : *partition++)
        logs[disk_of_replica(scenario, world, replica)].push_back({seconds(retained(cluster, topic)), topic.weight});
  return logs;
}

// `disk` must have the rate of replicas with the mean load.
void put_logs_of_topics(std::vector<ReplicaLog> logs, BrokerDisk& disk) {
  double weights = 0, weighted_s = 0;
  for (const ReplicaLog& log : logs) {
    weights += log.weight;
    weighted_s += log.weight * log.retained_s;
  }
  disk.log_per_s *= weights / disk.replicas;
  if (weights <= 0) return;
  disk.kept_s = weighted_s / weights;
  std::ranges::sort(logs, {}, &ReplicaLog::retained_s);
  for (const ReplicaLog& log : logs) {
    disk.retained_s.push_back(log.retained_s);
    disk.weights.push_back(log.weight * disk.replicas / weights);
  }
}

std::map<std::size_t, double> bytes_of_other_clusters(const Scenario& scenario, const world::Options& world, std::size_t own) {
  std::map<std::size_t, double> bytes;
  for (std::size_t c = 0; c < scenario.clusters.size() && !has_volume_per_broker(scenario); ++c) {
    if (c == own) continue;
    const Cluster& other = scenario.clusters[c];
    const double each = static_cast<double>(other.state_bytes) + log_bytes_per_s(other.load) / other.partitions * kept_log_s(scenario, other);
    for (const auto& [node, replicas] : replicas_by_disk(scenario, world, c)) bytes[node] += replicas * each;
  }
  return bytes;
}

std::optional<std::uint32_t> storage_component(const Scenario& scenario, const world::Options& world, const Cluster& cluster) {
  const std::string name = (scenario.clusters.size() > 1 ? cluster.name + '.' : "") + "secondaryStorage";
  const std::vector<services::Component>& all = world.services.components;
  const auto found = std::find_if(all.begin(), all.end(), [&](const services::Component& one) { return one.name == name && !one.processes.empty(); });
  return found == all.end() ? std::nullopt : std::optional(static_cast<std::uint32_t>(found - all.begin()));
}

// How fast a backlog drains only matters for a stop that follows soon after another one. A storage whose size is known may be slower than the measured
// one, with which 59 million records drained at 1.2 times the rate of the load (zeebe-chaos, 2026-06-18). One that is too small has its own alarm.
double spare_share_of(const Scenario& scenario, const world::Options& world, std::size_t index) {
  constexpr double measured = 1.2, least = 0.01;
  const Cluster& cluster = scenario.clusters[index];
  if (cluster.storage.records_per_s <= 0 && cluster.storage.cores <= 0) return measured;
  const double takes_per_s = storage_of(scenario, world, index, {}).records_per_s;
  return takes_per_s > 0 ? std::clamp(takes_per_s / exported_per_s(cluster) - 1, least, measured) : measured;
}

}  // namespace

// A replica stops growing when it has reached its retention.
double BrokerDisk::time_to_hold_s(double bytes) const {
  double left_s = bytes / log_per_s * replicas;  // In seconds of the mean replica's log.
  double growing = replicas;
  for (std::size_t r = 0; r < retained_s.size(); ++r) {
    if (retained_s[r] * growing >= left_s) return left_s / growing;
    const double weight = weights.empty() ? 1 : weights[r];
    left_s -= retained_s[r] * weight;
    growing -= weight;
  }
  return retained_s.empty() ? left_s / growing : infinity;
}

BrokerDisks::BrokerDisks(const Scenario& scenario, const world::Options& world, std::size_t cluster) : cluster_(scenario.clusters[cluster]) {
  const bool has_volumes = has_volume_per_broker(scenario);
  std::map<std::size_t, double> others = bytes_of_other_clusters(scenario, world, cluster);
  auto logs = cluster_.topics.empty() ? std::map<std::size_t, std::vector<ReplicaLog>>() : logs_by_disk(scenario, world, cluster);
  std::map<NodeId, int> brokers_on;
  for (const world::Broker& broker : world.brokers) ++brokers_on[broker.node];
  for (const auto& [index, replicas] : replicas_by_disk(scenario, world, cluster)) {
    const NodeId id = has_volumes ? world.brokers[index].node : NodeId{index};
    const topology::Node& node = world.topology.nodes[id.index()];
    const auto& pools = scenario.topology.pools;
    const auto pool = std::find_if(pools.begin(), pools.end(), [&](const NodePool& one) { return one.name == node.pool; });
    if (pool == pools.end() || pool->disk.size_bytes <= 0) continue;
    BrokerDisk disk{.name = has_volumes && brokers_on[id] > 1 ? world.brokers[index].name : node.name,
                    .pool = node.pool,
                    .replicas = replicas,
                    .size = static_cast<double>(pool->disk.size_bytes),
                    .others = others[index],
                    .log_per_s = log_bytes_per_s(cluster_.load) * replicas / cluster_.partitions};
    if (logs[index].empty())
      disk.kept_s = kept_log_s(scenario, cluster_);
    else
      put_logs_of_topics(std::move(logs[index]), disk);
    const double state = static_cast<double>(cluster_.state_bytes) * replicas;
    disk.state = cluster_.is_state_assumed ? std::clamp(disk.room(cluster_.footprint.free_for_commands) / 2, 0.0, state) : state;
    disks_.push_back(std::move(disk));
  }
  const auto room_per_replica = [&](const BrokerDisk& disk) { return disk.room(cluster_.footprint.free_for_commands) / disk.replicas; };
  std::stable_sort(disks_.begin(), disks_.end(), [&](const BrokerDisk& a, const BrokerDisk& b) { return room_per_replica(a) < room_per_replica(b); });
}

Duration BrokerDisks::time_to_fill(const BrokerDisk& disk, std::int64_t kept_free) const {
  if (disk.room(kept_free) <= 0) return Duration{0};
  return disk.log_per_s > 0 ? stopped_exports(cluster_).time_to_write(disk.room(kept_free) / disk.log_per_s) : Duration::max();
}

double BrokerDisks::written_s(Duration stop) const { return stopped_exports(cluster_).written_s(stop); }

double BrokerDisks::size_for(Duration stop) const {
  const double load_s = written_s(stop);
  double size = 0;
  for (const BrokerDisk& disk : disks_) {
    const double log = disk.log_per_s * load_s, whole_state = static_cast<double>(cluster_.state_bytes) * disk.replicas;
    const double state = cluster_.is_state_assumed ? std::min(whole_state, log) : whole_state;
    size = std::max(size, disk.others + state + log + static_cast<double>(cluster_.footprint.free_for_commands));
  }
  return size;
}

workload::LogOptions BrokerDisks::log_options(const Scenario& scenario) const {
  workload::LogOptions log;
  if (cluster_.profile.snapshots.period > 0ns) log.snapshot_every = cluster_.profile.snapshots.period;
  log.free_for_commands = cluster_.footprint.free_for_commands;
  log.free_for_replication = cluster_.footprint.free_for_replication;
  if (disks_.empty()) return log;
  const BrokerDisk& fullest = disks_.front();
  // If the log that continuous backups keep does not fit, the disk is full from the start. Otherwise it is part of the log since exports stopped.
  const double kept_s = kept_log_s(scenario, cluster_);
  const double room = fullest.room(log.free_for_commands) + (cluster_.is_state_assumed ? fullest.state : 0);
  const bool is_for_backups = kept_s > std::max(uncompacted_log_s(cluster_), mean_retained_s(cluster_));
  const double kept = is_for_backups && fullest.log_per_s * kept_s > room ? fullest.log_per_s * kept_s : 0;
  log.replica_state_bytes = std::llround(std::min(fullest.state + fullest.others + kept, fullest.size + 1) / fullest.replicas);
  return log;
}

void add_exporters(const Scenario& scenario, const failure::Shift& shift, world::Options& world) {
  for (std::uint32_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    if (!has_exporter(cluster)) continue;
    const BrokerDisks disks(scenario, world, c);
    if (disks.all().empty()) continue;
    world.services.exporters.push_back({.cluster = c,
                                        .storage = storage_component(scenario, world, cluster),
                                        .fills_after = disks.time_to_fill(disks.all().front(), cluster.footprint.free_for_commands),
                                        .throttles_after = stopped_exports(cluster).throttles_after(),
                                        .snapshot_every = from_seconds(uncompacted_log_s(cluster)),
                                        .spare_share = spare_share_of(scenario, world, c),
                                        .gives_up_regions = world::failover_of(world, c) != nullptr});
  }
  for (const failure::Mode& mode : scenario.faults)
    if (mode.effect == failure::Effect::export_stop && !world.services.exporters.empty())
      world.services.exporter_modes.emplace_back(mode).repair.shift = shift;
  for (const services::Exporter& exporter : world.services.exporters)
    if (auto mode = analysis::FullDisks(world, exporter.cluster).summary()) world.modes.push_back(std::move(*mode));
}

}  // namespace nines::scenarios
