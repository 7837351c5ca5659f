#include "scenarios/import/helm_pods.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/import/scheduling.hpp"
#include "scenarios/run/pods.hpp"
#include "scenarios/schema/machines.hpp"

namespace nines::scenarios {
namespace {

using PodList = std::vector<Packing::Pod>;

// The section of the values that describes the pods of a component; empty if there is none.
std::string section_of(const ImportedComponent& component, const std::string& base, Asked& asked) {
  const bool is_old = base == "zeebe";
  const std::string& name = component.name;
  if (!component.on || component.runs == "external" || component.runs == "management") return {};
  if (name == "secondaryStorage") return "elasticsearch.master";
  if (name == "identityProvider") return "identityKeycloak";
  if (component.belongs == Belongs::management && asked.find("camundaHub.restapi") != nullptr) return "camundaHub.restapi";
  if (name == "webModeler") return "webModeler.restapi";
  if (name == "connectors" || name == "optimize" || name == "console") return name;
  if (is_old && name == "gateway") return "zeebeGateway";
  return is_old && (name == "operate" || name == "tasklist" || name == "identity") ? name : "";
}

Resources usual_request(const ServiceCatalog& services, const std::string& name) {
  for (const ComponentSpec& spec : services.components)
    if (spec.name == name) return spec.request;
  return {};
}

// Whether no node can match both selectors.
bool excludes(const Node* one, const Node* other) {
  return one != nullptr && other != nullptr && std::any_of(one->entries.begin(), one->entries.end(), [&](const Node::Entry& label) {
           const Node* same = other->find(label.key);
           return same != nullptr && same->text != label.value.text;
         });
}

// By the form of its name: "m6i.xlarge", "n2-standard-4", "Standard_D4s_v5".
std::string provider_of(const MachineType& type) {
  const auto has = [&](char sign) { return type.name.find(sign) != std::string::npos; };
  return type.name.starts_with("Standard_") ? "azure" : has('.') ? "aws" : has('-') ? "gcp" : "other";
}

class PodReader {
 public:
  PodReader(Asked& asked, const std::string& base, const Catalogs& catalogs, Deployment& deployment)
      : asked_(asked), base_(base), catalogs_(catalogs), deployment_(deployment) {}

  void read(const ServiceCatalog& services, const ImportSettings& settings) {
    deployment_.requests = read_requests(asked_, base_ + ".resources.requests", services.broker_request);
    ImportedPool storage = new_pool("storage"), programs = new_pool("programs");
    PodList stores, others, neighbours, managed;
    bool has_programs = false;
    for (ImportedComponent& component : deployment_.components) {
      const std::string section = section_of(component, base_, asked_);
      if (section.empty()) continue;
      const Resources usual = usual_request(services, component.name);
      // Web Modeler has several pods, whose sum the scenario counts.
      if (!section.ends_with(".restapi")) component.requests = read_requests(asked_, section + ".resources.requests", usual);
      const bool is_store = component.name == "secondaryStorage", is_apart = selects_others(section, is_store ? storage : programs);
      has_programs = has_programs || (is_apart && !is_store);
      if (is_apart) component.pool = is_store ? storage.name : programs.name;
      PodList& pods = component.belongs == Belongs::management ? managed : !is_apart ? neighbours : is_store ? stores : others;
      for (int r = 0; r < std::max(1, component.replicas); ++r)
        pods.push_back({component.requests.over(usual), is_store ? Packing::Pod::Kind::stateful : Packing::Pod::Kind::movable});
    }
    for (const ComponentSpec& spec : services.components)
      if (!managed.empty() && spec.name.starts_with("management")) managed.push_back({spec.request});
    PodList& with_management = has_programs ? others : neighbours;
    with_management.insert(with_management.end(), managed.begin(), managed.end());
    if (deployment_.pools.size() == 1 && settings.machine.empty()) {
      ImportedPool& pool = deployment_.pools.front();
      const Packing::Pod broker{deployment_.requests.over(services.broker_request), Packing::Pod::Kind::broker};
      for (int b = 0; b < deployment_.brokers.value; ++b)
        neighbours.push_back({broker.request, broker.kind, static_cast<std::size_t>(b % pool.nodes)});
      enlarge(pool, neighbours);
    }
    if (!stores.empty()) add_storage_pool(std::move(storage), stores);
    if (has_programs) add_programs_pool(std::move(programs), others);
  }

 private:
  ImportedPool new_pool(std::string name) const {
    ImportedPool pool{.use = PoolUse::others,
                      .name = std::move(name),
                      .zones = {},
                      .nodes_how = {},
                      .type = {deployment_.pools.front().type.value, "assumed: as the brokers'"}};
    for (const ImportedRegion& region : deployment_.regions) pool.zones.push_back(region.name + "/*");
    return pool;
  }

  // Whether the pods of a section cannot run on the brokers' nodes. Then `pool` gets the machine type that they select.
  bool selects_others(const std::string& section, ImportedPool& pool) {
    const Node* selector = asked_.find(section + ".nodeSelector");
    const bool is_subchart = section == "elasticsearch.master" || section == "identityKeycloak";
    if ((selector == nullptr || selector->entries.empty()) && base_ == "orchestration" && !is_subchart) selector = asked_.find("global.nodeSelector");
    if (!excludes(selector, node_selector(asked_, base_))) return false;
    if (const Node* type = selector->find("node.kubernetes.io/instance-type"); type != nullptr && is_place_name(type->text))
      pool.type = {type->text, asked_.how(*type, section + ".nodeSelector"), type->place, true};
    return true;
  }

  const MachineType* machine_named(const std::string& name) const { return find_machine_type(catalogs_, {}, name); }

  // Pods fit on a machine of unknown size.
  bool fits(const ImportedPool& pool, const PodList& pods) const {
    const MachineType* machine = machine_named(pool.type.value);
    if (machine == nullptr) return true;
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
    if (best != nullptr) pool.type = {best->name, "assumed: the smallest type that holds what the pods request"};
  }

  void add_storage_pool(ImportedPool pool, PodList pods) {
    pool.nodes = static_cast<int>(pods.size());
    pool.nodes_how = "assumed: one for each node of Elasticsearch, which selects other nodes than the brokers";
    for (std::size_t p = 0; p < pods.size(); ++p) pods[p].node = p;
    pool.disk_bytes = {0x1p36, "the chart's 64Gi"};
    asked_.quantity("elasticsearch.master.persistence.size", 1, 1e15, "64Gi", pool.disk_bytes);
    enlarge(pool, pods);
    deployment_.pools.push_back(std::move(pool));
  }

  void add_programs_pool(ImportedPool pool, const PodList& pods) {
    constexpr int most_nodes = 100;
    pool.nodes = most_nodes;
    enlarge(pool, pods);
    pool.nodes = 2 * static_cast<int>(deployment_.regions.size());
    while (pool.nodes < most_nodes && !fits(pool, pods)) ++pool.nodes;
    pool.nodes_how = "assumed: enough for the programs that select other nodes than the brokers";
    pool.disk_bytes = {0x1p35, "assumed"};
    deployment_.pools.push_back(std::move(pool));
  }

  Asked& asked_;
  const std::string& base_;
  const Catalogs& catalogs_;
  Deployment& deployment_;
};

}  // namespace

void read_helm_pods(Asked& asked, const std::string& base, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  if (const ServiceCatalog* services = services_of(deployment, catalogs)) PodReader(asked, base, catalogs, deployment).read(*services, settings);
}

}  // namespace nines::scenarios
