#include "scenarios/reader/import/helm/helm_storage.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/settings/broker_table.hpp"
#include "scenarios/reader/import/settings/spring_values.hpp"

namespace nines::scenarios {
namespace {

// The order of the classes is that of "common.storage.class" in Bitnami's charts.
StorageVolumes volumes_of_section(Asked& asked, const std::string& section) {
  Said<int> nodes;
  asked.whole(section + ".replicaCount", 0, 1000, nodes);
  StorageVolumes group{.nodes = nodes.value, .volume = {}};
  Said<bool> persists{.value = true};
  asked.yes_or_no(section + ".persistence.enabled", persists);
  if (!persists.value) group.volume.is_lost = {true, persists.how, persists.place, true};
  Said<std::string> claim;
  asked.word(section + ".persistence.existingClaim", claim);
  if (claim.value.empty()) asked.quantity(section + ".persistence.size", 1, 1e15, "64Gi", group.volume.bytes);
  for (const std::string& path : {std::string("global.storageClass"), section + ".persistence.storageClass", std::string("global.defaultStorageClass")})
    if (group.volume.storage_class.value.empty()) asked.word(path, group.volume.storage_class);
  return group;
}

void set_retention(const std::string& key, const Said<std::string>& age, const Place& place, Deployment& deployment) {
  constexpr double most_s = 36'500.0 * 86'400;
  if (const auto kept_s = spring_seconds(age.value); kept_s && *kept_s >= 1 && *kept_s <= most_s)
    set_key(deployment, "cluster.history." + key, {retention_text(std::round(*kept_s)), age.how, place, true});
  else
    deployment.unread.push_back({"the " + key + " of the history", age.value, place, "expected a duration such as 30d", Bearing::small});
}

// Since 8.8, the retention is a setting of the brokers.
void read_retentions(Asked& asked, Deployment& deployment) {
  Said<bool> deletes;
  Said<std::string> age;
  asked.yes_or_no("operate.retention.enabled", deletes);
  asked.word("operate.retention.minimumAge", age);
  if (deletes.value && asked.find("orchestration.clusterSize") == nullptr)
    set_retention("retention", age, age.is_given ? age.place : deletes.place, deployment);
  const Node* variables = asked.find("optimize.env");
  if (variables == nullptr || std::ranges::count(deployment.settings, "cluster.history.retention", &ImportedSetting::key) == 0) return;
  for (const Node& variable : variables->items)
    if (const Node* value = variable.find("value"); value != nullptr && text_below(variable, {"name"}) == "CAMUNDA_OPTIMIZE_HISTORY_CLEANUP_TTL")
      set_retention("optimizeRetention", {value->text, origin_of(*value, "optimize.env CAMUNDA_OPTIMIZE_HISTORY_CLEANUP_TTL")}, value->place, deployment);
}

// `nines advise --helm` notes for which load it has sized the disks.
void read_noted_instances(Asked& asked, Deployment& deployment) {
  const std::string path = "orchestration.podAnnotations.nines/instances-per-day";
  Said<std::optional<double>> count;
  asked.quantity(path, 0, 1e15, "", count);
  if (count.value) set_key(deployment, "cluster.history.instancesPerDay", {std::to_string(std::llround(*count.value)), count.how, count.place, true});
}

}  // namespace

void read_helm_storage(const Asked& values, const Lists& extra, Deployment& deployment) {
  Asked asked = values;  // Its errors are dropped, because the charts of Bitnami also take templates in place of these values.
  read_retentions(asked, deployment);
  read_noted_instances(asked, deployment);
  const auto is_bundled = [](const ImportedComponent& one) { return one.name == "secondaryStorage" && one.on && one.runs.empty(); };
  if (std::none_of(deployment.components.begin(), deployment.components.end(), is_bundled)) return;
  std::vector<StorageVolumes> groups{volumes_of_section(asked, "elasticsearch.master"), volumes_of_section(asked, "elasticsearch.data")};
  Said<bool> only_masters;
  asked.yes_or_no("elasticsearch.master.masterOnly", only_masters);
  groups.front().holds_data = !only_masters.value;
  std::erase_if(groups, [](const StorageVolumes& group) { return group.nodes == 0; });
  take_storage_volumes(groups, extra, deployment);
}

}  // namespace nines::scenarios
