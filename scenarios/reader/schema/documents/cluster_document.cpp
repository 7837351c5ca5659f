// The field tables of the sections `cluster:` and `management:`.
#include <algorithm>

#include "scenarios/reader/catalog/product_document.hpp"
#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/documents/load_document.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {

template <>
struct Words<Spread> {
  static constexpr std::pair<const char*, Spread> words[] = {
      {"zone", Spread::zone}, {"node", Spread::node}, {"none", Spread::none}, {"scheduler", Spread::scheduler}};
};

namespace {

struct Identities {
  static std::vector<std::string> words() { return {"bundled", "external", "none"}; }
};

}  // namespace

template <>
struct Table<FixedReplicaDocument> {
  static const char* name() { return "fixedReplica"; }
  static Fields<FixedReplicaDocument> fields() {
    static constexpr Field<FixedReplicaDocument> all[]{
        required<Integer<0, 1999>, &FixedReplicaDocument::broker>("broker", "The number of the broker, starting at 0."),
        required<Integer<1, 1'000'000>, &FixedReplicaDocument::priority>(
            "priority", "The election priority. The replica with the highest priority is the preferred leader."),
    };
    return all;
  }
};

template <>
struct Table<FixedPartitionDocument> {
  static const char* name() { return "fixedPartition"; }
  static Fields<FixedPartitionDocument> fields() {
    static constexpr Field<FixedPartitionDocument> all[]{
        required<Integer<1, 20'000>, &FixedPartitionDocument::partition>("partition", "The number of the partition, starting at 1."),
        required<List<Object<FixedReplicaDocument>, 1>, &FixedPartitionDocument::replicas>(
            "replicas", "The brokers that hold the partition. List one for each replica."),
    };
    return all;
  }
};

template <>
struct Table<ZoneShareDocument> {
  static const char* name() { return "zoneShare"; }
  static Fields<ZoneShareDocument> fields() {
    static constexpr Field<ZoneShareDocument> all[]{
        required<PlaceName, &ZoneShareDocument::zone>("zone", "The name of a zone. You can also name a region, which stands for all of its zones."),
        required<Integer<1, 15>, &ZoneShareDocument::replicas>("replicas", "The number of replicas of each partition in this zone."),
        required<Integer<1, 1'000'000>, &ZoneShareDocument::priority>(
            "priority",
            "The election priority of the zone. The preferred leaders run in the zone with the highest priority. "
            "If several zones tie, Zeebe uses the first one. If all zones tie, Zeebe uses round robin and "
            "ignores `replicas`. Other products spread the leaders over the tied zones."),
    };
    return all;
  }
};

template <>
struct Table<PlacementDocument> {
  static const char* name() { return "placementByName"; }
  static Fields<PlacementDocument> fields() {
    static constexpr Field<PlacementDocument> all[]{
        optional_field<List<Object<FixedPartitionDocument>, 1>, &PlacementDocument::fixed>(
            "fixed", "An explicit list of the brokers that host each partition."),
        optional_field<List<Object<ZoneShareDocument>, 1>, &PlacementDocument::shares>(
            "zoneAware", "The number of replicas in each zone, and the zone's priority in leader elections."),
    };
    return all;
  }
};

namespace {

using KeptTime = Time<0, 100 * count_ns(year)>;

// "unlimited" becomes the longest duration.
struct RetentionText {
  using Value = Duration;
  static bool read(const Node& node, Duration& out, Context& context) {
    if (node.kind != Node::Kind::scalar || node.text != "unlimited") return KeptTime::read(node, out, context);
    out = Duration::max();
    context.explain(node, node.text);
    return true;
  }
  static std::string schema(Definitions& definitions) { return any_of({enum_schema({"unlimited"}), KeptTime::schema(definitions)}); }
};

}  // namespace

