#include "scenarios/import/kubernetes/strimzi_partitions.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "scenarios/import/kubernetes/scheduling.hpp"
#include "scenarios/import/kubernetes/strimzi.hpp"
#include "scenarios/import/kubernetes/volumes.hpp"
#include "scenarios/import/products/lookup.hpp"
#include "scenarios/import/products/members.hpp"
#include "scenarios/import/products/rules.hpp"
#include "scenarios/import/products/table.hpp"
#include "scenarios/schema/shorthand/kafka_names.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_replicas = 15;
constexpr int most_partitions = 20'000;

// A later one overrides an earlier one with the same meaning. The session comes before the heartbeat, which must be shorter.
constexpr std::array broker_settings{"min.insync.replicas",
                                     "unclean.leader.election.enable",
                                     "broker.session.timeout.ms",
                                     "broker.heartbeat.interval.ms",
                                     "replica.lag.time.max.ms",
                                     "leader.imbalance.check.interval.seconds",
                                     "auto.leader.rebalance.enable",
                                     "replica.selector.class",
                                     "log.flush.interval.messages",
                                     "log.segment.bytes",
                                     "log.roll.hours",
                                     "log.roll.ms",
                                     "replica.fetch.max.bytes",
                                     "replica.fetch.backoff.ms",
                                     "log.retention.hours",
                                     "log.retention.minutes",
                                     "log.retention.ms",
                                     "message.max.bytes"};
constexpr std::array topic_settings{
    "min.insync.replicas", "unclean.leader.election.enable", "segment.bytes", "segment.ms", "retention.ms", "flush.messages", "max.message.bytes"};

// A setting that changes the answer, and that a scenario does not have.
struct OmittedSetting {
  const char *of_broker, *of_topic;  // The second may be empty.
  std::string_view usual;            // This value changes nothing.
  const char* why;
};

constexpr std::array omitted_settings{
    OmittedSetting{"log.retention.bytes", "retention.bytes", "-1", "a scenario limits the log only by cluster.footprint.retention"},
    OmittedSetting{"log.cleanup.policy", "cleanup.policy", "delete", "compaction is not modelled, so the log may have another size"},
    OmittedSetting{"log.flush.interval.ms", "flush.ms", "", "set cluster.inSync.writeback if it is below 30 s"},
    OmittedSetting{"remote.log.storage.system.enable", "remote.storage.enable", "false", "tiered storage is not modelled"},
    OmittedSetting{"offsets.topic.replication.factor", "", "3", "consumer groups stop if that topic is down, which is not modelled"},
    OmittedSetting{"transaction.state.log.replication.factor", "", "3", "transactions are not modelled"},
};

void note_omitted(const OmittedSetting& setting, const char* name, const Node& value, Deployment& deployment) {
  const bool is_noted = std::ranges::count(deployment.unread, name, &UnreadSetting::name) > 0;
  if (value.text != setting.usual && !is_noted) deployment.unread.push_back({name, value.text, value.place, setting.why});
}

bool is_kafka_of_strimzi(const SeenProgram& program) {
  return program.runs.product != nullptr && program.product().title == kafka_partitions_product().title && !operated_cluster_of(program).empty();
}

// Whether a scenario accepts the settings of in-sync replicas and of the footprint that the deployment has.
bool has_valid_settings(const Deployment& deployment, const Catalogs& catalogs) {
  constexpr std::string_view smallest =
      "{apiVersion: nines/v1, kind: Scenario, metadata: {name: a}, catalogs: {faults: none}, topology: {regions: [{name: a, zones: [a]}], "
      "nodePools: {a: {zones: a/a, nodes: 1, type: m6i.large}}}, cluster: {profile: kafka-4, brokers: 1, replication: 1, load: none}}";
  std::vector<Setting> settings;
  for (const ImportedSetting& one : deployment.settings)
    if (one.key.starts_with("cluster.inSync.") || one.key.starts_with("cluster.footprint.")) settings.push_back({one.key, one.value.value});
  return read_scenario(smallest, "settings", catalogs, settings).has_value();
}

