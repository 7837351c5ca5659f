// The result of every import: a cluster on nodes in zones, with the source of each value. `scenario_text` writes it as a scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "models/broker/placement.hpp"
#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/schema/detail/stores.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct ImportedRegion {
  std::string name;
  std::vector<std::string> zones;  // The zones' names without the region's name.
};

enum class PoolUse : std::uint8_t { brokers, others };
// A group of equal nodes. They are distributed over the zones in turn, as in a scenario.
struct ImportedPool {
  PoolUse use = PoolUse::brokers;
  std::string name = "brokers";
  std::vector<std::string> zones;  // "us-east-1/a", "us-east-1/*"
  int nodes = 0;
  How nodes_how;
  Said<std::string> type;
  Said<std::optional<double>> disk_bytes{};  // Absent: as the brokers' disks.
  Said<bool> is_spot{};                      // The provider may take the machines back at any time.
  Place nodes_place{};
  int cores = 0;  // Above 0 if no known type is large enough. `type` is then empty, and its `how` describes the size.
  double memory_bytes = 0;
};

// The requests of a pod that differ from the defaults of a scenario, which are those of the chart.
struct ImportedRequests {
  std::optional<double> cpu{}, memory_bytes{};

  bool empty() const { return !cpu && !memory_bytes; }
  std::string text() const;  // "requests: {cpu: 2, memory: 6144Mi}"
  Resources over(const Resources& usual) const;
};

// The sizes of a container in cores and bytes, as far as the files give them.
struct ImportedContainer {
  Said<std::optional<double>> cpu_limit{}, memory_limit{}, cpu_request{}, memory_request{}, heap{};
};

enum class Belongs : std::uint8_t { cluster, management };
struct ImportedComponent {
  std::string name;  // The name in the scenario schema: "optimize", "secondaryStorage".
  bool on = true;
  std::string kind;  // "elasticsearch"; empty: not written.
  int replicas = 0;  // 0: not written.
  How how;
  std::string runs{};  // "external": a service outside of this installation. Empty: the default of the product.
  Belongs belongs = Belongs::cluster;
  double cpu{};  // The limit of each process in cores; 0: not written.
  ImportedRequests requests{};
  std::string pool{};  // Empty: that of the brokers, or of the management cluster.
  Place place{};
  std::optional<ImportedContainer> oversized{};  // One of its containers whose request or heap exceeds a limit.
  Said<bool> lacks_volumes{};                    // Only for the secondary storage.
  Said<bool> lacks_replicas{};                   // Only for the secondary storage: some index has none.
  Said<bool> lacks_inbound{};                    // Only for Connectors.
};

// A key of the scenario that has no member of its own in `Deployment`.
struct ImportedSetting {
  std::string key;          // Its path below `cluster` or `operations`: "cluster.raft.electionTimeout", "operations.backup.every".
  Said<std::string> value;  // As YAML on one line: "15s".
};

// How much a setting can change the answer. The scenario's comment and the gate name both kinds; only a large one causes a warning.
enum class Bearing : std::uint8_t { small, large };

// A setting in the user's files that bears on the answer, and that the scenario does not contain.
struct UnreadSetting {
  std::string name;   // As the user wrote it: "ZEEBE_BROKER_DATA_BACKUP_STORE".
  std::string value;  // Only for comparing two imports. It may be a secret: never print or store it.
  Place place;
  std::string advice{};  // What the user can do: "give 'operations.backup.every'". May be empty.
  Bearing bearing = Bearing::large;
  std::string rendering{};  // For a patch or a template, the command that prints the manifests.
};

// A zone of zone-aware partitioning. It may be a region.
struct ImportedZone {
  std::string name;
  int brokers = 0, replicas = 0, priority = 0;
  Place place;
};