template <>
struct Table<HistoryDocument> {
  static const char* name() { return "history"; }
  static Fields<HistoryDocument> fields() {
    using D = HistoryDocument;
    using Count = Real<0, 1'000'000'000'000'000>;
    static constexpr Field<D> all[]{
        optional_field<RetentionText, &D::retention>("retention",
                                                     "How long finished process instances are kept. With 'unlimited', the size is unknown, "
                                                     "and the disks must hold at least one day of history. Default: 30days."),
        optional_field<KeptTime, &D::optimize_retention>(
            "optimizeRetention", "How long Optimize keeps finished process instances. Default: 'retention' if it is given, otherwise 180days."),
        optional_field<Count, &D::per_day>("instancesPerDay",
                                           "The number of process instances on a typical day. Default: the load multiplied by the busy hours."),
        optional_field<Count, &D::running>("running", "The number of process instances that are running at the same time. Default: 0."),
        optional_field<Bytes, &D::size>("size",
                                        "The measured size of one copy of the history. Default: computed from the other "
                                        "keys of 'history' and from the size of a process instance."),
        optional_field<Bytes, &D::disk>(
            "disk", "The disk size of each storage node. Default: the disk of its node pool, or the one under costs.secondaryStorage."),
        optional_field<Bandwidth, &D::copy_rate>(
            "restoreRate",
            "How fast each node restores or backs up data. Default: 40MiB/s as in Elasticsearch, or 125MiB/s for "
            "a relational database (assumption), but never more than the disk's throughput."),
    };
    return all;
  }
};

namespace {

struct PlacementText {
  using Value = PlacementDocument;
  static bool read(const Node& node, PlacementDocument& out, Context& context) {
    static const char* const expected =
        "round-robin, across-zones, random, {fixed: [{partition: 1, replicas: [...]}]} or {zoneAware: [{zone, replicas, priority}]}";
    if (node.kind == Node::Kind::map) {
      if (!Object<PlacementDocument>::read(node, out, context)) return false;
      if (out.fixed.given == out.shares.given) return context.error(node.place, std::string("expected ") + expected);
      out.kind = out.fixed.given ? Placement::fixed : Placement::zone_aware;
      return true;
    }
    if (!check_scalar(node, expected, context)) return false;
    if (const auto rules = Enum<PlacementRule>::names(); std::find(rules.begin(), rules.end(), node.text) == rules.end())
      return context.error(node.place, "expected " + std::string(expected) + ", not '" + node.text.substr(0, 60) + "'");
    return Enum<PlacementRule>::read(node, out.rule, context);
  }
  static std::string schema(Definitions& definitions) {
    return any_of({Enum<PlacementRule>::schema(definitions), Object<PlacementDocument>::schema(definitions)});
  }
};

struct LifetimeText {
  using Value = Duration;
  static bool read(const Node& node, Duration& out, Context& context) {
    if (node.kind != Node::Kind::scalar || node.text != "off") return PositiveTime::read(node, out, context);
    out = 0ns;
    context.explain(node, node.text);
    return true;
  }
  static std::string schema(Definitions& definitions) { return any_of({enum_schema({"off"}), PositiveTime::schema(definitions)}); }
};

}  // namespace

template <>
struct Table<TopicDocument> {
  static const char* name() { return "topic"; }
  static Fields<TopicDocument> fields() {
    using D = TopicDocument;
    static constexpr Field<D> all[]{
        required<Text, &D::name>("name",
                                 "The name of the topic. The topic '__consumer_offsets' is special, because an "
                                 "outage of its partitions affects consumers but not producers."),
        required<Integer<1, 20'000>, &D::partitions>("partitions", "The number of partitions. The topic's load is spread evenly over them."),
        optional_field<Bandwidth, &D::throughput>(
            "throughput",
            "The write throughput of this topic, which is part of the cluster's load. Default: the topics without "
            "this key share the rest of the load, in proportion to their number of partitions."),
        optional_field<Integer<1, 15>, &D::replication>("replication", "The replication factor of the topic. Default: the same as the cluster."),
        optional_field<Integer<1, 15>, &D::min_replicas>("minReplicas", "The topic's min.insync.replicas. Default: as in 'inSync'."),
        optional_field<Flag, &D::unclean_election>("uncleanElection",
                                                   "Whether an out-of-sync replica may become the leader. Default: as in 'inSync'."),
        optional_field<AnyTime, &D::retention>("retention", "How long the topic keeps records. Default: as in 'footprint'."),
        optional_field<Bytes, &D::retention_bytes>("retentionBytes",
                                                   "The maximum amount of data that each partition keeps. Default: as in 'inSync'."),
        optional_field<Flag, &D::is_tiered>("tiered", "Whether closed segments are copied to object storage. Default: as in 'inSync'."),
        optional_field<Time<0, 10 * count_ns(year)>, &D::local_retention>("localRetention",
                                                                          "How long the local disks keep tiered segments. Default: as in 'inSync'."),
    };
    return all;
  }
};

