#include "scenarios/reader/schema/kafka/in_sync.hpp"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {
namespace {

// The metadata that a new controller is sent. An assumption: a partition has no state but its log.
constexpr std::int64_t metadata_bytes = std::int64_t{1} << 20;

void refuse_keys_of_in_sync(const ClusterDocument& written, const Cluster& cluster, Context& context) {
  const auto refuse = [&](bool is_given, const Place& place) {
    if (is_given)
      context.error(place, fmt::format("this is a setting of Kafka's data partitions, which the profile {} "
                                       "does not have; write 'profile: kafka-4'",
                                       cluster.profile_name));
  };
  refuse(written.in_sync.given, written.in_sync.place);
  refuse(written.topics.given, written.topics.place);
  refuse(written.controllers.given, written.controllers.place);
  refuse(written.load->consumer_groups.given, written.load->consumer_groups.place);
}

void refuse_keys_of_raft(const ClusterDocument& written, const Cluster& cluster, Context& context) {
  const std::string& name = product_of(cluster).words.name;
  if (cluster.learners > 0)
    context.error(written.learners.place,
                  name + "'s partitions have no learners; raise 'replication' instead");
  if (cluster.witnesses > 0)
    context.error(
        written.witnesses.place,
        name + "'s partitions have no witnesses; put a controller there with 'controllers.nodePool'");
  if (cluster.load.kind == Load::Kind::process_instances)
    context.error(written.load.place, name + " runs no process instances; write {throughput: 10MiB/s}");
  const bool follows_racks = cluster.placement == Placement::round_robin &&
                             product_of(cluster).placement != PlacementRule::round_robin;
  if (cluster.spread == Spread::scheduler && !follows_racks)
    context.error(written.spread.place, name +
                                            " places replicas by racks or at random; with 'spread: "
                                            "scheduler', write 'placement: across-zones' or 'random'");
}

void resolve_controller_pool(const ControllersDocument& written, const Scenario& scenario, Cluster& cluster,
                             Context& context) {
  const std::vector<NodePool>& pools = scenario.topology.pools;
  const auto pool = std::ranges::find(pools, *written.node_pool, &NodePool::name);
  if (pool == pools.end()) {
    std::vector<std::string> names(pools.size());
    std::ranges::transform(pools, names.begin(), &NodePool::name);
    context.error(written.node_pool.place, "there is no node pool named '" + *written.node_pool + "'" +
                                               did_you_mean(*written.node_pool, names, context));
    return;
  }
  cluster.controller_pool = pool->name;
  if (pool->nodes > 0 && cluster.controllers > pool->nodes)
    context.warning(
        written.node_pool.place,
        fmt::format("{} controllers share {} nodes, so one node failure can stop several controllers",
                    cluster.controllers, pool->nodes));
}

void resolve_controllers(const ControllersDocument& written, const Scenario& scenario, Cluster& cluster,
                         Context& context) {
  constexpr int usual = 3;
  cluster.controllers = written.count.given                                   ? *written.count
                        : written.node_pool.given || cluster.brokers >= usual ? usual
                                                                              : 1;
  if (!written.count.given)
    context.explain_default(cluster.path + ".controllers.count", std::to_string(cluster.controllers),
                            "Kafka docs, KRaft: 3 or 5 controllers");
  if (written.node_pool.given)
    resolve_controller_pool(written, scenario, cluster, context);
  else if (cluster.controllers > cluster.brokers && cluster.brokers > 0)
    context.error(written.count.place, fmt::format("{} controllers need as many brokers, and there are {}; "
                                                   "give them their own 'controllers.nodePool'",
                                                   cluster.controllers, cluster.brokers));
  if (cluster.controllers % 2 == 0)
    context.warning(written.count.place, fmt::format("{} controllers tolerate no more failures than {}",
                                                     cluster.controllers, cluster.controllers - 1));
}

Topic resolved_topic(const TopicDocument& written, const Cluster& cluster, Context& context) {
  Topic topic = usual_topic(cluster);
  topic.name = *written.name;
  topic.places = {written.name.place};
  topic.min_replicas = product_of(cluster).in_sync.value().rules.min_replicas;
  const auto take = [](const auto& given, auto& value) {
    if (given.ok) value = *given;
  };
  take(written.partitions, topic.partitions);
  take(written.replication, topic.replication);
  take(written.min_replicas, topic.min_replicas);
  take(written.unclean_election, topic.unclean_election);
  take(written.retention, topic.retention);
  take(written.is_tiered, topic.is_tiered);
  take(written.local_retention, topic.local_retention);
  take(written.retention_bytes, topic.retention_bytes);
  topic.is_minimum_capped = topic.min_replicas > topic.replication;
  topic.min_replicas = std::min(topic.min_replicas, topic.replication);
  if (written.name.ok && !is_topic_name(topic.name)) context.error(written.name.place, topic_name_expected);
  if (written.replication.ok && topic.replication > cluster.brokers)
    context.error(
        written.replication.place,
        fmt::format("a replication factor of {} needs at least as many brokers, but the cluster has {}",
                    topic.replication, cluster.brokers));
  return topic;
}

}  // namespace

