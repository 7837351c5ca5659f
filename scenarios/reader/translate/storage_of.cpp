#include "scenarios/reader/translate/storage_of.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"

namespace nines::scenarios {
namespace {

// Camunda's load tests have one node of Elasticsearch with 7 vCPUs for each broker with 3 (camunda-docs, sizing-self-managed.md). That the 7 are
// those of an n2-standard-8 is an assumption; they do the work of this many cores of speed 1.
constexpr double tested_cores_per_broker = 3.655, tested_vcpus_of_a_broker = 3;

// PostgreSQL with 3 vCPUs sustains Camunda's realistic load test (the same page), which writes 6,900 records a second (zeebe-chaos, 2026-06-18).
// That it is 85 % busy then is an assumption.
constexpr double relational_cpu_s = 0.27e-3;
// In the same tests, PostgreSQL takes about 70 % of what Elasticsearch takes (camunda-docs, rdbms-benchmark-results.md).
constexpr double relational_share = 0.7;

// Copies of records that one operation of a disk writes. Fitted to one test: three nodes on hard disks took 15.1 of the 51 instances a second of the
// realistic load (zeebe-chaos, 2026-06-19), with two copies and the catalogue's 120 IOPS each.
constexpr double copies_per_operation = 11.3;

bool has_storage_costs(const Cluster& cluster) { return cluster.exports() && cluster.costs.service.exported > 0 && cluster.costs.storage_s > 0; }

bool is_storage_assumed(const Cluster& cluster) {
  return has_storage_costs(cluster) && cluster.storage.records_per_s <= 0 && cluster.storage.cores <= 0;
}

// How many brokers of the load tests have as much CPU as these. A smaller broker counts as one.
double tested_brokers(const Scenario& scenario, const world::Options& world, std::size_t index, const workload::Deployment& brokers, SpeedEnd end) {
  const std::size_t first = first_broker(scenario, index);
  std::vector<double> vcpus(brokers.machines.size());  // As fast as those of an m6i.
  for (std::size_t b = 0; b < brokers.brokers(); ++b) {
    const std::string& name = world.topology.nodes[world.brokers[first + b].node.index()].pool;
    for (const NodePool& pool : scenario.topology.pools) {
      if (pool.name != name) continue;
      const double speed = std::max(pool.machine.speed, end == SpeedEnd::highest ? pool.machine.speed_high : 0);
      vcpus[brokers.machine_of[b]] = brokers.machines[brokers.machine_of[b]].vcpus * speed;
    }
  }
  double sum = 0;
  for (const double of_machine : vcpus) sum += of_machine;
  return std::max(static_cast<double>(brokers.brokers()), sum / tested_vcpus_of_a_broker);
}

std::vector<workload::SecondaryStorage::Node> storage_nodes(const Scenario& scenario, const world::Options& world, std::size_t index) {
  const std::string component_name = (scenario.clusters.size() > 1 ? scenario.clusters[index].name + '.' : std::string()) + "secondaryStorage";
  std::vector<workload::SecondaryStorage::Node> nodes;
  for (const services::Component& component : world.services.components) {
    if (component.name != component_name) continue;
    // Of the two storages of a dual-region cluster, one is enough to show what a loss leaves.
    const services::Component& one = component.storages.empty() ? component : world.services.components[component.storages.front()];
    for (const std::uint32_t process : one.processes)
      if (const NodeId node = world.services.processes[process].node; node.exists())
        nodes.push_back({node.value, world.topology.nodes[node.index()].zone.value, world.topology.region_of(node).value});
  }
  return nodes;
}

}  // namespace

double storage_cpu_s(const Cluster& cluster) {
  const StorageSize& size = cluster.storage;
  if (size.is_relational) return relational_cpu_s;
  return (cluster.costs.storage_s + (size.serves_optimize ? cluster.costs.optimize_s : 0)) * size.copies / StorageSize{}.copies;
}

double storage_operations(const StorageSize& size) { return (size.is_relational ? 1 : size.copies) / copies_per_operation; }

workload::SecondaryStorage storage_of(const Scenario& scenario, const world::Options& world, std::size_t index, const workload::Deployment& brokers, SpeedEnd end) {
  const Cluster& cluster = scenario.clusters[index];
  const StorageSize& size = cluster.storage;
  workload::SecondaryStorage storage{.records_per_s = size.records_per_s};
  if (size.records_per_s <= 0) {
    if (!has_storage_costs(cluster)) return {};
    double by_cpu = size.cores / storage_cpu_s(cluster);
    // The user's own measurements replace the published tests, and say nothing about a limit of the storage.
    if (is_storage_assumed(cluster) && !cluster.calibration) {
      const double cores = tested_cores_per_broker * tested_brokers(scenario, world, index, brokers, end);
      by_cpu = size.is_relational ? relational_share * cores / cluster.costs.storage_s : cores / storage_cpu_s(cluster);
    }
    storage.records_per_s = lower_limit(by_cpu, size.iops / storage_operations(size));
    storage.is_assumed = is_storage_assumed(cluster) && storage.records_per_s == by_cpu;
  }
  if (!storage.is_assumed && !size.is_relational) storage.nodes = storage_nodes(scenario, world, index);
  return storage;
}

bool storage_stops_with(workload::StoragePlace place, const Scenario& scenario, const world::Options& world, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  return !cluster.storage.is_relational && exported_per_s(cluster) > 0 && workload::can_stop_with({.nodes = storage_nodes(scenario, world, index)}, place);
}

std::optional<std::string> assumed_storage_note(const Cluster& cluster) {
  if (!is_storage_assumed(cluster)) return std::nullopt;
  std::string note = cluster.calibration
                         ? "The secondary storage is assumed to keep up."
                         : "The size of the secondary storage is assumed to be proportional to the brokers' CPU, as in Camunda's load tests.";
  // The sentence does not depend on the load, so a sweep over loads has it only once.
  const double records = cluster.costs.service.exported * (cluster.load.kind == Load::Kind::process_instances ? cluster.load.appends_per_instance : 1);
  const bool counts_optimize = cluster.storage.serves_optimize && cluster.costs.optimize_s > 0;
  const char* kind = cluster.storage.is_relational ? "The database" : counts_optimize ? "Elasticsearch with Optimize" : "Elasticsearch";
  note += fmt::format(" {} needs about one vCPU for every {} {} per second.", kind,
                      analysis::significant(busy_vcpu_speed() / storage_cpu_s(cluster) / records, 2), command_words(cluster));
  return note + fmt::format(" Describe yours under '{}.components.secondaryStorage'.", cluster.path);
}

}  // namespace nines::scenarios
