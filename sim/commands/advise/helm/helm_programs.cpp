// The values for log-ins and the other programs next to the brokers.
#include <algorithm>

#include <fmt/format.h>

#include "sim/commands/advise/helm/helm_file.hpp"

namespace nines::scenarios {
namespace {

// Sets the node pool and the resources of a program. The chart's limits stay, unless the requests are higher.
void place_program(const HelmDesign& design, const std::string& section, const Component* component, HelmFile& file) {
  if (component == nullptr || component->spec.runs != Runs::process) return;
  constexpr Resources chart_limits{2, std::int64_t{2} << 30};
  const Resources& request = component->spec.request;
  file.set(section + ".nodeSelector", design.selector(component->node_pool));
  file.set(section + ".resources.requests", helm_resources(request));
  file.set(section + ".resources.limits", helm_resources({std::max(chart_limits.cpu, request.cpu), std::max(chart_limits.memory_bytes, request.memory_bytes)}));
}

std::string replicas_in_region(const HelmDesign& design, const Component& component) {
  return std::to_string(design.in_each_region(component.spec.replicas));
}

// These sections have no topologySpreadConstraints. A required rule would block an upgrade while each zone has a pod.
void set_replicas(const HelmDesign& design, const std::string& section, const Component& component, const char* label, HelmFile& file) {
  file.set(section + ".replicas", replicas_in_region(design, component));
  if (design.in_each_region(component.spec.replicas) < 2) return;
  for (int region = component.spec.replicas % design.regions; region > 0 && region < design.regions; ++region)
    file.overrides[region].push_back(fmt::format("{}.replicas={}", section, component.spec.replicas / design.regions));
  file.append(section + ".affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution",
              {{"weight", "100"},
               {"podAffinityTerm",
                fmt::format("{{topologyKey: topology.kubernetes.io/zone, labelSelector: {{matchLabels: {{app.kubernetes.io/component: {}}}}}}}", label)}});
  file.ask(fmt::format("After a node or zone outage, restart {} or let a descheduler spread its pods. Kubernetes does not move them back.", section));
}

// A program runs in as many regions as it has replicas, if its pool has nodes there.
void enable_program(const HelmDesign& design, const std::string& section, const Component* component, HelmFile& file, std::string_view remark = {}) {
  file.set(section + ".enabled", "true", remark);
  const bool has_pods = component != nullptr && component->spec.runs == Runs::process;
  file.programs.push_back(
      {section, has_pods ? std::min(component->spec.replicas, static_cast<int>(zones_by_region(design.pool(component->node_pool).occupied).size())) : 1});
}

// Completes "Provide Keycloak".
std::string with_replicas(const HelmDesign& design, const Component* component) {
  if (component == nullptr || component->spec.runs != Runs::process || component->spec.replicas < 2) return "";
  return fmt::format(" with {} replicas in different {}", component->spec.replicas, design.regions > 1 ? "regions" : "zones");
}

void ask_for_database(const HelmDesign& design, const char* databases, HelmFile& file) {
  const Component* storage = design.component("secondaryStorage");
  if (design.cluster.storage.is_relational && storage != nullptr && storage->spec.runs != Runs::process)
    return file.ask(fmt::format("In the PostgreSQL of the secondary storage, create {}.", databases));
  const char* standby = design.regions > 1                          ? " with a standby in another region"
                        : design.brokers_pool().occupied.size() > 1 ? " with a standby in another zone"
                                                                    : "";
  file.ask(fmt::format("Provide PostgreSQL{}. Create {}.", standby, databases));
}

// The bill has room for a Keycloak that the chart does not install.
void ask_for_keycloak_resources(const Component* keycloak, HelmFile& file) {
  if (keycloak == nullptr || keycloak->spec.runs != Runs::process) return;
  file.ask(fmt::format("Run Keycloak on the pool {}, with the requests {}.", keycloak->node_pool, helm_resources(keycloak->spec.request)));
}

// Whether the chart's own PostgreSQL serves Keycloak and Web Modeler. Several regions need one database for all of them.
bool has_bundled_database(const HelmDesign& design) {
  const Component* database = design.component("managementDatabase");
  return design.has_subcharts() && design.regions == 1 && (database == nullptr || database->spec.runs == Runs::process);
}

void place_database(const HelmDesign& design, const std::string& section, const std::string& owner, HelmFile& file) {
  file.set(section + ".enabled", "true");
  file.set(section + ".auth.existingSecret", HelmFile::secret_name);
  file.set(section + ".auth.secretKeys", fmt::format("{{adminPasswordKey: {}, userPasswordKey: {}}}", file.secret_key(owner + "-postgresql-admin-password"),
                                                     file.secret_key(owner + "-postgresql-user-password")));
  place_program(design, section + ".primary", design.component("managementDatabase"), file);
}

void connect_database(const std::string& section, const std::string& name, const char* user_key, HelmFile& file) {
  file.set(section + ".host", "FILL-IN-database-host");
  file.set(section + ".database", name);
  file.set(section + '.' + user_key, "FILL-IN-user");
}

void add_bundled_keycloak(const HelmDesign& design, const Component* keycloak, HelmFile& file) {
  file.set("identityKeycloak.enabled", "true", "Not for production: see the list above.");
  // docs.camunda.io, "Install Bitnami enterprise images".
  file.ask(
      fmt::format("Camunda provides the chart's own Keycloak and PostgreSQL only for development and tests. For production, run Keycloak{} using its "
                  "operator, or use your own OIDC provider.",
                  with_replicas(design, keycloak)));
  if (keycloak != nullptr && keycloak->spec.replicas > 1) {
    file.set("identityKeycloak.replicaCount", replicas_in_region(design, *keycloak));
    file.spread_over_zones("identityKeycloak", "app.kubernetes.io/component: keycloak");
  }
  if (const Component* database = design.component("managementDatabase"); has_bundled_database(design) && database != nullptr && database->spec.replicas > 1)
    file.ask(fmt::format("The chart runs a single PostgreSQL instance. Replace it with a database{}.", with_replicas(design, database)));
  place_program(design, "identityKeycloak", keycloak, file);
  file.set("identityKeycloak.auth",
           fmt::format("{{existingSecret: {}, passwordSecretKey: {}}}", HelmFile::secret_name, file.secret_key("identity-keycloak-admin-password")));
  if (has_bundled_database(design)) return place_database(design, "identityKeycloak.postgresql", "identity-keycloak", file);
  file.set("identityKeycloak.postgresql.enabled", "false");
  connect_database("identityKeycloak.externalDatabase", "keycloak", "user", file);
  file.set("identityKeycloak.externalDatabase.existingSecret", HelmFile::secret_name);
  file.set("identityKeycloak.externalDatabase.existingSecretPasswordKey", file.secret_key("keycloak-database-password"));
  ask_for_database(design, "the databases that these values name", file);
}

// Management Identity creates the realm in a Keycloak that the user runs.
void connect_keycloak(const HelmDesign& design, const Component* keycloak, HelmFile& file) {
  file.set("global.identity.keycloak.url", "{protocol: https, host: FILL-IN-keycloak-host, port: 443}");
  file.set("global.identity.keycloak.auth.adminUser", "FILL-IN-user");
  if (design.release == "8.8") {
    file.set("global.identity.keycloak.auth.existingSecret", HelmFile::secret_name);
    file.set("global.identity.keycloak.auth.existingSecretKey", file.secret_key("identity-keycloak-admin-password"));
  } else {
    file.set_secret("global.identity.keycloak.auth", "identity-keycloak-admin-password");
  }
  file.set("identity.externalDatabase.enabled", "true");
  connect_database("identity.externalDatabase", "identity", "username", file);
  file.set_secret("identity.externalDatabase", "identity-database-password");
  file.ask(fmt::format("Provide Keycloak{}.", with_replicas(design, keycloak)));
  ask_for_keycloak_resources(keycloak, file);
  ask_for_database(design, "a database for Keycloak, and those that these values name", file);
}

// Without Management Identity, the user creates the clients in a provider outside of the chart.
void connect_provider(const HelmDesign& design, const Component* keycloak, HelmFile& file) {
  file.set("global.identity.auth.type", "GENERIC");
  for (const char* url : {"issuer", "issuerBackendUrl"}) file.set(std::string("global.identity.auth.") + url, "https://FILL-IN-issuer");
  for (const char* url : {"authUrl", "tokenUrl", "jwksUrl"})
    file.set(std::string("global.identity.auth.") + url, fmt::format("https://FILL-IN-{}", url));
  file.ask(
      fmt::format("Provide an OIDC provider such as Keycloak{}, and create the clients orchestration and connectors. The chart does not install it "
                  "for this design.",
                  with_replicas(design, keycloak)));
  ask_for_keycloak_resources(keycloak, file);
  if (design.component("managementDatabase") != nullptr) ask_for_database(design, "a database for Keycloak", file);
}

void add_log_in(const HelmDesign& design, HelmFile& file) {
  const Component* provider = design.component("identityProvider");
  const Component* keycloak =
      provider != nullptr && !provider->of_management && provider->spec.runs != Runs::brokers ? provider : design.component("managementProvider");
  const bool uses_oidc = provider != nullptr && (provider->of_management || provider->spec.runs != Runs::brokers);
  const bool runs_keycloak = design.regions == 1 && keycloak != nullptr && keycloak->spec.runs == Runs::process;
  bool has_identity = runs_keycloak;
  for (const char* name : {"managementIdentity", "optimize", "webModeler", "console"})
    has_identity = has_identity || design.component(name) != nullptr;
  file.set("global.security.authentication.method", uses_oidc ? "oidc" : "basic");
  if (!uses_oidc && !has_identity) return;
  file.set("global.identity.auth.enabled", "true");
  file.set("global.identity.auth.publicIssuerUrl", has_identity ? "https://FILL-IN-keycloak-host/auth/realms/camunda-platform" : "https://FILL-IN-issuer");
  if (uses_oidc) {
    file.set_secret("orchestration.security.authentication.oidc", "identity-orchestration-client-token");
    if (design.component("connectors") != nullptr) file.set_secret("connectors.security.authentication.oidc", "identity-connectors-client-token");
  }
  if (!has_identity) return connect_provider(design, keycloak, file);
  const Component* identity = design.component("managementIdentity");
  enable_program(design, "identity", identity, file, identity != nullptr ? "" : "The chart needs it, although the scenario has none.");
  if (identity != nullptr && design.in_each_region(identity->spec.replicas) > 1)
    file.ask(fmt::format("The chart runs one replica of Management Identity, but the scenario has {}.", identity->spec.replicas));
  for (int region = file.programs.back().regions; region < design.regions; ++region)
    file.overrides[region].emplace_back("global.identity.service.url=http://camunda-identity.FILL-IN-namespace-0.svc.cluster.local:80");
  place_program(design, "identity", identity, file);
  file.set_secret("identity.firstUser", "identity-firstuser-password");
  if (design.has_subcharts() && design.regions == 1 && (keycloak == nullptr || runs_keycloak))
    add_bundled_keycloak(design, keycloak, file);
  else
    connect_keycloak(design, keycloak, file);
}

void add_optimize_values(const HelmDesign& design, const Component& optimize, HelmFile& file) {
  file.set("optimize.partitionCount", helm_string(std::to_string(design.cluster.partitions)), "Optimize imports only this many partitions.");
  place_program(design, "optimize", &optimize, file);
  file.set_secret("global.identity.auth.optimize", "identity-optimize-client-token");
  file.set_variable("optimize", "CAMUNDA_OPTIMIZE_HISTORY_CLEANUP_PROCESS_DATA_CLEANUP_ENABLED", "true");
  file.set_variable("optimize", "CAMUNDA_OPTIMIZE_HISTORY_CLEANUP_TTL", fmt::format("P{}D", whole_days(design.optimize_retention)));
  file.set("orchestration.retention", fmt::format("{{enabled: true, minimumAge: {}}}", optimize_records_age),
           "Applies to the records that Optimize imports. Assumed.");
  file.programs.push_back({"optimize", 1});
  if (optimize.spec.replicas > 1) file.ask(fmt::format("The chart runs one replica of Optimize, but the scenario has {}.", optimize.spec.replicas));
}

// Its pods keep the chart's resources, whose sum the advice assumes. Since 8.10, it is part of Camunda Hub.
void add_modeler_values(const HelmDesign& design, const Component& modeler, HelmFile& file) {
  const std::string section = design.has_subcharts() ? "webModeler" : "camundaHub";
  enable_program(design, section, &modeler, file);
  set_replicas(design, section + ".restapi", modeler, "restapi", file);
  file.set(section + ".restapi.mail.fromAddress", "FILL-IN@example.com");
  for (const std::string pod : {"restapi", "webapp", "websockets"})
    if (modeler.spec.runs == Runs::process && (pod != "webapp" || design.release == "8.8"))
      file.set(fmt::format("{}.{}.nodeSelector", section, pod), design.selector(modeler.node_pool));
  if (has_bundled_database(design)) {
    place_database(design, "webModelerPostgresql", "web-modeler", file);
    file.set("webModelerPostgresql.enabled", "true", "A second small PostgreSQL; the scenario counts only one.");
    return;
  }
  connect_database(section + ".restapi.externalDatabase", "web-modeler", design.release == "8.8" ? "user" : "username", file);
  file.set_secret(section + ".restapi.externalDatabase", "web-modeler-database-password");
}

}  // namespace

void add_helm_programs(const HelmDesign& design, HelmFile& file) {
  for (const std::string name : {"gateway", "operate", "tasklist", "identity"}) {
    const Component* part = design.component(name);
    if (part == nullptr && name != "gateway") file.set("orchestration.profiles." + name, "false");
    if (part != nullptr && part->spec.runs != Runs::brokers)
      file.ask("The chart runs " + name + " inside the brokers, but the scenario runs it separately.");
  }
  const Component* connectors = design.component("connectors");
  const bool has_connectors = connectors != nullptr && connectors->spec.runs == Runs::process;
  if (has_connectors) {
    enable_program(design, "connectors", connectors, file);
    set_replicas(design, "connectors", *connectors, "connectors", file);
  } else {
    file.set("connectors.enabled", "false");
  }
  place_program(design, "connectors", connectors, file);
  add_log_in(design, file);
  const Component *optimize = design.component("optimize"), *modeler = design.component("webModeler"), *console = design.component("console");
  file.set("optimize.enabled", optimize != nullptr ? "true" : "false");
  if (optimize != nullptr) add_optimize_values(design, *optimize, file);
  if (modeler != nullptr || (console != nullptr && !design.has_subcharts()))
    add_modeler_values(design, modeler != nullptr ? *modeler : *console, file);
  if (console == nullptr || !design.has_subcharts()) return;
  enable_program(design, "console", console, file);
  set_replicas(design, "console", *console, "console", file);
  place_program(design, "console", console, file);
}

}  // namespace nines::scenarios
