#include "sim/run/content_keys.hpp"

#include "analysis/exact/content.hpp"
#include "analysis/exact/kind.hpp"
#include "analysis/stats/provenance.hpp"
#include "analysis/why/impact/impact.hpp"
#include "models/world/slowdown.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/capacity_evidence.hpp"

namespace nines::scenarios {
namespace {

class LoadContent : public analysis::Content<LoadContent> {
 public:
  using Content::put;

  void put(const workload::Service& service) {
    const auto& [rounds, bytes, processing_s, leader_s, leader_batch_s, follower_s, follower_batch_s, gateway_s, exporter_s, exported, idle_cores,
                 request_bytes, variability, records, linger_s, comes_whole, readers, followers_serve] = service;
    add(rounds, bytes, processing_s, leader_s, leader_batch_s, follower_s, follower_batch_s, gateway_s, exporter_s, exported, idle_cores, request_bytes);
    add(variability, records, linger_s, comes_whole, readers, followers_serve);
  }
  void put(const workload::Replication& replication) {
    const auto& [window, batch_bytes, leader_flush, follower_flush, compression_ratio] = replication;
    add(window, batch_bytes, leader_flush, follower_flush, compression_ratio);
  }
  void put(const workload::Machine& machine) {
    const auto& [name, cores, speed, cap, flush, flushes_per_s, disk_bytes_per_s, network_bytes_per_s, disk_bytes, quota, vcpus, operation_bytes] = machine;
    add(name, cores, speed, cap, flush, flushes_per_s, disk_bytes_per_s, network_bytes_per_s, disk_bytes, quota, vcpus, operation_bytes);
  }
  void put(const workload::SecondaryStorage& storage) {
    const auto& [records_per_s, nodes, is_assumed] = storage;
    add(records_per_s, nodes.size(), is_assumed);
    for (const auto& [host, zone, region] : nodes) add(host, zone, region);
  }
  void put(const workload::Partition& partition) {
    const auto& [brokers, witnesses, learners, spares, writes, weight] = partition;
    add(brokers, witnesses, learners, spares, writes.least, writes.waits_for_all);
    if (weight != 1) add(weight);
  }
  void put(const workload::Deployment& deployment) {
    const auto& [service, replication, machines, machine_of, zone_of, region_of, partitions, links, client_link, storage, entrance, workers_per_s,
                 admission] = deployment;
    add(service, replication, machines, machine_of, zone_of, region_of, partitions, links, client_link, storage, entrance, workers_per_s);
    const auto& [commands_per_s, most_requests, target_s, least_requests] = admission;
    add(commands_per_s, most_requests, target_s, least_requests);
  }
};

}  // namespace

std::string kind_content(const world::Options& world, const std::vector<failure::Mode>& modes, std::uint64_t seed) {
  return analysis::content_of(world, modes) + analysis::hexadecimal(seed);
}

std::string world_content(const world::Options& world, std::uint64_t seed) {
  return analysis::content_of(world, world.modes) + analysis::content_of(world.services) + analysis::hexadecimal(seed);
}

std::string load_content(const Scenario& scenario, const world::Options& world) {
  LoadContent content;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    content.add(cluster.name, deployment_of(scenario, world, c), demand_of(cluster), std::string(command_words(cluster)));
    content.add(cluster.flow.requests.kind, cluster.flow.requests.target, cluster.costs.least_carried, cluster.costs.most_carried,
                cluster.calibration.has_value(), most_measured_per_s(cluster));
    if (const auto fastest = fastest_deployment(scenario, world, c)) content.add(*fastest);
    const workload::Load clients = default_load(cluster);
    content.add(cluster.profile_name, cluster.measured.source, cluster.load.kind, command_bytes_of(cluster), client_rules_of(cluster).free_share);
    content.add(clients.routing, clients.timeout, clients.retries.deadline, clients.state_fsyncs);
  }
  std::vector<failure::Mode> slow;
  for (std::size_t m = 0; m < world.modes.size(); ++m) {
    if (!world::is_slowdown(world.modes[m].effect)) continue;
    content.add(m);
    failure::Mode& mode = slow.emplace_back(world.modes[m]);
    mode.up_time = mode.duration = {};  // LoadAnswer::weigh_faults() applies them.
  }
  return content.take() + analysis::content_of(world, slow);
}

std::string impact_content(const Scenario& scenario, const world::Options& world) {
  LoadContent loads;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    loads.add(deployment_of(scenario, world, c), demand_of(cluster), cluster.load.kind);
  }
  return world_content(analysis::with_single_faults(world), 0) + loads.take();
}

}  // namespace nines::scenarios
