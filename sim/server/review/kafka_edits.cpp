#include "sim/server/review/kafka_edits.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/schema/kafka/names.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/server/review/kafka_keys.hpp"

namespace nines::scenarios::serve::review {
namespace {

using Of = KafkaSetting::Of;

// The opposite of value_of_kafka_name(). It is absent if the setting cannot express the value, as with half an
// hour for log.retention.hours.
std::optional<std::string> in_kafka_notation(const KafkaSetting& setting, const std::string& ours) {
  const auto amount_of = [&](const std::string& text) {
    return setting.unit == "B" ? read_bytes(text) : read_seconds(text);
  };
  const auto means_ours = [&](const std::string& theirs) {
    Context ignored;
    const std::optional<Node> read = value_of_kafka_name(setting.name, tree::scalar(theirs, {}), ignored);
    if (!read || setting.unit.empty()) return read && read->text == ours;
    return amount_of(read->text + (read->text == "0" ? std::string(setting.unit) : "")) == amount_of(ours);
  };
  std::vector<std::string> tried{ours, "true", "false", "1",
                                 "org.apache.kafka.common.replica.RackAwareReplicaSelector"};
  if (!setting.unit.empty()) {
    const std::optional<double> amount = amount_of(ours), unit = amount_of('1' + std::string(setting.unit));
    if (!amount || !unit) return std::nullopt;
    tried = {"-1", fmt::format("{}", std::llround(*amount / *unit))};
  }
  const auto found = std::ranges::find_if(tried, means_ours);
  return found == tried.end() ? std::nullopt : std::optional(*found);
}

// The topic's values in a design. One without a line in the scenario has those of the cluster.
Topic topic_in(const Scenario& scenario, const std::string& name) {
  const Cluster& cluster = scenario.clusters.front();
  const auto found = std::ranges::find(cluster.topics, name, &Topic::name);
  return found == cluster.topics.end() ? usual_topic(cluster) : *found;
}

class KafkaEdits {
 public:
  explicit KafkaEdits(EditList& list)
      : list_(list),
        was_(list.before.clusters.front()),
        is_(list.after.clusters.front()),
        is_strimzi_(list.own.kind == OwnFiles::Kind::strimzi) {
    for (const OwnKey& key : list.own.keys)
      if (key.role == kafka_role::replicas && !key.key.empty() && key.topic != offsets_topic)
        topics_.push_back(key.topic);
  }

  void add_all() {
    add_replicas();
    add_offsets();
    add_minimums();
    add_partitions();
    for (const Difference& one : list_.differences) add_setting(one);
    add_racks();
    if (!is_strimzi_) return;
    add_brokers();
    add_disks();
    add_spread();
  }

 private:
  std::vector<OwnKey> keys_with(std::string_view role, const std::string& topic = {}) const {
    std::vector<OwnKey> all;
    for (const OwnKey& one : list_.own.keys)
      if (one.role == role && one.topic == topic) all.push_back(one);
    return all;
  }

  // Sets a setting of the brokers, or of one topic, in every file that has it. If none has, it is added.
  bool set(const std::string& name, const std::string& topic, const std::string& value,
           const std::string& note = {}) {
    std::vector<OwnKey> keys = keys_with(name, topic);
    if (keys.empty()) {
      keys = keys_with(kafka_role::config, topic);
      for (OwnKey& key : keys) key.key += name;
    }
    for (const OwnKey& key : keys) list_.edit(key, value, note);
    return !keys.empty();
  }

  std::optional<std::int64_t> given(const char* name, const std::string& topic = {}) const {
    const OwnKey* key = list_.key_for(name, topic);
    return key == nullptr ? std::nullopt : read_whole(key->value);
  }

  // Kafka caps the minimum at a topic's replicas. So more replicas can uncover a value of the files that the
  // scenario never had, and each topic's minimum is worked out from the files.
  void add_minimums() {
    const char* name = "min.insync.replicas";
    bool has_moved = false;
    for (const Difference& one : list_.differences) {
      has_moved = has_moved || one.path.ends_with(".replication") || one.path.ends_with(".minReplicas");
      if (one.path.ends_with(".minReplicas")) list_.covered.insert(one.path);
    }
    if (!has_moved) return;
    const std::int64_t earlier = given(name).value_or(1);
    std::int64_t of_brokers =
        list_.covered.contains("cluster.inSync.minReplicas") ? usual_topic(is_).min_replicas : earlier;
    // Only the brokers' value reaches the topic of offsets.
    const Topic offsets = topic_in(list_.after, offsets_topic);
    if (offsets.tolerated() > 0) of_brokers = std::min<std::int64_t>(of_brokers, offsets.min_replicas);
    if (of_brokers != earlier) set(name, "", std::to_string(of_brokers));
    for (const std::string& topic : topics_) {
      const Topic wanted = topic_in(list_.after, topic);
      if (std::min<std::int64_t>(given(name, topic).value_or(of_brokers), wanted.replication) !=
          wanted.min_replicas)
        set(name, topic, std::to_string(wanted.min_replicas));
    }
  }