template <>
struct Table<ControllersDocument> {
  static const char* name() { return "controllers"; }
  static Fields<ControllersDocument> fields() {
    static constexpr Field<ControllersDocument> all[]{
        optional_field<Integer<1, 15>, &ControllersDocument::count>(
            "count", "The number of controllers that vote. Default: 3, or 1 if there are fewer than 3 brokers."),
        optional_field<Name, &ControllersDocument::node_pool>(
            "nodePool", "The node pool for dedicated controllers. Default: the first brokers are also the controllers."),
    };
    return all;
  }
};

using ClientTime = Time<0, 86'400'000'000'000>;  // A day.

template <>
struct Table<ViaDocument> {
  static const char* name() { return "via"; }
  static Fields<ViaDocument> fields() {
    static constexpr Field<ViaDocument> all[]{
        optional_field<Enum<clients::Via::Kind>, &ViaDocument::kind>(
            "kind",
            "How clients connect to the servers. They can connect directly ('direct'), through a Kubernetes Service ('service'), through a "
            "proxy ('proxy'), or through an address that fails over between regions ('global'). Default: 'direct' if the client library "
            "accepts several server addresses. Otherwise it is 'service' in one region and 'global' in several regions."),
        optional_field<ClientTime, &ViaDocument::removes_after>("removesAfter",
                                                                "How long the load balancer keeps sending new connections to a server that "
                                                                "has stopped responding. Default: 50s, or 11s for a proxy."),
        optional_field<Flag, &ViaDocument::closes_connections>(
            "closesConnections",
            "Whether the load balancer closes the open connections to a server when it takes that server out of rotation. Default: false."),
        optional_field<Flag, &ViaDocument::finds_frozen>(
            "findsFrozen",
            "Whether the load balancer's health check detects a frozen process. A plain TCP check does not, because the "
            "kernel still accepts connections for a frozen process. Default: true, or false for a proxy."),
        optional_field<ClientTime, &ViaDocument::fails_over_after>("failsOverAfter",
                                                                   "The time until the address stops pointing to a lost region, including DNS "
                                                                   "caching. Default: 150s for a cluster in several regions."),
    };
    return all;
  }
};

template <>
struct Table<ClientDocument> {
  static const char* name() { return "client"; }
  static Fields<ClientDocument> fields() {
    static constexpr Field<ClientDocument> all[]{
        optional_field<PositiveTime, &ClientDocument::timeout>(
            "timeout", "How long a client waits for a response if the leader fails during the request. Default: from the profile."),
        optional_field<AnyTime, &ClientDocument::round_trip>("roundTrip",
                                                             "The round-trip time between a client and its gateway, plus all delays that do not "
                                                             "depend on the load. Default: the round-trip time within a zone."),
        optional_field<Enum<clients::Way>, &ClientDocument::way>(
            "way", "How clients reach a leader: through a gateway, through any member, or directly. Default: depends on the product."),
        optional_field<Name, &ClientDocument::library>("library", "The client library, such as nats-go. Default: the usual library for the product."),
        optional_field<NamedValues<ClientTime>, &ClientDocument::options>(
            "options",
            "The timeouts of the client library, under the names that the library uses, "
            "such as {PingInterval: 20s}. Default: the library's defaults."),
        optional_field<Object<ViaDocument>, &ClientDocument::via>("via", "The load balancer or proxy between clients and servers."),
        optional_field<Time<1'000'000, 3'600'000'000'000>, &ClientDocument::request_every>(
            "requestEvery", "For a library with a connection pool: the time between two requests on one connection. Default: 1s."),
        optional_field<Integer<-1, 1'000'000>, &ClientDocument::max_reconnects>(
            "maxReconnects",
            "How many times the client tries to reconnect to each server before it gives up permanently. -1 means no limit. "
            "This key applies only to libraries that have such a limit. Default: the library's default."),
        optional_field<ClientTime, &ClientDocument::restart_after>("restartAfter",
                                                                   "How long it takes to restart an application whose client has stopped "
                                                                   "reconnecting. The time starts when the servers are back. Default: 15min."),
        optional_field<KeepAliveText, &ClientDocument::keep_alive>(
            "keepAlive",
            "How long a client needs to notice that its server is dead, frozen or unreachable, and to drop the "
            "connection. Give one duration, or {min, max} if the time varies between clients. This key "
            "overrides the timeouts of the client library. Default: depends on the product."),
        optional_field<LifetimeText, &ClientDocument::token_lifetime>(
            "tokenLifetime",
            "How long an access token from the identity provider is valid. Use 'off' if requests need no token. Default: 300s, as in Keycloak."),
    };
    return all;
  }
};

