#include "scenarios/reader/schema/kafka/topic_load.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "scenarios/reader/schema/kafka/topics.hpp"

namespace nines::scenarios {
namespace {

constexpr double rounding_of_throughputs = 0.01;  // Sums that differ by this share count as equal.

std::string megabytes_said(double bytes_per_s) { return fmt::format("{:.4g}MB/s", bytes_per_s / 1e6); }

// Compares the sum of the topics' throughputs with the load. `has_rest`: some partitions have none.
void check_sum(double sum, bool has_rest, const Place& place, const Cluster& cluster, Context& context) {
  const double load = log_bytes_per_s(cluster.load);
  const std::string both =
      fmt::format("the throughputs of the topics add up to {}, and the cluster's load is {}",
                  megabytes_said(sum), megabytes_said(load));
  if (has_rest && sum > load * (1 + rounding_of_throughputs))
    context.error(place, both + "; raise the load, which includes them and the other topics");
  else if (!has_rest && std::abs(sum - load) > load * rounding_of_throughputs)
    context.warning(place, both + ". The cluster's load is used, and the topics keep their proportions");
}

}  // namespace

void resolve_topic_loads(const ClusterDocument& written, Cluster& cluster, Context& context) {
  double sum = 0;
  int partitions = 0;
  const Place* first = nullptr;
  for (std::size_t t = 0; t < cluster.topics.size(); ++t) {
    const Written<double>& throughput = (*written.topics)[t].throughput;
    if (!throughput.ok) continue;
    if (cluster.topics[t].holds_offsets()) {
      context.warning(throughput.place, "the load of the offsets topic is not modelled");
      continue;
    }
    cluster.topics[t].load_share = *throughput;
    sum += *throughput;
    partitions += cluster.topics[t].partitions;
    if (first == nullptr) first = &throughput.place;
  }
  if (first == nullptr) return;
  const bool has_rest = partitions < cluster.partitions;
  Load& load = cluster.load;
  if (load.is_assumed && load.bytes > 0) {  // The assumption then stands only for the other topics.
    load.appends_per_s = sum / static_cast<double>(load.bytes) + (has_rest ? load.appends_per_s : 0);
    load.is_assumed = has_rest;
  }
  if (log_bytes_per_s(load) <= 0)
    context.error(*first,
                  fmt::format("a topic's throughput is a part of the cluster's load; write "
                              "'load: {{throughput: {}}}'{}",
                              megabytes_said(sum), has_rest ? " and add the other topics to it" : ""));
  else
    check_sum(sum, has_rest, *first, cluster, context);
  const double whole = has_rest ? std::max(sum, log_bytes_per_s(load)) : sum;
  for (Topic& topic : cluster.topics)
    if (topic.load_share) topic.load_share = whole > 0 ? *topic.load_share / whole : 0;
}

void put_weights(std::vector<Topic>& topics) {
  double partitions = 0;
  double unassigned = 0;  // The partitions of topics without a share.
  double assigned_share = 0;
  for (const Topic& topic : topics) {
    partitions += topic.partitions;
    unassigned += topic.load_share ? 0 : topic.partitions;
    assigned_share += topic.load_share.value_or(0);
  }
  for (Topic& topic : topics)
    topic.weight = topic.load_share ? *topic.load_share * partitions / topic.partitions
                                    : std::max(0.0, 1 - assigned_share) * partitions / unassigned;
}

double share_of_load(const Cluster& cluster, const Topic& topic) {
  return topic.weight * topic.partitions / cluster.partitions;
}

bool is_split_assumed(const Cluster& cluster) {
  if (cluster.topics.empty() || log_bytes_per_s(cluster.load) <= 0) return false;
  const auto shares_rest = [](const Topic& topic) { return !topic.load_share && topic.weight > 1e-9; };
  return std::ranges::count_if(topics_of(cluster), shares_rest) > 1;
}

}  // namespace nines::scenarios