  void add_replicas() {
    const char* note = is_strimzi_
                           ? "Strimzi changes the replicas of an existing topic only with Cruise Control."
                           : "Reassign the partitions with kafka-reassign-partitions.";
    for (const std::string& name : topics_) {
      const int replicas = topic_in(list_.after, name).replication;
      if (replicas != topic_in(list_.before, name).replication)
        list_.edit(*list_.key_for(kafka_role::replicas, name), std::to_string(replicas), note);
      list_.covered.insert("cluster.topics." + name + ".replication");
    }
    if (is_.replication != was_.replication) {
      const std::int64_t usual = given("default.replication.factor").value_or(1);
      if (topics_.empty() || usual < is_.replication || usual > is_.brokers)
        set("default.replication.factor", "", std::to_string(is_.replication),
            "It applies only to new topics.");
      list_.covered.insert("cluster.replication");
    }
  }

  // A scenario that does not list the topic of offsets assumes that it is no weaker than the others. So it has
  // to become stronger with them.
  void add_offsets() {
    const char* name = "offsets.topic.replication.factor";
    const Topic earlier = topic_in(list_.before, offsets_topic),
                wanted = topic_in(list_.after, offsets_topic);
    if (wanted.replication <= earlier.replication && wanted.tolerated() <= earlier.tolerated()) return;
    if (given(name).value_or(3) < wanted.replication)
      set(name, "", std::to_string(wanted.replication),
          "A running cluster also needs a reassignment of __consumer_offsets.");
    list_.covered.insert(fmt::format("cluster.topics.{}.replication", offsets_topic));
  }

  void add_partitions() {
    const std::string path = "cluster.partitions";
    if (is_.partitions == was_.partitions) return;
    if (is_.partitions < was_.partitions)
      return list_.explain(path, "Kafka cannot remove partitions. Only new topics can have fewer.");
    if (topics_.size() != 1)
      return list_.explain(path, "This is the sum over all topics. Choose which topics get more partitions.");
    list_.edit(*list_.key_for(kafka_role::partitions, topics_.front()), std::to_string(is_.partitions),
               "Keys then map to other partitions.");
    list_.covered.insert(path);
  }

  // Of several names for one key, the last one that is set counts. If that one cannot express the value, the last
  // one of all overrides it.
  bool set_scenario_key(std::string_view key, const std::string& topic, const std::string& ours) {
    std::vector<const KafkaSetting*> names;
    for (const KafkaSetting& one : kafka_settings())
      if (one.key == key && (one.of == Of::both || one.of == (topic.empty() ? Of::broker : Of::topic)))
        names.push_back(&one);
    std::ranges::reverse(names);
    const auto given = std::ranges::find_if(
        names, [&](const KafkaSetting* one) { return list_.key_for(one->name, topic) != nullptr; });
    if (given != names.end()) std::rotate(names.begin(), given, given + 1);
    for (const KafkaSetting* one : names)
      if (const std::optional<std::string> value = in_kafka_notation(*one, ours))
        return set(std::string(one->name), topic, *value);
    return false;
  }

  bool overrides(const std::string& topic, std::string_view key) const {
    return std::ranges::any_of(kafka_settings(), [&](const KafkaSetting& one) {
      return one.key == key && list_.key_for(one.name, topic) != nullptr;
    });
  }

  bool set_for_cluster(const std::string& key, const std::string& ours) {
    if (!set_scenario_key(key, "", ours)) return false;
    // If all topics agree, the scenario has their own value in place of the brokers' one.
    for (const std::string& topic : topics_)
      if (std::ranges::count(was_.topics, topic, &Topic::name) == 0 && overrides(topic, key) &&
          !set_scenario_key(key, topic, ours))
        return false;
    return true;
  }

