#include "scenarios/reader/import/kubernetes/pod_fitting.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "scenarios/reader/import/kubernetes/known_nodes.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"
#include "scenarios/reader/translate/pods.hpp"

namespace nines::scenarios {
namespace {

using PodList = std::vector<Packing::Pod>;

// Whether a component needs other nodes than the brokers.
bool is_apart_from(const NodeChoice& own, const NodeChoice& brokers) {
  return (own.spot.value && !brokers.spot.value) || std::any_of(own.labels.begin(), own.labels.end(), [&](const auto& label) {
           const auto same = brokers.labels.find(label.first);
           return same != brokers.labels.end() && same->second != label.second;
         });
}

// By the form of its name: "m6i.xlarge", "n2-standard-4", "Standard_D4s_v5".
std::string provider_of(const MachineType& type) {
  const auto has = [&](char sign) { return type.name.find(sign) != std::string::npos; };
  return type.name.starts_with("Standard_") ? "azure" : has('.') ? "aws" : has('-') ? "gcp" : "other";
}

// The name without the size: "m6i", "n2-standard", "Standard_D".
std::string series_of(const MachineType& type) {
  const std::string& name = type.name;
  return name.substr(0, name.starts_with("Standard_") ? name.find_first_of("0123456789") : name.find_last_of(".-"));
}

class PodFitter {
 public:
  PodFitter(const PodChoices& choices, const Catalogs& catalogs, Deployment& deployment)
      : choices_(choices), catalogs_(catalogs), deployment_(deployment) {}

  void fit(const ServiceCatalog& services, const ImportSettings& settings) {
    ImportedPool storage = new_pool("storage"), programs = new_pool("programs");
    PodList stores, others, neighbours, managed;
    bool has_programs = false;
    for (ImportedComponent& component : deployment_.components) {
      const auto choice = choices_.components.find(component.name);
      if (choice == choices_.components.end()) continue;
      const Resources usual = usual_request(services, component.name);
      const bool is_store = component.name == "secondaryStorage", is_apart = selects_others(choice->second, is_store ? storage : programs);
      has_programs = has_programs || (is_apart && !is_store);
      if (is_apart) component.pool = is_store ? storage.name : programs.name;
      if (!is_apart && component.belongs == Belongs::cluster && pool_of_neighbours() != nullptr) component.pool = pool_of_neighbours()->name;
      PodList& pods = component.belongs == Belongs::management ? managed : !is_apart ? neighbours : is_store ? stores : others;
      for (int r = 0; r < std::max(1, component.replicas); ++r)
        pods.push_back({component.requests.over(usual), is_store ? Packing::Pod::Kind::stateful : Packing::Pod::Kind::movable});
    }
    for (const ComponentSpec& spec : services.components)
      if (!managed.empty() && spec.name.starts_with("management")) managed.push_back({spec.request});
    PodList& with_management = has_programs ? others : neighbours;
    with_management.insert(with_management.end(), managed.begin(), managed.end());
    if (settings.machine.empty()) enlarge_for_brokers(services, std::move(neighbours));
    if (!stores.empty()) add_storage_pool(std::move(storage), stores);
    if (has_programs) add_programs_pool(std::move(programs), others);
  }

 private:
  ImportedPool new_pool(std::string name) const {
    ImportedPool pool{
        .use = PoolUse::others, .name = std::move(name), .zones = {}, .nodes_how = {}, .type = {deployment_.pools.front().type.value, assumed("as the brokers'")}};
    for (const ImportedRegion& region : deployment_.regions) pool.zones.push_back(region.name + "/*");
    return pool;
  }

  // Whether the pods cannot run on the brokers' nodes. Then `pool` gets the machines that they select.
  bool selects_others(const NodeChoice& choice, ImportedPool& pool) const {
    if (!is_apart_from(choice, choices_.brokers)) return false;
    if (!choice.machine.value.empty()) pool.type = choice.machine;
    if (choice.spot.value) pool.is_spot = choice.spot;
    return true;
  }

  const MachineType* machine_named(const std::string& name) const { return find_machine_type(catalogs_, {}, name); }

  // Pods fit on a machine of unknown size.
  bool fits(const ImportedPool& pool, const PodList& pods) const {
    const MachineType* machine = machine_named(pool.type.value);
    if (machine == nullptr && pool.cores == 0) return true;
    const MachineType unnamed{.name = {}, .cores = pool.cores, .memory_bytes = std::llround(pool.memory_bytes), .source = {}};
    if (machine == nullptr) machine = &unnamed;
    Scenario scenario;
    scenario.catalogs.prices = provider_of(*machine);
    Packing packing{.room = room_on(*machine, scenario), .zone_of = {}, .pods = pods};
    const std::size_t zones = deployment_.regions.size() * deployment_.regions.front().zones.size();
    for (std::size_t n = 0; n < static_cast<std::size_t>(pool.nodes); ++n) packing.zone_of.push_back(n % zones);
    return !first_unplaced(packing);
  }

