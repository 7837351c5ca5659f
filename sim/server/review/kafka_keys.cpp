#include "sim/server/review/kafka_keys.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/kafka/plain_files.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/strimzi.hpp"
#include "scenarios/reader/schema/kafka/names.hpp"
#include "scenarios/reader/text/properties.hpp"

namespace nines::scenarios::serve::review {
namespace {

bool is_modelled_setting(const std::string& name) {
  const KafkaSetting* setting = kafka_setting(name);
  return (setting != nullptr && !setting->key.empty()) || name == "default.replication.factor" ||
         name == "num.partitions" || name == "offsets.topic.replication.factor";
}

// Records the settings of a map, and where further ones belong. `config` may be null.
void add_config(const Node* config, const std::string& resource, const std::string& prefix,
                const std::string& topic, OwnFiles& own) {
  own.keys.push_back({.role = kafka_role::config, .resource = resource, .key = prefix, .topic = topic});
  if (config == nullptr) return;
  for (const Node::Entry& entry : config->entries) {
    if (!is_modelled_setting(entry.key)) continue;
    own.keys.push_back(own_key(entry.key, resource, prefix + entry.key, &entry.value));
    own.keys.back().topic = topic;
  }
}

void add_topic_key(const char* role, const std::string& topic, OwnKey key, OwnFiles& own) {
  key.role = role;
  key.topic = topic;
  own.keys.push_back(std::move(key));
}

// A topic that the import has skipped, such as one of another cluster, is not part of the design.
bool is_imported_topic(const Node& name, const Deployment& deployment) {
  return std::ranges::any_of(deployment.topics, [&](const Topic& topic) {
    return topic.name == name.text && !topic.places.empty() && topic.places.front().file == name.place.file &&
           topic.places.front().line == name.place.line;
  });
}

std::string resource_title(const Node& resource) {
  return text_below(resource, {"kind"}) + ' ' + shown_name(text_below(resource, {"metadata", "name"}));
}

std::string strimzi_cluster_of(const Node& resource) {
  return text_below(resource, {"metadata", "labels", "strimzi.io/cluster"});
}

bool has_role(const Node& pool, const char* role) {
  const Node* roles = below(pool, {"spec", "roles"});
  return roles != nullptr && std::ranges::count(roles->items, role, &Node::text) > 0;
}

void add_pool_keys(const Node& pool, const Node& kafka, OwnFiles& own) {
  const std::string title = resource_title(pool);
  own.keys.push_back(own_key(has_role(pool, "controller") ? kafka_role::combined : kafka_role::brokers, title,
                             "spec.replicas", below(pool, {"spec", "replicas"})));
  const Node* volumes = below(pool, {"spec", "storage", "volumes"});
  const bool has_list = volumes != nullptr && volumes->items.size() == 1;
  if (const Node* size =
          has_list ? volumes->items.front().find("size") : below(pool, {"spec", "storage", "size"}))
    own.keys.push_back(own_key(kafka_role::disk, title,
                               has_list ? "spec.storage.volumes[0].size" : "spec.storage.size", size));
  // A pool's own template of pods would replace the whole template that it inherits.
  const bool inherits = below(pool, {"spec", "template", "pod"}) == nullptr &&
                        below(kafka, {"spec", "kafka", "template", "pod"}) != nullptr;
  const OwnKey pod{
      kafka_role::pod, inherits ? resource_title(kafka) : title,
      std::string(inherits ? "spec.kafka" : "spec") + ".template.pod.topologySpreadConstraints[]"};
  const auto is_same = [&](const OwnKey& one) {
    return one.role == pod.role && one.resource == pod.resource;
  };
  if (std::ranges::none_of(own.keys, is_same)) own.keys.push_back(pod);
}

void add_topic_resource(const Node& topic, const Deployment& deployment, OwnFiles& own) {
  const Node* name = below(topic, {"spec", "topicName"});
  if (name == nullptr) name = below(topic, {"metadata", "name"});
  if (name == nullptr || !is_imported_topic(*name, deployment)) return;
  const std::string title = resource_title(topic);
  for (const char* role : {kafka_role::replicas, kafka_role::partitions})
    add_topic_key(role, name->text,
                  own_key("", title, std::string("spec.") + role, below(topic, {"spec", role})), own);
  add_config(below(topic, {"spec", "config"}), title, "spec.config.", name->text, own);
}

// The import's number of brokers comes from a node pool of its cluster.
bool add_strimzi_keys(const std::vector<Node>& resources, const Deployment& deployment, OwnFiles& own) {
  const Place& place = deployment.brokers.place;
  const auto first = std::ranges::find_if(resources, [&](const Node& one) {
    const Node* replicas = is_of_strimzi(one, "KafkaNodePool") ? below(one, {"spec", "replicas"}) : nullptr;
    return replicas != nullptr && replicas->place.file == place.file && replicas->place.line == place.line;
  });
  if (first == resources.end()) return false;
  const std::string cluster = strimzi_cluster_of(*first), in = text_below(*first, {"metadata", "namespace"});
  const auto is_near = [&](const Node& one) {
    const std::string other = text_below(one, {"metadata", "namespace"});
    return other.empty() || in.empty() || other == in;
  };
  const auto kafka = std::ranges::find_if(resources, [&](const Node& one) {
    return is_of_strimzi(one, "Kafka") && text_below(one, {"metadata", "name"}) == cluster && is_near(one);
  });
  if (kafka == resources.end()) return false;
  own.cluster = shown_name(cluster);
  add_config(below(*kafka, {"spec", "kafka", "config"}), resource_title(*kafka), "spec.kafka.config.", "",
             own);
  for (const Node& one : resources) {
    if (is_of_strimzi(one, "KafkaTopic")) add_topic_resource(one, deployment, own);
    if (is_of_strimzi(one, "KafkaNodePool") && strimzi_cluster_of(one) == cluster && is_near(one) &&
        has_role(one, "broker"))
      add_pool_keys(one, *kafka, own);
  }
  return true;
}

void add_server_keys(const Node& server, OwnFiles& own) {
  for (const Property& property : read_properties(server.text).value_or(std::vector<Property>{})) {
    if (!is_modelled_setting(property.key)) continue;
    const Node value{.kind = Node::Kind::scalar,
                     .place = {server.place.file, property.line, 1},
                     .text = property.value,
                     .entries = {}};
    const OwnKey key = own_key(property.key, "", property.key, &value);
    std::erase_if(own.keys, [&](const OwnKey& one) {
      return one.role == key.role && one.file == key.file;
    });  // The last one counts.
    own.keys.push_back(key);
  }
}

void add_described_topic(const WrittenTopic& topic, OwnFiles& own) {
  const std::string &name = topic.name.text, title = "Topic " + shown_name(name);
  add_topic_key(kafka_role::replicas, name, own_key("", title, "ReplicationFactor", &topic.replicas), own);
  add_topic_key(kafka_role::partitions, name, own_key("", title, "PartitionCount", &topic.partitions), own);
  add_config(&topic.config, title, "", name, own);
}

}  // namespace

void add_kafka_keys(const std::vector<SourceFile>& files, const Deployment& deployment, OwnFiles& own) {
  PlainKafkaFiles plain;
  std::vector<Node> resources;
  for (const SourceFile& file : files) {
    const std::size_t known = plain.servers.size() + plain.topics.size();
    if (!plain.add(file) || plain.servers.size() + plain.topics.size() > known) continue;
    if (auto documents = read_documents(file)) std::ranges::move(*documents, std::back_inserter(resources));
  }
  // An export of kubectl has its resources in one list.
  for (std::size_t i = 0; i < resources.size(); ++i)
    if (const Node* list = resources[i].find("items")) {
      const std::vector<Node> items = list->items;
      resources.insert(resources.end(), items.begin(), items.end());
    }
  if (add_strimzi_keys(resources, deployment, own)) {
    own.kind = OwnFiles::Kind::strimzi;
  } else if (resources.empty()) {
    own.kind = OwnFiles::Kind::kafka;
    add_config(nullptr, "", "", "", own);
    for (const Node& server : plain.servers) add_server_keys(server, own);
  } else {
    return;
  }
  for (const WrittenTopic& topic : plain.topics)
    if (is_imported_topic(topic.name, deployment)) add_described_topic(topic, own);
}

}  // namespace nines::scenarios::serve::review
