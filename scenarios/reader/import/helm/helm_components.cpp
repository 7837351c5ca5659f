#include "scenarios/reader/import/helm/helm_components.hpp"

#include <algorithm>

#include "scenarios/reader/import/seen_components.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_component_replicas = 1000;

Said<bool> is_on(Asked& asked, const std::string& path) {
  Said<bool> on;
  asked.yes_or_no(path, on);
  return on;
}

// Adds a component that has a switch in the values and, for some components, a number of replicas.
void add_plain(Asked& asked, const std::string& name, const std::string& enabled, const std::string& replicas, Deployment& deployment) {
  const Said<bool> on = is_on(asked, enabled);
  Said<int> count;
  if (on.value && !replicas.empty()) asked.whole(replicas, 0, most_component_replicas, count);
  ImportedComponent component{.name = name, .on = on.value, .kind = {}, .replicas = count.value, .how = on.how, .place = on.place};
  if (on.value && !count.how.empty()) {
    component.how = count.how;
    if (count.is_given) component.place = count.place;
    component.on = count.value > 0;
  }
  if (component.how.empty()) component.how = assumed(enabled) + " is not set";
  deployment.components.push_back(std::move(component));
}

bool knows(const ChartDefaults& chart, std::string_view key) {
  return std::any_of(chart.values.begin(), chart.values.end(), [&](const auto& value) { return value.key == key; });
}

// The order is that of "orchestration.secondaryStorage" in the chart's _helpers.tpl. Switches that Helm refuses without another one count last.
Said<std::string> storage_in_chart(Asked& asked, const ChartDefaults& chart) {
  Said<std::string> type;
  asked.word(chart.brokers + ".data.secondaryStorage.type", type);
  if (!type.value.empty()) return type;
  const bool is_old = chart.brokers == "zeebe", has_type = knows(chart, "orchestration.data.secondaryStorage.type");
  struct Switch {
    const char *path, *kind;
    bool applies;
  };
  const Switch switches[] = {{"global.noSecondaryStorage", "none", !is_old},
                             {"orchestration.exporters.rdbms.enabled", "rdbms", has_type},
                             {"global.opensearch.enabled", "opensearch", is_old},
                             {"global.elasticsearch.enabled", "elasticsearch", true},
                             {"optimize.database.elasticsearch.enabled", "elasticsearch", has_type},
                             {"global.opensearch.enabled", "opensearch", true},
                             {"optimize.database.opensearch.enabled", "opensearch", has_type},
                             {"global.elasticsearch.external", "elasticsearch", true},
                             {"elasticsearch.enabled", "elasticsearch", knows(chart, "elasticsearch.enabled")}};
  for (const Switch& one : switches)
    if (const Said<bool> on = one.applies ? is_on(asked, one.path) : Said<bool>{}; on.value) return {one.kind, on.how, on.place, on.is_given};
  if (type.how.empty()) type.how = is_on(asked, "global.elasticsearch.enabled").how;
  return type;
}

void read_own_elasticsearch(Asked& asked, ImportedComponent& component, Deployment& deployment) {
  Said<int> masters, data;
  asked.whole("elasticsearch.master.replicaCount", 0, most_component_replicas, masters);
  asked.whole("elasticsearch.data.replicaCount", 0, most_component_replicas, data);
  component.replicas = std::min(most_component_replicas, masters.value + data.value);
  component.how = masters.how;
  if (masters.is_given) component.place = masters.place;
  if (data.value == 0) {  // Otherwise the data nodes take the records, and they have other resources.
    Said<std::optional<double>> cpu;
    asked.quantity("elasticsearch.master.resources.limits.cpu", 0.01, 1024, "2000m or 2", cpu);
    component.cpu = cpu.value.value_or(0);
    if (cpu.value) component.how += "; " + cpu.how;
  }
  if (masters.value + data.value == 1)
    deployment.warnings.push_back(
        {masters.place, "Elasticsearch has only one node (elasticsearch.master.replicaCount). If it fails, Operate, Tasklist and queries fail too"});
  if (data.value == 1 && masters.value > 0 && is_on(asked, "elasticsearch.master.masterOnly").value)
    deployment.unread.push_back(single_data_node(data.place));
  if (masters.value + data.value > 0 || masters.how.empty()) return;
  component.on = false;
  deployment.warnings.push_back({masters.place, "Elasticsearch has no nodes (elasticsearch.master.replicaCount), so the brokers cannot export"});
}