void take_setting(const std::string& name, const Node& value, const Catalogs& catalogs, Deployment& deployment) {
  if (name == "auto.leader.rebalance.enable" && value.text == "true") return;  // It would replace the interval by the default.
  const std::vector<ImportedSetting> before = deployment.settings;
  Context ignored;
  const std::optional<Node> ours = value_of_kafka_name(name, value, ignored);
  const bool is_word = ours && !ours->text.empty() &&
                       std::ranges::all_of(ours->text, [](char c) { return is_digit(c) || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); });
  if (is_word) set_key(deployment, "cluster." + std::string(key_of_kafka_name(name)), {ours->text, origin_of(value, name), value.place, true});
  if (is_word && has_valid_settings(deployment, catalogs)) return;
  deployment.settings = before;
  deployment.unread.push_back({name, value.text, value.place, "a scenario has no such value"});
}

std::optional<Node> value_of_broker(const SeenProgram& broker, std::string name, const ImportInputs& inputs) {
  std::ranges::replace(name, '.', '_');
  const std::optional<ProductValue> found = find_value(broker, name);
  return found ? std::optional(scalar_node(found->text, place_in_file(*found, inputs.files))) : std::nullopt;
}

// The resources of this kind that belong to the broker's cluster.
std::vector<const Node*> resources_of(const SeenProgram& broker, const Lists& lists, std::string_view kind) {
  std::vector<const Node*> found;
  for (const Node* resource : lists.others) {
    if (!is_of_strimzi(*resource, kind) || !is_same_namespace(text_below(*resource, {"metadata", "namespace"}), broker.in)) continue;
    const std::string cluster =
        kind == "Kafka" ? text_below(*resource, {"metadata", "name"}) : text_below(*resource, {"metadata", "labels", "strimzi.io/cluster"});
    if (cluster == operated_cluster_of(broker)) found.push_back(resource);
  }
  return found;
}

void read_racks(const SeenProgram& broker, const Lists& lists, const ImportInputs& inputs, Deployment& deployment) {
  const std::vector<const Node*> clusters = resources_of(broker, lists, "Kafka");
  const Node* key = clusters.empty() ? nullptr : below(*clusters.front(), {"spec", "kafka", "rack", "topologyKey"});
  const std::optional<Node> rack = value_of_broker(broker, "broker.rack", inputs);
  if (key != nullptr && key->text.ends_with("/zone"))
    return set_key(deployment, "cluster.placement", {"across-zones", origin_of(*key, "rack.topologyKey"), key->place, true});
  if (key == nullptr && rack)
    return set_key(deployment, "cluster.placement", {"across-zones", origin_of(*rack, "broker.rack; ") + assumed("a rack is a zone"), rack->place, true});
  if (key != nullptr) deployment.unread.push_back({"rack.topologyKey", key->text, key->place, "only zones can be racks here"});
  set_key(deployment, "cluster.placement", {"random", "read: the brokers have no zones as racks", broker.replicas.place});
}

struct Topic {
  const Node* resource = nullptr;
  Said<int> partitions, replicas;
  std::string kind;  // Equal for topics that a scenario cannot tell apart.
};

// Empty if the topic lacks the setting, or repeats the value of the brokers.
std::string own_setting(const Node& topic, const char* name, const Deployment& deployment) {
  const Node* value = below(topic, {"spec", "config", name});
  if (value == nullptr) return {};
  Context ignored;
  const std::optional<Node> ours = value_of_kafka_name(name, *value, ignored);
  const auto of_brokers = std::ranges::find(deployment.settings, "cluster." + std::string(key_of_kafka_name(name)), &ImportedSetting::key);
  return ours && of_brokers != deployment.settings.end() && of_brokers->value.value == ours->text ? "" : value->text;
}

Result<std::vector<Topic>> topics_of(const SeenProgram& broker, const Lists& lists, const Deployment& deployment) {
  std::vector<Topic> topics;
  for (const Node* resource : resources_of(broker, lists, "KafkaTopic")) {
    Topic topic{resource, deployment.partitions, deployment.replication, {}};
    Asked asked(*resource, {});
    asked.whole("spec.partitions", 1, most_partitions, topic.partitions);
    asked.whole("spec.replicas", 1, std::min(most_replicas, deployment.brokers.value), topic.replicas);
    if (!asked.errors().empty()) return fail(std::move(asked.errors()));
    topic.kind = std::to_string(topic.replicas.value);
    for (const char* name : topic_settings) topic.kind += ' ' + own_setting(*resource, name, deployment);
    topics.push_back(std::move(topic));
  }
  return topics;
}