  // Replaces an assumed machine type on which the pods do not fit by the smallest one of its cloud that holds them, preferably of the same family.
  void enlarge(ImportedPool& pool, const PodList& pods) const {
    const MachineType* now = machine_named(pool.type.value);
    if (pool.type.is_given || now == nullptr || fits(pool, pods)) return;
    const auto rank = [&](const MachineType& type) {
      return std::pair(type.cores, type.name.begin() - std::mismatch(type.name.begin(), type.name.end(), now->name.begin(), now->name.end()).first);
    };
    const MachineType* best = nullptr;
    ImportedPool larger = pool;
    for (const MachineType& type : catalogs_.machines) {
      if (provider_of(type) != provider_of(*now) || type.cores < now->cores || (best != nullptr && rank(*best) <= rank(type))) continue;
      larger.type.value = type.name;
      if (fits(larger, pods)) best = &type;
    }
    if (best != nullptr) {
      pool.type = {best->name, assumed("the smallest type that fits the pods' requests")};
      return;
    }
    // The general types of all three clouds have 4 GiB for each vCPU.
    larger.type = {{}, assumed("the pods request more than any known type offers, so the nodes have no price (--machine)")};
    for (const int cores : {16, 32, 48, 64, 96, 128, 192}) {
      larger.cores = cores;
      larger.memory_bytes = cores * 0x1p32;
      if (fits(larger, pods)) return void(pool = std::move(larger));
    }
  }

  // The usual type is that of Camunda's reference installation. Other products get the smallest one of its series that holds their requests and limits.
  void shrink(ImportedPool& pool, const PodList& pods) const {
    const MachineType* now = machine_named(pool.type.value);
    if (!pool.type.how.is_assumed() || now == nullptr || deployment_.requests.empty()) return;
    const double most_cores = deployment_.cpu.value.value_or(0), most_bytes = read_kubernetes_quantity(deployment_.memory).value_or(0);
    ImportedPool smaller = pool;
    for (const MachineType& type : catalogs_.machines) {
      const bool holds_limits = type.cores >= most_cores && static_cast<double>(type.memory_bytes) >= most_bytes;
      smaller.type.value = type.name;
      if (series_of(type) != series_of(*now) || type.cores > now->cores || !holds_limits || !fits(smaller, pods)) continue;
      now = &type;
      pool.type = {type.name, assumed("the smallest type that fits the pods' requests")};
    }
  }

  // With several pools of brokers, a scenario would put all other pods on the first one, which is in one zone or region.
  ImportedPool* pool_of_neighbours() {
    const auto is_spare = [&](const ImportedPool& pool) { return pool.name == "others" && pool.nodes >= static_cast<int>(deployment_.regions.size()); };
    const auto found = std::find_if(deployment_.pools.begin(), deployment_.pools.end(), is_spare);
    return found == deployment_.pools.end() ? nullptr : &*found;
  }

  // Pools of several types are known from the files, and stay as they are.
  void enlarge_for_brokers(const ServiceCatalog& services, PodList pods) {
    ImportedPool all = deployment_.pools.front();
    all.nodes = 0;
    for (const ImportedPool& pool : deployment_.pools) {
      if (pool.type.value != all.type.value) return;
      if (pool.use == PoolUse::brokers) all.nodes += pool.nodes;
    }
    if (ImportedPool* spare = pool_of_neighbours()) enlarge(*spare, std::exchange(pods, {}));
    for (int b = 0; b < deployment_.brokers.value; ++b)
      pods.push_back({deployment_.requests.over(services.broker_request), Packing::Pod::Kind::broker, static_cast<std::size_t>(b % all.nodes)});
    if (services_of(deployment_, catalogs_) == nullptr) shrink(all, pods);
    enlarge(all, pods);
    for (ImportedPool& pool : deployment_.pools)
      if (pool.use == PoolUse::brokers) std::tie(pool.type, pool.cores, pool.memory_bytes) = std::tie(all.type, all.cores, all.memory_bytes);
  }

  void add_storage_pool(ImportedPool pool, PodList pods) {
    pool.nodes = static_cast<int>(pods.size());
    pool.nodes_how = assumed("one for each node of Elasticsearch, which selects other nodes than the brokers");
    for (std::size_t p = 0; p < pods.size(); ++p) pods[p].node = p;
    pool.disk_bytes = {0x1p36, assumed("the chart's 64Gi")};  // Until its volumes are read.
    enlarge(pool, pods);
    deployment_.pools.push_back(std::move(pool));
  }

  void add_programs_pool(ImportedPool pool, const PodList& pods) {
    constexpr int most_nodes = 100;
    pool.nodes = most_nodes;
    enlarge(pool, pods);
    pool.nodes = 2 * static_cast<int>(deployment_.regions.size());
    while (pool.nodes < most_nodes && !fits(pool, pods)) ++pool.nodes;
    pool.nodes_how = assumed("enough for the services that select other nodes than the brokers");
    pool.disk_bytes = {0x1p35, assumed("the files do not specify it")};
    deployment_.pools.push_back(std::move(pool));
  }

  const PodChoices& choices_;
  const Catalogs& catalogs_;
  Deployment& deployment_;
};

}  // namespace

Resources usual_request(const ServiceCatalog& services, const std::string& component) {
  for (const ComponentSpec& spec : services.components)
    if (spec.name == component) return spec.request;
  return {};
}

void fit_pods_on_nodes(const PodChoices& choices, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  if (settings.known_nodes != nullptr && place_components_on_known_nodes(*settings.known_nodes, choices, deployment)) return;
  const ServiceCatalog none;  // Other products have no components, but their members must fit too.
  const ServiceCatalog* services = services_of(deployment, catalogs);
  PodFitter(choices, catalogs, deployment).fit(services == nullptr ? none : *services, settings);
}

}  // namespace nines::scenarios