// The switch that leaves the brokers without an exporter, by zeebe/configmap.yaml and orchestration/_helpers.tpl in the charts' templates.
Said<bool> switched_off_exporter(Asked& asked, const std::string& base) {
  if (const Node* sources = asked.find(base + ".envFrom"); sources != nullptr && !sources->items.empty()) return {};  // They may define exporters.
  if (base == "zeebe") return is_on(asked, "global.opensearch.enabled").value ? Said<bool>{} : is_on(asked, "global.elasticsearch.disableExporter");
  Said<bool> exporter{.value = true};
  asked.yes_or_no(base + ".exporters.camunda.enabled", exporter);
  exporter.value = !exporter.value && !is_on(asked, base + ".exporters.zeebe.enabled").value && !is_on(asked, "optimize.enabled").value;
  return exporter;
}

// Adds the secondary storage: Elasticsearch, OpenSearch or a relational database, from the chart or as an external service.
void add_storage(Asked& asked, const ChartDefaults& chart, const std::string& version, const Said<std::string>& named, Deployment& deployment) {
  const Said<bool> external = is_on(asked, "global.elasticsearch.external"), own = is_on(asked, "elasticsearch.enabled");
  const bool is_bundled = knows(chart, "elasticsearch.enabled");
  if (own.value && !is_bundled)
    deployment.warnings.push_back({own.place, "the chart of " + version + " does not include Elasticsearch, so elasticsearch.enabled has no effect"});
  const Said<std::string> type = named.value.empty() ? storage_in_chart(asked, chart) : named;
  ImportedComponent component{.name = "secondaryStorage", .on = true, .kind = type.value, .replicas = 0, .how = {}, .place = type.place};
  const Said<bool> no_exporter = named.value.empty() && type.value != "rdbms" ? switched_off_exporter(asked, chart.brokers) : Said<bool>{};
  if (no_exporter.value) {
    component = {.name = component.name, .on = false, .kind = {}, .how = no_exporter.how + ": the brokers have no exporter", .place = no_exporter.place};
    deployment.warnings.push_back({no_exporter.place, "the brokers have no exporter, so Operate, Tasklist and queries have nothing to read"});
  } else if (type.value == "elasticsearch" && own.value && is_bundled && !external.value) {
    read_own_elasticsearch(asked, component, deployment);
  } else if (type.value == "rdbms" || type.value == "opensearch" || type.value == "elasticsearch") {
    component.how = type.how + (type.value == "rdbms" ? "; a database outside of the chart" : "; outside of the chart");
    component.runs = "external";
  } else {
    component.on = false;
    component.kind.clear();
    component.how = type.how + ": none is configured";
    deployment.warnings.push_back({type.place, "no secondary storage is configured, so Operate, Tasklist and queries have nothing to read"});
  }
  deployment.components.push_back(std::move(component));
}

Said<bool> has_own_database(Asked& asked) {
  Said<bool> on{.value = true};
  asked.yes_or_no("identityKeycloak.postgresql.enabled", on);
  return on;
}

ImportedComponent own_keycloak(Asked& asked, const Said<bool>& enabled) {
  Said<int> count{.value = 1, .how = enabled.how, .place = enabled.place};
  asked.whole("identityKeycloak.replicaCount", 0, most_component_replicas, count);
  return {.name = "identityProvider", .on = count.value > 0, .kind = "keycloak", .replicas = count.value, .how = count.how, .place = count.place};
}

