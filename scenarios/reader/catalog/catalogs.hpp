// The content of all catalogue files as plain values.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/law.hpp"
#include "models/base/result.hpp"
#include "models/cost/prices.hpp"
#include "models/failure/detail/start.hpp"
#include "models/failure/mode.hpp"
#include "models/raft/profile.hpp"
#include "models/workload/deployment.hpp"
#include "models/workload/requests.hpp"
#include "scenarios/reader/catalog/chart.hpp"
#include "scenarios/reader/catalog/round_trip.hpp"
#include "scenarios/reader/catalog/services.hpp"

namespace nines::scenarios {

struct MachineType {
  std::string name;
  int cores = 0;
  std::int64_t memory_bytes = 0;
  double speed = 1;                // The speed of a vCPU while all of them work, relative to that of an m6i.
  double network_bytes_per_s = 0;  // Guaranteed bandwidth in each direction; 0: no limit.
  std::string source;
  std::string family{};      // "general", "compute", "memory", "storage", "burstable"; may be empty.
  std::string older_name{};  // A former name that scenarios may still use; may be empty.
  double thread_speed{};     // The speed of one thread on an idle machine, relative to that on an m6i; 0: as `speed`.
  // Where sources disagree or are missing, the two speeds above are the lowest, and these the highest; 0: the same.
  double speed_high{}, thread_speed_high{};
  double sustained_share{};                // The share of its vCPUs that a burstable type may use all the time; 0: all.
  double disk_iops{}, disk_bytes_per_s{};  // What it sustains to all of its network disks together; 0: no limit.
  int threads_per_core{};                  // How many vCPUs share a physical core; 0: unknown, which counts as 2.

