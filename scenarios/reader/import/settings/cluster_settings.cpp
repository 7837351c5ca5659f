#include "scenarios/reader/import/settings/cluster_settings.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/settings/broker_table.hpp"

namespace nines::scenarios {
namespace {

// A key below the brokers' section, and the property that the chart makes of it (configmap.yaml and _application.yaml in its templates).
struct ChartSetting {
  const char* key;
  const char* property;      // Since 8.8.
  const char* old_property;  // Up to 8.7.
};
constexpr ChartSetting chart_settings[] = {
    {"clusterSize", "camunda.cluster.size", "zeebe.broker.cluster.clusterSize"},
    {"partitionCount", "camunda.cluster.partition-count", "zeebe.broker.cluster.partitionsCount"},
    {"replicationFactor", "camunda.cluster.replication-factor", "zeebe.broker.cluster.replicationFactor"},
    {"cpuThreadCount", "camunda.system.cpu-thread-count", "zeebe.broker.threads.cpuThreadCount"},
    {"ioThreadCount", "camunda.system.io-thread-count", "zeebe.broker.threads.ioThreadCount"},
    {"data.snapshotPeriod", "camunda.data.snapshot-period", "zeebe.broker.data.snapshotPeriod"},
    {"data.disk.freeSpace.processing", "camunda.data.primary-storage.disk.free-space.processing", "zeebe.broker.data.disk.freeSpace.processing"},
    {"data.disk.freeSpace.replication", "camunda.data.primary-storage.disk.free-space.replication", "zeebe.broker.data.disk.freeSpace.replication"},
    {"index.replicas", "camunda.data.secondary-storage.elasticsearch.number-of-replicas", ""},
    {"history.retention.enabled", "camunda.data.secondary-storage.retention.enabled", ""},
    {"history.retention.minimumAge", "camunda.data.secondary-storage.retention.minimum-age", ""},
    {"partitioning.scheme", "camunda.cluster.partitioning.scheme", ""}};

bool is_zone_aware(Asked& asked, const std::string& base) {
  const Node* scheme = asked.find(base + ".partitioning.scheme");
  return scheme != nullptr && flat_name(scheme->text) == "zoneaware";
}

void add_chart_settings(Asked& asked, const std::string& base, BrokerProperties& properties) {
  const auto add = [&](const std::string& name, const Node* node, const std::string& path) {
    if (node != nullptr && !name.empty())
      properties.add({BrokerProperty::Source::chart, name, node->text, node->place, path, asked.how(*node, path)});
  };
  const bool has_zones = is_zone_aware(asked, base);
  for (const ChartSetting& setting : chart_settings) {
    const std::string_view key = setting.key;
    const Node* node = asked.find(base + '.' + setting.key);
    // The chart cannot tell its default of 3 from one that was given, and lets the zones override both.
    if (has_zones && node != nullptr && node->text == "3" && (key == "clusterSize" || key == "replicationFactor")) continue;
    add(base == "zeebe" ? setting.old_property : setting.property, node, base + '.' + setting.key);
  }
  const Node* zones = asked.find(base + ".partitioning.zones");
  if (zones == nullptr || zones->items.empty()) return;
  if (!has_zones) return asked.error(zones->place, "the chart refuses " + base + ".partitioning.zones without 'scheme: zone-aware'");
  for (std::size_t z = 0; z < zones->items.size(); ++z)
    for (const char* key : {"name", "numberOfBrokers", "numberOfReplicas", "priority"})
      add(fmt::format("camunda.cluster.partitioning.zone-aware.zones.{}.{}", z, key), zones->items[z].find(key), base + ".partitioning.zones." + key);
}

void add_extra_files(Asked& asked, const std::string& path, BrokerProperties& properties, Errors& warnings) {
  const Node* files = asked.find(path);
  if (files == nullptr) return;
  for (const Node& file : files->items)  // Since the chart of 8.9.
    if (const Node* content = file.find("content"); content != nullptr && text_below(file, {"springImport"}) != "false")
      properties.add_file(*content, path + ' ' + shown_name(text_below(file, {"file"})));
  for (const auto& file : files->entries) {
    properties.add_file(file.value, path + ' ' + shown_name(file.key));
    if (file.key.starts_with("application")) continue;  // Spring reads application.yaml and application-PROFILE.yaml by itself.
    BrokerProperties own;
    own.add_file(file.value, {});
    const std::vector<BrokerProperty> found = own.ranked();
    const auto is_of_broker = [](const BrokerProperty& one) { return one.name.starts_with("camunda.") || one.name.starts_with("zeebe.broker."); };
    if (std::any_of(found.begin(), found.end(), is_of_broker))
      warnings.push_back(
          {file.place, path + ": the settings in " + shown_name(file.key) +
                           " are assumed to apply. The broker reads them only if spring.config.import or a similar setting names the file"});
  }
}

// The broker's own defaults are 1 (Cluster.java and ClusterCfg.java in camunda/camunda).
void assume_brokers_default(const Node& configuration, const std::string& base, const char* key, Said<int>& out, Errors& warnings) {
  if (!out.how.empty()) return;
  out = {1, origin_of(configuration, base + ".configuration") + " sets none, so the broker's default applies", configuration.place, true};
  warnings.push_back({configuration.place, base + ".configuration replaces the chart's settings, and " + key + " is not among them. The broker's default is 1"});
}

// The place of `path` in the files. If it is missing there, the place of the nearest level above it.
Place place_of(const Node& values, std::string_view path) {
  const Node* at = &values;
  Place place = at->place;
  while (!path.empty()) {
    const std::size_t dot = std::min(path.find('.'), path.size());
    at = at->kind == Node::Kind::map ? at->find(path.substr(0, dot)) : nullptr;
    if (at == nullptr) break;
    place = at->place;
    path.remove_prefix(std::min(path.size(), dot + 1));
  }
  return place;
}

// `started` is the number of pods.
void check_cluster_size(Asked& asked, const std::string& base, const Node& values, const Said<int>& started, Deployment& deployment) {
  const Said<int>&brokers = deployment.brokers, &replication = deployment.replication;
  for (const auto& [said, key] :
       {std::pair(&brokers, ".clusterSize"), {&deployment.partitions, ".partitionCount"}, {&replication, ".replicationFactor"}})
    if (said->how.empty())
      asked.error(place_of(values, base + key), base + key + ": null removes the chart's default, but the brokers need a number");
  if (!asked.errors().empty()) return;
  if (brokers.value != started.value && !is_zone_aware(asked, base))
    deployment.warnings.push_back(
        {brokers.place,
         fmt::format("the brokers expect a cluster of {0}, but the chart starts {1}. Set {2}.clusterSize to {0} too", brokers.value, started.value, base)});
  if (replication.value > brokers.value)
    asked.error(replication.is_given ? replication.place : brokers.place,
                fmt::format("{}: replicationFactor {} needs as many brokers; clusterSize is {}", base, replication.value, brokers.value));
}

}  // namespace

BrokerProperties properties_in_values(Asked& asked, const std::string& base, std::span<const SourceFile> files, Errors& warnings) {
  BrokerProperties properties(files);
  const Node* configuration = asked.find(base + ".configuration");
  const bool is_replaced = configuration != nullptr && !configuration->text.empty();
  if (is_replaced)
    properties.add_file(*configuration, base + ".configuration");
  else
    add_chart_settings(asked, base, properties);
  add_extra_files(asked, base + ".extraConfiguration", properties, warnings);
  if (const Node* options = asked.find(base + ".javaOpts")) properties.add_java_options(*options, base + ".javaOpts");
  if (const Node* command = asked.find(base + ".command")) properties.add_arguments(*command, base + ".command");
  if (const Node* variables = asked.find(base + ".env")) properties.add_variables(*variables, base + ".env");
  return properties;
}

Said<std::string> read_cluster_settings(Asked& asked, const std::string& base, const std::string& release, const Node& values, Deployment& deployment,
                                        std::span<const SourceFile> files) {
  Said<int> started, checked;
  asked.whole(base + ".clusterSize", 1, 2000, started);
  asked.whole(base + ".partitionCount", 1, 20'000, checked);
  asked.whole(base + ".replicationFactor", 1, 15, checked);
  const BrokerProperties properties = properties_in_values(asked, base, files, deployment.warnings);
  if (asked.errors().empty()) asked.errors() = read_broker_properties(properties, release, deployment);
  if (!asked.errors().empty()) return {};
  if (const Node* configuration = asked.find(base + ".configuration"); configuration != nullptr && !configuration->text.empty()) {
    if (deployment.brokers.how.empty()) deployment.brokers = started;
    assume_brokers_default(*configuration, base, "partitionCount", deployment.partitions, deployment.warnings);
    assume_brokers_default(*configuration, base, "replicationFactor", deployment.replication, deployment.warnings);
  }
  check_cluster_size(asked, base, values, started, deployment);
  return storage_of(properties);
}

}  // namespace nines::scenarios
