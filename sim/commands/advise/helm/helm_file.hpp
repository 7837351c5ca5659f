// A file of Helm values while it is written, and the design that it describes.
#pragma once

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/commands/advise/file_keys.hpp"
#include "sim/commands/advise/installation.hpp"

namespace nines::scenarios {

class HelmFile;

// For each region, the zone of each pod of a StatefulSet: "eu-central-1/a".
using PodZones = std::vector<std::vector<std::string>>;
PodZones zones_by_region(const std::vector<std::string>& zones);  // Keeps their order.

struct HelmDesign {
  const Scenario& scenario;
  const Cluster& cluster;
  std::string release;  // "8.9"
  int regions = 1;      // Each has its own Helm release.
  PodZones broker_zones{};
  // An advice knows these better than its scenario does.
  std::optional<Store> storage{}, reports{};
  std::optional<Duration> retention{};  // Absent: it is assumed.
  Duration optimize_retention = History::usual_optimize_retention;
  bool is_on_openshift = false, has_own_machines = false;

  // The chart of 8.10 brings no Elasticsearch, Keycloak or PostgreSQL.
  bool has_subcharts() const { return release == "8.8" || release == "8.9"; }
  bool has_named_zones() const { return !has_subcharts(); }  // Zone-aware partitioning came with 8.10.
  const NodePool& pool(const std::string& name) const;
  const NodePool& brokers_pool() const { return pool(cluster.pools.front()); }
  const Component* component(std::string_view name) const;  // Of the cluster or of the management cluster; null if it is off.
  int in_each_region(int count) const { return (count + regions - 1) / regions; }
  bool is_in_cloud() const;
  std::string selector(const std::string& pool, const std::string& zone_label = {}) const;  // The value of a nodeSelector.
  // The chart of 8.8 still writes the old names of the brokers' settings.
  void set_broker_variable(const std::string& name, const std::string& old_name, const std::string& value, HelmFile& file, std::string remark = {}) const;
};

class HelmFile {
 public:
  // Sets a key such as "orchestration.pvcSize" to a value in YAML.
  void set(std::string_view path, std::string value, std::string_view remark = {});
  // Appends a map to the list at `path`. Each of its values is on one line.
  void append(std::string_view path, std::initializer_list<FileKey> item);
  void set_variable(const std::string& section, const std::string& name, const std::string& value, std::string remark = {});
  void set_secret_variable(const std::string& section, const std::string& name, const std::string& key);
  // Refers to a key of the installation's Secret.
  void set_secret(const std::string& path, const std::string& key);
  std::string secret_key(const std::string& key);  // Returns `key`, and lists it among those that the user must create.
  void spread_over_zones(const std::string& section, const std::string& labels);
  bool has(std::string_view section, std::string_view name) const;

  void ask(std::string sentence) { tasks_.push_back(std::move(sentence)); }  // What the user must still do.
  std::string text(std::vector<std::string> head) const;

  static constexpr const char* secret_name = "camunda-credentials";  // As in the chart's defaults.

  struct Program {
    std::string section;
    int regions = 1;  // It runs in so many of the first regions.
  };
  std::vector<Program> programs;                      // Those that not every release runs.
  std::map<int, std::vector<std::string>> overrides;  // "key=value" for the command of a region after the first.
  std::vector<std::string> storage_classes;           // The disk type and the zones of each class in global.extraManifests.

 private:
  FileKey& at(std::string_view path);

  FileKey root_;
  std::vector<std::string> tasks_, secret_keys_;
};

std::string helm_string(std::string text);               // A text in quotation marks.
std::string helm_resources(const Resources& resources);  // "{cpu: 600m, memory: 1Gi}"
std::string helm_size(std::int64_t bytes);               // In Gi or Mi, rounded up.
int whole_days(Duration time);                           // Rounded up.

inline constexpr const char* optimize_records_age = "3d";  // How long exported records wait for Optimize. Assumed.

void add_helm_storage(const HelmDesign& design, HelmFile& file);   // In helm_storage.cpp.
void add_helm_programs(const HelmDesign& design, HelmFile& file);  // In helm_programs.cpp.
// In helm_priorities.cpp. Call it after the two functions above.
void add_helm_priorities(const HelmDesign& design, HelmFile& file);

}  // namespace nines::scenarios
