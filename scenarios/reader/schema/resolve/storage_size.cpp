#include "scenarios/reader/schema/resolve/storage_size.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view storage_name = "secondaryStorage";
constexpr std::array<std::string_view, 2> document_stores{"elasticsearch", "opensearch"};
constexpr std::array<std::string_view, 10> relational_databases{"rdbms",   "postgresql", "postgres", "aurora",    "mysql",
                                                                "mariadb", "oracle",     "mssql",    "sqlserver", "h2"};

template <class Range, class Test>
const auto* first_that(const Range& range, Test test) {
  const auto found = std::find_if(range.begin(), range.end(), test);
  return found == range.end() ? nullptr : &*found;
}

template <class Range>
bool is_among(std::string_view word, const Range& words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

template <class Names>
std::size_t regions_of_pools(const Scenario& scenario, const Names& pools) {
  std::set<std::string> regions;
  for (const NodePool& pool : scenario.topology.pools)
    if (is_among(pool.name, pools))
      for (const std::string& zone : pool.occupied) regions.insert(zone.substr(0, zone.find('/')));
  return regions.size();
}

// Each region of a dual-region cluster has a storage of its own, which takes all records.
bool is_doubled(const Scenario& scenario, const Cluster& cluster, const Component& component) {
  return component.spec.runs == Runs::process && regions_of_pools(scenario, cluster.pools) == 2 &&
         regions_of_pools(scenario, std::array{component.node_pool}) == 2;
}

void count_priced_nodes(const SecondaryStorageDocument& written, Scenario& scenario, Context& context) {
  int nodes = 0;
  for (const Cluster& cluster : scenario.clusters) {
    const Component* storage = storage_component(cluster);
    if (storage == nullptr || storage->spec.runs != Runs::process) continue;
    const int regions = std::max(1, static_cast<int>(regions_of_pools(scenario, cluster.pools)));
    nodes += (storage->spec.replicas + regions - 1) / regions;
  }
  if (nodes > 0) {
    scenario.costs.secondary_storage->nodes = nodes;
    if (nodes == 1) scenario.costs.secondary_storage->replicas = 0;
    context.explain_default("costs.secondaryStorage.nodes", std::to_string(nodes), "the processes of the secondary storage in each region");
    return;
  }
  scenario.costs.secondary_storage.reset();
  if (std::none_of(scenario.clusters.begin(), scenario.clusters.end(), [](const Cluster& cluster) { return cluster.has_services; }))
    context.error(written.disk.size.place, "costs.secondaryStorage needs 'nodes', unless the secondary storage is among the cluster's components");
}

class StorageSizer {
 public:
  StorageSizer(const Catalogs& catalogs, const Scenario& scenario, Context& context) : catalogs_(catalogs), scenario_(scenario), context_(context) {}

  StorageSize size_of(const Cluster& cluster, const ComponentDocument& written) const {
    StorageSize size;
    size.serves_optimize = !cluster.has_services || first_that(cluster.components, [](const Component& one) { return one.spec.name == "optimize"; }) != nullptr;
    size.is_relational = is_among(*written.kind, relational_databases);
    if (written.kind.ok && !size.is_relational && !is_among(*written.kind, document_stores))
      context_.warning(written.kind.place, fmt::format("there is no secondary storage named '{}', so it counts as Elasticsearch; there are {}, {}",
                                                       *written.kind, fmt::join(document_stores, ", "), fmt::join(relational_databases, ", ")));
    if (written.capacity.ok) {
      if (*written.capacity <= 0)
        context_.error(written.capacity.place, "the capacity must be above 0. To run without it, write 'secondaryStorage: off'");
      size.records_per_s = *written.capacity;
      return size;
    }
    if (scenario_.costs.secondary_storage) size.copies = 1 + scenario_.costs.secondary_storage->replicas;
    const Component* component = storage_component(cluster);
    std::string source = component == nullptr ? "" : take_processes(cluster, *component, written, size);
    if (const std::string priced = take_priced_nodes(cluster, size); source.empty()) source = priced;
    const std::string path = cluster.path + ".components.secondaryStorage.resources";
    if (source.empty())
      context_.explain_default(path, "7 vCPUs for each broker, more for a broker with over 3",
                               "assumption: as in Camunda's load tests, camunda-docs sizing-self-managed.md");
    else if (!written.resources)
      context_.explain_default(path, "whole machines", source);
    return size;
  }

  // Three to five processes look as if they tolerated the loss of one.
  void warn_of_small_halves(const Cluster& cluster, const Place& place) const {
    const Component* storage = storage_component(cluster);
    if (storage == nullptr || storage->spec.needed != Enough::majority || !is_doubled(scenario_, cluster, *storage)) return;
    if (const int replicas = storage->spec.replicas; replicas >= 3 && replicas < 6)
      context_.warning(place, fmt::format("each region has its own secondary storage, here of {} and {} nodes, so the loss of one node can stop it",
                                          replicas - replicas / 2, replicas / 2) +
                                  as_hint(". For three in each, set 'components: {secondaryStorage: {replicas: 6}}'"));
  }

 private:
  // Sets the CPU of `nodes` equal nodes. A single node holds no replica.
  static void set_nodes(int nodes, double cores_each, StorageSize& size) {
    size.cores = (size.is_relational ? 1 : nodes) * cores_each;
    size.copies = std::min(size.copies, nodes);
  }

  // The processes of secondary storages on each node of a pool. A scheduler spreads them evenly.
  int processes_per_node(const NodePool& pool) const {
    int processes = 0;
    for (const Cluster& cluster : scenario_.clusters)
      if (const Component* one = storage_component(cluster); one != nullptr && one->spec.runs == Runs::process && one->node_pool == pool.name)
        processes += one->spec.replicas;
    return std::max(1, (processes + pool.nodes - 1) / std::max(1, pool.nodes));
  }

  // Both functions return where the CPU comes from; empty if they found none.
  std::string take_processes(const Cluster& cluster, const Component& component, const ComponentDocument& written, StorageSize& size) const {
    const double limit = written.resources && written.resources->cpu.ok ? *written.resources->cpu : 0;
    const int nodes = nodes_of_one_storage(scenario_, cluster, component);
    const NodePool* pool = first_that(scenario_.topology.pools, [&](const NodePool& one) { return one.name == component.node_pool; });
    if (component.spec.runs != Runs::process || pool == nullptr) {
      if (limit > 0) set_nodes(nodes, limit * busy_vcpu_speed(), size);
      return limit > 0 ? "the limit" : "";
    }
    const bool has_brokers = first_that(scenario_.clusters, [&](const Cluster& one) { return is_among(pool->name, one.pools); }) != nullptr;
    const Processor processor(pool->machine);
    const int sharing = processes_per_node(*pool);
    if (!has_brokers)
      size.iops = (size.is_relational ? 1 : nodes) * lower_limit(pool->disk.iops, pool->disk.is_on_network ? pool->machine.disk_iops / sharing : 0);
    if (limit <= 0 && (has_brokers || (pool->type.empty() && !has_known_cores(*pool)))) return {};
    const double vcpus = lower_limit(limit, processor.vcpus() / sharing);
    if (vcpus < limit)
      context_.warning(written.resources->cpu.place,
                       fmt::format("a node of the pool '{}' has only {:g} vCPUs for each process of the secondary storage", pool->name, vcpus));
    set_nodes(nodes, vcpus * processor.speed(has_brokers ? processor.vcpus() : vcpus * sharing), size);
    return "the machines of the pool " + pool->name;
  }

  // All clusters share the nodes under `costs:`, in proportion to their records.
  std::string take_priced_nodes(const Cluster& cluster, StorageSize& size) const {
    if (!scenario_.costs.secondary_storage) return {};
    const SecondaryStorageCosts& priced = *scenario_.costs.secondary_storage;
    const auto records_of = [](const Cluster& one) { return one.exports() ? one.load.appends_per_s * one.costs.service.exported : 0; };
    double records = 0;
    for (const Cluster& one : scenario_.clusters) records += records_of(one);
    const double share = records_of(cluster) > 0 ? records_of(cluster) / records : 1;
    const DiskType* disk = first_that(catalogs_.disks, [&](const DiskType& one) { return one.name == priced.disk_type; });
    const double iops = priced.speed.iops > 0 ? priced.speed.iops : disk == nullptr ? 0 : limits_of(*disk, priced.disk_bytes).iops;
    if (iops > 0) size.iops = (size.is_relational ? 1 : priced.nodes) * iops * share;
    const MachineType* machine = find_machine_type(catalogs_, scenario_.topology, priced.type);
    if (size.cores > 0 || machine == nullptr) return {};
    const Processor processor(*machine);
    set_nodes(priced.nodes, processor.work(processor.vcpus()) * share, size);
    return "costs.secondaryStorage";
  }

  const Catalogs& catalogs_;
  const Scenario& scenario_;
  Context& context_;
};

}  // namespace