template <>
struct Table<ResourcesDocument> {
  static const char* name() { return "resources"; }
  static Fields<ResourcesDocument> fields() {
    static constexpr Field<ResourcesDocument> all[]{
        optional_field<Real<10, 1'024'000>, &ResourcesDocument::cpu>("cpu", "The CPU limit of each process in cores, such as 1.5. Default: none."),
        optional_field<Bytes, &ResourcesDocument::memory>("memory", "The memory limit of each process. Default: its share of the machine's memory."),
        optional_field<Bytes, &ResourcesDocument::heap>("heap", "The maximum Java heap of each process (-Xmx). It must be below 'memory'."),
        optional_field<Object<RequestsDocument>, &ResourcesDocument::requests>(
            "requests", "The resource requests of each process. On Kubernetes, they default to those of Camunda's Helm chart, capped at the limits."),
    };
    return all;
  }
};

template <>
struct Words<Unseal> {
  static constexpr std::pair<const char*, Unseal> words[] = {{"by-hand", Unseal::by_hand}, {"auto", Unseal::automatic}};
};

template <>
struct Words<Compression> {
  static constexpr std::pair<const char*, Compression> words[] = {{"none", Compression::none}, {"gzip", Compression::gzip}, {"snappy", Compression::snappy}};
};

template <>
struct Words<ComponentRuns> {
  using enum ComponentRuns;
  static constexpr std::pair<const char*, ComponentRuns> words[] = {{"brokers", brokers}, {"process", process}, {"external", external}, {"management", management}};
};

template <>
struct Words<services::Writer::By> {
  using By = services::Writer::By;
  static constexpr std::pair<const char*, By> words[] = {{"auto", By::automatic}, {"by-hand", By::hand}, {"none", By::none}};
};

template <>
struct Table<WriterDocument> {
  static const char* name() { return "writer"; }
  static Fields<WriterDocument> fields() {
    using D = WriterDocument;
    using By = Enum<services::Writer::By>;
    static constexpr Field<D> all[]{
        optional_field<Text, &D::zone>(
            "zone", "The zone of the writer, such as eu-central-1/a. Default: the first zone of the brokers with the highest priority."),
        optional_field<By, &D::zone_failover>(
            "zoneFailover",
            "Who promotes a standby if that zone is lost. Default: auto, or the value of regionFailover if the region has only one zone."),
        optional_field<ClientTime, &D::zone_failover_takes>("zoneFailoverTakes",
                                                            "The time until the promoted standby accepts writes, excluding any wait for "
                                                            "working hours. Default: 90s, or 15min for a manual failover."),
        optional_field<By, &D::region_failover>("regionFailover", "Who promotes a standby if the writer's region is lost. Default: by-hand."),
        optional_field<ClientTime, &D::region_failover_takes>("regionFailoverTakes",
                                                              "The time until the promoted standby accepts writes, excluding any wait for "
                                                              "working hours. Default: 3min, or 15min for a manual failover."),
    };
    return all;
  }
};