  int physical_cores() const { return cores / (threads_per_core > 0 ? threads_per_core : 2); }
  bool is_called(std::string_view type) const { return type == name || (!type.empty() && type == older_name); }
};

// What one append costs the machines of a cluster, and which share of their CPU may be used.
struct AppendCosts {
  workload::Service service;  // The costs of one append. `rounds` is 1, and `bytes` comes from the load.
  double cpu_share = 0.85;    // The share of the CPU that a plan may use.
  // The lowest and the highest throughput of measured clusters, relative to the throughput that these costs predict. Both are 1 if the measurements
  // agree.
  double least_carried = 1, most_carried = 1;
  bool flushes_each_append{};  // A follower does not combine appends in one fsync, so each takes one of the disk's operations.
  // Seconds of CPU that Elasticsearch needs for an exported record and one replica of it, and what Optimize adds, on a core of speed 1. 0: the
  // secondary storage is a limit only if the scenario gives its capacity.
  double storage_s{}, optimize_s{};
  // The costs are those of a group with `replicas` members. Each further follower adds this share to the leader's CPU time.
  double per_follower{};
  int replicas = 3;
};

// The most appends a second that published tests of a product have reached.
struct MeasuredThroughput {
  double total = 0;                                         // 0: no test is known.
  double per_broker = 0, per_broker_without_exporting = 0;  // 0: as the one before.
  double bytes_per_s{};                                     // Of the test behind `total`; 0: not known.
  std::string source{};                                     // Of `bytes_per_s`.
};

// The name and the text of a file in the catalogue or the library.
struct SourceFile {
  std::string name;  // "profiles/zeebe-8.9.yaml"
  std::string text;
};

// The deployments that the vendor of a release supports in production.
struct VendorSupport {
  int regions = 0;  // The most regions that one cluster may span; 0: no limit.
  bool arm = true;  // Brokers may run on Arm processors.
  // The profiles of the first releases without these limits, such as "camunda-8.10"; may be empty.
  std::string more_regions_from{}, arm_from{};
  double least_iops{};  // Of a broker's disk; 0: any.
  int round_trips{};    // The election timeout must last at least so many round trips between replicas; 0: any.
  // The kinds of secondary storage for a cluster in one region, in two, and in more: "elasticsearch", "opensearch", "rdbms".
  std::vector<std::string> storages{}, two_region_storages{}, more_region_storages{};
  std::int64_t memory_per_replica{};  // The memory that a broker should have for each of its replicas, with heap and page cache; 0: no rule.
  Duration most_round_trip{0};        // Between two replicas; 0: any.
  int optimize_regions{};             // The most regions of a cluster next to which Optimize may run; 0: any.
  int two_region_replicas{};          // A round-robin cluster in two regions needs this replication, and as many brokers in each; 0: no rule.
  std::vector<std::string> multi_region_platforms{};  // The platforms for a cluster in several regions; empty: all.
  std::string hot_standby{};                          // What keeps a second cluster up to date; empty: nothing is known.
  std::string hot_standby_note{};                     // What users must know before they move to it.
  double worker_bytes_per_s{};                        // What one of its workers copies; 0: none are billed.
};

// What a product needs of disks and memory, in bytes. 0: it has no such rule.
struct Footprint {
  std::int64_t free_for_commands = 0, free_for_replication = 0;  // Must stay free on a disk.
  Duration retention{0};                                         // The disks keep the log for so long.
  std::int64_t quota = 0;                                        // The largest state of a partition.
  std::int64_t memory_per_replica = 0;
  std::int64_t largest_write{};  // Of one append, or of the variables of a process instance.
};

struct Product;  // See product.hpp.

struct ProfileEntry {
  raft::Profile profile;
  AppendCosts costs;
  workload::FlowControl flow;
  std::vector<std::string> aliases;  // "camunda-8.9"
  bool has_partitions = true;        // False if the product is a single Raft group, such as etcd.
  std::vector<Explanation> explanations;
  std::vector<Explanation> flow_explanations;  // Their paths are "requests", "requests.aimd.target", "writes" and so on.
  VendorSupport support{};
  MeasuredThroughput measured{};
  failure::StartCosts start{};
  Footprint footprint{};
  std::shared_ptr<const Product> product{};  // Never null in a catalogue that was read.
  // The profile as YAML, including all values that it inherits. An extension starts from this text. Null if the entry was not read from a file.
  std::shared_ptr<const std::string> text{};
  // The profiles that this one extends, the nearest first, as far as it inherits their service catalogues.
  std::vector<std::string> services_from{};
};

struct Distances {
  std::string name;
  RoundTrip same_node, same_zone, same_region, other_region;
  struct Pair {
    std::string a, b;
    RoundTrip trip;
    std::string source;
  };
  std::vector<Pair> pairs;
  std::vector<Explanation> explanations;
  // The median round trip between regions that `pairs` does not list, by their distance on the surface of the earth.
  struct Rule {
    Duration base{0}, per_100_km{0};
    std::string source;
  };
  std::optional<Rule> by_distance{};
};

struct FaultCatalog {
  std::string name;
  std::vector<failure::Mode> modes;
};

struct DiskType {
  std::string name;
  Law fsync;
  double iops = 0;         // 0: no limit.
  double bytes_per_s = 0;  // 0: no limit.
  std::string source;
  // A disk's speed may follow from its size: each GiB adds to the two limits above, up to a maximum (0: none).
  double iops_per_gib{}, bytes_per_s_per_gib{}, most_iops{}, most_bytes_per_s{};
  struct Size {
    std::int64_t up_to_bytes = 0;
    double iops = 0, bytes_per_s = 0;  // 0: as without this size.
  };
  std::vector<Size> sizes{};  // Ascending. The first that is large enough decides.
  bool is_on_network{};       // The machine's limits for disks apply.
  Size largest{};             // The most that can be bought; 0: no limit.
};

struct ClientLibrary;  // See client_library.hpp.

struct Catalogs {
  std::vector<ServiceCatalog> services;
  std::vector<ProfileEntry> profiles;
  std::vector<Distances> distances;
  std::vector<FaultCatalog> faults;
  std::vector<DiskType> disks;
  std::vector<MachineType> machines;
  std::vector<std::shared_ptr<const cost::PriceBook>> prices;
  std::vector<ChartDefaults> charts;
  std::vector<cost::Exchange> rates;  // Exchange rates from the euro to other currencies.
  std::vector<std::shared_ptr<const ClientLibrary>> clients{};

  const ProfileEntry* profile(std::string_view name) const;  // The profile with this name or alias, or null.
  std::vector<std::string> price_names() const;
  const ServiceCatalog* services_of(std::string_view profile) const;  // By the profile's own name, not an alias; null if there are none.
};

struct Node;
Result<Node> parse_catalog(const SourceFile& file);

// Reads the files of a catalogue folder. The key `kind` of a YAML file says what it holds. On failure, the result holds the errors of all files.
Result<Catalogs> read_catalogs(const std::vector<SourceFile>& files, Result<Node> (*parse)(const SourceFile&) = parse_catalog);

}  // namespace nines::scenarios