bool prices_own_volumes(const Document& document) { return document.costs.secondary_storage && !document.costs.secondary_storage->nodes.given; }

const Component* storage_component(const Cluster& cluster) {
  return first_that(cluster.components, [](const Component& one) { return one.spec.name == storage_name; });
}

int nodes_of_one_storage(const Scenario& scenario, const Cluster& cluster, const Component& storage) {
  return is_doubled(scenario, cluster, storage) ? std::max(1, storage.spec.replicas / 2) : storage.spec.replicas;
}

void resolve_storage(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (prices_own_volumes(document) && scenario.costs.secondary_storage) count_priced_nodes(*document.costs.secondary_storage, scenario, context);
  const StorageSizer sizer(catalogs, scenario, context);
  const auto resolve_one = [&](const ClusterDocument& written, Cluster& cluster) {
    const ComponentDocument* said = first_that(*written.components, [](const ComponentDocument& one) { return *one.name == storage_name; });
    sizer.warn_of_small_halves(cluster, said != nullptr && said->replicas.ok ? said->replicas.place : written.components.place);
    if (!cluster.exports() || (said == nullptr && cluster.costs.storage_s <= 0)) return;
    cluster.storage = sizer.size_of(cluster, said != nullptr ? *said : ComponentDocument{});
    // Without a replica, each node holds the only copy of some shards, and exports to their indices fail.
    const bool is_priced_without = scenario.costs.secondary_storage && scenario.costs.secondary_storage->replicas == 0;
    const bool is_said = said != nullptr && said->replicated.ok;
    const bool lacks_replicas = !cluster.storage.is_relational && (is_said ? !*said->replicated : is_priced_without);
    for (Component& component : cluster.components)
      if (lacks_replicas && component.spec.name == storage_name) component.spec.needed = Enough::all;
  };
  if (document.cluster && !scenario.clusters.empty()) resolve_one(*document.cluster, scenario.clusters.front());
  for (const ClusterDocument& written : *document.clusters)
    for (Cluster& cluster : scenario.clusters)
      if (cluster.path == "clusters." + *written.name) resolve_one(written, cluster);
}

}  // namespace nines::scenarios
