#include "scenarios/reader/import/kubernetes/strimzi.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string cluster_of_pool(const Node& pool) { return text_below(pool, {"metadata", "labels", "strimzi.io/cluster"}); }

// A node pool inherits its resources and each part of its template from the Kafka resource, unless it has them itself (KafkaPool.java in Strimzi).
const Node* own_or_inherited(const Node& pool, const Node* kafka, std::initializer_list<const char*> path) {
  for (const Node* spec : {pool.find("spec"), kafka == nullptr ? nullptr : below(*kafka, {"spec", "kafka"})})
    if (const Node* found = spec == nullptr ? nullptr : below(*spec, path)) return found;
  return nullptr;
}

// The metadata log is on the volume that is marked for it, or else on that with the lowest id. That volume becomes the first claim.
Node set_with_storage(const Node& pool) {
  Node set = map_node(pool.place), claims{.kind = Node::Kind::list, .place = pool.place, .entries = {}};
  std::vector<Node> volumes = items_below(pool, {"spec", "storage", "volumes"});
  const bool has_ids = !volumes.empty();
  if (const Node* only = below(pool, {"spec", "storage"}); only != nullptr && !has_ids) volumes.push_back(*only);
  std::ranges::stable_sort(volumes, {}, [](const Node& one) { return read_whole(text_below(one, {"id"})).value_or(0); });
  std::stable_partition(volumes.begin(), volumes.end(), [](const Node& one) { return text_below(one, {"kraftMetadata"}) == "shared"; });
  if (volumes.empty() || text_below(volumes.front(), {"type"}) == "ephemeral") return set;
  for (const Node& volume : volumes) {
    if (text_below(volume, {"type"}) == "ephemeral") continue;
    Node& claim = claims.items.emplace_back(map_node(volume.place));
    set_by_path(claim, "metadata.name", scalar_node("data-" + (has_ids ? text_below(volume, {"id"}) + '-' : "") + cluster_of_pool(pool), volume.place));
    if (const Node* size = volume.find("size")) set_by_path(claim, "spec.resources.requests.storage", *size);
    if (const Node* name = volume.find("class")) set_by_path(claim, "spec.storageClassName", *name);
  }
  set_by_path(set, "spec.volumeClaimTemplates", claims);
  return set;
}

Labels labels_of_pool(const Node& pool, const Node* pod) {
  const std::string cluster = cluster_of_pool(pool);
  Labels labels = labels_of(pod == nullptr ? nullptr : below(*pod, {"metadata", "labels"}));
  const auto& roles = items_below(pool, {"spec", "roles"});
  for (const std::string role : {"controller", "broker"})
    labels["strimzi.io/" + role + "-role"] = std::any_of(roles.begin(), roles.end(), [&](const Node& one) { return one.text == role; }) ? "true" : "false";
  labels.insert({{"strimzi.io/cluster", cluster},
                 {"strimzi.io/name", cluster + "-kafka"},
                 {"strimzi.io/kind", "Kafka"},
                 {"strimzi.io/component-type", "kafka"},
                 {"strimzi.io/pool-name", text_below(pool, {"metadata", "name"})},
                 {"app.kubernetes.io/name", "kafka"},
                 {"app.kubernetes.io/instance", cluster},
                 {"app.kubernetes.io/part-of", "strimzi-" + cluster},
                 {"app.kubernetes.io/managed-by", "strimzi-cluster-operator"}});
  return labels;
}

