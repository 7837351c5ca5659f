#include "scenarios/reader/import/seen_components.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/import/kubernetes/containers.hpp"
#include "scenarios/reader/import/kubernetes/pod_fitting.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"
#include "scenarios/reader/import/settings/spring_values.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_seen_replicas = 1000;

struct ComponentRole {
  std::string_view name, kind;
  Role role;
};
constexpr ComponentRole component_roles[] = {{"secondaryStorage", "elasticsearch", Role::elasticsearch},
                                             {"secondaryStorage", "opensearch", Role::opensearch},
                                             {"secondaryStorage", "rdbms", Role::postgresql},
                                             {"identityProvider", "keycloak", Role::keycloak},
                                             {"database", "postgresql", Role::postgresql},
                                             {"gateway", "", Role::gateway},
                                             {"operate", "", Role::operate},
                                             {"tasklist", "", Role::tasklist},
                                             {"identity", "", Role::identity},
                                             {"optimize", "", Role::optimize},
                                             {"connectors", "", Role::connectors},
                                             {"console", "", Role::console},
                                             {"console", "", Role::hub},
                                             {"webModeler", "", Role::web_modeler},
                                             {"webModeler", "", Role::hub}};

bool contains(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::vector<const SeenProgram*> programs_named(const std::vector<SeenProgram>& programs, std::string_view name, std::string_view kind) {
  std::vector<const SeenProgram*> found;
  for (const ComponentRole& one : component_roles)
    for (const SeenProgram& program : programs)
      if (one.name == name && one.kind == kind && one.role == program.runs.role && program.replicas.value > 0) found.push_back(&program);
  const auto only_forwards = [](const SeenProgram* one) { return !has_search_role(*one, "master") && !has_search_role(*one, "data"); };
  if (kind.ends_with("search") && !std::all_of(found.begin(), found.end(), only_forwards)) std::erase_if(found, only_forwards);
  if (kind != "postgresql") return found;
  // Web Modeler and Identity may have databases of their own.
  std::erase_if(found, [](const SeenProgram* one) { return contains(one->name, "modeler") || contains(one->name, "hub"); });
  const auto own = std::find_if(found.begin(), found.end(), [](const SeenProgram* one) { return contains(one->name, "keycloak"); });
  if (!found.empty()) found = {own == found.end() ? found.front() : *own};
  return found;
}

ImportedComponent external(std::string name, std::string kind, How how, Place place = {}) {
  return {.name = std::move(name), .kind = std::move(kind), .how = std::move(how), .runs = "external", .place = std::move(place)};
}

class ComponentFinder {
 public:
  ComponentFinder(const std::vector<SeenProgram>& programs, const Catalogs& catalogs, Deployment& deployment)
      : programs_(programs), services_(services_of(deployment, catalogs)), deployment_(deployment) {}

  Errors take_errors() { return std::move(errors_); }

  // The component as its programs run it. It is off if there is none.
  ImportedComponent seen(const std::string& name, const std::string& kind = {}) { return made_of(programs_named(programs_, name, kind), name, kind); }

  ImportedComponent search_engine(const std::string& kind) {
    ImportedComponent storage = seen("secondaryStorage", kind);
    if (storage.replicas == 1)
      deployment_.warnings.push_back({storage.place, std::string(kind == "opensearch" ? "OpenSearch" : "Elasticsearch") +
                                                         " has only one node. If it fails, Operate, Tasklist and queries fail too"});
    int with_data = 0;
    for (const SeenProgram* nodes : programs_named(programs_, "secondaryStorage", kind))
      if (has_search_role(*nodes, "data")) with_data += nodes->replicas.value;
    if (with_data == 1 && storage.replicas > 1) deployment_.unread.push_back(single_data_node(storage.place));
    return storage;
  }

  void add_storage(const UsedByBrokers& used) {
    const auto& [kind, how, place, is_given] = used.storage;
    if (kind == "none") {
      deployment_.warnings.push_back({place, "no secondary storage is configured, so Operate, Tasklist and queries have nothing to read"});
      return add({.name = "secondaryStorage", .on = false, .kind = {}, .how = how, .place = place});
    }
    if (kind == "rdbms") return add(database(used));
    // The exporter for Elasticsearch also writes to OpenSearch.
    for (const char* engine : {kind == "opensearch" ? "opensearch" : "elasticsearch", "opensearch"})
      if (ImportedComponent storage = search_engine(engine); storage.on) return add(std::move(storage));
    add(external("secondaryStorage", kind, kind.empty() ? assumed("it is not in the files, so it runs elsewhere") : how + "; it is not in the files", place));
  }

  // Up to 8.7, each component is a program of its own.
  void add_separate_programs() {
    ImportedComponent gateway = seen("gateway");
    if (gateway.replicas == 1)
      deployment_.warnings.push_back({gateway.place, "there is only one gateway, so clients cannot connect while it is replaced"});
    add(gateway.on ? gateway
                   : ImportedComponent{.name = "gateway", .kind = {}, .how = "read: there is no separate gateway, so it runs in the brokers", .runs = "brokers"});
    for (const char* name : {"operate", "tasklist", "identity"}) add(seen(name));
    const bool has_identity = deployment_.components.back().on;
    for (const auto& [name, kind] : {std::pair("identityProvider", "keycloak"), std::pair("database", "postgresql")}) {
      const bool is_needed = has_identity && (kind == std::string_view("keycloak") || deployment_.components.back().runs.empty());
      ImportedComponent component = is_needed ? seen(name, kind) : ImportedComponent{.name = name, .on = false, .kind = {}, .how = {}};
      if (!has_identity) component.how = "read: there is no Identity that would need it";
      add(component.on || !has_identity ? component : external(name, {}, assumed("it is not in the files, so it runs elsewhere")));
    }
  }

  // Since 8.8, the brokers run the web applications that their Spring profiles name.
  void add_applications(const UsedByBrokers& used) {
    for (const char* name : {"gateway", "operate", "tasklist"}) {
      ImportedComponent component = seen(name);
      const bool is_in_brokers = name == std::string_view("gateway") || used.profiles.value.empty() || contains(used.profiles.value, name);
      if (component.on)
        component.runs = "process";
      else if (is_in_brokers)
        continue;
      else
        component = {.name = name, .on = false, .kind = {}, .how = used.profiles.how, .place = used.profiles.place};
      add(std::move(component));
    }
    if (used.authentication.value != "oidc") return;
    ImportedComponent provider = seen("identityProvider", "keycloak");
    provider.runs = "process";
    add(provider.on ? provider : external("identityProvider", {}, used.authentication.how + ": oidc", used.authentication.place));
  }

  // Console and Web Modeler, and the service that authenticates their users.
  void add_management() {
    bool is_used = false;
    for (const char* name : {"console", "webModeler"}) {
      ImportedComponent component = seen(name);
      component.belongs = Belongs::management;
      is_used = is_used || component.on;
      add(std::move(component));
    }
    const ImportedComponent identity = seen("identity"), keycloak = seen("identityProvider", "keycloak"), database = seen("database", "postgresql");
    const ImportedComponent& reason = identity.on ? keycloak : identity;
    deployment_.management_identity = {!identity.on ? "none" : keycloak.on ? "bundled" : "external", reason.how, reason.place, true};
    if (!identity.on || !keycloak.on) return;
    if (database.replicas == 1)
      deployment_.warnings.push_back({database.place, "Keycloak's PostgreSQL has only one instance, so nobody can log in while it is down"});
    if (!is_used) return;
    for (ImportedComponent& one : deployment_.components)  // One Keycloak serves both clusters.
      if (one.name == "identityProvider" && one.runs == "process")
        one = {.name = one.name, .kind = {}, .how = one.how, .runs = "management", .place = one.place};
    if (database.on) return;
    add(external("managementDatabase", {}, assumed("it is not in the files, so it runs elsewhere")));
    deployment_.components.back().belongs = Belongs::management;
  }

  void add_connectors() {
    ImportedComponent connectors = seen("connectors");
    if (const auto found = programs_of_component(programs_, connectors); found.size() == 1) {
      const Configuration& configuration = found.front()->configuration;
      BrokerProperties settings;
      settings.add_variables({.kind = Node::Kind::list, .place = {}, .items = configuration.variables, .entries = {}}, {});
      for (const Configuration::File& file : configuration.files)
        if (basename_of(file.path).starts_with("application.")) settings.add_file(*file.text, {});
      connectors.lacks_inbound = lacks_inbound(settings);
    }
    add(std::move(connectors));
  }

  void add(ImportedComponent component) { deployment_.components.push_back(std::move(component)); }

 private:
  ImportedComponent made_of(const std::vector<const SeenProgram*>& found, const std::string& name, const std::string& kind) {
    if (found.empty()) return {.name = name, .on = false, .kind = {}, .how = "read: it is not in the files"};
    const SeenProgram& first = *found.front();
    ImportedComponent component{.name = name, .kind = kind, .how = first.replicas.how, .place = first.replicas.place};
    for (const SeenProgram* program : found) component.replicas = std::min(most_seen_replicas, component.replicas + program->replicas.value);
    if (found.size() > 1) component.how += ", and " + std::to_string(found.size() - 1) + " more";
    for (const SeenProgram* program : found) {
      JavaOptions java;
      java.set("OPENSEARCH_JAVA_OPTS", program->container->find("jvm"), "jvm");  // In a node pool of OpenSearch's operator.
      java.add(items_below(*program->container, {"env"}), {});
      check_container(read_container_sizes(Asked(*program->container, "the pods"), "resources", java), component);
    }
    // Groups of nodes may differ in size. Web Modeler has several pods, whose sum the scenario counts.
    if (found.size() > 1 || name == "webModeler" || first.runs.role == Role::hub) return component;
    Asked container(*first.container, "the pods");
    Said<std::optional<double>> cpu;
    if (name == "secondaryStorage") container.quantity("resources.limits.cpu", 0.01, 1024, "2000m or 2", cpu);
    component.cpu = cpu.value.value_or(0);
    if (name != "database" && services_ != nullptr)
      component.requests = read_requests(container, "resources.requests", usual_request(*services_, name));
    errors_.insert(errors_.end(), container.errors().begin(), container.errors().end());
    return component;
  }

  // A relational secondary storage: inside the broker, one of the programs, or a service elsewhere.
  ImportedComponent database(const UsedByBrokers& used) {
    const Said<std::string>& url = used.database_url;
    if (url.value.starts_with("jdbc:h2:") && !url.value.starts_with("jdbc:h2:tcp"))
      return {.name = "secondaryStorage", .kind = "rdbms", .how = url.how + ": H2 inside the broker", .runs = "brokers", .place = url.place};
    for (const SeenProgram* program : programs_named(programs_, "secondaryStorage", "rdbms"))
      if (contains(url.value, "//" + program->name)) return made_of({program}, "secondaryStorage", "rdbms");
    return external("secondaryStorage", "rdbms", used.storage.how + "; the database is not in the files", used.storage.place);
  }

  const std::vector<SeenProgram>& programs_;
  const ServiceCatalog* services_;
  Deployment& deployment_;
  Errors errors_;
};

void repeat_component(int regions, ImportedComponent& component) {
  if (regions <= 1 || component.replicas == 0) return;
  component.replicas = std::min(most_seen_replicas, component.replicas * regions);
  component.how += ", in each region";
}

}  // namespace