// Up to 8.7, Camunda uses Identity, either with the chart's own Keycloak and PostgreSQL or with an external provider.
void add_identity_of_old(Asked& asked, Deployment& deployment) {
  const Said<bool> identity = is_on(asked, "identity.enabled"), keycloak = is_on(asked, "identityKeycloak.enabled");
  deployment.components.push_back({"identity", identity.value, {}, 0, identity.how});
  if (!identity.value) {
    deployment.components.push_back({"identityProvider", false, {}, 0, identity.how});
    deployment.components.push_back({"database", false, {}, 0, identity.how});
  } else if (keycloak.value) {
    deployment.components.push_back(own_keycloak(asked, keycloak));
    const Said<bool> database = has_own_database(asked);
    deployment.components.push_back(database.value ? ImportedComponent{"database", true, "postgresql", 1, keycloak.how}
                                                   : ImportedComponent{"database", true, {}, 0, database.how + " is false", "external"});
  } else {
    deployment.components.push_back({"identityProvider", true, {}, 0, keycloak.how + " is false", "external"});
    deployment.components.push_back({"database", true, {}, 0, keycloak.how + " is false", "external"});
  }
}

// From 8.8 on, the secondary storage holds the users, unless an OIDC provider is configured.
void add_provider_of_new(Asked& asked, const std::string& base, Deployment& deployment) {
  Said<std::string> method;
  asked.word("global.security.authentication.method", method);
  asked.word(base + ".security.authentication.method", method);
  if (method.value != "oidc") return;
  const Said<bool> keycloak = is_on(asked, "identityKeycloak.enabled");
  ImportedComponent provider = keycloak.value ? own_keycloak(asked, keycloak) : ImportedComponent{"identityProvider", true, {}, 0, {}};
  provider.how = method.how + ": oidc";
  provider.runs = keycloak.value ? "process" : "external";
  deployment.components.push_back(std::move(provider));
}

void switch_off_readers_of_storage(Asked& asked, Deployment& deployment) {
  const Said<bool> none = is_on(asked, "global.noSecondaryStorage");
  for (ImportedComponent& one : deployment.components)
    if (none.value && one.on && (one.name == "operate" || one.name == "tasklist" || one.name == "optimize"))
      one = {.name = one.name, .on = false, .kind = {}, .how = none.how, .place = none.place};
}

// Since 8.8, the chart switches inbound connectors off only together with the secondary storage (templates/connectors).
Said<bool> lacks_inbound_in_chart(Asked asked, const ChartDefaults& chart) {
  BrokerProperties settings;
  const bool is_old = chart.brokers == "zeebe";
  const std::string path = is_old ? "connectors.inbound.mode" : "global.noSecondaryStorage";
  const Node *own = asked.find("connectors.configuration"), *mode = asked.find(path);
  if (own != nullptr && !own->text.empty())
    settings.add_file(*own, "connectors.configuration");
  else if (mode != nullptr && mode->text == (is_old ? "disabled" : "true"))
    settings.add({BrokerProperty::Source::chart, "camunda.connector.polling.enabled", "false", mode->place, path, asked.how(*mode, path)});
  if (const Node* variables = asked.find("connectors.env")) settings.add_variables(*variables, "connectors.env");
  return lacks_inbound(settings);
}

