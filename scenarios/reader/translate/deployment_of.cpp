#include "scenarios/reader/translate/deployment_of.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "models/base/check.hpp"
#include "models/workload/admission.hpp"
#include "models/workload/sharing.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_at.hpp"
#include "scenarios/reader/translate/kafka/socket_limits.hpp"
#include "scenarios/reader/translate/storage_of.hpp"

namespace nines::scenarios {
namespace {

workload::Service service_of(const Cluster& cluster) {
  workload::Service service = cluster.costs.service;
  const double appends = cluster.load.kind == Load::Kind::process_instances ? cluster.load.appends_per_instance : 1;
  service.rounds = static_cast<int>(std::max(1L, std::lround(appends)));
  service.bytes = cluster.load.kind == Load::Kind::none ? 1024 : std::max<std::int64_t>(1, std::llround(static_cast<double>(cluster.load.bytes) * appends));
  for (double* cost : {&service.processing_s, &service.leader_s, &service.leader_batch_s, &service.follower_s, &service.follower_batch_s,
                       &service.gateway_s, &service.exporter_s, &service.exported})
    *cost *= cost == &service.leader_batch_s || cost == &service.follower_batch_s ? 1 : appends;
  const double of_followers = std::max(0.5, 1 + cluster.costs.per_follower * (cluster.replication - cluster.costs.replicas));
  for (double* cost : {&service.processing_s, &service.leader_s, &service.leader_batch_s}) *cost *= of_followers;
  service.records = cluster.load.kind == Load::Kind::process_instances ? cluster.load.records_per_instance : service.exported;
  if (!cluster.exports()) service.exporter_s = service.exported = 0;
  if (const std::optional<InSyncProduct>& in_sync = product_of(cluster).in_sync) {
    constexpr std::int64_t header_bytes = 100;  // Of a request, and of its answer. An assumption.
    service.request_bytes = header_bytes;
    service.comes_whole = true;
    service.readers = cluster.load.consumer_groups;
    service.followers_serve = in_sync->followers_serve;
  }
  return service;
}

// A follower has one fetch under way.
workload::Replication replication_of(const InSyncProduct& product, double compression_ratio) {
  const bool flushes = product.rules.writeback == 0ns;
  return {.window = 1,
          .batch_bytes = product.fetch_bytes,
          .leader_flush = flushes ? workload::LeaderFlush::beside : workload::LeaderFlush::none,
          .follower_flush = flushes,
          .compression_ratio = compression_ratio};
}

workload::Replication replication_of(const Cluster& cluster) {
  if (const std::optional<InSyncProduct>& in_sync = product_of(cluster).in_sync) return replication_of(*in_sync, cluster.compression_ratio);
  const raft::Profile& profile = cluster.profile;
  const bool waits = profile.flush.follower_before_ack && profile.flush.delay == Duration{0};
  return {.window = profile.append_window,
          .batch_bytes = profile.append_batch_bytes,
          .leader_flush = !waits                               ? workload::LeaderFlush::none
                          : profile.flush.leader_before_commit ? workload::LeaderFlush::after
                                                               : workload::LeaderFlush::beside,
          .follower_flush = waits,
          .compression_ratio = cluster.compression_ratio};
}

bool is_fitted_to_one_core(const Cluster& cluster) { return cluster.calibration && cluster.calibration->kind == Calibration::Kind::closed_loop; }

double cpu_limit_of(const Cluster& cluster) { return is_fitted_to_one_core(cluster) ? 1 : cluster.cpu_limit; }

const NodePool& pool_of(const Scenario& scenario, const topology::Node& node) {
  const auto& pools = scenario.topology.pools;
  const auto pool = std::find_if(pools.begin(), pools.end(), [&](const NodePool& one) { return one.name == node.pool; });
  SIM_CHECK(pool != pools.end(), "a node of a pool that is not there");
  return *pool;
}

std::vector<workload::BrokerRole> roles_of(const Cluster& cluster, const world::Cluster& placed, std::size_t first) {
  std::vector<workload::BrokerRole> roles(static_cast<std::size_t>(cluster.brokers), {.gateway = 1.0 / cluster.brokers, .replication = cluster.replication});
  for (std::size_t p = 0; p < placed.partitions.size(); ++p) {
    const std::vector<world::Replica> replicas = world::holders_of(placed, p);
    const auto primary = std::max_element(replicas.begin(), replicas.end(), [](const auto& a, const auto& b) { return a.priority < b.priority; });
    roles[primary->broker.index() - first].led += 1.0 / cluster.partitions;
    for (const world::Replica& replica : replicas) roles[replica.broker.index() - first].held += 1.0 / cluster.partitions;
  }
  return roles;
}

workload::Partition partition_of(const world::Cluster& cluster, std::size_t number, std::size_t first) {
  std::vector<world::Replica> seats = world::seats_of(cluster, number);
  const std::size_t voters = cluster.partitions[number].size(), learners = cluster.members.learners.empty() ? 0 : cluster.members.learners[number].size();
  std::stable_sort(seats.begin(), seats.begin() + static_cast<std::ptrdiff_t>(voters),
                   [](const auto& a, const auto& b) { return a.priority > b.priority; });
  const std::vector<BrokerId>& witnesses = cluster.members.witnesses;
  workload::Partition partition{.brokers = {}, .learners = learners, .writes = cluster.writes_to(seats.front()), .weight = cluster.weight_of(seats.front())};
  for (std::size_t s = 0; s < seats.size(); ++s) {
    (s < voters + learners ? partition.brokers : partition.spares).push_back(static_cast<std::uint16_t>(seats[s].broker.index() - first));
    if (s < voters) partition.witnesses += static_cast<std::size_t>(std::count(witnesses.begin(), witnesses.end(), seats[s].broker));
  }
  return partition;
}

// What the brokers of one cluster, and those of all others, use of a node. CPU counts in cores of speed 1.
struct NodeUsage {
  workload::MachineUsage own, others;
  int own_brokers = 0;
};

std::map<NodeId, NodeUsage> usage_of_nodes(const Scenario& scenario, const world::Options& world, std::size_t own, SpeedEnd end) {
  std::map<NodeId, NodeUsage> nodes;
  std::size_t broker = 0;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const workload::Service service = service_of(cluster);
    for (const workload::BrokerRole& role : roles_of(cluster, world.clusters[c], broker)) {
      const NodeId node = world.brokers[broker++].node;
      workload::MachineUsage usage = workload::usage_of(service, replication_of(cluster), role, demand_of(cluster));
      const Processor processor(pool_of(scenario, world.topology.nodes[node.index()]).machine, end);
      for (double* cores : {&usage.cpu.usual, &usage.cpu.peak}) {
        *cores /= cluster.costs.cpu_share;
        if (cpu_limit_of(cluster) > 0) *cores = std::min(*cores, processor.work(cpu_limit_of(cluster)));
      }
      NodeUsage& sum = nodes[node];
      (c == own ? sum.own : sum.others).add(usage);
      sum.own_brokers += c == own ? 1 : 0;
    }
  }
  return nodes;
}

// Divides a node's resources between clusters and, where brokers have CPU limits, between the brokers of this cluster.
struct NodePart {
  const NodeUsage& usage;
  int parts = 1;
  double of(double capacity, workload::Usage workload::MachineUsage::*resource) const {
    return capacity * workload::share_of(capacity, usage.own.*resource, usage.others.*resource) / parts;
  }
};

// A single thread runs at the speed that it has on an idle machine, and a quota bounds the work of all threads together.
void set_cpu(const Cluster& cluster, const Processor& processor, const NodePart& part, workload::Machine& machine) {
  const double limit = cpu_limit_of(cluster), all = processor.work(processor.vcpus());
  double work = part.of(all, &workload::MachineUsage::cpu);
  machine.vcpus = processor.vcpus() * work / all;
  if (limit > 0) {
    // The fewer vCPUs of the node are busy, the faster each is.
    const double others = processor.vcpus() * part.usage.others.cpu.usual / all;
    const double busy = std::min(processor.vcpus(), limit * part.parts + (is_fitted_to_one_core(cluster) ? 0 : others));
    work = std::min(work, limit * (is_fitted_to_one_core(cluster) ? processor.thread_speed() : processor.speed(busy)));
    machine.vcpus = std::min(limit, work / processor.speed(busy));
  }
  machine.speed = processor.thread_speed();
  constexpr double rounding = 1e-9;
  const double cores = work / machine.speed;
  machine.cores = cores > 1 + rounding ? static_cast<int>(std::ceil(std::max(cores, machine.vcpus) - rounding)) : 1;
  // A limit below one core slows down each running thread. A higher limit only restricts how many threads run at once.
  machine.cap = cluster.costs.cpu_share * std::min(1.0, cores);
  if (cores > 1 && cores < machine.cores - rounding) machine.quota = cores;
}

void set_disk(const Scenario& scenario, const Cluster& cluster, const NodePool& pool, const NodePart& part, workload::Machine& machine) {
  using workload::MachineUsage;
  const int volumes = cpu_limit_of(cluster) > 0 ? 1 : part.usage.own_brokers;
  const auto rate = [&](double of_disk, double of_node, workload::Usage MachineUsage::*resource) {
    const double own = has_volume_per_broker(scenario) ? volumes * of_disk : part.of(of_disk, resource);
    return pool.disk.is_on_network ? lower_limit(own, part.of(of_node, resource)) : own;
  };
  machine.flushes_per_s = rate(pool.disk.iops, pool.machine.disk_iops, &MachineUsage::flushes);
  machine.disk_bytes_per_s = rate(pool.disk.bytes_per_s, pool.machine.disk_bytes_per_s, &MachineUsage::disk_bytes);
  machine.disk_bytes = pool.disk.size_bytes * (has_volume_per_broker(scenario) ? volumes : 1);
  // An entry that is larger than a batch is sent alone.
  if (cluster.costs.flushes_each_append && replication_of(cluster).follower_flush)
    machine.operation_bytes = static_cast<double>(std::max(cluster.profile.append_batch_bytes, cluster.load.bytes));
}

// The part of a node that the cluster gets or, with a CPU limit, one of its brokers.
workload::Machine machine_of(const Scenario& scenario, const Cluster& cluster, const NodePool& pool, const NodeUsage& usage, SpeedEnd end) {
  const NodePart part{usage, cpu_limit_of(cluster) > 0 && !is_fitted_to_one_core(cluster) ? usage.own_brokers : 1};
  workload::Machine machine;
  set_cpu(cluster, Processor(pool.machine, has_uncertain_speed(cluster, pool) ? end : SpeedEnd::lowest), part, machine);
  machine.network_bytes_per_s = part.of(pool.machine.network_bytes_per_s, &workload::MachineUsage::network_bytes);
  set_disk(scenario, cluster, pool, part, machine);
  return machine;
}

}  // namespace