  // `path` is NAME.KEY, and a name may have dots.
  bool set_for_topic(const std::string& path, const std::string& ours) {
    const std::size_t dot = path.rfind('.');
    if (dot == std::string::npos) return false;
    const std::string topic = path.substr(0, dot);
    for (const KafkaSetting& one : kafka_settings())
      if (one.key.ends_with(path.substr(dot))) return set_scenario_key(one.key, topic, ours);
    return false;
  }

  void add_setting(const Difference& difference) {
    const std::string &path = difference.path, of_cluster = "cluster.", of_topics = "cluster.topics.";
    if (!path.starts_with(of_cluster) || difference.to.empty() || list_.covered.contains(path)) return;
    if (path == "cluster.inSync.acks") return list_.explain(path, "Set acks in the producers.");
    if (path.starts_with(of_topics) ? set_for_topic(path.substr(of_topics.size()), difference.to)
                                    : set_for_cluster(path.substr(of_cluster.size()), difference.to))
      list_.covered.insert(path);
  }

  void add_racks() {
    const Difference* placement = list_.difference_at("cluster.placement");
    if (placement == nullptr || placement->to != "across-zones") return;
    const char* note = "Existing partitions stay where they are until you reassign them.";
    const std::vector<OwnKey> config = keys_with(kafka_role::config);
    if (!is_strimzi_)
      set("broker.rack", "", "ZONE", std::string("Give each broker the name of its zone. ") + note);
    else if (!config.empty())
      list_.edit({placement->path, config.front().resource, "spec.kafka.rack.topologyKey"},
                 "topology.kubernetes.io/zone", note);
    list_.covered.insert(placement->path);
  }

  void add_brokers() {
    const std::string path = "cluster.brokers";
    if (is_.brokers == was_.brokers) return;
    const std::vector<OwnKey> pools = keys_with(kafka_role::brokers);
    const std::vector<OwnKey> combined = keys_with(kafka_role::combined);
    if (pools.empty() && combined.size() == 1 && is_.controllers == is_.brokers) {
      list_.edit(combined.front(), std::to_string(is_.brokers),
                 "Strimzi cannot change the controllers of a running cluster, so this needs a new cluster.");
      list_.covered.insert({path, "cluster.controllers.count"});
      return;
    }
    if (pools.empty())
      return list_.explain(path,
                           "Your brokers are also controllers, whose number Strimzi cannot change. Further "
                           "brokers need a KafkaNodePool of their own.");
    const std::int64_t replicas = read_whole(pools.front().value).value_or(0) + is_.brokers - was_.brokers;
    if (pools.size() > 1 || replicas < 1)
      return list_.explain(path, "This is the sum over all node pools with brokers.");
    list_.edit(pools.front(), std::to_string(replicas),
               is_.brokers > was_.brokers ? "New brokers get partitions only after a rebalance."
                                          : "Move their partitions away first.");
    list_.covered.insert(path);
  }

  void add_disks() {
    const std::vector<OwnKey> disks = keys_with(kafka_role::disk);
    if (disks.size() != keys_with(kafka_role::brokers).size() + keys_with(kafka_role::combined).size())
      return;
    for (const NodePool& pool : list_.after.topology.pools) {
      const std::string path = "topology.nodePools." + pool.name + ".disk.size";
      if (is_.pools != std::vector{pool.name} || list_.difference_at(path) == nullptr) continue;
      for (const OwnKey& disk : disks)
        list_.edit(disk, kubernetes_size(pool.disk.size_bytes), "An existing volume can only grow.");
      list_.covered.insert(path);
    }
  }

  void add_spread() {
    const std::string path = "cluster.spread";
    if (is_spread_over_zones(was_) || !is_spread_over_zones(is_)) return;
    if (is_.spread == Spread::zone && needs_pinned_brokers(is_, places_of(list_.after.topology)))
      return list_.explain(
          path,
          "Each broker must be pinned to a zone. Use one KafkaNodePool for each zone, with a node affinity.");
    for (const OwnKey& key : keys_with(kafka_role::pod))
      list_.edit(key, zone_constraint("strimzi.io/cluster: " + list_.own.cluster +
                                      ", strimzi.io/broker-role: \"true\""));
    list_.covered.insert(path);
  }

  EditList& list_;
  const Cluster &was_, &is_;
  bool is_strimzi_;
  std::vector<std::string> topics_;  // Those that the files declare, without the topic of offsets.
};

}  // namespace

void add_kafka_edits(EditList& list) { KafkaEdits(list).add_all(); }

}  // namespace nines::scenarios::serve::review