// A scenario has one kind of topic, so it gets the kind with most partitions.
Result<void> take_topics(const std::vector<Topic>& topics, const Catalogs& catalogs, Deployment& deployment) {
  std::map<std::string, std::int64_t> partitions;
  for (const Topic& topic : topics) partitions[topic.kind] += topic.partitions.value;
  const Topic& usual = *std::ranges::max_element(topics, {}, [&](const Topic& topic) { return partitions.at(topic.kind); });
  if (partitions.at(usual.kind) > most_partitions) return fail(usual.resource->place, "the topics have more than 20,000 partitions; give fewer");
  const auto alike = std::ranges::count(topics, usual.kind, &Topic::kind);
  deployment.partitions = usual.partitions;
  deployment.partitions.value = static_cast<int>(partitions.at(usual.kind));
  if (alike > 1) deployment.partitions.how += fmt::format(", and {} more of its kind", alike - 1);
  deployment.replication = usual.replicas;
  for (const char* name : topic_settings)
    if (const Node* value = below(*usual.resource, {"spec", "config", name})) take_setting(name, *value, catalogs, deployment);
  for (const Topic& topic : topics)
    for (const OmittedSetting& setting : omitted_settings)
      if (const Node* value = below(*topic.resource, {"spec", "config", setting.of_topic}))
        note_omitted(setting, setting.of_topic, *value, deployment);
  for (const Topic& topic : topics)
    if (topic.kind != usual.kind && std::exchange(partitions.at(topic.kind), 0) > 0)
      deployment.unread.push_back({"the topic " + text_below(*topic.resource, {"metadata", "name"}), topic.kind, topic.resource->place,
                                   "its replicas or settings differ from those of most partitions; import such topics separately"});
  return {};
}

Result<void> read_topics(const SeenProgram& broker, const Lists& lists, const Catalogs& catalogs, Deployment& deployment) {
  const auto topics = topics_of(broker, lists, deployment);
  if (!topics) return fail(topics.error());
  if (!topics->empty()) return take_topics(*topics, catalogs, deployment);
  deployment.partitions = {deployment.brokers.value, assumed("one partition for each broker")};
  deployment.warnings.push_back(
      {broker.replicas.place, "the files have no KafkaTopic; add your topics, or correct cluster.partitions and cluster.replication"});
  return {};
}

// Kafka spreads its replicas over all volumes of a broker (JBOD), and a scenario has one disk for each node.
void join_volumes(const SeenProgram& broker, const Lists& lists, Deployment& deployment) {
  if (broker.set == nullptr) return;
  const std::vector<Node>& claims = items_below(*broker.set, {"spec", "volumeClaimTemplates"});
  double bytes = 0;
  for (const Node& claim : claims)
    if (const auto volume = named_volume_of(broker, text_below(claim, {"metadata", "name"}), lists)) bytes += volume->bytes.value.value_or(0);
  if (claims.size() < 2 || bytes <= 0) return;
  deployment.disk_bytes.value = bytes;
  deployment.disk_bytes.how += fmt::format("; the sum of {} volumes", claims.size());
  deployment.warnings.push_back({claims[1].place, fmt::format("the {} volumes of a broker become one disk; set its throughput to their sum", claims.size())});
}