struct Deployment {
  std::string origin;  // The first line of the scenario. It names the files that were read.
  Said<std::string> profile;
  Said<int> brokers, partitions, replication;
  std::vector<ImportedRegion> regions;
  How regions_how;
  std::vector<ImportedPool> pools;
  Said<std::string> disk_type, prices;
  Said<std::optional<double>> disk_bytes, cpu;  // `cpu` is the number of cores that each broker may use.
  std::string memory;                           // The limit of a broker, such as "3000Mi"; may be empty.
  Said<bool> loses_disk;                        // There is no persistent volume, so the data is lost with the pod.
  Said<std::optional<int>> max_unavailable;
  Said<Spread> spread;
  std::string flaw_of_spread;  // Added to the warning about the loss of a zone if the brokers are not spread over zones.
  // For each broker, the index of its node among all nodes of the brokers' pools, in the order of the pools. Empty: the brokers are placed according
  // to `spread`.
  std::vector<int> node_of;
  std::vector<ImportedComponent> components;
  Said<std::string> management_identity;  // The service that authenticates users of the management components: "bundled", "external" or "none".
  Errors warnings;                        // Weaknesses of the deployment, and settings that the import ignored.
  Said<std::string> compression{};        // "gzip" or "snappy"; empty: none.
  Said<std::optional<int>> probe_s{};     // How long a probe lets a broker start.
  ImportedRequests requests{};            // Of each broker.
  Said<std::string> platform{"kubernetes", "read: Helm values or the output of kubectl"};
  std::vector<ImportedSetting> settings{};  // Use `set_key` to add one.
  std::vector<UnreadSetting> unread{};      // The scenario lists them in a comment, and each gets a warning.
  Said<broker::Partitions> replicas{};      // The brokers of each partition, by Zeebe's numbers. Empty: round robin.
  Place regions_place{}, memory_place{}, requests_place{};
  Said<std::vector<ImportedZone>> named_zones{};
  // The name of the brokers' claims, from Helm values or from manifests. They are for programs that use this header; the gate compares `stores`.
  Said<std::optional<std::string>> chart_names{}, claim_names{};
  Said<std::string> version{};               // Of the brokers, as exact as the files name it: "8.9.6" or "8.9". Empty if they do not.
  Said<std::optional<double>> heap_bytes{};  // Of each broker.
  // The volume of each node of the secondary storage. The size is absent if it is not known.
  Said<std::optional<double>> storage_disk_bytes{};
  Said<std::string> storage_disk_type{};
  bool is_load_given = false;                // The scenario that names the files replaces the assumed load.
  Node values{};                             // The Helm values of the user's files, merged.
  Errors missing{};                          // References to values or resources that cannot be followed. They are also among the warnings.
  std::vector<SourceFile> followed_files{};  // The files that the given ones refer to.
  // Why the brokers' operator cannot remove or add brokers. Empty if it can, or if there is none.
  std::string cannot_shrink{}, cannot_grow{};
  Stores stores{};                                // For Helm values, they need the name of the release.
  std::optional<Stores> stores_of_any_release{};  // Only for Helm values: the same with a placeholder for that name.
  std::string chart_version{};                    // Of Camunda's chart, if the files pin it: "14.8.4".
  std::string defaults{};                         // The source of the brokers' resources that have no place in the files; may be empty.
  std::optional<bool> has_own_nodes{};            // Whether a rule forbids two brokers on one node. Absent if that does not apply.
  bool has_raft_groups = true;                    // If false, the partitions keep in-sync replicas, and majorities do not matter.
  // Sizes that the files give as shares of the brokers' disk, by their keys in the scenario.
  std::vector<std::pair<std::string, Said<double>>> disk_shares{};
  std::vector<std::string> assumed_regions{};  // The names that the import has chosen.
  std::vector<std::string> servers{};          // The names of the workloads or services that run a known product.
  // The topics of a Kafka with brokers, and otherwise empty. The one without a name has the defaults for new topics.
  std::vector<Topic> topics{};
  std::vector<Said<std::string>> topic_lines{};  // The items of `cluster.topics`, each as YAML on one line.
  std::size_t volumes = 1;                       // `disk_bytes` is their sum.
  Said<std::string> lifetime{};                  // "container" or "pod" if the data end sooner than their node; otherwise empty.
};

// Sets a key of the scenario, such as "cluster.flowControl.writes.limit". It replaces an earlier value.
void set_key(Deployment& deployment, const std::string& key, Said<std::string> value);

// Warns if the replication factor does not tolerate the loss of a broker. `key` is the user's name for the setting.
void warn_of_replication(Deployment& deployment, const std::string& key);

const ServiceCatalog* services_of(const Deployment& deployment, const Catalogs& catalogs);  // Of its release; null if there are none.

// Reads the requests at `path`, such as "connectors.resources.requests", and keeps those that differ from `usual`.
ImportedRequests read_requests(Asked& asked, const std::string& path, const Resources& usual);

// Takes the brokers' compression from the value of a setting, such as GZIP. Warns of a value that is no algorithm.
void take_compression(const Node& value, const std::string& how, Deployment& deployment);

struct ImportedScenario {
  std::string text;
  std::vector<Place> sources;  // For line n of `text`, element n - 1 is its place in the user's files. The file name is empty if there is none.
  std::vector<How> hows;       // The same for the comment of each line.
};

// Writes the scenario, with the source of each value in a comment. Adds warnings about the placement: zones and regions whose loss stops partitions,
// and brokers that share a node. Fails if a scenario cannot express the deployment.
Result<ImportedScenario> imported_scenario(Deployment& deployment);

}  // namespace nines::scenarios
