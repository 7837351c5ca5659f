// A scenario as plain values: the deployment, its faults and its load. The reader has checked every value and every name, and nothing here refers to
// YAML.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/load/calibrate.hpp"
#include "models/base/law.hpp"
#include "models/base/result.hpp"
#include "models/base/time.hpp"
#include "models/broker/spread.hpp"
#include "models/cost/prices.hpp"
#include "models/failure/mode.hpp"
#include "models/raft/profile.hpp"
#include "models/services/services.hpp"
#include "models/topology/topology.hpp"
#include "models/workload/deployment.hpp"
#include "models/workload/requests.hpp"
#include "models/world/detail/member_step.hpp"
#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/logs/incidents.hpp"
#include "scenarios/reader/schema/costs.hpp"
#include "scenarios/reader/schema/detail/topic.hpp"
#include "scenarios/reader/text/render.hpp"

namespace nines::scenarios {

struct Metadata {
  std::string name;
  std::string question;
};

// Names of the catalogues that the scenario uses. With faults "none", only the failure modes of the scenario itself occur.
struct CatalogNames {
  std::string prices = "none";
  std::string distances = "aws";
  std::string faults = "public-cloud";
};

struct Zone {
  std::string name;                // "us-east-1/a"
  std::vector<std::string> racks;  // "us-east-1/a/r1"
};

struct Region {
  std::string name;
  std::vector<Zone> zones;
};

// The delay of one direction, from half of the round trip. It consists of a fixed part, `fixed_share` of the median, and a lognormal jitter.
topology::LinkLaw one_way(const RoundTrip& trip, double fixed_share);

struct Disk {
  std::string type;
  std::int64_t size_bytes = 0;
  Law fsync;                 // The catalogue's value for the type, unless the scenario sets it.
  double iops = 0;           // 0: no limit. The catalogue's value for the type, unless the scenario sets it.
  double bytes_per_s = 0;    // Write throughput; 0: no limit.
  bool is_on_network{};      // The machine's limits for disks apply too.
  bool is_fsync_given{};     // By the scenario, not by the catalogue.
  DiskType::Size largest{};  // Of each of its volumes.
  int volumes = 1;
  std::optional<failure::Holder> lifetime{};  // Absent: the failure modes say when the data are lost.
};

// A machine type that the scenario defines.
struct OwnMachine {
  MachineType type;
  std::optional<cost::Money> month{};  // Its price; absent: the price catalogue has it.
};

struct NodePool {
  std::string name;
  std::vector<std::string> patterns;  // Patterns of zones as the scenario writes them: "us-east-1/*".
  std::vector<std::string> zones;     // The zones that the patterns match, in the order of the topology: "us-east-1/a". Never empty.
  std::vector<std::string> occupied;  // The zones that have at least one node of this pool.
  int nodes = 0;                      // In all zones together. models/broker/spread.hpp distributes them.
  std::string type;                   // The provider's machine type as the scenario writes it; may be empty.
  MachineType machine;                // The catalogue's data for the type; four vCPUs of an m6i if the type is missing or unknown.
  Disk disk;
  std::optional<cost::Money> month{};  // The price of one machine, if the scenario gives it.
  bool has_own_size{};                 // The pool itself gives cores, memory or price, whatever its type is.
};

// Where the clients run. Those outside come through the internet or a public load balancer, which can fail while the brokers run.
enum class Clients : std::uint8_t { inside, outside };

struct Topology {
  std::vector<Region> regions;
  std::vector<NodePool> pools;
  topology::LinkLaw same_node;
  topology::LinkLaw same_zone;
  topology::LinkLaw same_region;
  topology::LinkLaw other_region;              // Between regions that `between` does not list.
  std::vector<topology::LinkBetween> between;  // Links between two regions or two zones, from the catalogue and the scenario.
  Clients clients = Clients::inside;
  std::vector<OwnMachine> machines{};
  std::vector<std::string> unmeasured_trips{};  // Those of the scenario's warnings that say that a round trip is estimated or assumed.
  std::vector<std::size_t> assumed_links{};     // Indices in `between`: an import has chosen one of the two regions.
};

using broker::Spread;

// round_robin stands for every automatic rule, also across zones and at random. The cluster's product says which one applies.
enum class Placement : std::uint8_t { round_robin, fixed, zone_aware };

struct FixedReplica {
  int broker = 0;  // The broker's number within the cluster, from 0.
  int priority = 1;
};

struct ZoneShare {
  std::string zone;  // "us-east-1/a", or a region's name for all of its zones.
  int replicas = 1;
  int priority = 1;
};

struct Load {
  enum class Kind : std::uint8_t { none, process_instances, appends };
  Kind kind = Kind::none;
  double process_instances_per_s = 0;  // For the whole cluster.
  double records_per_instance = 0;     // Log records that one process instance writes.
  double appends_per_instance = 0;     // Raft log entries of one process instance: each holds a command, or the batch of records that follow from it.
  double appends_per_s = 0;            // For the whole cluster: as given, or process instances a second times appends per instance.
  std::int64_t bytes = 0;              // The size of one append.
  double client_bytes_per_instance{};  // Between clients and brokers; 0: as much as the log.
  bool is_task_assumed{};              // The scenario does not describe the process, so it has one task.
  std::int64_t payload_bytes{};        // The variables of one process instance.
  double busy_hours = 24;              // Of a day. The rates above are those of these hours.
  double working_days = 365.25;        // Of a year.
  bool is_assumed{};                   // The cluster was imported from files that name no load.
  double consumer_groups{};            // Each reads every append. Only products with in-sync replicas have them.
  bool is_stated_in_bytes{};           // The scenario has `throughput`.
  double peak_per_s{};                 // Of instances or appends; 0: not given.
};

// How brokers compress what they send to each other.
enum class Compression : std::uint8_t { none, gzip, snappy };

// The user's measurements, to which the costs of a cluster's appends were fitted.
struct Calibration {
  enum class Kind : std::uint8_t { cpu, closed_loop };
  Kind kind = Kind::cpu;  // With closed_loop, the fit treats each broker as a machine with one core, whatever its real machine has.
  std::string source;     // "fitted on 3 measurements at zeebe.yaml:14, residuals up to 3.7 %"
  // With cpu: busy cores of one broker as a function of commands a second. Absent if the measurements come from a different cluster or machine type
  // than the scenario's.
  std::optional<analysis::Line> line;
  std::string machine_type{};  // The type that was measured; empty: those of the cluster.
  double most_per_s{};         // The highest throughput among the measurements.
};

// A component that this scenario runs: the catalogue's description with the scenario's overrides.
struct Component {
  ComponentSpec spec;  // The catalogue's entry; `replicas`, `runs` and `request` are the scenario's.
  std::string kind;    // The product, such as "elasticsearch", as the scenario writes it; may be empty.
  std::string node_pool;
  bool of_management = false;                       // The management cluster's component does this job, see ComponentSpec::managed_as.
  double cpu_limit{};                               // Of each process in cores; 0: none.
  std::int64_t memory_limit_bytes{}, heap_bytes{};  // Of each process; 0: not given.
  bool is_persistent = true;                        // Its data are on volumes that outlive the pods.
  // Where a database accepts writes. The times leave out the wait for working hours.
  struct Writer {
    std::string zone;  // "eu-central-1/a"
    services::Writer::Failover from_zone{}, from_region{};
  };
  std::optional<Writer> writer{};
  bool stops_in_updates() const { return spec.stops_in_updates && spec.runs == Runs::process && !of_management; }
};

// The start of a broker after a stop.
struct BrokerStart {
  failure::StartCosts costs;    // The profile's, with the scenario's overrides.
  Duration probe{0};            // How long a startup or liveness probe allows; 0: there is none.
  bool is_state_given = false;  // If false, the size of the state is an assumption.
  failure::Readiness readiness{};
};

// What the scenario says about the size of a cluster's secondary storage. 0: it says nothing.
struct StorageSize {
  bool is_relational = false;   // One server takes all writes.
  bool serves_optimize = true;  // Optimize runs unless the scenario switches it off.
  double records_per_s = 0;     // Given directly; then nothing else counts.
  double cores = 0;             // Of speed 1, on all nodes together.
  double iops = 0;              // Of all disks together.
  int copies = 2;               // Of each record.
  double disk_bytes{};          // Of all nodes of one complete storage together.
};

// What the secondary storage keeps of past process instances. See schema/history.hpp for the rules.
struct History {
  // Camunda's SaaS keeps it for so long (zeebe-chaos, 2026-07-09).
  static constexpr Duration usual_retention = 30 * 24h, usual_optimize_retention = 180 * 24h;

