// The values for the secondary storage.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/commands/advise/helm/helm_file.hpp"
#include "sim/commands/advise/helm/helm_zones.hpp"

namespace nines::scenarios {
namespace {

// Elasticsearch, OpenSearch or a database in one region.
struct HelmStore {
  std::string kind;  // As the chart names it.
  bool is_managed = false;
  int nodes = 0;
  std::string pool{};
  Resources request{};
  double cpu_limit = 0;
  std::int64_t disk_bytes = 0;  // 0: not known.
  int regions = 1;              // So many of the first regions have one.
};

HelmStore history_store(const HelmDesign& design) {
  const Component& component = *design.component("secondaryStorage");
  HelmStore store{.kind = design.cluster.storage.is_relational ? "rdbms"
                          : component.kind == "opensearch"     ? "opensearch"
                                                               : "elasticsearch",
                  .is_managed = component.spec.runs != Runs::process,
                  .nodes = design.in_each_region(component.spec.replicas),
                  .pool = component.node_pool,
                  .request = component.spec.request,
                  .cpu_limit = component.cpu_limit,
                  .regions = design.regions};
  if (const std::optional<Store>& sized = design.storage) {
    store.disk_bytes = std::int64_t{sized->disk_gib} << 30;
    store.request.memory_bytes = std::int64_t{sized->memory_gib} << 30;
  } else if (!store.is_managed && store.pool != design.cluster.pools.front()) {
    store.disk_bytes = design.pool(store.pool).disk.size_bytes;
  }
  if (store.cpu_limit <= 0 && !store.is_managed) store.cpu_limit = design.pool(store.pool).machine.cores;
  return store;
}

bool is_bundled(const HelmDesign& design, const HelmStore& store) {
  return store.kind == "elasticsearch" && !store.is_managed && design.has_subcharts();
}

// An index is written by the nodes that hold its shards (camunda-docs, sizing-self-managed.md@011ed0d), and the advice assumes that all nodes share
// the writes. With one replica, so many primary shards give each node a shard of each index. Three nodes are assumed to share them by their indices.
int primary_shards(const HelmStore& store) { return store.nodes > 3 ? (store.nodes + 1) / 2 : 1; }

// Keeps both copies of a shard out of one zone (Elasticsearch 8.18, "Shard allocation awareness"). A pod cannot read the labels of its node, so
// claims pin the pods to the zones in turn, and each pod finds its zone by its number.
void add_zone_awareness(const HelmDesign& design, const HelmStore& store, const PodZones& zones, HelmFile& file) {
  Disk disk = design.pool(store.pool).disk;
  disk.size_bytes = store.disk_bytes;
  file.set("elasticsearch.master.persistence.storageClass",
           add_zonal_claims(design, "{{ include `elasticsearch.master.fullname` .Subcharts.elasticsearch }}", zones, disk, file),
           "This class does not exist, so each node needs a claim in global.extraManifests.");
  const std::string scripts = "/opt/bitnami/scripts/elasticsearch";  // The image's entry point and command.
  file.set("elasticsearch.master.command", "[bash, -c]");
  file.set("elasticsearch.master.args", fmt::format("['export ZONE=zone-$((${{MY_POD_NAME##*-}} % {0})); exec {1}/entrypoint.sh {1}/run.sh']",
                                                    std::set<std::string>(zones.front().begin(), zones.front().end()).size(), scripts));
  file.set("elasticsearch.extraConfig", "{node.attr.zone: \"${ZONE}\", cluster.routing.allocation.awareness.attributes: zone}");
}

void add_bundled_elasticsearch(const HelmDesign& design, const HelmStore& store, HelmFile& file) {
  constexpr std::int64_t most_heap_mib = 26 << 10;  // Elastic's manual: up to this size, the JVM compresses its pointers on most systems.
  file.set("elasticsearch.enabled", "true", "Not for production: see the list above.");
  file.programs.push_back({"elasticsearch", store.regions});
  // docs.camunda.io, "Install Bitnami enterprise images".
  file.ask(
      "Camunda provides the chart's own Elasticsearch only for development and tests, and 8.10 drops it. For production, run one with the nodes, "
      "sizes and zones of the section 'elasticsearch' with the ECK operator or as a managed service, and connect the chart to it.");
  file.set("elasticsearch.master.replicaCount", std::to_string(store.nodes));
  file.set("elasticsearch.master.resources.requests", helm_resources(store.request));
  file.set("elasticsearch.master.resources.limits", helm_resources({store.cpu_limit, store.request.memory_bytes}));
  file.set("elasticsearch.master.heapSize", fmt::format("{}m", std::min(most_heap_mib, store.request.memory_bytes >> 21)),
           "Half of the memory, up to 26 GiB.");
  if (store.disk_bytes > 0)
    file.set("elasticsearch.master.persistence.size", helm_size(store.disk_bytes));
  else
    file.ask("Set elasticsearch.master.persistence.size, because the scenario gives no size.");
  file.set("elasticsearch.master.nodeSelector", design.selector(store.pool));
  if (design.pool(store.pool).nodes < store.nodes * store.regions) file.set("elasticsearch.master.podAntiAffinityPreset", "soft");
  const PodZones zones = zones_in_turn(design.pool(store.pool), store.nodes);
  const PodZones regions = zones_by_region(design.pool(store.pool).occupied);
  const bool are_alike = std::all_of(regions.begin(), regions.end(), [&](const auto& one) { return one.size() == regions.front().size(); });
  if (shares_zones(zones) && store.disk_bytes > 0 && are_alike) {
    add_zone_awareness(design, store, zones, file);
  } else {
    file.set("elasticsearch.master.persistence.storageClass", helm_string("FILL-IN-" + design.pool(store.pool).disk.type));
    file.spread_over_zones("elasticsearch.master", "app.kubernetes.io/name: elasticsearch, app.kubernetes.io/component: master");
    if (shares_zones(zones)) file.ask("Enable shard allocation awareness by zone in Elasticsearch.");
  }
  if (design.is_on_openshift) {
    file.set("elasticsearch.sysctlImage.enabled", "false", "It would need a privileged container.");
    file.ask("Set vm.max_map_count to 262144 on the nodes of Elasticsearch.");
  }
}

void ask_for_store(const HelmDesign& design, const HelmStore& store, HelmFile& file) {
  const char* product = store.kind == "rdbms" ? "PostgreSQL" : store.kind == "opensearch" ? "OpenSearch" : "Elasticsearch";
  const bool is_one_database = store.kind == "rdbms";
  const Component* storage = design.component("secondaryStorage");
  const int nodes = is_one_database && storage != nullptr ? storage->spec.replicas : store.nodes;
  const std::string size = store.disk_bytes == 0 ? ""
                                                 : fmt::format(": {} nodes, each with {:g} vCPUs, {} of memory and {} of disk", nodes,
                                                               store.cpu_limit, helm_size(store.request.memory_bytes), helm_size(store.disk_bytes));
  const std::size_t zones = zones_by_region((store.is_managed ? design.brokers_pool() : design.pool(store.pool)).occupied).front().size();
  const char* spread = is_one_database && design.regions > 1 ? " Put a server into each region, behind one address that follows the writer."
                       : zones == 1 || nodes < 2             ? ""
                       : is_one_database                     ? " Put them into different zones, with automatic failover."
                                                             : " Spread them evenly over the zones, with shard allocation awareness by zone.";
  const char* standby = is_one_database && design.regions > 1 && nodes > design.regions ? " The writer also needs a standby in another zone." : "";
  const char* where = design.regions == 1 || is_one_database ? "" : store.regions > 1 ? " in each region" : " in the first region";
  file.ask(fmt::format("Provide {}{}{}, which the chart does not install{}.{}{}", product, where,
                       store.is_managed ? " as a managed service" : " on the pool " + store.pool, size, spread, standby));
  for (const ServiceCount& service : design.scenario.costs.services)
    if (store.kind == "opensearch" && service.name == opensearch_master_service)
      file.ask(fmt::format("Give OpenSearch {} dedicated masters ({}).", cost::decimal(service.count.millionths, 0), service.name));
}

std::string search_host(const HelmStore& store, int region) {
  return store.regions > 1 ? fmt::format("FILL-IN-{}-of-region-{}", store.kind, region) : fmt::format("FILL-IN-{}-host", store.kind);
}

int search_port(const HelmStore& store) { return store.kind == "opensearch" ? 443 : 9200; }

// The address under which all regions reach the Elasticsearch or OpenSearch of this one.
std::string search_url(const HelmDesign& design, const HelmStore& store, int region) {
  if (is_bundled(design, store)) return fmt::format("http://camunda-elasticsearch-master-hl.FILL-IN-namespace-{}.svc.cluster.local:9200", region);
  return fmt::format("https://{}:{}", search_host(store, region), search_port(store));
}

// `prefix` is the start of the names of both variables.
void set_exporter_user(const HelmDesign& design, const HelmStore& store, const std::string& prefix, HelmFile& file) {
  if (is_bundled(design, store)) return;
  file.set_variable("orchestration", prefix + "USERNAME", "FILL-IN-user");
  file.set_secret_variable("orchestration", prefix + "PASSWORD", store.kind + "-password");
}

// In several regions, the chart omits Optimize's exporter (camunda-platform-helm@b5c494d, orchestration/_helpers.tpl). Its switch
// orchestration.exporters.zeebe.enabled would send the records of each region to another storage. These are the settings that it renders in one region.
void add_optimize_exporter(const HelmDesign& design, const HelmStore& store, HelmFile& file) {
  const bool is_opensearch = store.kind == "opensearch";
  const std::string id = is_opensearch ? "OPENSEARCH" : "ELASTICSEARCH", prefix = "ZEEBE_BROKER_EXPORTERS_" + id + '_';
  file.set_variable("orchestration", prefix + "CLASSNAME",
                    is_opensearch ? "io.camunda.zeebe.exporter.opensearch.OpensearchExporter" : "io.camunda.zeebe.exporter.ElasticsearchExporter");
  file.set_variable("orchestration", prefix + "ARGS_URL", search_url(design, store, 0), "All brokers export to the region of Optimize.");
  set_exporter_user(design, store, prefix + "ARGS_AUTHENTICATION_", file);
  file.set_variable("orchestration", prefix + "ARGS_INDEX_PREFIX", "zeebe-record");
  file.set_variable("orchestration", prefix + "ARGS_INDEX_NUMBEROFREPLICAS", "1");
  file.set_variable("orchestration", prefix + "ARGS_RETENTION_ENABLED", "true");
  file.set_variable("orchestration", prefix + "ARGS_RETENTION_MINIMUMAGE", optimize_records_age);
  file.ask(fmt::format(
      "Back up Optimize, which runs only in the first region. If that region is lost, also disable the exporter '{}', or the brokers' disks fill up.",
      store.kind));
}

// Sets the address and the user of an Elasticsearch or OpenSearch outside of the chart, in a section of the form of `global.elasticsearch`.
void connect_search(const std::string& section, const HelmStore& store, HelmFile& file) {
  if (store.kind == "elasticsearch") file.set(section + ".external", "true");
  file.set(section + ".url", fmt::format("{{protocol: https, host: {}, port: {}}}", search_host(store, 0), search_port(store)));
  file.set(section + ".auth.username", "FILL-IN-user");
  file.set_secret(section + ".auth", store.kind + "-password");
}

// Gives the brokers and Optimize an Elasticsearch or OpenSearch.
void add_search(const HelmDesign& design, const HelmStore& store, bool holds_history, HelmFile& file) {
  const bool is_own = is_bundled(design, store);
  if (is_own) {
    add_bundled_elasticsearch(design, store, file);
  } else {
    ask_for_store(design, store, file);
    if (design.has_subcharts()) file.set("elasticsearch.enabled", "false");
  }
  if (design.regions > 1 && design.component("optimize") != nullptr) add_optimize_exporter(design, store, file);
  if (design.release == "8.8") {
    file.set("global.elasticsearch.enabled", store.kind == "elasticsearch" ? "true" : "false");
    file.set("global." + store.kind + ".enabled", "true");
    if (is_own) return;
    connect_search("global." + store.kind, store, file);
    for (int region = 1; region < store.regions; ++region)
      file.overrides[region].push_back(fmt::format("global.{}.url.host={}", store.kind, search_host(store, region)));
    return;
  }
  if (holds_history) {
    const std::string section = "orchestration.data.secondaryStorage";
    file.set(section + ".type", store.kind);
    if (!is_own) {
      file.set(section + '.' + store.kind + ".url", search_url(design, store, 0));
      for (int region = 1; region < store.regions; ++region)
        file.overrides[region].push_back(fmt::format("{}.{}.url={}", section, store.kind, search_url(design, store, region)));
      file.set(section + '.' + store.kind + ".auth.username", "FILL-IN-user");
      file.set_secret(section + '.' + store.kind + ".auth", store.kind + "-password");
    }
  }
  if (design.component("optimize") == nullptr) return;
  file.set("optimize.enabled", "true");
  file.set("optimize.database." + store.kind + ".enabled", "true");
  if (!is_own) connect_search("optimize.database." + store.kind, store, file);
}

// In several regions, every broker exports to the storage of each region. Source: camunda-docs, the guides to a dual-region installation with Helm.
void add_region_exporters(const HelmDesign& design, const HelmStore& store, const std::string& age, HelmFile& file) {
  file.set("orchestration.exporters.camunda.enabled", "false", "The variables in env define one exporter for each region.");
  for (int region = 0; region < design.regions; ++region) {
    const std::string prefix = fmt::format("ZEEBE_BROKER_EXPORTERS_CAMUNDAREGION{}_", region);
    const auto set = [&](const char* name, const std::string& value) { file.set_variable("orchestration", prefix + name, value); };
    set("CLASSNAME", "io.camunda.exporter.CamundaExporter");
    if (store.kind == "opensearch") set("ARGS_CONNECT_TYPE", store.kind);
    set("ARGS_CONNECT_URL", search_url(design, store, region));
    set_exporter_user(design, store, prefix + "ARGS_CONNECT_", file);
    if (primary_shards(store) > 1) set("ARGS_INDEX_NUMBEROFSHARDS", std::to_string(primary_shards(store)));
    set("ARGS_INDEX_NUMBEROFREPLICAS", "1");
    set("ARGS_HISTORY_RETENTION_ENABLED", "true");
    set("ARGS_HISTORY_RETENTION_MINIMUMAGE", age);
  }
}

// camunda-docs of 8.10, multi-region-rdbms.md@0625473, Requirements.
void ask_for_writer(const HelmDesign& design, HelmFile& file) {
  const std::vector<ZoneShare>& shares = design.cluster.shares;
  if (shares.size() > 1 && shares[0].priority > shares[1].priority)
    file.ask(fmt::format("Run the database's writer in {}. That region has the highest priority, so its brokers lead the partitions.", shares[0].zone));
  else if (design.regions > 2 && design.has_named_zones())
    file.ask(
        "Camunda requires the highest priority for the region of the database's writer. Set it in the scenario's placement.zoneAware, and write "
        "these values again.");
}

// camunda-docs of 8.10: multi-region-rdbms.md, multi-region-rdbms-region-loss.md (Recovery objectives), and the configuration of
// relational databases (LSN replication monitoring).
void add_async_replication(const HelmDesign& design, const HelmStore& store, HelmFile& file) {
  const std::string prefix = "CAMUNDA_DATA_SECONDARYSTORAGE_RDBMS_ASYNCREPLICATION_";
  file.set_variable("orchestration", prefix + "ENABLED", "true", "Without it, a failover of the database loses exported data.");
  file.ask("Grant the database's user the role PG_MONITOR. Without it, the brokers cannot see what is replicated, and keep their whole log.");
  if (std::max(store.nodes, design.regions) > 2)
    file.ask(
        "After a loss of the database's writer, promote the standby that has replayed the most. The brokers wait for only one standby "
        "(min-sync-replicas), so the other one can lack history.");
}

void add_relational_store(const HelmDesign& design, const HelmStore& store, int days, HelmFile& file) {
  const std::string section = "orchestration.data.secondaryStorage";
  ask_for_store(design, store, file);
  ask_for_writer(design, file);
  file.set("orchestration.exporters.camunda.enabled", "false");
  file.set("orchestration.exporters.rdbms.enabled", "true");
  file.set(section + ".type", "rdbms");
  file.set(section + ".rdbms.url", "jdbc:postgresql://FILL-IN-database-host:5432/camunda");
  file.set(section + ".rdbms.username", "FILL-IN-user");
  file.set_secret(section + ".rdbms", "rdbms-password");
  file.set_variable("orchestration", "CAMUNDA_DATA_SECONDARYSTORAGE_RDBMS_HISTORY_DEFAULTHISTORYTTL", fmt::format("P{}D", days),
                    "How long history is kept.");
  if (design.regions > 1) add_async_replication(design, store, file);
  if (design.component("optimize") == nullptr) return;
  if (const std::optional<Store>& sized = design.reports) {
    const Resources request{std::min(1.0, sized->vcpus), std::int64_t{sized->memory_gib} << 30};
    add_search(design, {"elasticsearch", false, sized->nodes, "reports", request, sized->vcpus, std::int64_t{sized->disk_gib} << 30}, false, file);
  } else {
    add_search(design, {.kind = "elasticsearch", .is_managed = true}, false, file);
  }
}

}  // namespace

void add_helm_storage(const HelmDesign& design, HelmFile& file) {
  const HelmStore store = history_store(design);
  const int days = whole_days(design.retention.value_or(History::usual_retention));
  if (store.kind == "rdbms") return add_relational_store(design, store, days, file);
  const std::string age = std::to_string(days) + 'd';
  file.set("orchestration.history.retention", "{enabled: true, minimumAge: " + age + '}', design.retention ? "" : "Assumed.");
  add_search(design, store, true, file);
  if (const int shards = primary_shards(store); shards > 1)
    design.set_broker_variable(fmt::format("CAMUNDA_DATA_SECONDARYSTORAGE_{}_NUMBEROFSHARDS", store.kind == "opensearch" ? "OPENSEARCH" : "ELASTICSEARCH"),
                               "CAMUNDA_DATABASE_INDEX_NUMBEROFSHARDS", std::to_string(shards), file,
                               fmt::format("Primary shards, so that all {} nodes share the writes of an index.", store.nodes));
  if (design.regions > 1) add_region_exporters(design, store, age, file);
}

}  // namespace nines::scenarios