void resolve_topics(const ClusterDocument& written, Cluster& cluster, Context& context) {
  constexpr int most_of_topics = 20'000;
  if (cluster.product == nullptr || !cluster.product->in_sync) return;
  std::set<std::string> names;
  int partitions = 0;
  for (const TopicDocument& one : *written.topics) {
    const Topic& topic = cluster.topics.emplace_back(resolved_topic(one, cluster, context));
    if (one.name.ok && !names.insert(topic.name).second)
      context.error(one.name.place, "this topic is listed twice");
    if (!topic.holds_offsets()) partitions += topic.partitions;
  }
  if (partitions <= cluster.partitions) return;
  if (partitions > most_of_topics)
    context.error(written.topics.place, "the topics have more than 20,000 partitions; give fewer");
  else if (written.partitions.given)
    context.warning(written.partitions.place,
                    fmt::format("the topics have {} partitions, so that number is used instead", partitions));
  cluster.partitions = std::min(partitions, most_of_topics);
  std::erase_if(context.explanations,
                [&](const Explanation& one) { return one.path == cluster.path + ".partitions"; });
  context.explain_default(cluster.path + ".partitions", std::to_string(partitions), "the sum of the topics");
}

void resolve_in_sync_rules(const ClusterDocument& written, Cluster& cluster, Context& context) {
  if (cluster.product == nullptr || !cluster.product->in_sync || !written.in_sync.given) return;
  Product product = *cluster.product;
  apply(*written.in_sync, product.in_sync.value(), context);
  if (const auto& local = written.in_sync->local_retention;
      *local > 0ns && !product.in_sync.value().is_tiered && !written.topics.given)
    context.warning(local.place,
                    "a local retention has no effect without tiered storage; set remote.storage.enable=true" +
                        as_hint(" ('inSync.tiered')"));
  const auto& given = written.in_sync->min_replicas;
  if (const int least = product.in_sync.value().rules.min_replicas;
      given.given && least > cluster.replication && product.in_sync.value().caps_minimum)
    context.warning(given.place, fmt::format("a minimum of {} is capped at {}, the number of replicas", least,
                                             cluster.replication));
  cluster.product = std::make_shared<const Product>(std::move(product));
}

void resolve_in_sync(const ClusterDocument& written, const Scenario& scenario, Cluster& cluster,
                     Context& context) {
  if (cluster.product == nullptr) return;  // Its profile is not known.
  if (!cluster.product->in_sync) return refuse_keys_of_in_sync(written, cluster, context);
  refuse_keys_of_raft(written, cluster, context);
  resolve_controllers(*written.controllers, scenario, cluster, context);
  if (!written.state.given) {
    cluster.state_bytes = metadata_bytes;
    std::erase_if(context.explanations,
                  [&](const Explanation& one) { return one.path == cluster.path + ".state"; });
    context.explain_default(cluster.path + ".state", "1MiB",
                            "assumption: a partition has no state other than its log");
  }
  if (cluster.load.kind == Load::Kind::none) return;
  cluster.load.consumer_groups = written.load->consumer_groups.given ? *written.load->consumer_groups : 1;
  if (!written.load->consumer_groups.given)
    context.explain_default(cluster.path + ".load.consumerGroups", "1", "assumption");
}

void fit_replications_to_in_sync(Scenario& scenario, Context& context) {
  constexpr double most_partition_years = 100'000;
  constexpr double least_replications = 100;  // The episodes of rare faults need so many years.
  Simulation& simulation = scenario.simulation;
  double partitions = 0;
  for (const Cluster& cluster : scenario.clusters)
    partitions += product_of(cluster).in_sync ? cluster.partitions : 0;
  if (simulation.replications_given ||
      partitions * simulation.years * simulation.replications <= most_partition_years)
    return;
  simulation.replications =
      static_cast<int>(std::max(least_replications, most_partition_years / partitions / simulation.years));
  std::erase_if(context.explanations,
                [](const Explanation& one) { return one.path == "simulation.replications"; });
  context.explain_default("simulation.replications", std::to_string(simulation.replications),
                          "reduced for a Kafka with many partitions, to limit the run time");
}

void check_operations_of_in_sync(const Scenario& scenario, Context& context) {
  const auto has_in_sync_replicas = [](const Cluster& cluster) {
    return product_of(cluster).in_sync.has_value();
  };
  if (!scenario.operations || !scenario.operations->failover ||
      std::ranges::none_of(scenario.clusters, has_in_sync_replicas))
    return;
  context.error(scenario.place_of("operations.failover"),
                "a failover that removes a region's members is not modelled for Kafka; put a controller at a "
                "third site with 'controllers.nodePool'");
}

}  // namespace nines::scenarios
