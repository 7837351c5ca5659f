// Writes an installation as keys of a scenario.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "sim/commands/advise/file_keys.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/lines.hpp"

namespace nines::scenarios {
namespace {

constexpr int identity_database_vcpus = 2, identity_database_gib = 32;  // The smallest server that is not burstable.
constexpr int opensearch_masters = 3;                                   // As in camunda-deployment-references@e33e88a.

const Program* program_named(const Installation& installation, std::string_view name) {
  const auto found = std::find_if(installation.programs.begin(), installation.programs.end(), [&](const Program& one) { return one.name == name; });
  return found == installation.programs.end() ? nullptr : &*found;
}

FileKey pool_key(const char* name, const Site& site, int nodes, const std::string& machine, const std::string& disk, int disk_gib, std::string remark) {
  return {.name = name,
          .remark = std::move(remark),
          .below = {{"zones", listed_zones_value(pool_site(site, nodes))},
                    {"nodes", std::to_string(nodes)},
                    {"type", machine},
                    {"disk", fmt::format("{{type: {}, size: {}Gi}}", disk, disk_gib)}}};
}

std::vector<FileKey> pool_keys(const Installation& installation, Site site) {
  std::vector<FileKey> keys;
  if (!installation.machine.empty())
    keys.push_back(pool_key("programs", site, installation.nodes, installation.machine, installation.disk, boot_disk_gib,
                            "Connectors, Keycloak and other services."));
  site.has_small_third = false;  // The third node of a database decides between the two others, like the fifth broker.
  const auto add = [&](const char* name, const std::optional<Store>& store, const Site& where, const char* what) {
    if (store && !store->machine.empty())
      keys.push_back(pool_key(name, where, store->nodes, store->machine, store->disk, store->disk_gib,
                              fmt::format("{}: {} without replicas.", what, analysis::size_said(store->data_bytes))));
  };
  add("storage", installation.storage, site, "History");
  add("reports", installation.reports, first_region_of(site), "Elasticsearch for Optimize (priced, but not simulated)");
  return keys;
}

// The value of `writer` for a managed database. It is empty in one zone. The times are the format's defaults, whatever the requirements are.
// In two regions, the operators who move the cluster also promote the standby. In three, the promotion is automated, except on Azure, which
// never promotes a replica by itself (Azure Database for PostgreSQL, "Promote read replicas").
std::string writer_value(const Needs& needs, const Site& site) {
  if (site.zones() < 2) return {};
  const Site::Region& first = site.regions.front();
  const std::string zone = needs.start ? "" : fmt::format("zone: {}/{}, ", first.name, first.zones.front());
  const bool is_automated = site.regions.size() > 2 && needs.cloud != "azure";
  const char* to_region = site.regions.size() == 1 ? "" : is_automated ? ", regionFailover: auto" : ", regionFailover: by-hand";
  return fmt::format("{{{}zoneFailover: auto, zoneFailoverTakes: 90s{}}}", zone, to_region);
}

FileKey storage_key(const Installation& installation, const std::string& brokers_pool, const std::string& writer) {
  const Store& store = installation.storage.value();
  FileKey key{.name = "secondaryStorage", .below = {{"kind", store.kind == StorageKind::rdbms ? "postgresql" : Enum<StorageKind>::word(store.kind)}}};
  const std::string memory = fmt::format("memory: {}Gi", store.memory_gib);
  if (store.hosting == Hosting::managed)
    key.below.insert(key.below.end(),
                     {{"runs", "external"}, {"replicas", std::to_string(store.nodes)}, {"resources", fmt::format("{{cpu: {:g}}}", store.vcpus)}});
  else if (store.machine.empty() || installation.has_programs_on_storage)
    key.below.insert(key.below.end(), {{"runs", "process"},
                                       {"replicas", std::to_string(store.nodes)},
                                       {"nodePool", store.machine.empty() ? brokers_pool : "storage"},
                                       {"resources", fmt::format("{{cpu: {0:g}, requests: {{cpu: {0:g}, {1}}}}}", store.vcpus, memory)}});
  else
    key.below.insert(
        key.below.end(),
        {{"runs", "process"}, {"replicas", std::to_string(store.nodes)}, {"nodePool", "storage"}, {"resources", fmt::format("{{requests: {{{}}}}}", memory)}});
  if (store.hosting == Hosting::managed && store.kind == StorageKind::rdbms && !writer.empty()) key.below.push_back({"writer", writer});
  return key;
}

bool is_of_management(const Program& program) {
  return program.name.starts_with("management") || program.name == "console" || program.name == "webModeler";
}

void add_components(const Installation& installation, const std::string& brokers_pool, const std::string& cluster, const std::string& writer,
                    InstallationKeys& keys) {
  const std::string external = writer.empty() ? "{runs: external}" : "{runs: external, writer: " + writer + '}';
  const std::string pool = installation.has_programs_on_brokers() ? brokers_pool : installation.has_programs_on_storage ? "storage" : "programs";
  const bool manages = program_named(installation, "managementProvider") != nullptr;
  std::vector<FileKey> own{storage_key(installation, brokers_pool, writer)}, managed;
  for (const Program& program : installation.programs) {
    const std::string replicas = program.replicas > 1 ? fmt::format("replicas: {}", program.replicas) : "";
    if (!is_of_management(program))
      own.push_back({program.name, fmt::format("{{nodePool: {}{}{}}}", pool, replicas.empty() ? "" : ", ", replicas)});
    else if (!replicas.empty())
      managed.push_back({program.name, '{' + replicas + '}'});
  }
  const auto switch_off = [&](std::initializer_list<const char*> names, std::vector<FileKey>& section) {
    for (const char* name : names)
      if (program_named(installation, name) == nullptr) section.push_back({name, "off"});
  };
  switch_off({"optimize"}, own);
  if (manages) own.push_back({"identityProvider", "{runs: management}", "Keycloak."});
  if (installation.has_separate_identity && program_named(installation, "database") == nullptr)
    own.push_back({"database", manages ? "off" : external});
  keys.cluster.push_back({.name = "components", .below = own});
  if (!manages) return;
  switch_off({"console", "webModeler", "managementIdentity"}, managed);
  if (!installation.has_own_database) managed.push_back({"managementDatabase", external});
  keys.management = {{"nodePool", pool}, {"manages", '[' + cluster + ']'}};
  if (!managed.empty()) keys.management.push_back({.name = "components", .below = managed});
}

FileKey history_key(const Store& store, const Needs& needs) {
  const Business& business = needs.business;
  const LoadProfile profile = profile_of(needs);
  FileKey key{.name = "history", .below = {{"retention", duration_value(business.kept())}}};
  if (business.has("optimize") && (!business.retention || business.optimize_retention))
    key.below.push_back({"optimizeRetention", duration_value(business.kept_in_optimize())});
  if (needs.start || business.busiest_day) key.below.push_back({"instancesPerDay", fmt::format("{:.10g}", profile.per_day)});
  if (const double running = running_instances(business, profile); running > 0)
    key.below.push_back({"running", fmt::format("{:.0f}", std::floor(running))});
  if (store.hosting == Hosting::managed) key.below.push_back({"disk", fmt::format("{}Gi", store.disk_gib), "Per node."});
  return key;
}

std::vector<FileKey> storage_services(const Installation& installation, const Site& site) {
  const Store& store = installation.storage.value();
  const auto vcpus = static_cast<int>(store.vcpus) * store.nodes;
  const std::string disks = std::to_string(std::int64_t{store.disk_gib} * store.nodes), servers = fmt::format("{} x {:g} vCPUs", store.nodes, store.vcpus);
  std::vector<FileKey> keys;
  const bool is_managed = store.hosting == Hosting::managed;
  if (is_managed && store.kind == StorageKind::rdbms) {
    keys.insert(keys.end(), {{"postgres-vcpu", std::to_string(vcpus), servers + ", also for logins."}, {"postgres-storage", disks}});
    return keys;
  }
  if (is_managed)
    keys.insert(keys.end(),
                {{store.memory_gib > store.vcpus * managed_gib_per_vcpu ? "opensearch-memory-vcpu" : "opensearch-vcpu", std::to_string(vcpus), servers + '.'},
                 {opensearch_master_service, std::to_string(opensearch_masters), "Dedicated masters."},
                 {"opensearch-gp3", disks}});
  // Keycloak stops without its database, so another zone has a standby, and so does one of three regions.
  const int log_in_servers = site.regions.size() > 2 ? 3 : site.zones() > 1 ? 2 : 1;
  if (!installation.has_own_database)
    keys.insert(keys.end(), {{"postgres-vcpu", std::to_string(log_in_servers * identity_database_vcpus),
                              log_in_servers > 1 ? "The database for logins, with a standby." : "The database for logins."},
                             {"postgres-storage", std::to_string(log_in_servers * identity_database_gib)}});
  return keys;
}

// The counts of the scenario to improve replace those of the rules.
void keep_own_services(const std::vector<ServiceCount>& own, std::vector<FileKey>& services) {
  for (const ServiceCount& service : own) {
    std::erase_if(services, [&](const FileKey& key) { return key.name == service.name; });
    services.push_back({service.name, cost::decimal(service.count.millionths, 0)});
  }
}

}  // namespace

InstallationKeys keys_of(const Installation& installation, const Needs& needs, const Site& site, const std::string& pool) {
  InstallationKeys keys{.pools = pool_keys(installation, site)};
  std::vector<FileKey> services{{"load-balancer", std::to_string(site.regions.size() - (site.has_small_third ? 1 : 0))}};
  if (installation.shares_machines() && installation.storage.value().nodes == 1) services.clear();  // One machine needs no load balancer.
  // A NAT gateway of Google serves a whole region.
  if (installation.is_in_cloud) services.push_back({"nat-gateway", std::to_string(needs.cloud == "gcp" ? site.regions.size() : site.zones())});
  if (installation.storage) {
    const Store& store = *installation.storage;
    const std::string path = needs.start ? needs.start->cluster : "cluster";
    add_components(installation, pool, path.substr(path.find('.') + 1), writer_value(needs, site), keys);
    keys.cluster.push_back(history_key(store, needs));
    const std::vector<FileKey> more = storage_services(installation, site);
    services.insert(services.end(), more.begin(), more.end());
    if (installation.shares_machines())
      keys.costs.push_back({"secondaryStorage", fmt::format("{{nodes: {}, disk: {{type: {}, size: {}Gi}}}}",
                                                            std::max<std::size_t>(1, static_cast<std::size_t>(store.nodes) / site.regions.size()),
                                                            store.disk, store.disk_gib)});
  }
  if (needs.start) keep_own_services(needs.start->services, services);
  if (!services.empty()) keys.costs.push_back({.name = "services", .below = services});
  return keys;
}

}  // namespace nines::scenarios
