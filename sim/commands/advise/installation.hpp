// Sizes everything that runs next to the brokers by rules, so that the search over brokers does not multiply: the secondary storage, the other
// programs and their nodes, and the database for log-ins.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/translate/pods.hpp"
#include "sim/commands/advise/design.hpp"

namespace nines::scenarios {

inline constexpr int managed_gib_per_vcpu = 4;  // Of a general-purpose server.
inline constexpr int boot_disk_gib = 32;        // Of the nodes that store no data.
inline constexpr const char* opensearch_master_service = "opensearch.m5.large";

// Elasticsearch, OpenSearch or a relational database.
struct Store {
  StorageKind kind = StorageKind::elasticsearch;
  Hosting hosting = Hosting::own;
  int nodes = 0;  // In all regions together.
  // Of each node.
  double vcpus = 0;
  int memory_gib = 0, disk_gib = 0;
  std::string machine{};      // Empty if it is managed, or if it runs on the brokers' machines.
  double data_bytes = 0;      // The history, without replicas.
  bool is_too_small = false;  // No machines on offer are enough.
  std::string disk{};         // The type of its disks. Empty if it is managed.
};

struct Program {
  std::string name;  // Of its component: "connectors".
  int replicas = 1;
  Resources request;
  bool is_stateless = true;
};

struct Installation {
  std::optional<Store> storage{};  // Absent if the scenario to improve describes its own components.
  std::optional<Store> reports{};  // Optimize needs Elasticsearch next to a relational database.
  std::vector<Program> programs{};
  std::string machine{};  // Of the programs' nodes; empty if they have none of their own.
  int nodes = 0;
  std::string disk{};                  // The type of the disks of these nodes.
  bool has_own_database = false;       // The database for log-ins is one of the programs. Otherwise the cloud runs it.
  bool has_separate_identity = false;  // The release has an Identity with its database even without a management cluster.
  bool is_in_cloud = true;
  bool has_programs_on_storage = false;  // Without nodes of their own, they otherwise run on the brokers' machines.

  // Whether the storage runs on the brokers' machines. The programs then do too.
  bool shares_machines() const { return storage && storage->hosting == Hosting::own && storage->machine.empty(); }
  bool has_programs_on_brokers() const { return storage && machine.empty() && !has_programs_on_storage; }
  bool is_too_small() const { return (storage && storage->is_too_small) || (reports && reports->is_too_small); }
};

// The zones of a pool with so many nodes. They leave out a small third site, and zones that would stay empty.
Site pool_site(Site site, int nodes);
Site first_region_of(Site site);  // Optimize and the management plane run there.

// Whether the first of three regions has the highest priority, and so all leaders. Camunda requires that for the region of the database's writer
// (camunda-docs of 8.10, multi-region-rdbms.md@0625473, Requirements).
bool has_leading_region(const Needs& needs, const Site& site);
int share_of_region(int count, int region);  // Deals brokers or replicas to three regions: five give 2, 2 and 1.

// Whether the search decides between Elasticsearch and a relational database.
bool may_choose_storage(const Needs& needs, const VendorSupport& support);
// The kind of storage for a location: the one that the user asked for, or else the preferred one if the release supports it there.
StorageKind storage_for(const Needs& needs, const VendorSupport& support, const Site& site);
// Fails if the requirements contradict each other or the product, wherever it runs.
Result<void> check_business(const Needs& needs, const Offer& offer, const ProfileEntry& profile);

class InstallationSizer {
 public:
  // `scenario` is that of any design for these needs. All arguments must outlive the object.
  InstallationSizer(const Needs& needs, const Offer& offer, const Catalogs& catalogs, const Scenario& scenario);

  // Apart from the brokers. The programs share the nodes of the storage if that is cheaper than nodes of their own.
  // With `restores_in`, the storage gets enough nodes to restore its history in that time, if it can.
  Installation on_own_nodes(const Site& site, std::optional<Duration> restores_in = {}) const;
  // With the programs on the machines of the brokers, and the storage on its own. Absent without a storage.
  std::optional<Installation> with_programs_on_brokers(const Site& site) const;
  // With all pods on the machines of the brokers. Absent if the storage cannot be spread over so many.
  std::optional<Installation> next_to_brokers(const Site& site, int brokers) const;
  // Everything runs once, on the machine of the only broker. Absent if the requirements ask for a part that cannot.
  std::optional<Installation> on_one_machine(const Site& site) const;
  int least_nodes_for_programs(const Site& site, const Installation& installation) const;
  // Whether the brokers of a design, and the pods that share their machines, fit on this type.
  bool fits(const Design& design, const MachineType& machine) const;

 private:
  struct Demand;
  Installation without_nodes(const Site& site, Hosting of_log_ins) const;
  Installation with_stores(const Site& site, std::optional<Duration> restores_in) const;
  void join_storage_if_cheaper(const Site& site, Installation& installation) const;
  double price_of(const std::string& machine) const;
  Store shared_store(StorageKind kind, int nodes) const;
  Demand demand_on(StorageKind kind, bool serves_operate, bool serves_optimize) const;
  Store own_store(const Demand& demand, const Site& site) const;
  Store managed_store(const Demand& demand, const Site& site) const;
  bool holds_programs(const Site& site, int nodes, const MachineType& machine, std::vector<Program> programs) const;
  void place_programs(const Site& site, Installation& installation) const;
  Packing packing_of(const Site& site, int nodes, const MachineType& machine, const std::vector<Program>& programs) const;
  DiskType cheapest_disk(int gib, double iops, double bytes_per_s = 0) const;
  double largest_disk(const std::string& machine) const;

  const Needs& needs_;
  const Offer& offer_;
  const Catalogs& catalogs_;
  const Scenario& scenario_;
  const Cluster& cluster_;
};

}  // namespace nines::scenarios
