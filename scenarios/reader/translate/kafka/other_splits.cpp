#include "scenarios/reader/translate/kafka/other_splits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/alarms.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/schema/kafka/topic_load.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace {

// `margin` is what the cluster has, divided by what it needs. The gate reports if it falls.
analysis::Alarm split_alarm(const Scenario& scenario, const Cluster& cluster, const char* subject,
                            const std::string& finding, double margin) {
  const std::string prefix = scenario.clusters.size() > 1 ? analysis::plain(cluster.name) + ": " : "";
  const Wording words = prefix + "If the load is split evenly over the partitions (assumed), " + finding +
                        '.' + as_hint(" Set the 'throughput' of each topic.");
  analysis::Alarm alarm = analysis::Alarm{analysis::Alarm::Kind::conditional, cluster.name, words, {subject}};
  alarm.limits = {{"an even split", margin}};
  return alarm;
}

double assigned_share_of(const Cluster& cluster) {
  double share = 0;
  for (const Topic& topic : cluster.topics) share += topic.load_share.value_or(0);
  return share;
}

double log_on(const BrokerDisk& disk) { return disk.log_per_s * disk.kept_s; }

// A state of assumed size counts as nothing, as in the obstacle.
double room_for_log(const BrokerDisk& disk, const Cluster& cluster) {
  return disk.room(cluster.footprint.free_for_commands) + (cluster.is_state_assumed ? disk.state : 0);
}

// Whether each disk holds the topics whose throughput is given.
bool given_topics_fit(Scenario scenario, const world::Options& world, std::size_t index) {
  Cluster& cluster = scenario.clusters[index];
  const double assigned = assigned_share_of(cluster);
  cluster.load.appends_per_s *= assigned;
  for (Topic& topic : cluster.topics)
    if (topic.load_share && assigned > 0) topic.load_share = *topic.load_share / assigned;
  const BrokerDisks disks(scenario, world, index);
  const auto fits = [&](const BrokerDisk& disk) { return log_on(disk) < room_for_log(disk, cluster); };
  return std::ranges::all_of(disks.all(), fits);
}

// The least that all replicas together keep, whatever the split is. A topic's size is concave in its load,
// so the sum is least if one topic gets all of the unassigned load.
double least_bytes_of_logs(const Cluster& cluster) {
  const auto bytes_of = [&](const Topic& topic) {
    const double bytes_per_s = log_bytes_per_s(cluster.load) * share_of_load(cluster, topic);
    return bytes_per_s * seconds(retained(cluster, topic)) * topic.replication;
  };
  const double unassigned = 1 - assigned_share_of(cluster);
  double given = 0;
  double least = infinity;
  for (Topic topic : topics_of(cluster)) {
    if (topic.load_share) {
      given += bytes_of(topic);
      continue;
    }
    topic.weight = unassigned * cluster.partitions / topic.partitions;
    least = std::min(least, bytes_of(topic));
  }
  return given + least;
}

// Only topics with at most `replicas` share the unassigned load.
Scenario with_load_on_few_replicas(Scenario scenario, std::size_t index, int replicas) {
  Cluster& cluster = scenario.clusters[index];
  double partitions = 0;
  for (const Topic& topic : topics_of(cluster))
    partitions += !topic.load_share && topic.replication <= replicas ? topic.partitions : 0;
  const double each = (1 - assigned_share_of(cluster)) / partitions;
  for (Topic& topic : cluster.topics)
    if (!topic.load_share && !topic.holds_offsets())
      topic.load_share = topic.replication <= replicas ? each * topic.partitions : 0;
  return scenario;
}

double healthy_per_s(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const workload::Deployment deployment = deployment_of(scenario, world, cluster);
  return workload::capacity(deployment, workload::healthy(deployment)).per_s;
}

}  // namespace

std::optional<analysis::Alarm> disks_by_split(const Scenario& scenario, const world::Options& world,
                                              std::size_t cluster) {
  const Cluster& own = scenario.clusters[cluster];
  if (!is_split_assumed(own)) return std::nullopt;
  const BrokerDisks disks(scenario, world, cluster);
  double room = 0;
  for (const BrokerDisk& disk : disks.all()) room += room_for_log(disk, own);
  if (least_bytes_of_logs(own) > room || !given_topics_fit(scenario, world, cluster)) return std::nullopt;
  const auto lacking = [&](const BrokerDisk& disk) { return log_on(disk) - room_for_log(disk, own); };
  const BrokerDisk fullest = std::ranges::max(disks.all(), {}, lacking);
  const double needed = fullest.size + lacking(fullest);
  const std::string finding =
      fmt::format("the retention needs a disk of {}, but {} has {}", analysis::size_said(needed),
                  analysis::plain(fullest.name), analysis::size_said(fullest.size));
  return split_alarm(scenario, own, "disk", finding, fullest.size / needed);
}

std::optional<analysis::Alarm> capacity_by_split(const Scenario& scenario, const world::Options& world,
                                                 std::size_t cluster) {
  const Cluster& own = scenario.clusters[cluster];
  if (!is_split_assumed(own)) return std::nullopt;
  const double needed = demand_of(own);
  const double even = healthy_per_s(scenario, world, cluster);
  if (even >= needed) return std::nullopt;
  std::set<int> replications;
  for (const Topic& topic : topics_of(own))
    if (!topic.load_share) replications.insert(topic.replication);
  const auto is_enough = [&](int replicas) {
    const Scenario other = with_load_on_few_replicas(scenario, cluster, replicas);
    return healthy_per_s(other, to_world(other), cluster) >= needed;
  };
  if (std::ranges::none_of(replications, is_enough)) return std::nullopt;
  const double bytes = command_bytes_of(own);
  const std::string finding =
      fmt::format("the cluster sustains {}, but {} are needed", analysis::carried_said(even, bytes),
                  analysis::carried_said(needed, bytes));
  return split_alarm(scenario, own, analysis::capacity_subject, finding, even / needed);
}

}  // namespace nines::scenarios