  double bytes = 0;             // In one copy.
  double reports_bytes = 0;     // Optimize's data, if they need an Elasticsearch of their own next to a relational database.
  double bytes_per_s = 0;       // How fast both grow in the busy hours.
  int nodes = 1;                // Of one complete storage, as far as they share the work of a backup or a restore.
  double disk_bytes = 0;        // Of these nodes together; 0: not known.
  double copy_bytes_per_s = 0;  // What these nodes together back up or restore.
  double bytes_of_load{};       // The part of `bytes` that is proportional to the load.
  Duration restore_time() const { return from_seconds(bytes / copy_bytes_per_s); }
};

struct Cluster {
  std::string name;                // The key under `clusters:`, or "cluster" if the scenario has a single `cluster:`.
  std::string path;                // The cluster's path in the file: "cluster", "clusters.orders".
  std::string profile_name;        // The profile's name as the scenario writes it; may be an alias.
  raft::Profile profile;           // The catalogue's profile with the scenario's overrides.
  std::vector<std::string> pools;  // Names of NodePools. Brokers are spread over the nodes of all these pools together, starting with the first pool.
  int brokers = 0;
  int partitions = 1;
  int replication = 1;
  Spread spread = Spread::zone;
  Placement placement = Placement::round_robin;
  std::vector<std::vector<FixedReplica>> fixed;  // Only for placement `fixed`: the replicas of each partition.
  std::vector<ZoneShare> shares;                 // Only for placement `zone_aware`: highest priority first.
  Load load;
  AppendCosts costs;
  std::optional<Calibration> calibration;  // Present if `costs` were fitted to measurements.
  // The round trip between client and gateway, including every delay that does not depend on the load. Absent: the round trip within a zone.
  std::optional<Duration> client_round_trip;
  workload::FlowControl flow;                        // Limits on requests and writes: the profile's, unless the scenario sets them.
  double cpu_limit = 0;                              // CPU limit of each broker in cores, as in Kubernetes; 0: all cores of its machine.
  std::int64_t state_bytes = std::int64_t{1} << 30;  // Size of the state of one partition.
  bool has_services = false;                         // The cluster has the key `components:`, so services other than the brokers are simulated too.
  bool secondary_storage = true;                     // False if the scenario switches the secondary storage off.
  std::vector<Component> components;                 // In the catalogue's order, without those that are switched off.
  std::vector<CapabilitySpec> capabilities;
  VendorSupport support{};  // The profile's.
  Compression compression{};
  double compression_ratio{1};    // Bytes of log for each byte that is sent.
  bool is_ratio_assumed{};        // The scenario compresses and gives no ratio.
  MeasuredThroughput measured{};  // The profile's.
  BrokerStart start{};
  StorageSize storage{};
  Footprint footprint{};                     // The profile's, with the scenario's overrides.
  std::int64_t memory_limit_bytes{};         // Of each broker; 0: its share of the machine's memory.
  bool is_state_assumed{};                   // The scenario does not give the size of the state.
  Resources request{};                       // What the pod of each broker requests.
  std::shared_ptr<const Product> product{};  // The profile's.
  int learners{};                            // Of each partition, in addition to `replication`.
  int witnesses{};                           // Brokers whose replicas vote and never lead.
  std::optional<History> history{};          // Absent if the scenario does not describe it.
  std::int64_t heap_bytes{};                 // The largest Java heap of each broker; 0: not given.
  int controllers{};                         // Only with in-sync replicas.
  std::string controller_pool{};             // Their node pool. Empty: the first brokers are also the controllers.
  std::vector<Topic> topics{};               // Those that have a name. Without the topic of offsets, they are among `partitions`.