bool has_search_role(const SeenProgram& nodes, const std::string& role) {
  const std::string of_operator = nodes.label("elasticsearch.k8s.elastic.co/node-" + role);
  if (!of_operator.empty()) return of_operator == "true";
  bool has_role = true;
  for (const Node& variable : items_below(*nodes.container, {"env"})) {
    const std::string name = text_below(variable, {"name"}), value = text_below(variable, {"value"});
    if (name.ends_with("_IS_DEDICATED_NODE") && value == "no") return true;  // Bitnami's image then ignores the list.
    if (name == "node.roles" || name.ends_with("SEARCH_NODE_ROLES"))
      has_role = contains(value, role) || (role == "master" && contains(value, "cluster_manager"));
  }
  return has_role;
}

// The charts up to 8.7 write this setting for `inbound.mode: disabled` (templates/connectors/configmap.yaml).
Said<bool> lacks_inbound(const BrokerProperties& settings) {
  const auto polling = settings.find("camunda.connector.polling.enabled");
  if (!polling || spring_flag(polling->value) != false) return {};
  return {true, polling->how, polling->place, true};
}

UnreadSetting single_data_node(const Place& place) {
  return {"the number of data nodes of the secondary storage", "1", place,
          "the loss of the only one stops all queries, but the scenario assumes that every node holds data"};
}