template <>
struct Table<ComponentDocument> {
  static const char* name() { return "component"; }
  static Fields<ComponentDocument> fields() {
    static constexpr Field<ComponentDocument> all[]{
        optional_field<Name, &ComponentDocument::kind>("kind",
                                                       "The product that provides the component, such as elasticsearch, opensearch or postgresql. "
                                                       "For the secondary storage, it determines how fast records are ingested."),
        optional_field<Integer<1, 1000>, &ComponentDocument::replicas>(
            "replicas", "The number of replicas (pods or processes) of the component. Default: the number in the service catalogue."),
        optional_field<Name, &ComponentDocument::node_pool>("nodePool", "The node pool in which the component runs. Default: the brokers' pool."),
        optional_field<Enum<ComponentRuns>, &ComponentDocument::runs>(
            "runs",
            "Where the component runs: inside the brokers, in its own processes, as an external "
            "service, or in the management cluster. Default: as in the service catalogue."),
        optional_field<Object<ResourcesDocument>, &ComponentDocument::resources>(
            "resources",
            "The resource requests of each process. For the secondary storage, this also sets the CPU that it may "
            "use. By default, the storage uses whole machines if its node pool has no brokers. Otherwise, its CPU "
            "is assumed to grow in proportion to the number and size of the brokers."),
        optional_field<Rate, &ComponentDocument::capacity>("capacity",
                                                           "Only for the secondary storage: the number of records that it can ingest, "
                                                           "such as 12000/s. Default: computed from its CPU and disks."),
        optional_field<Flag, &ComponentDocument::persistent>(
            "persistent", "Only for the secondary storage: whether its data are on volumes that outlive its pods. Default: true."),
        optional_field<Flag, &ComponentDocument::replicated>(
            "replicated",
            "Only for the secondary storage: whether each of its indices has a replica. If not, it needs all of its "
            "nodes. Default: true, unless costs.secondaryStorage.replicas is 0."),
        optional_field<Flag, &ComponentDocument::inbound>("inbound", "Only for Connectors: whether inbound connectors run. Default: true."),
        optional_field<Object<WriterDocument>, &ComponentDocument::writer>(
            "writer",
            "For an external service, or a database with several replicas: where its primary server (the writer) runs, and how it "
            "fails over. A relational database is assumed to have a single writer even if you omit this key."),
    };
    return all;
  }
};

namespace {

struct ComponentText {
  using Value = ComponentDocument;
  static bool read(const Node& node, ComponentDocument& out, Context& context) {
    if (node.kind == Node::Kind::map) return Object<ComponentDocument>::read(node, out, context);
    if (node.kind != Node::Kind::scalar || (node.text != "on" && node.text != "off"))
      return context.error(node.place, "expected on, off or {kind, replicas, nodePool, runs}");
    out.on = {node.text == "on", node.place, true, true};
    context.explain(node, node.text);
    return true;
  }
  static std::string schema(Definitions& definitions) { return any_of({enum_schema({"on", "off"}), Object<ComponentDocument>::schema(definitions)}); }
};

struct Components {
  using Value = std::vector<ComponentDocument>;
  static constexpr std::pair<const char*, const char*> all[]{
      {"secondaryStorage", "The database that brokers export to, such as Elasticsearch."},
      {"optimize", "Optimize, the reporting tool."},
      {"connectors", "The Connectors runtime, which calls external systems and receives calls from them."},
      {"operate", "Operate, the web UI for monitoring process instances."},
      {"tasklist", "Tasklist, the web UI in which people complete user tasks."},
      {"identity", "Identity, which manages users and their permissions."},
      {"gateway", "The gateways, which accept client requests and forward them to the brokers."},
      {"console", "Console, the web UI for managing clusters."},
      {"webModeler", "Web Modeler, the web UI for designing processes."},
      {"identityProvider", "The identity provider that checks logins."},
      {"database", "The database of the identity provider."},
      {"importer", "The process that imports exported records for Operate and Tasklist."},
      {"optimizeImporter", "The process that imports exported records for Optimize."},
      {"managementIdentity", "Management Identity, which handles logins to Console, Web Modeler and Optimize."},
      {"managementProvider", "The identity provider of the management cluster."},
      {"managementDatabase", "The database of the management cluster."},
  };
  static const std::vector<std::string>& known() {
    static const std::vector<std::string> names = [] {
      std::vector<std::string> out;
      for (const auto& [name, meaning] : all) out.emplace_back(name);
      return out;
    }();
    return names;
  }
  static bool read(const Node& node, Value& out, Context& context) {
    return check_map(node, known(), context) && Named<ComponentText>::read(node, out, context);
  }
  static std::string schema(Definitions& definitions) {
    std::vector<std::pair<std::string, std::string>> properties;
    for (const auto& [name, meaning] : all) properties.emplace_back(name, describe(ComponentText::schema(definitions), meaning, "", ""));
    return object_schema(properties, {});
  }
};

}  // namespace

