// A scenario file as it is written: each value with its place in the file. resolve_*.cpp looks up the names and makes a Scenario of it.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "models/clients/detail/rules.hpp"
#include "scenarios/reader/catalog/detail/footprint_document.hpp"
#include "scenarios/reader/catalog/detail/in_sync_document.hpp"
#include "scenarios/reader/catalog/detail/start_document.hpp"
#include "scenarios/reader/catalog/flow_document.hpp"
#include "scenarios/reader/catalog/profile_document.hpp"
#include "scenarios/reader/catalog/service_document.hpp"
#include "scenarios/reader/catalog/services_document.hpp"
#include "scenarios/reader/schema/documents/calibrate_document.hpp"
#include "scenarios/reader/schema/documents/costs_document.hpp"
#include "scenarios/reader/schema/documents/faults_document.hpp"
#include "scenarios/reader/schema/documents/incident_document.hpp"
#include "scenarios/reader/schema/documents/sweep_document.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"

namespace nines::scenarios {

struct ApiVersion {
  static constexpr const char* text = "nines/v1";
};

// One of a few words that the scenario keeps as text.
template <class Which>
struct Choice {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    if (!check_scalar(node, "one word", context)) return false;
    const auto known = Which::words();
    if (std::find(known.begin(), known.end(), node.text) == known.end())
      return context.error(node.place, "'" + node.text.substr(0, 80) + "' is not known here" + did_you_mean(node.text, known, context));
    out = node.text;
    context.explain(node, out);
    return true;
  }
  static std::string schema(Definitions&) { return enum_schema(Which::words()); }
};

struct MetadataDocument {
  Written<std::string> name, question;
};
template <>
struct Table<MetadataDocument> {
  static const char* name() { return "metadata"; }
  static Fields<MetadataDocument> fields();
};
struct CatalogsDocument {
  Written<std::string> prices, distances, faults;
  std::vector<std::string> files{};
};

struct ZoneDocument {
  Written<std::string> name;
  std::vector<Written<std::string>> racks;
};
struct RegionDocument {
  Written<std::string> name;
  std::vector<ZoneDocument> zones;
};
struct DistanceDocument {
  Written<std::vector<Written<std::string>>> between;
  RoundTripDocument rtt;
};
struct DiskDocument {
  Written<std::string> type;
  Written<std::int64_t> size;
  Written<Law> fsync;
  Written<double> iops, throughput;
  Written<int> volumes{};
  Written<failure::Holder> lifetime{};
};
struct OwnMachineDocument {
  Written<std::string> name;
  Written<int> cores;
  Written<std::int64_t> memory;
  Written<double> speed, network;
  Written<cost::Money> price;
};
struct PoolDocument {
  Written<std::string> name;
  std::vector<Written<std::string>> zones;
  Written<int> nodes;
  Written<std::string> type;
  DiskDocument disk;
  std::vector<ModeDocument> faults;
  Written<int> cores{};
  Written<std::int64_t> memory{};
  Written<cost::Money> price{};
};
struct TopologyDocument {
  Written<std::vector<RegionDocument>> regions;
  std::vector<DistanceDocument> distances;
  Written<std::vector<PoolDocument>> pools;
  Written<Clients> clients{};
  std::vector<OwnMachineDocument> machines{};
  std::vector<Written<std::string>> assumed_regions{};
};
template <>
struct Words<Clients> {
  static constexpr std::pair<const char*, Clients> words[] = {{"inside", Clients::inside}, {"outside", Clients::outside}};
};
template <>
struct Table<TopologyDocument> {
  static const char* name();
  static Fields<TopologyDocument> fields();
};