  bool exports() const;  // Whether brokers export records to a secondary storage.
};

// How long each step takes when people move a cluster to its other region, and back later. Each step starts when the previous one has ended.
struct RegionFailover {
  Law detection, decision, reroute, removal, redeploy, restore;
};

// Backups of the data, and how long each step takes to restore one.
struct Backup {
  Duration every{0}, takes{0};
  std::optional<std::int64_t> bytes;  // The size of one backup of one cluster. Absent: backup_bytes() computes it.
  Law detection, decision;
  std::optional<Law> download, start;  // Absent: download_of() and start_of() compute them from the backup's size.
  enum class Place : std::uint8_t { another_region, same_region } place = Place::another_region;
  bool continuous{};    // Each backup holds all log since the previous one, and the disks keep that log until then.
  bool follows_size{};  // The scenario does not give `takes`, which then is only the least time: see backup_time().
  Duration noticed{};   // From a mistake that destroys data until people notice it.
};
// How long the last two steps of a restore take. download_of(): until the brokers of a cluster have received a backup of `bytes` in total.
// start_of(): from then until they have replayed the log in it and run.
Law download_of(const Backup& backup, double bytes);
Law start_of(const Backup& backup, double bytes);

struct Scenario;

// When operators move leadership back to the preferred brokers.
enum class RebalanceWhen : std::uint8_t { after_upgrades, daily, never };

// A region to which operators move the clusters after a permanent loss of their own region.
struct Standby {
  enum class Kind : std::uint8_t {
    cold,  // After the loss, machines are started and the last backup is restored.
    warm,  // Machines are running and hold the last backup.
    hot,   // Machines are running and replicate the cluster with a lag of `behind`.
  } kind = Kind::cold;
  Law decision, machines, storage, reroute;
  Duration behind{0};
  std::optional<Duration> moves_after{};  // People also move to a hot one in an outage that has lasted so long.
  bool is_lag_given{};
  // Mean seconds until brokers can start in the standby region, or restore a backup there. With `exports`, the secondary storage must be ready first.
  double takes_s(bool exports) const { return decision.mean_s() + machines.mean_s() + (exports ? storage.mean_s() : 0) + reroute.mean_s(); }
};

// How long each step takes when people force the surviving replicas back into service.
struct LastReplica {
  Law detection, decision, force;
};

// Who removes a member that has lost its disk, and adds it again.
enum class ReplacedBy : std::uint8_t { product, operator_program, people, nobody };

// Upgrades and the replacement of nodes are part of Scenario::faults: see Mode::rollout and Mode::replacement.
struct Operations {
  std::string platform = "kubernetes";
  std::string coverage = "24x7";
  RebalanceWhen rebalance = RebalanceWhen::after_upgrades;
  int max_unavailable = 0;  // Brokers of one cluster that may be down for planned work at the same time; 0: no limit.
  std::optional<Backup> backup;
  std::optional<Standby> standby{};
  std::optional<RegionFailover> failover;
  std::optional<cost::Money> downtime_cost_per_h;
  std::optional<LastReplica> last_replica{};
  // What each node keeps back from pods, in cores and in bytes. Absent: as the provider's Kubernetes does.
  std::optional<double> reserved_cpu{};
  std::optional<std::int64_t> reserved_memory_bytes{};
  std::optional<ReplacedBy> replaced_by{};  // Absent: as each product needs it.
  std::optional<Law> replacing_takes{};
  std::string recovery_region{};    // It keeps the backups and the standby; empty: it has no name.
  std::string data_area{};          // Where data must stay: "the EU". Empty: anywhere.
  int budgets = 1;                  // The disruption budgets that add up to `max_unavailable`, one for each region or zone.
  failure::Shift business_hours{};  // When failed requests cost money.
  bool has_maintenance_window{};    // Planned work costs no money.
  int spare_nodes{};                // These run in each zone of the brokers, to take the pods of a dead node.
};

// Bytes a second that a load writes to the logs of a cluster, without counting replicas.
double log_bytes_per_s(const Load& load);

// Whether its regions are a company's own sites, and its zones their halls.
bool has_own_sites(const Scenario& scenario);

// Also true if the scenario names no platform.
bool runs_on_kubernetes(const Scenario& scenario);

// True on Kubernetes and ECS. On other platforms, the brokers of a machine share its disk.
bool has_volume_per_broker(const Scenario& scenario);

// The size of one backup of a cluster in bytes. If the scenario does not set it, it is the state of all partitions plus the log that is not yet
// compacted or, with continuous backups, the log that is written between two backups.
double backup_bytes(const Scenario& scenario, const Cluster& cluster);

// A recorded history of faults that every run replays. The reader of a scenario opens no file; the caller passes the file's text to read_trace().
struct Trace {
  enum class Elements : std::uint8_t {
    named,     // The trace uses the scenario's names.
    in_order,  // The first element in the trace stands for the first element of the scope, and so on. Too many elements in the trace are an error.
    first,     // As in_order, but surplus elements of the trace are ignored.
  };
  std::string file;  // The path as the scenario writes it, relative to the scenario's file.
  Place place;
  failure::Scope scope = failure::Scope::node;
  failure::Effect effect = failure::Effect::stop;
  Elements elements = Elements::named;
  bool rotate = false;
  IncidentColumns columns;