Result<void> read_seen_components(const std::vector<SeenProgram>& programs, const UsedByBrokers& used, const Catalogs& catalogs, Deployment& deployment) {
  ComponentFinder finder(programs, catalogs, deployment);
  finder.add_storage(used);
  const std::string& profile = deployment.profile.value;
  if (profile == "camunda-8.5" || profile == "camunda-8.6" || profile == "camunda-8.7")
    finder.add_separate_programs();
  else
    finder.add_applications(used);
  finder.add(finder.seen("optimize"));
  finder.add_connectors();
  finder.add_management();
  if (Errors errors = finder.take_errors(); !errors.empty()) return fail(std::move(errors));
  return {};
}

std::vector<const SeenProgram*> programs_of_component(const std::vector<SeenProgram>& programs, const ImportedComponent& component) {
  if (component.replicas == 0) return {};
  std::vector<const SeenProgram*> found = programs_named(programs, component.name, component.kind);
  if (component.kind == "rdbms") std::erase_if(found, [&](const SeenProgram* one) { return one->replicas.how != component.how; });
  return found;
}

Result<bool> read_seen_storage(const std::vector<SeenProgram>& programs, const Catalogs& catalogs, Deployment& deployment) {
  ComponentFinder finder(programs, catalogs, deployment);
  for (ImportedComponent& component : deployment.components) {
    if (component.name != "secondaryStorage" || component.runs != "external" || component.kind == "rdbms") continue;
    ImportedComponent storage = finder.search_engine(component.kind.empty() ? "elasticsearch" : component.kind);
    if (Errors errors = finder.take_errors(); !errors.empty()) return fail(std::move(errors));
    if (!storage.on) break;
    component = std::move(storage);
    repeat_component(static_cast<int>(deployment.regions.size()), component);
    return true;
  }
  return false;
}

// Optimize, Identity and the management plane run in one region only (camunda-docs, dual-region.md).
void repeat_components(int regions, Deployment& deployment) {
  for (ImportedComponent& component : deployment.components)
    for (const char* name : {"secondaryStorage", "gateway", "connectors", "operate", "tasklist"})
      if (component.name == name) repeat_component(regions, component);
}

}  // namespace nines::scenarios