struct FixedReplicaDocument {
  Written<int> broker, priority;
};
struct FixedPartitionDocument {
  Written<int> partition;
  Written<std::vector<FixedReplicaDocument>> replicas;
};
struct ZoneShareDocument {
  Written<std::string> zone;
  Written<int> replicas, priority;
};
enum class PlacementRule : std::uint8_t;  // See catalog/reader/product.hpp.
struct PlacementDocument {
  Placement kind = Placement::round_robin;
  Written<std::vector<FixedPartitionDocument>> fixed;
  Written<std::vector<ZoneShareDocument>> shares;
  PlacementRule rule{};  // Only for the kind `round_robin`, which stands for all placements by a rule.
};
struct LoadDocument {
  Load::Kind kind = Load::Kind::none;
  Written<double> process_instances, appends, records, appends_each, tasks;
  Written<std::int64_t> payload, size;
  Written<CalibrationDocument> calibrate;
  Written<double> rate{};                                                   // If it is the only rate, `kind` is none until the product is known.
  Written<StatedLoad> stated_instances{}, stated_appends{}, stated_rate{};  // The three rates as they are written.
  Written<double> busy_hours{}, working_days{};
  Written<double> throughput{}, consumer_groups{};
  Written<StatedLoad> assumed{};
  Written<StatedLoad> peak{};
};

struct ControllersDocument {
  Written<int> count;
  Written<std::string> node_pool;
};

struct TopicDocument {
  Written<std::string> name;
  Written<int> partitions, replication, min_replicas;
  Written<bool> unclean_election;
  Written<Duration> retention;
  Written<std::int64_t> retention_bytes;
  Written<bool> is_tiered;
  Written<Duration> local_retention;
  Written<double> throughput{};
};

struct HistoryDocument {
  Written<Duration> retention, optimize_retention;
  Written<double> per_day, running, copy_rate;
  Written<std::int64_t> size, disk;
};
struct ViaDocument {
  Written<clients::Via::Kind> kind;
  Written<Duration> removes_after, fails_over_after;
  Written<bool> closes_connections, finds_frozen;
};
struct ClientDocument {
  Written<Duration> timeout, round_trip;
  Written<clients::Way> way{};
  Written<clients::KeepAlive> keep_alive{};
  Written<Duration> token_lifetime{};  // 0: off.
  Written<std::string> library{};
  std::vector<NamedValue<Duration>> options{};
  Written<Duration> request_every{};
  std::optional<ViaDocument> via{};
  Written<int> max_reconnects{};
  Written<Duration> restart_after{};
};
enum class ComponentRuns : std::uint8_t { brokers, process, external, management };
struct ResourcesDocument {
  Written<double> cpu;
  Written<std::int64_t> memory{};
  RequestsDocument requests{};
  Written<std::int64_t> heap{};
};
struct WriterDocument {
  Written<std::string> zone;
  Written<services::Writer::By> zone_failover, region_failover;
  Written<Duration> zone_failover_takes, region_failover_takes;
};
struct ComponentDocument {
  Written<std::string> name;
  Written<bool> on{true, {}, false, true};
  Written<std::string> kind, node_pool;
  Written<ComponentRuns> runs;
  Written<int> replicas;
  std::optional<ResourcesDocument> resources{};
  Written<double> capacity{};
  Written<bool> persistent{};
  Written<bool> replicated{};
  Written<bool> inbound{};
  std::optional<WriterDocument> writer{};
};
enum class Unseal : std::uint8_t { by_hand, automatic };

struct SelfHealingDocument {
  Written<bool> off;
  Written<Duration> after;
  Written<int> least_voters;
};
enum class Promotion : std::uint8_t;
struct ClusterDocument {
  Written<std::string> name;
  Written<std::string> profile;
  Written<std::vector<Written<std::string>>> node_pool;
  Written<int> brokers, partitions, replication;
  Written<Spread> spread;
  Written<PlacementDocument> placement;
  Written<LoadDocument> load;
  Written<std::int64_t> state;
  std::optional<ClientDocument> client;
  std::optional<RaftDocument> raft;
  std::optional<ServiceDocument> service;
  std::optional<ResourcesDocument> resources;
  std::optional<FlowDocument> flow;
  Written<std::vector<ComponentDocument>> components;
  Written<Compression> compression{};
  Written<double> compression_ratio{};
  std::optional<StartDocument> start{};
  std::optional<FootprintDocument> footprint{};
  Written<Unseal> unseal{};
  Written<int> learners{}, witnesses{};
  Written<Promotion> promotion{};
  std::optional<SelfHealingDocument> self_healing{};
  std::optional<HistoryDocument> history{};
  Written<InSyncDocument> in_sync{};
  Written<ControllersDocument> controllers{};
  Written<std::vector<TopicDocument>> topics{};
};
template <>
struct Table<ClusterDocument> {
  static const char* name() { return "cluster"; }
  static Fields<ClusterDocument> fields();
};

