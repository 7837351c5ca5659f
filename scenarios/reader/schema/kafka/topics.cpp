#include "scenarios/reader/schema/kafka/topics.hpp"

#include <algorithm>
#include <cctype>
#include <tuple>

#include "scenarios/reader/schema/kafka/topic_load.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/writes.hpp"

namespace nines::scenarios {
namespace {

// Kafka deletes only whole segments, and only while the rest exceeds the limit (UnifiedLog.java).
Duration retained_anywhere(const Cluster& cluster, const Topic& topic) {
  const double bytes_per_s = log_bytes_per_s(cluster.load) / cluster.partitions * topic.weight;
  if (topic.retention_bytes <= 0 || bytes_per_s <= 0) return topic.retention;
  const double most_bytes = static_cast<double>(topic.retention_bytes) +
                            static_cast<double>(product_of(cluster).in_sync.value().segment_bytes);
  return from_seconds(std::min(seconds(topic.retention), most_bytes / bytes_per_s));
}

double mean_over_partitions_s(const Cluster& cluster, Duration (*time_of)(const Cluster&, const Topic&)) {
  double sum_s = 0;
  for (const Topic& topic : topics_of(cluster))
    sum_s += share_of_load(cluster, topic) * seconds(time_of(cluster, topic));
  return sum_s;
}

}  // namespace

// Kafka's Topic.java.
bool is_topic_name(std::string_view name) {
  const auto is_legal = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '-';
  };
  return !name.empty() && name.size() <= 249 && std::ranges::all_of(name, is_legal);
}

Topic usual_topic(const Cluster& cluster) {
  const InSyncProduct product = product_of(cluster).in_sync.value_or(InSyncProduct{});
  return {.partitions = cluster.partitions,
          .replication = cluster.replication,
          .min_replicas = std::min(product.rules.min_replicas, cluster.replication),
          .unclean_election = product.rules.unclean_election,
          .retention = cluster.footprint.retention,
          .retention_bytes = product.retention_bytes,
          .is_tiered = product.is_tiered,
          .local_retention = product.local_retention,
          .is_minimum_capped = product.rules.min_replicas > cluster.replication};
}

std::vector<Topic> topics_of(const Cluster& cluster) {
  std::vector<Topic> all;
  Topic rest = usual_topic(cluster);
  for (const Topic& topic : cluster.topics) {
    if (topic.holds_offsets() || rest.partitions == 0) continue;
    all.push_back(topic);
    all.back().partitions = std::min(topic.partitions, rest.partitions);
    rest.partitions -= all.back().partitions;
  }
  if (rest.partitions > 0) all.push_back(rest);
  put_weights(all);
  return all;
}

std::optional<Topic> topic_that_refuses_writes(const Cluster& cluster) {
  const std::optional<InSyncProduct>& product = product_of(cluster).in_sync;
  if (!product || product->caps_minimum || product->rules.acks != world::Acks::all) return std::nullopt;
  const std::vector<Topic> topics = topics_of(cluster);
  const auto found = std::ranges::find_if(topics, &Topic::is_minimum_capped);
  return found == topics.end() ? std::nullopt : std::optional(*found);
}

bool is_weaker(const Topic& one, const Topic& other) {
  const auto strength = [](const Topic& topic) {
    return std::tuple(topic.replication > 1, topic.tolerated() > 0, !topic.unclean_election,
                      topic.min_replicas > 1, topic.tolerated(), topic.replication);
  };
  return strength(one) < strength(other);
}

std::string topic_said(const Topic& topic) {
  return topic.name.empty() ? "other topics" : "topic " + topic.name;
}

std::vector<std::string> topic_of_each_partition(const Cluster& cluster) {
  std::vector<std::string> names;
  if (std::ranges::all_of(cluster.topics, &Topic::holds_offsets)) return names;
  for (const Topic& topic : topics_of(cluster))
    names.insert(names.end(), static_cast<std::size_t>(topic.partitions), topic_said(topic));
  return names;
}

// The open segment is not copied, so it comes on top.
Duration retained(const Cluster& cluster, const Topic& topic) {
  const Duration whole = retained_anywhere(cluster, topic);
  if (!topic.is_tiered || topic.local_retention == 0ns) return whole;
  const InSyncProduct& product = product_of(cluster).in_sync.value();
  const double fills_s = segment_bytes_of(cluster) * cluster.partitions /
                         std::max(1.0, log_bytes_per_s(cluster.load) * topic.weight);
  return std::min(whole,
                  topic.local_retention + from_seconds(std::min(fills_s, seconds(product.segment_age))));
}

double mean_retained_s(const Cluster& cluster) { return mean_over_partitions_s(cluster, retained); }

double mean_readable_s(const Cluster& cluster) { return mean_over_partitions_s(cluster, retained_anywhere); }

double tiered_bytes(const Cluster& cluster) {
  const auto tiered = [](const Cluster& of, const Topic& topic) {
    return topic.is_tiered ? retained_anywhere(of, topic) : 0ns;
  };
  return log_bytes_per_s(cluster.load) * mean_over_partitions_s(cluster, tiered);
}

double segment_bytes_of(const Cluster& cluster) {
  return static_cast<double>(product_of(cluster).in_sync.value().segment_bytes);
}

int least_partitions(const Cluster& running) {
  return product_of(running).has_topics() ? running.partitions : 1;
}

}  // namespace nines::scenarios