  struct Fault {
    Duration begin{0};  // Since the first instant of the trace.
    Duration end{0};
    std::string element;  // The name of the element in the simulated world.
    std::string mode;     // The name of a failure mode in Scenario::faults.
  };
  bool is_read = false;
  std::vector<Fault> faults;
  Duration length{0};                // From the first to the last instant of the trace.
  std::size_t passed_over = 0;       // Number of elements in the trace that have no counterpart in the scenario.
  std::optional<Duration> window{};  // How long the log covers, including the quiet time before its first record and after its last one.
  bool is_scope_given = true;        // If not, a log that names no elements is about the whole cluster.
};

struct Management {
  std::string node_pool;
  std::vector<std::string> manages;
  std::string identity;
  std::vector<Component> components;
  std::vector<CapabilitySpec> capabilities;
};

enum class Fidelity : std::uint8_t { sleep, full };

struct Simulation {
  double years = 1;  // Simulated time of one replication.
  int replications = 1000;
  bool years_given = false, replications_given = false;  // Whether the scenario or the command line sets the value.
  Fidelity fidelity = Fidelity::sleep;
  std::uint64_t seed = 1;
};

// What `nines incident` simulates: a script of faults under a load. Commands are simulated in one cluster only.
struct Incident {
  // A time in which the secondary storage accepts no records.
  struct ExportStop {
    Duration at{0};
    Duration duration{0};
  };
  std::string name;
  std::vector<failure::ScriptedFault> script;
  std::vector<ExportStop> export_stops;
  std::size_t cluster = 0;
  Duration length{0};
  // Process instances, or appends if the cluster's load is given in appends. `rates` is empty if neither the incident nor the cluster has a load.
  workload::Load load;
  // Path of a CSV file with the instants of all commands, relative to the scenario's file; may be empty. The caller passes its text to
  // read_arrivals().
  std::string arrivals;
  Place arrivals_place;
  // A time in which a program next to the brokers is stopped, or some of its processes.
  struct ComponentStop {
    Duration at{0};
    Duration duration{0};
    std::string on;         // As the script names it: "gateway", "gateway/0", "secondaryStorage/eu-west-2".
    std::string component;  // A component of the incident's cluster, or of the management cluster.
    bool of_management = false;
    std::optional<int> process{};  // Only the process with this number is stopped.
    std::string region{};          // Only the processes in this region are stopped; empty: those of all regions.
    // A cut or a pause instead of a stop. Only gateways can be paused.
    failure::Effect effect = failure::Effect::stop;
    std::optional<int> cut_from{};  // A gateway loses only its link to the broker with this number.
  };
  std::vector<ComponentStop> component_stops{};
  std::vector<world::MemberStep> member_steps{};  // In the order of time.
};

struct Expectation {
  enum class Comparison : std::uint8_t { at_least, at_most, greater, less };
  std::string text;  // The whole line as the scenario writes it.
  std::string metric;
  Comparison comparison = Comparison::at_least;
  double value = 0;  // In the metric's unit: a fraction of 1, seconds, or an amount of money.
  std::string currency;
  Place place;
  std::string cluster{};  // The one whose name `metric` begins with, if any.
};

// A text that the user wrote, and its place.
struct WrittenText {
  std::string text;
  Place place;
};

// The values that an axis gives to one path. They are written as for `--set`: YAML on one line, including quotation marks.
struct AxisPath {
  std::string path;
  Place place;
  std::vector<WrittenText> values;
};

// One dimension of a sweep: a path, or several paths whose values change together.
struct Axis {
  std::string name;  // The path, or the user's name for several paths.
  Place place;
  std::vector<AxisPath> paths;      // At least one. All have the same number of values.
  std::vector<std::string> labels;  // One for each value. Only for several paths, and only if the user gives labels.