struct BackupDocument {
  Written<Duration> every, takes;
  Written<std::int64_t> size;
  Written<Law> detection, decision, download, start;
  Written<Backup::Place> place;
  Written<bool> continuous{};
  Written<Duration> noticed{};
};
struct RegionFailoverDocument {
  Written<bool> off;
  Written<Law> detection, decision, reroute, removal, redeploy, restore;
};
struct StandbyDocument {
  Written<Standby::Kind> kind;
  Written<Law> decision, machines, storage, reroute;
  Written<Duration> behind;
  Written<Duration> moves_after{};
};
struct UpgradesDocument {
  Written<Duration> every, pause;
  Written<failure::Rollout::By> by;
  Written<failure::Rollout::WaitFor> wait_for;
  Written<Law> restart;
};
struct NodeReplacementDocument {
  Written<Duration> eviction, detach;
  Written<int> spare_nodes;
  Written<Law> new_node, attach, shortage_duration;
  Written<double> shortage_rate;
};
struct LastReplicaDocument {
  Written<Law> detection, decision, force;
};
struct MemberReplacementDocument {
  Written<ReplacedBy> by;
  Written<Law> takes;
};
struct OperationsDocument {
  Written<std::string> platform, coverage;
  Written<RebalanceWhen> rebalance;
  Written<int> max_unavailable;
  std::optional<BackupDocument> backup;
  std::optional<StandbyDocument> standby;
  Written<RegionFailoverDocument> failover;
  Written<cost::Money> downtime_cost;
  std::optional<UpgradesDocument> upgrades{};
  std::optional<NodeReplacementDocument> node_replacement{};
  Written<LastReplicaDocument> last_replica{};
  RequestsDocument reserved{};
  MemberReplacementDocument member_replacement{};
  Written<std::string> recovery_region{}, data_in{};
  Written<int> budgets{};
  Written<std::string> business_hours{};
  Written<bool> maintenance_window{};
};
template <>
struct Table<OperationsDocument> {
  static const char* name() { return "operations"; }
  static Fields<OperationsDocument> fields();
};
struct ManagementDocument {
  Written<std::string> node_pool, identity;
  std::vector<Written<std::string>> manages;
  std::vector<ComponentDocument> components;
};
template <>
struct Table<ManagementDocument> {
  static const char* name() { return "management"; }
  static Fields<ManagementDocument> fields();
};
struct SimulationDocument {
  Written<double> years;
  Written<int> replications;
  Written<Fidelity> fidelity;
  Written<std::uint64_t> seed;
};

struct Document {
  Written<std::string> api_version, kind;
  MetadataDocument metadata;
  CatalogsDocument catalogs;
  TopologyDocument topology;
  std::optional<ClusterDocument> cluster;
  Written<std::vector<ClusterDocument>> clusters;
  FaultsSection faults;
  std::vector<ScriptDocument> script;
  SimulationDocument simulation;
  std::optional<OperationsDocument> operations;
  CostsDocument costs;
  std::optional<ManagementDocument> management;
  std::vector<IncidentDocument> incidents;
  std::vector<Written<std::string>> expect;
  std::optional<SweepDocument> sweep;
  std::vector<Written<std::string>> unread{}, confirmed{};
};

bool read_document(const Node& root, Document& out, Context& context);
std::string document_schema(Definitions& definitions);

bool is_section(std::string_view key);  // Whether it is a key at the top of a scenario.

}  // namespace nines::scenarios