Result<SeenProgram> program_of_pool(const KnownProduct& product, const Node& pool, const Node* kafka, MadeNodes& made) {
  const std::string name = text_below(pool, {"metadata", "name"});
  const auto replicas = read_replicas(below(pool, {"spec", "replicas"}), pool, "replicas of the node pool " + shown_name(name), 1);
  if (!replicas) return fail(replicas.error());
  const Node* pod = own_or_inherited(pool, kafka, {"template", "pod"});
  Node& container = made.emplace_back(map_node(pool.place));
  if (const Node* resources = own_or_inherited(pool, kafka, {"resources"})) put(container, "resources", *resources);
  Node& set = made.emplace_back(set_with_storage(pool));
  SeenProgram program{.runs = {.product = &product},
                      .name = name,
                      .in = text_below(pool, {"metadata", "namespace"}),
                      .replicas = *replicas,
                      .labels = labels_of_pool(pool, pod),
                      .spec = pod != nullptr ? pod : &made.emplace_back(map_node(pool.place)),
                      .container = &container,
                      .set = &set};
  if (const Node* heap = own_or_inherited(pool, kafka, {"jvmOptions", "-Xmx"}))
    program.configuration.set("KAFKA_HEAP_OPTS", scalar_node("-Xmx" + heap->text, heap->place));
  if (kafka == nullptr) return program;
  if (const Node* version = below(*kafka, {"spec", "kafka", "version"}))
    put(container, "image", scalar_node("kafka:" + version->text, version->place));
  if (const Node* config = below(*kafka, {"spec", "kafka", "config"}))
    for (const auto& entry : config->entries) program.configuration.set(entry.key, entry.value);
  if (const Node* tiers = below(*kafka, {"spec", "kafka", "tieredStorage"}))
    program.configuration.set("remote.log.storage.system.enable", scalar_node("true", tiers->place));
  if (const Node* rack = below(*kafka, {"spec", "kafka", "rack"}); rack != nullptr && program.label("strimzi.io/broker-role") == "true")
    program.configuration.missing.push_back(
        {"rack", {}, rack->place, "it spreads the replicas of topics. To guarantee that the controllers are spread, give topologySpreadConstraints"});
  // The operator always makes a disruption budget for all pods of the cluster.
  const Node* most = below(*kafka, {"spec", "kafka", "template", "podDisruptionBudget", "maxUnavailable"});
  set_by_path(set, "podDisruptionBudget.maxUnavailable", most != nullptr ? *most : operator_default("1"));
  return program;
}

}  // namespace

bool is_of_strimzi(const Node& resource, std::string_view kind) {
  return text_below(resource, {"kind"}) == kind && text_below(resource, {"apiVersion"}).starts_with("kafka.strimzi.io/");
}

Result<void> add_strimzi(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs) {
  std::vector<const Node*> clusters, pools;
  for (const Node* resource : resources) {
    if (is_of_strimzi(*resource, "Kafka")) clusters.push_back(resource);
    if (is_of_strimzi(*resource, "KafkaNodePool")) pools.push_back(resource);
  }
  if (pools.size() + clusters.size() > 200) return fail(Place{}, "more than 200 resources of Strimzi; give only those of one cluster");
  const auto belongs = [](const Node* pool, const Node* kafka) { return cluster_of_pool(*pool) == text_below(*kafka, {"metadata", "name"}); };
  for (const Node* pool : pools) {
    const auto kafka = std::find_if(clusters.begin(), clusters.end(), [&](const Node* one) { return belongs(pool, one); });
    auto program = program_of_pool(product, *pool, kafka == clusters.end() ? nullptr : *kafka, made);
    if (!program) return fail(std::move(program.error()));
    if (kafka == clusters.end())
      program->configuration.missing.push_back(
          {"the Kafka resource '" + cluster_of_pool(*pool) + '\'', {}, pool->place, "it is in none of the files"});
    programs.push_back(std::move(*program));
  }
  // Next to Camunda, Kafka is only a neighbour.
  if (std::any_of(programs.begin(), programs.end(), [](const SeenProgram& program) { return program.runs.is_zeebe(); })) return {};
  for (const Node* kafka : clusters) {
    if (const Node* zookeeper = below(*kafka, {"spec", "zookeeper"}))
      return fail_at_limit(zookeeper->place, "this Kafka uses ZooKeeper, which has no profile; only KRaft controllers are simulated");
    if (std::none_of(pools.begin(), pools.end(), [&](const Node* pool) { return belongs(pool, kafka); }))
      return fail_at_limit(kafka->place, "this Kafka has no node pools; add the KafkaNodePool resources with the label strimzi.io/cluster: " +
                                             shown_name(text_below(*kafka, {"metadata", "name"})));
  }
  return {};
}

}  // namespace nines::scenarios
