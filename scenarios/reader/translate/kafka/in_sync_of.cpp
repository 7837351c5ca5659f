#include "scenarios/reader/translate/kafka/in_sync_of.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

#include "analysis/stats/detail/topic_sums.hpp"
#include "models/clients/departures.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/membership_of.hpp"

namespace nines::scenarios {
namespace {

const NodePool& pool_called(const Scenario& scenario, const std::string& name) {
  return *std::ranges::find(scenario.topology.pools, name, &NodePool::name);
}

std::vector<BrokerId> place_controllers(const Scenario& scenario, std::size_t index, world::Options& world) {
  const Cluster& cluster = scenario.clusters[index];
  const std::size_t first =
      cluster.controller_pool.empty() ? first_broker(scenario, index) : world.brokers.size();
  if (!cluster.controller_pool.empty())
    for (const NodeId node : nodes_of_controllers(cluster, world.topology, {}))
      world.brokers.push_back(
          {.name = controller_prefix(cluster) + std::to_string(world.brokers.size() - first),
           .node = node,
           .flush = pool_called(scenario, cluster.controller_pool).disk.fsync});
  std::vector<BrokerId> controllers(static_cast<std::size_t>(cluster.controllers));
  for (std::size_t c = 0; c < controllers.size(); ++c) controllers[c] = BrokerId{first + c};
  return controllers;
}

// Only full segments are flushed, so a broker that has crashed reads the last one of each replica (Kafka's LogLoader). That is half full on
// average. It is read as fast as the disk allows, and at most at the profile's rate of opening a state.
double scan_of_a_replica_s(const Scenario& scenario, const Cluster& cluster, const InSyncProduct& product) {
  if (product.rules.writeback == 0ns) return 0;
  const double until_closed =
      log_bytes_per_s(cluster.load) / cluster.partitions * seconds(product.segment_age);
  double bytes_per_s = cluster.start.costs.open_bytes_per_s;
  for (const std::string& name : cluster.pools) {
    const NodePool& pool = pool_called(scenario, name);
    bytes_per_s = lower_limit(lower_limit(bytes_per_s, pool.disk.bytes_per_s),
                              pool.disk.is_on_network ? pool.machine.disk_bytes_per_s : 0);
  }
  return bytes_per_s > 0
             ? std::min(until_closed, static_cast<double>(product.segment_bytes)) / 2 / bytes_per_s
             : 0;
}

// `copy` is the time to copy that much of the log.
Duration catch_up_on(Duration log, Duration copy) {
  if (log <= 0ns) return copy;
  return std::min<Duration>(year,
                            from_seconds(seconds(log) * world::catch_up_share(seconds(copy) / seconds(log))));
}

std::uint16_t index_of_kind(const Topic& topic, Duration retention, world::Cluster& cluster) {
  const world::TopicRules rules{topic.min_replicas, topic.unclean_election, retention, topic.weight};
  const auto index =
      static_cast<std::uint16_t>(std::ranges::find(cluster.topics, rules) - cluster.topics.begin());
  if (index == cluster.topics.size()) cluster.topics.push_back(rules);
  return index;
}

void put_topics(const Cluster& cluster, world::Cluster& target) {
  auto partition = target.partitions.begin();
  for (const Topic& topic : topics_of(cluster)) {
    const std::uint16_t kind = index_of_kind(topic, retained(cluster, topic), target);
    for (int p = 0; p < topic.partitions; ++p)
      for (world::Replica& replica : *partition++) replica.topic = kind;
  }
}

// Each topic costs time in every simulated year, so a cluster with very many has figures only for those that
// `expect:` names and for the weakest.
std::vector<world::NamedTopic> named_topics_of(const Scenario& scenario, const Cluster& cluster) {
  constexpr std::size_t most_with_figures = 200;
  const std::vector<Topic> topics = topics_of(cluster);
  std::vector<std::size_t> order(topics.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order,
                           [&](std::size_t a, std::size_t b) { return is_weaker(topics[a], topics[b]); });
  std::vector<bool> is_weak(topics.size());
  for (std::size_t i = 0; i < std::min(order.size(), most_with_figures); ++i) is_weak[order[i]] = true;
  std::vector<world::NamedTopic> named;
  std::uint32_t first = 0;
  for (std::size_t t = 0; t < topics.size(); ++t) {
    const std::string& name = topics[t].name;
    const auto names_it = [&](const Expectation& line) {
      return line.metric.ends_with(analysis::topic_uptime(name)) ||
             line.metric.ends_with(analysis::topic_data_loss(name));
    };
    const auto partitions = static_cast<std::uint32_t>(topics[t].partitions);
    if (!name.empty() && (is_weak[t] || std::ranges::any_of(scenario.expect, names_it)))
      named.push_back({name, first, partitions});
    first += partitions;
  }
  return named;
}

// Their log is compacted, so it takes no time to copy.
void put_offsets(const Scenario& scenario, std::size_t index, world::Options& world) {
  const Cluster& cluster = scenario.clusters[index];
  const auto topic = std::ranges::find_if(cluster.topics, &Topic::holds_offsets);
  if (topic == cluster.topics.end()) return;
  world::Cluster& target = world.clusters[index];
  const std::uint16_t kind = index_of_kind(*topic, 0ns, target);
  for (const broker::Partition& partition :
       placement_of_topic(cluster, *topic, world.topology, nodes_of_brokers(cluster, world.topology))) {
    std::vector<world::Replica>& replicas = target.offsets.emplace_back();
    for (const broker::Assignment& one : partition)
      replicas.push_back({BrokerId{first_broker(scenario, index) + static_cast<std::size_t>(one.broker)},
                          one.priority, kind});
  }
}

}  // namespace

void put_in_sync_clusters(const Scenario& scenario, world::Options& world) {
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const std::optional<InSyncProduct>& product = product_of(cluster).in_sync;
    if (!product) continue;
    if (!cluster.topics.empty()) put_topics(cluster, world.clusters[c]);
    put_offsets(scenario, c, world);
    const Duration retention = from_seconds(mean_retained_s(cluster));
    world::InSync in_sync{.rules = product->rules,
                          .controllers = place_controllers(scenario, c, world),
                          .retention = retention,
                          .refill = catch_up_on(retention, refill_of(cluster, world, c)),
                          .named_topics = named_topics_of(scenario, cluster)};
    if (in_sync.rules.consumer_timeout == 0ns)
      in_sync.rules.consumer_timeout =
          clients::Departures(client_rules_of(cluster), {clients::Disruption::Kind::leader_silent}).last();
    if (scenario.operations && scenario.operations->rebalance == RebalanceWhen::never)
      in_sync.rules.balances_every = 0ns;
    world.clusters[c].in_sync = std::move(in_sync);
    world.clusters[c].damaged_log = product_of(cluster).truncates_damaged_log ? world::DamagedLog::truncated
                                                                              : world::DamagedLog::discarded;
    world.clusters[c].start.scan_s = scan_of_a_replica_s(scenario, cluster, *product);
  }
}

std::optional<Duration> time_to_copy_log(const world::Options& world, std::size_t cluster) {
  const std::optional<world::InSync>& in_sync = world.clusters[cluster].in_sync;
  return in_sync ? std::optional(in_sync->refill) : std::nullopt;
}

}  // namespace nines::scenarios
