#include "scenarios/reader/import/kafka/strimzi_resources.hpp"

#include <algorithm>
#include <string>

#include "scenarios/reader/import/kubernetes/strimzi.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/text/release.hpp"

namespace nines::scenarios {
namespace {

bool is_topic_of(const Node& topic, const std::string& cluster, const std::string& watched) {
  return text_below(topic, {"metadata", "labels", "strimzi.io/cluster"}) == cluster &&
         is_same_namespace(text_below(topic, {"metadata", "namespace"}), watched);
}

std::string watched_namespace(const Node& kafka) {
  const std::string given =
      text_below(kafka, {"spec", "entityOperator", "topicOperator", "watchedNamespace"});
  return given.empty() ? text_below(kafka, {"metadata", "namespace"}) : given;
}

WrittenTopic topic_of_resource(const Node& resource) {
  const auto copy = [&](std::initializer_list<const char*> path) {
    const Node* found = below(resource, path);
    return found != nullptr ? *found : Node{.place = resource.place, .entries = {}};
  };
  WrittenTopic topic{copy({"spec", "topicName"}), copy({"spec", "partitions"}), copy({"spec", "replicas"}),
                     copy({"spec", "config"})};
  if (topic.name.text.empty()) topic.name = copy({"metadata", "name"});
  for (const Node& value :
       {copy({"apiVersion"}), copy({"kind"}), copy({"metadata", "name"}), copy({"metadata", "namespace"}),
        copy({"metadata", "labels", "strimzi.io/cluster"})})
    if (value.kind == Node::Kind::scalar) topic.places.push_back(value.place);
  return topic;
}

void read_rack_of_resource(const Node& kafka, Deployment& deployment) {
  if (const Node* own = below(kafka, {"spec", "kafka", "config", "broker.rack"}))
    deployment.warnings.push_back({own->place, "Strimzi ignores broker.rack here; give spec.kafka.rack"});
  const Node* key = below(kafka, {"spec", "kafka", "rack", "topologyKey"});
  if (const Node* variable = below(kafka, {"spec", "kafka", "rack", "envVarName"}))
    set_key(deployment, "cluster.placement",
            {"across-zones", origin_of(*variable, "rack.envVarName; ") + assumed("a rack is a zone"),
             variable->place, true});
  else if (key != nullptr && key->text.ends_with("/zone"))
    set_key(deployment, "cluster.placement",
            {"across-zones", origin_of(*key, "rack.topologyKey"), key->place, true});
  else if (key != nullptr)
    deployment.unread.push_back(
        {"rack.topologyKey", key->text, key->place, "the import supports only zones as racks"});
}

}  // namespace

const Node* kafka_resource_of(const SeenProgram& broker, const Lists& lists) {
  const auto found = std::ranges::find_if(lists.others, [&](const Node* one) {
    return is_of_strimzi(*one, "Kafka") &&
           text_below(*one, {"metadata", "name"}) == operated_cluster_of(broker) &&
           is_same_namespace(text_below(*one, {"metadata", "namespace"}), broker.in);
  });
  return found == lists.others.end() ? nullptr : *found;
}

std::vector<WrittenTopic> strimzi_topics(const SeenProgram& broker, const Lists& lists,
                                         Deployment& deployment) {
  const Node* kafka = kafka_resource_of(broker, lists);
  const std::string watched = kafka != nullptr ? watched_namespace(*kafka) : broker.in;
  std::vector<const Node*> clusters = lists.others;
  std::erase_if(clusters, [](const Node* one) { return !is_of_strimzi(*one, "Kafka"); });
  std::vector<WrittenTopic> topics;
  for (const Node* resource : lists.others) {
    if (!is_of_strimzi(*resource, "KafkaTopic")) continue;
    const auto owns_it = [&](const Node* one) {
      return is_topic_of(*resource, text_below(*one, {"metadata", "name"}), watched_namespace(*one));
    };
    if (is_topic_of(*resource, operated_cluster_of(broker), watched))
      topics.push_back(topic_of_resource(*resource));
    else if (std::ranges::none_of(clusters, owns_it))
      deployment.unread.push_back(
          {"the topic " + text_below(*resource, {"metadata", "name"}), resource->written(), resource->place,
           "its label strimzi.io/cluster and its namespace match no cluster in these files"});
  }
  return topics;
}

void read_kafka_resource(const Node& kafka, const Lists& lists, Deployment& deployment) {
  read_rack_of_resource(kafka, deployment);
  // Kafka's EligibleLeaderReplicasVersion.java.
  if (const Node* version = below(kafka, {"spec", "kafka", "metadataVersion"});
      version != nullptr && numbers_of_release(version->text) < std::vector{4, 1})
    set_key(deployment, "cluster.inSync.eligibleLeaders",
            {"false", origin_of(*version, "metadataVersion"), version->place, true});
  if (const Node* quotas = below(kafka, {"spec", "kafka", "quotas"}))
    deployment.unread.push_back({"quotas", quotas->written(), quotas->place, "it is not modelled"});
  for (const Node* resource : lists.others)
    if (is_of_strimzi(*resource, "KafkaMirrorMaker2"))
      deployment.unread.push_back({"the KafkaMirrorMaker2 " + text_below(*resource, {"metadata", "name"}),
                                   resource->written(), resource->place,
                                   "if it copies this cluster, give 'operations.standby: {kind: hot}'"});
}

}  // namespace nines::scenarios
