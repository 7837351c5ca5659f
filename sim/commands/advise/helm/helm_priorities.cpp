// Priorities for pods that share their nodes. The scheduler keeps no room for a pod that arrives late, so
// stateless services can fill the only node on which a broker or another pod with a volume may run. With a
// higher priority, that pod evicts them, and they move to other nodes.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "sim/commands/advise/helm/helm_file.hpp"

namespace nines::scenarios {
namespace {

constexpr int priority_of_brokers = 3000, priority_of_storage = 2000, priority_of_databases = 1000;

// A component without requests, such as the importer inside Optimize, takes no room.
bool has_own_pods(const Component* component) {
  return component != nullptr && component->spec.runs == Runs::process && !component->of_management && component->spec.request != Resources{};
}

bool runs_on_pool(const Component* component, const std::string& pool) { return has_own_pods(component) && component->node_pool == pool; }

template <class Predicate>
bool has_component(const HelmDesign& design, Predicate matches) {
  const auto& management = design.scenario.management;
  return std::ranges::any_of(design.cluster.components, matches) || (management && std::ranges::any_of(management->components, matches));
}

// Whether the pool has pods of a component other than `own`.
bool has_other_pods(const HelmDesign& design, const std::string& pool, const Component* own) {
  return has_component(design, [&](const Component& one) { return &one != own && runs_on_pool(&one, pool); });
}

// Whether the component runs on the pool of the brokers or on that of the secondary storage.
bool is_on_shared_nodes(const HelmDesign& design, const Component* component) {
  if (!has_own_pods(component)) return false;
  return component->node_pool == design.brokers_pool().name || runs_on_pool(design.component("secondaryStorage"), component->node_pool);
}

bool has_services_on_shared_nodes(const HelmDesign& design) {
  return has_component(design, [&](const Component& one) { return one.spec.stateless && is_on_shared_nodes(design, &one); });
}

void add_priority_class(std::string_view name, int priority, const std::vector<std::string>& sections, HelmFile& file) {
  file.append(
      "global.extraManifests",
      {{"apiVersion", "scheduling.k8s.io/v1"}, {"kind", "PriorityClass"}, {"metadata", fmt::format("{{name: {}}}", name)}, {"value", std::to_string(priority)}});
  for (const std::string& section : sections)
    file.set(section + ".priorityClassName", std::string(name), "Stateless services make room for these pods.");
}

void prioritize_storage(const HelmDesign& design, HelmFile& file) {
  const Component* storage = design.component("secondaryStorage");
  if (!has_own_pods(storage) || !has_other_pods(design, storage->node_pool, storage)) return;
  std::vector<std::string> sections;
  if (file.has("elasticsearch", "master") && !design.cluster.storage.is_relational)
    sections.emplace_back("elasticsearch.master");
  else
    file.ask(
        "Give the pods of the secondary storage the priority class camunda-storage. Otherwise, other services "
        "can leave no room for them.");
  add_priority_class("camunda-storage", priority_of_storage, sections, file);
}

// If the pool has only services, the advice has sized it for any order of arrival.
void prioritize_databases(const HelmDesign& design, HelmFile& file) {
  if (!is_on_shared_nodes(design, design.component("managementDatabase"))) return;
  std::vector<std::string> sections;
  if (file.has("identityKeycloak", "postgresql") && !file.has("identityKeycloak", "externalDatabase"))
    sections.emplace_back("identityKeycloak.postgresql.primary");
  if (file.has("webModelerPostgresql", "primary")) sections.emplace_back("webModelerPostgresql.primary");
  if (!sections.empty()) add_priority_class("camunda-databases", priority_of_databases, sections, file);
}

}  // namespace

void add_helm_priorities(const HelmDesign& design, HelmFile& file) {
  if (has_other_pods(design, design.brokers_pool().name, nullptr))
    add_priority_class("camunda-brokers", priority_of_brokers, {"orchestration"}, file);
  prioritize_storage(design, file);
  prioritize_databases(design, file);
  if (has_services_on_shared_nodes(design) && design.brokers_pool().occupied.size() > 1)
    file.ask(
        "Watch for pending pods after a zone outage, and add a node if one remains. The services have no nodes of "
        "their own, and the free room may be split over too many nodes.");
}

}  // namespace nines::scenarios
