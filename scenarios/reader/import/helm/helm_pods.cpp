#include "scenarios/reader/import/helm/helm_pods.hpp"

#include "scenarios/reader/import/kubernetes/containers.hpp"
#include "scenarios/reader/import/kubernetes/pod_fitting.hpp"

namespace nines::scenarios {
namespace {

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

const Node* selector_of_section(Asked& asked, const std::string& section, const std::string& base) {
  const Node* own = asked.find(section + ".nodeSelector");
  const bool is_subchart = section == "elasticsearch.master" || section == "identityKeycloak";
  return (own == nullptr || own->entries.empty()) && base == "orchestration" && !is_subchart ? asked.find("global.nodeSelector") : own;
}

// The chart sets JAVA_TOOL_OPTIONS to javaOpts; Bitnami's charts have heapSize and extraEnvVars.
ImportedContainer container_of_section(Asked asked, const std::string& section) {
  JavaOptions java;
  java.set("JAVA_TOOL_OPTIONS", asked.find(section + ".javaOpts"), section + ".javaOpts");
  std::vector<std::string> lists{section + ".env", section + ".extraEnvVars"};
  if (section.starts_with("elasticsearch.")) {
    java.set("ELASTICSEARCH_HEAP_SIZE", asked.find(section + ".heapSize"), section + ".heapSize");
    lists.emplace_back("elasticsearch.extraEnvVars");
  }
  for (const std::string& path : lists)
    if (const Node* variables = asked.find(path)) java.add(variables->items, path);
  return read_container_sizes(asked, section + ".resources", java);
}

void check_containers(Asked& asked, const std::string& section, ImportedComponent& component) {
  if (component.name != "secondaryStorage") return check_container(container_of_section(asked, section), component);
  for (const std::string group : {"elasticsearch.master", "elasticsearch.data", "elasticsearch.coordinating"})
    if (const Node* count = asked.find(group + ".replicaCount"); count != nullptr && count->text != "0")
      check_container(container_of_section(asked, group), component);
}

}  // namespace

void read_helm_pods(Asked& asked, const std::string& base, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  const ServiceCatalog* services = services_of(deployment, catalogs);
  if (services == nullptr) return;
  deployment.requests = read_requests(asked, base + ".resources.requests", services->broker_request);
  if (const Node* requests = asked.find(base + ".resources.requests")) deployment.requests_place = requests->place;
  take_broker_container(container_of_section(asked, base), deployment);
  PodChoices choices{.brokers = read_node_choice(asked, base, node_selector(asked, base))};
  Asked lenient = asked;  // Its errors are dropped, because the charts of Bitnami also take templates in place of these values.
  for (ImportedComponent& component : deployment.components) {
    const std::string section = section_of(component, base, asked);
    if (section.empty()) continue;
    // Web Modeler has several pods, whose sum the scenario counts.
    if (!section.ends_with(".restapi"))
      component.requests = read_requests(asked, section + ".resources.requests", usual_request(*services, component.name));
    choices.components[component.name] = read_node_choice(lenient, section, selector_of_section(asked, section, base));
    check_containers(lenient, section, component);
  }
  fit_pods_on_nodes(choices, settings, catalogs, deployment);
}

}  // namespace nines::scenarios