  std::size_t size() const { return paths.front().values.size(); }
};

struct Sweep {
  enum class Method : std::uint8_t { simulate, exact, adaptive };
  std::vector<Axis> axes;
  WrittenText where;  // The condition that a combination of values must meet; empty: no condition. condition.hpp reads it.
  int repeats = 1;    // Runs of each point, each with a different seed.
  Method method = Method::simulate;
  std::vector<WrittenText> expect;  // Checked at every point, in addition to the scenario's own expectations.
};

struct Scenario {
  Metadata metadata;
  CatalogNames catalogs;
  Topology topology;
  std::vector<Cluster> clusters;
  std::vector<failure::Mode> faults;           // The catalogue's failure modes with the scenario's overrides, without those that are switched off.
  std::vector<failure::ScriptedFault> script;  // Faults that occur in every replication.
  std::optional<Trace> trace;
  Simulation simulation;
  std::optional<Operations> operations;
  Costs costs;
  std::shared_ptr<const cost::PriceBook> prices;  // The catalogue that `catalogs.prices` names; null for "none".
  std::optional<Management> management;
  std::vector<Incident> incidents;
  std::vector<Expectation> expect;
  std::optional<Sweep> sweep;

  std::vector<Explanation> explanations;  // Every value and its source, in the order of the file format.
  Errors warnings;                        // Input that is valid but probably a mistake, or has no effect.
  std::string file;
  std::vector<world::MemberStep> member_steps{};  // Those of `script`, in the order of time.
  Errors unread{};                                // With `from:`, the names of the settings and files that may matter and were not read.
  std::vector<std::string> assumed{};             // With `from:`, the values that the files do not give: "machine m6i.xlarge".
  Place place_of(std::string_view path) const;    // The place where the user wrote the value. For a default, it is the file without a line.
};

// Whether the mode's random faults are left out, because they only lock out clients from outside and the scenario has none.
bool is_unfelt(const failure::Mode& mode, const Scenario& scenario);

// `path=value` from the command line. It replaces a value of the file before the file is checked. A path holds names, never positions:
// "cluster.replication=5".
struct Setting {
  std::string path;
  std::string value;
  Place place{};  // Set if the setting comes from a file. Errors in a setting of the command line quote the setting instead.
};

// Reads one scenario strictly. Messages call it `file`. On failure, the result holds all errors, sorted by line.
Result<Scenario> read_scenario(std::string_view text, const std::string& file, const Catalogs& catalogs, const std::vector<Setting>& settings = {});

// Reads the trace that the scenario's `faults: {trace: ...}` names; messages call it `file`. Each cause in the trace becomes a failure mode of the
// scenario. Errors refer to a line of the trace, or to the part of the scenario that does not fit it.
Result<void> read_trace(std::string_view csv, const std::string& file, Scenario& scenario);

// Reads the instants of the incident's `load: {trace: ...}` from the column `at`: seconds since the incident's start, in any order.
Result<void> read_arrivals(std::string_view csv, const std::string& file, Incident& incident);

// The simulated time of an incident that does not set its length: 10 min, or a third longer than its script if that is more.
Duration default_length(const Incident& incident);
// The load and the clients' behaviour for an incident that does not set them.
workload::Load default_load(const Cluster& cluster);

// The JSON Schema (2020-12) of a scenario file, generated from the field tables that also decode the file.
std::string json_schema();

}  // namespace nines::scenarios