// Adds Console and Web Modeler, and the service that authenticates their users.
void add_management(Asked& asked, Deployment& deployment) {
  Said<std::string> mode;
  asked.word("global.topology.mode", mode);
  if (mode.value == "orchestration") return;  // Another release holds the management components.
  const std::size_t first = deployment.components.size();
  add_plain(asked, "console", "console.enabled", "console.replicas", deployment);
  add_plain(asked, "webModeler", "webModeler.enabled", "webModeler.restapi.replicas", deployment);
  // Since 8.10, Camunda Hub is both of them in one process, and its own keys win.
  if (const Said<bool> hub = is_on(asked, "camundaHub.enabled"); hub.value) {
    Said<int> count{.value = 1, .how = hub.how};
    asked.whole("webModeler.restapi.replicas", 0, most_component_replicas, count);
    asked.whole("camundaHub.restapi.replicas", 0, most_component_replicas, count);
    for (std::size_t i = first; i < deployment.components.size(); ++i) {
      deployment.components[i].on = count.value > 0;
      deployment.components[i].replicas = count.value;
      deployment.components[i].how = hub.how + "; " + count.how;
    }
  }
  for (std::size_t i = first; i < deployment.components.size(); ++i) deployment.components[i].belongs = Belongs::management;
  const Said<bool> identity = is_on(asked, "identity.enabled"), keycloak = is_on(asked, "identityKeycloak.enabled");
  deployment.management_identity.value = !identity.value ? "none" : keycloak.value ? "bundled" : "external";
  deployment.management_identity.how = !identity.value ? identity.how : keycloak.how;
  if (deployment.management_identity.how.empty()) deployment.management_identity.how = "the chart does not include Keycloak";
  const auto is_running = [](const ImportedComponent& one) { return one.belongs == Belongs::management && one.on; };
  if (deployment.management_identity.value != "bundled" || std::none_of(deployment.components.begin(), deployment.components.end(), is_running))
    return;
  for (ImportedComponent& one : deployment.components)  // One Keycloak serves both clusters.
    if (one.name == "identityProvider" && one.runs == "process") {
      one.kind.clear();
      one.replicas = 0;
      one.runs = "management";
    }
  if (const Said<bool> database = has_own_database(asked); !database.value)
    deployment.components.push_back({"managementDatabase", true, {}, 0, database.how + " is false", "external", Belongs::management});
}

}  // namespace

void read_helm_components(Asked& asked, const ChartDefaults& chart, const std::string& version, Deployment& deployment, const Said<std::string>& storage) {
  add_storage(asked, chart, version, storage, deployment);
  const Said<bool> keycloak = is_on(asked, "identityKeycloak.enabled"), identity = is_on(asked, "identity.enabled");
  if (chart.brokers == "zeebe") {
    Said<int> gateways{.value = 1};
    asked.whole("zeebeGateway.replicas", 0, most_component_replicas, gateways);
    deployment.components.push_back({"gateway", gateways.value > 0, {}, gateways.value, gateways.how});
    deployment.components.back().place = gateways.place;
    if (gateways.value == 1)
      deployment.warnings.push_back({gateways.place, "zeebeGateway.replicas is 1, so clients cannot connect while the gateway is replaced"});
    for (const std::string name : {"operate", "tasklist"}) {
      add_plain(asked, name, name + ".enabled", "", deployment);
      if (ImportedComponent& added = deployment.components.back(); added.on && deployment.regions.size() > 1) added.replicas = 1;
    }
    add_identity_of_old(asked, deployment);
  } else {
    deployment.components.push_back({"gateway", true, {}, 0, "chart " + version + ": in every broker"});
    for (const char* name : {"operate", "tasklist"}) {
      const Said<bool> on = is_on(asked, chart.brokers + ".profiles." + name);
      deployment.components.push_back({name, on.value, {}, 0, on.how + (on.value ? ", in every broker" : "")});
      deployment.components.back().place = on.place;
    }
    add_provider_of_new(asked, chart.brokers, deployment);
  }
  add_plain(asked, "optimize", "optimize.enabled", "", deployment);
  if (chart.brokers != "zeebe") switch_off_readers_of_storage(asked, deployment);
  add_plain(asked, "connectors", "connectors.enabled", "connectors.replicas", deployment);
  deployment.components.back().lacks_inbound = lacks_inbound_in_chart(asked, chart);
  repeat_components(static_cast<int>(deployment.regions.size()), deployment);
  add_management(asked, deployment);
  if (keycloak.value && !knows(chart, "identityKeycloak.enabled"))
    deployment.warnings.push_back({keycloak.place, "the chart of " + version + " does not include Keycloak, so identityKeycloak.enabled has no effect"});
  else if (keycloak.value && identity.value && has_own_database(asked).value)
    deployment.warnings.push_back(
        {keycloak.place, "Keycloak's PostgreSQL has only one instance (identityKeycloak.enabled), so nobody can log in while it is down"});
}

}  // namespace nines::scenarios