std::size_t first_broker(const Scenario& scenario, std::size_t cluster) {
  std::size_t first = 0;
  for (std::size_t c = 0; c < cluster; ++c) first += static_cast<std::size_t>(scenario.clusters[c].brokers);
  return first;
}

double demand_of(const Cluster& cluster) {
  switch (cluster.load.kind) {
    case Load::Kind::none: return 0;
    case Load::Kind::process_instances: return cluster.load.process_instances_per_s;
    case Load::Kind::appends: return cluster.load.appends_per_s;
  }
  return 0;
}

const char* command_words(const Cluster& cluster) {
  return cluster.load.kind == Load::Kind::process_instances ? "process instances" : product_of(cluster).words.appends.c_str();
}

bool has_uncertain_speed(const Cluster& cluster, const NodePool& pool) {
  if (std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) == cluster.pools.end() || !has_range_of_speeds(pool.machine)) return false;
  return !cluster.calibration || (!cluster.calibration->machine_type.empty() && !pool.machine.is_called(cluster.calibration->machine_type));
}

workload::Deployment deployment_of(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  return deployment_at(SpeedEnd::lowest, scenario, world, cluster);
}

workload::Deployment deployment_at(SpeedEnd end, const Scenario& scenario, const world::Options& world, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  const std::size_t first = first_broker(scenario, index);
  const auto brokers = static_cast<std::size_t>(cluster.brokers);
  workload::Deployment deployment;
  deployment.service = service_of(cluster);
  deployment.replication = replication_of(cluster);
  deployment.admission = workload::admission_of(cluster.flow.requests, cluster.flow.writes, deployment.service);
  const double limit = cpu_limit_of(cluster);
  const std::map<NodeId, NodeUsage> usage = usage_of_nodes(scenario, world, index, end);
  std::map<NodeId, std::uint16_t> machine_of_node;
  for (std::size_t b = 0; b < brokers; ++b) {
    const world::Broker& broker = world.brokers[first + b];
    const topology::Node& node = world.topology.nodes[broker.node.index()];
    deployment.zone_of.push_back(static_cast<std::uint16_t>(node.zone.index()));
    deployment.region_of.push_back(static_cast<std::uint16_t>(world.topology.zones[node.zone.index()].region.index()));
    const auto next = static_cast<std::uint16_t>(deployment.machines.size());
    const std::uint16_t machine = limit > 0 ? next : machine_of_node.try_emplace(broker.node, next).first->second;
    deployment.machine_of.push_back(machine);
    if (machine != next) continue;
    workload::Machine& to = deployment.machines.emplace_back(machine_of(scenario, cluster, pool_of(scenario, node), usage.at(broker.node), end));
    to.name = limit > 0 ? broker.name : node.name;
    to.flush = broker.flush;
  }
  for (std::size_t p = 0; p < world.clusters[index].partitions.size(); ++p)
    deployment.partitions.push_back(partition_of(world.clusters[index], p, first));
  for (std::size_t from = 0; from < brokers; ++from)
    for (std::size_t to = 0; to < brokers; ++to)
      deployment.links.push_back(world.topology.link(world.brokers[first + from].node, world.brokers[first + to].node));
  limit_links_by_sockets(cluster, deployment);
  deployment.storage = storage_of(scenario, world, index, deployment, end);
  if (client_rules_of(cluster).way == clients::Way::leader) deployment.entrance = workload::Entrance::leader;
  deployment.client_link = world.topology.same_zone;
  if (cluster.client_round_trip) {
    deployment.client_link.minimum = deployment.client_link.maximum = *cluster.client_round_trip / 2;
    deployment.client_link.jitter_median = Duration{0};
  }
  return deployment;
}

}  // namespace nines::scenarios