void add_pool_of_controllers(const Brokers& controllers, const Lists& lists, Deployment& deployment) {
  const SeenProgram& first = *controllers.front();
  ImportedPool pool{.use = PoolUse::others,
                    .name = "controllers",
                    .zones = {},
                    .nodes = processes_of(controllers),
                    .nodes_how = assumed("a node for each controller"),
                    .type = {deployment.pools.front().type.value, assumed("the machines of the brokers")},
                    .nodes_place = first.replicas.place,
                    .cores = deployment.pools.front().cores,
                    .memory_bytes = deployment.pools.front().memory_bytes};
  for (const ImportedRegion& region : deployment.regions) pool.zones.push_back(region.name + "/*");
  const DataVolume volume = data_volume_of(first, lists).value_or(DataVolume{});
  pool.disk_bytes = volume.bytes;
  if (volume.is_lost.value && !deployment.loses_disk.value)
    deployment.warnings.push_back(
        {volume.is_lost.place,
         "the controllers have no persistent volume, and the figures leave that out: if most of their pods are deleted, the "
         "cluster can lose its topics"});
  std::erase_if(deployment.unread, [&](const UnreadSetting& setting) { return setting.name == "the size of the volumes of " + first.name; });
  deployment.pools.push_back(std::move(pool));
  set_key(deployment, "cluster.controllers.nodePool", {"controllers", "read: they are no brokers", first.replicas.place, true});
  Asked spec(*first.spec, {});
  Errors ignored;
  if (processes_of(controllers) > 1 && controllers.size() == 1 && read_pod_scheduling(spec, first.labels, ignored).zone.wish != Wish::hard)
    deployment.warnings.push_back(
        {first.replicas.place, "nothing forces the controllers into different zones, which the scenario assumes (topologySpreadConstraints)"});
}

Result<void> read_controllers(const SeenProgram& broker, const std::vector<SeenProgram>& programs, const Lists& lists, Deployment& deployment) {
  Brokers controllers;
  for (const SeenProgram& program : programs)
    if (program.runs == broker.runs && program.replicas.value > 0 && is_same_namespace(program.in, broker.in) &&
        operated_cluster_of(program) == operated_cluster_of(broker) && votes_in_kafka(program))
      controllers.push_back(&program);
  if (controllers.empty()) return fail(broker.replicas.place, "no node pool of this Kafka has the role controller; add its KafkaNodePool");
  const Said<int>& first = controllers.front()->replicas;
  const int count = processes_of(controllers);
  if (count > most_replicas) return fail(first.place, fmt::format("{} controllers; a Raft group can have at most 15", count));
  set_key(deployment, "cluster.controllers.count", {std::to_string(count), first.how, first.place, true});
  const auto combined = std::ranges::count_if(controllers, [](const SeenProgram* one) { return is_broker_of_kafka(*one); });
  if (combined == std::ssize(controllers)) return {};
  if (combined > 0) deployment.unread.push_back({"the role broker of some controllers", {}, first.place, "the scenario has all controllers apart"});
  add_pool_of_controllers(controllers, lists, deployment);
  return {};
}

}  // namespace

bool choose_kafka_partitions(std::vector<SeenProgram>& programs) {
  bool has_any = false;
  for (SeenProgram& program : programs) {
    if (!is_kafka_of_strimzi(program)) continue;
    program.runs.product = &kafka_partitions_product();
    std::erase_if(program.configuration.missing, [](const UnreadSetting& setting) { return setting.name == "rack"; });
    has_any = true;
  }
  return has_any;
}

Result<void> finish_kafka(const Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs, Deployment& deployment) {
  const SeenProgram& first = *brokers.front();
  if (!is_kafka_of_strimzi(first)) return {};
  if (deployment.has_raft_groups) {
    deployment.warnings.push_back(
        {first.replicas.place, "the scenario has only Kafka's controllers; --profile kafka-4 imports its data partitions too"});
    return {};
  }
  if (const std::string& release = deployment.version.value; release.starts_with("3.") || release.starts_with("4.0"))
    set_key(deployment, "cluster.inSync.eligibleLeaders", {"false", "Kafka's default before 4.1", deployment.version.place});
  for (const char* name : broker_settings)
    if (const std::optional<Node> value = value_of_broker(first, name, inputs)) take_setting(name, *value, inputs.catalogs, deployment);
  for (const OmittedSetting& setting : omitted_settings)
    if (const std::optional<Node> value = value_of_broker(first, setting.of_broker, inputs))
      note_omitted(setting, setting.of_broker, *value, deployment);
  join_volumes(first, lists, deployment);
  read_racks(first, lists, inputs, deployment);
  return read_topics(first, lists, inputs.catalogs, deployment).and_then([&] { return read_controllers(first, programs, lists, deployment); });
}

}  // namespace nines::scenarios