template <>
struct Table<SelfHealingDocument> {
  static const char* name() { return "selfHealing"; }
  static Fields<SelfHealingDocument> fields() {
    static constexpr Field<SelfHealingDocument> all[]{
        optional_field<HealingTime, &SelfHealingDocument::after>(
            "after", "How long a broker must be down before the product removes it or recreates its replicas. Default: from the profile."),
        optional_field<Integer<1, 15>, &SelfHealingDocument::least_voters>(
            "minQuorum", "The product never reduces the number of voters below this value. Default: from the profile."),
    };
    return all;
  }
};

Fields<ClusterDocument> Table<ClusterDocument>::fields() {
  static constexpr Field<ClusterDocument> all[]{
      required<Name, &ClusterDocument::profile>(
          "profile",
          "The product and version, such as zeebe-8.9 or etcd-3.5. The profile contains the product's default timeouts, its variant "
          "of the protocol, and the resources that one request uses. 'nines list profiles' shows all profiles."),
      optional_field<List<Sited<Name>, 1, Single::allowed>, &ClusterDocument::node_pool>(
          "nodePool", "The node pool or pools of the brokers. Default: the scenario's node pool, if it has only one."),
      required<Integer<1, 2000>, &ClusterDocument::brokers>("brokers", "The number of brokers, also called members, servers or nodes."),
      field<Integer<1, 20'000>, &ClusterDocument::partitions>(
          "partitions", "1", "one Raft group, as in etcd",
          "The number of Raft groups. Depending on the product, they are called partitions, streams or quorum queues."),
      required<Integer<1, 15>, &ClusterDocument::replication>("replication",
                                                              "The replication factor, which is the number of voting replicas of each partition."),
      optional_field<Integer<0, 14>, &ClusterDocument::learners>(
          "learners",
          "The number of additional non-voting replicas of each partition, also called observers. "
          "The number in 'brokers' includes the brokers that host them. Default: 0."),
      optional_field<Enum<Promotion>, &ClusterDocument::promotion>(
          "promotion",
          "Who promotes a learner when a voting broker stays down. With 'by-hand', operators do it. With "
          "'redundancy-zones', the product does it, so that each zone has a voter. Default: from the profile."),
      optional_field<Integer<0, 7>, &ClusterDocument::witnesses>(
          "witness",
          "The number of voting brokers that never become the leader. The brokers on the smallest machines become the "
          "witnesses. If the machines are equal, the brokers in the smallest site are chosen. Default: 0."),
      optional_field<OrOff<Object<SelfHealingDocument>>, &ClusterDocument::self_healing>(
          "selfHealing",
          "Whether the product automatically removes a broker that stays down, or recreates its "
          "replicas elsewhere. Write '{}' to turn this on. Default: from the profile."),
      field<Enum<Spread>, &ClusterDocument::spread>(
          "spread", "zone", "Camunda's reference architecture: three zones",
          "How brokers are spread over zones and nodes. With 'zone', consecutively numbered brokers run in different zones, which requires "
          "pinning them on Kubernetes. With 'scheduler', each zone gets the same number of brokers in any order, as with a topology spread "
          "constraint. Some of these orders survive zone failures better than others, and the results describe the median one. With 'node', "
          "brokers run on different nodes, which may share a zone. With 'none', all brokers run on one node."),
      optional_field<PlacementText, &ClusterDocument::placement>(
          "placement",
          "How replicas are assigned to brokers. 'round-robin' uses consecutively numbered brokers. This is what Camunda "
          "does. 'across-zones' places replicas as far apart as possible, like rack awareness. 'random' picks any brokers, "
          "as RabbitMQ does, and the results describe one such placement. Default: from the profile."),
      field<LoadText, &ClusterDocument::load>(
          "load", "none", "no load was given",
          "The load that clients put on the cluster, as a rate of process instances, log entries or bytes. With 'none', the cluster is idle."),
      field<Bytes, &ClusterDocument::state>("state", "1GiB",
                                            "assumption; Camunda recommends at most this much payload per partition (sizing-your-environment)",
                                            "The size of one partition's state, which is the data in its snapshot. A broker loads the state "
                                            "whenever it starts. After a long outage, it has to copy the state from the leader."),
      optional_field<Object<StartDocument>, &ClusterDocument::start>(
          "start", "How long a broker takes to start, and how long its Kubernetes probes wait for it."),
      optional_field<Enum<Unseal>, &ClusterDocument::unseal>(
          "unseal",
          "Who unseals a server that starts sealed, as Vault does. With 'by-hand', operators enter their keys during the "
          "hours of operations.coverage. With 'auto', a key service unseals it immediately. Default: by-hand."),
      field<Enum<Compression>, &ClusterDocument::compression>("compression", "none", "Camunda's default: camunda.cluster.compression-algorithm",
                                                              "How brokers compress the log that they replicate. Compression reduces the "
                                                              "network traffic and its cost. Its CPU time is not modelled."),
      optional_field<Real<1000, 100'000>, &ClusterDocument::compression_ratio>(
          "compressionRatio", "The uncompressed size of the log divided by its compressed size. Default: 3 for gzip and 2 for snappy (assumption)."),
      optional_field<Object<ClientDocument>, &ClusterDocument::client>("client", "How clients send requests, and how they react to failures."),
      optional_field<Object<RaftDocument>, &ClusterDocument::raft>("raft", "Overrides for the Raft timeouts and protocol options in the profile."),
      optional_field<Object<InSyncDocument>, &ClusterDocument::in_sync>(
          "inSync",
          "Only for Kafka: overrides for the replication settings in the profile, such as "
          "min.insync.replicas. In a Kafka cluster, 'raft' applies only to the controllers."),
      optional_field<Object<ControllersDocument>, &ClusterDocument::controllers>(
          "controllers", "Only for Kafka: the number of KRaft controllers, and where they run."),
      optional_field<List<Object<TopicDocument>>, &ClusterDocument::topics>(
          "topics",
          "Only for Kafka: topics with their own settings. If 'partitions' is higher than the number of "
          "partitions in these topics, the remaining partitions use the cluster's settings."),
      optional_field<Object<ServiceDocument>, &ClusterDocument::service>(
          "service", "Overrides for the profile's estimates of the CPU time that each log entry needs."),
      optional_field<Object<ResourcesDocument>, &ClusterDocument::resources>("resources", "The CPU and memory limits and requests of each broker."),
      optional_field<Object<FootprintDocument>, &ClusterDocument::footprint>("footprint",
                                                                             "Overrides for the disk and memory requirements in the profile."),
      optional_field<Object<HistoryDocument>, &ClusterDocument::history>(
          "history",
          "How much process history is kept in the secondary storage, such as Elasticsearch. This determines the size of its disks "
          "and backups, and the duration of a restore. Default: the size of the history is treated as unknown."),
      optional_field<Object<FlowDocument>, &ClusterDocument::flow>(
          "flowControl", "Overrides for the profile's back pressure settings, which limit concurrent requests and the write rate."),
      optional_field<Components, &ClusterDocument::components>("components",
                                                               "The supporting services that run alongside the brokers, such as gateways and the "
                                                               "secondary storage. Default: the results cover only the brokers."),
  };
  return all;
}

Fields<ManagementDocument> Table<ManagementDocument>::fields() {
  static constexpr Field<ManagementDocument> all[]{
      required<Name, &ManagementDocument::node_pool>("nodePool", "The node pool of the management cluster."),
      required<List<Sited<Name>, 1>, &ManagementDocument::manages>(
          "manages",
          "The names of the clusters that it manages. If the scenario has only one cluster, under the key 'cluster', its name is 'cluster'."),
      optional_field<Components, &ManagementDocument::components>("components", "Overrides for the management components in the service catalogue."),
      field<Choice<Identities>, &ManagementDocument::identity>(
          "identity", "bundled", "Camunda Helm chart 8.9",
          "Which identity provider checks logins. With 'bundled', it is the one that Camunda installs. With "
          "'external', it is an external service. With 'none', logins are not checked."),
  };
  return all;
}

}  // namespace nines::scenarios
