#include "sim/server/review/fixes.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/explain/proposals.hpp"
#include "sim/commands/explain/trials.hpp"
#include "sim/run/figures/kafka/self_defeating.hpp"
#include "sim/run/figures/pod_alarms.hpp"
#include "sim/run/figures/survived.hpp"

namespace nines::scenarios::serve::review {
namespace {

constexpr int enough = 3;  // So many replicas, controllers or zones tolerate the loss of one.

using Steps = std::vector<Improvement>;  // The parts of one fix. Each has only its words and settings.
using IsSound = std::function<bool(const Evaluation&)>;

Improvement joined_steps(const Steps& steps) {
  Improvement all;
  std::vector<std::string> words;
  for (const Improvement& step : steps) {
    words.push_back(step.what);
    all.settings.insert(all.settings.end(), step.settings.begin(), step.settings.end());
  }
  all.what = analysis::listed(words);
  return all;
}

std::optional<Trial> sound_trial(const Variants& variants, const Steps& steps, const IsSound& is_sound) {
  std::optional<Trial> trial = steps.empty() ? std::nullopt : try_change(variants, 0, joined_steps(steps));
  if (!trial || !is_sound(trial->design) || trial->loses_load()) return std::nullopt;
  return trial;
}

// Applies all steps, and then leaves out those that are not needed, from the last one to the first.
std::optional<Improvement> smallest_fix(const Variants& variants, Steps steps, const IsSound& is_sound) {
  std::optional<Trial> best = sound_trial(variants, steps, is_sound);
  if (!best) return std::nullopt;
  for (auto i = std::ssize(steps) - 1; i >= 0; --i) {
    Steps fewer = steps;
    fewer.erase(fewer.begin() + i);
    if (std::optional<Trial> trial = sound_trial(variants, fewer, is_sound)) {
      best = std::move(trial);
      steps = std::move(fewer);
    }
  }
  best->change.per_month = best->extra_price();
  return best->change;
}

const NodePool* pool_named(const Scenario& scenario, const std::string& name) {
  const auto found = std::ranges::find(scenario.topology.pools, name, &NodePool::name);
  return found == scenario.topology.pools.end() ? nullptr : &*found;
}

Setting cluster_setting(const Cluster& cluster, const std::string& key, std::string value) {
  return {cluster.path + '.' + key, std::move(value)};
}

Setting pool_setting(const NodePool& pool, const char* key, std::string value) {
  return {"topology.nodePools." + pool.name + '.' + key, std::move(value)};
}

// Kafka's usual choice: at least three replicas, of which all but one must be in sync.
std::vector<Setting> topic_settings(const Cluster& cluster, const Topic& topic) {
  const int replicas = std::max(topic.replication, enough);
  const std::string path = "topics." + topic.name;
  return {cluster_setting(cluster, path + ".replication", std::to_string(replicas)),
          cluster_setting(cluster, path + ".minReplicas", std::to_string(replicas - 1))};
}

void add_in_sync_steps(const Cluster& cluster, Steps& steps) {
  const Topic usual = usual_topic(cluster);
  const int replicas = std::max(usual.replication, enough);
  const Setting minimum = cluster_setting(cluster, "inSync.minReplicas", std::to_string(replicas - 1));
  if (usual.replication < enough)
    steps.push_back({"keep 3 replicas (at least 2 in sync)", {{"replicas", "3"}, minimum}});
  else if (usual.tolerated() == 0)
    steps.push_back({fmt::format("lower min.insync.replicas to {}", replicas - 1), {minimum}});
  Improvement of_topics;
  std::vector<std::string> names;
  for (const Topic& topic : cluster.topics) {
    const bool is_usual = topic.replication == usual.replication && topic.min_replicas == usual.min_replicas;
    if (is_usual || topic.tolerated() > 0 || topic.holds_offsets()) continue;
    names.push_back(topic.name);
    for (Setting& one : topic_settings(cluster, topic)) of_topics.settings.push_back(std::move(one));
  }
  of_topics.what =
      "let " + (names.size() == 1 ? "the topic " + names.front() : fmt::format("{} topics", names.size())) +
      " tolerate a failed replica";
  if (!names.empty()) steps.push_back(std::move(of_topics));
}

Steps steps_for_a_machine(const Scenario& scenario) {
  const Cluster& cluster = scenario.clusters.front();
  const Product& product = product_of(cluster);
  Steps steps;
  if (!product.write_rule().is_majority())
    add_in_sync_steps(cluster, steps);
  else if (cluster.replication < enough)
    steps.push_back({"keep 3 replicas", {{"replicas", "3"}}});
  if (cluster.controllers > 0 && cluster.controllers < enough) {
    steps.push_back({"run 3 controllers", {cluster_setting(cluster, "controllers.count", "3")}});
    if (const NodePool* pool = pool_named(scenario, cluster.controller_pool);
        pool != nullptr && pool->nodes < enough)
      steps.back().settings.push_back(pool_setting(*pool, "nodes", "3"));
  }
  Improvement apart{product.words.say("give each {broker} its own machine"), {}};
  const int brokers = std::max(cluster.brokers, enough);
  if (const NodePool* pool = pool_named(scenario, cluster.pools.front());
      pool != nullptr && pool->nodes < brokers)
    apart.settings.push_back(pool_setting(*pool, "nodes", std::to_string(brokers)));
  if (cluster.spread == Spread::none) apart.settings.push_back(cluster_setting(cluster, "spread", "node"));
  if (!apart.settings.empty()) steps.push_back(std::move(apart));
  return steps;
}

Steps steps_for_a_zone(const Scenario& scenario) {
  const Cluster& cluster = scenario.clusters.front();
  const Product& product = product_of(cluster);
  const std::string zones = has_own_sites(scenario) ? "halls" : "zones";
  Steps steps = steps_for_a_machine(scenario);
  std::set<std::string> occupied;
  for (const std::string& name : cluster.pools)
    if (const NodePool* pool = pool_named(scenario, name))
      occupied.insert(pool->occupied.begin(), pool->occupied.end());
  if (scenario.topology.regions.size() == 1 && occupied.size() < enough) {
    steps.push_back({"use 3 " + zones, {{"zones", "3"}}});
    if (const NodePool* pool = pool_named(scenario, cluster.controller_pool))
      steps.push_back({"spread the controllers too",
                       {pool_setting(*pool, "zones", scenario.topology.regions.front().name + "/*")}});
  }
  if (cluster.spread != Spread::zone)
    steps.push_back(
        {product.words.say(cluster.spread == Spread::scheduler ? "pin the {broker}s to "
                                                               : "spread the {broker}s over the ") +
             zones,
         {cluster_setting(cluster, "spread", "zone")}});
  if (is_placed_at_random(cluster) && !product.zone_setting.empty())
    steps.push_back(
        {"keep the replicas in different " + zones, {cluster_setting(cluster, "placement", "across-zones")}});
  return steps;
}

// A smaller cluster could also fill the zones evenly, but only the user knows whether it would be large enough.
std::optional<Improvement> more_brokers(const Scenario& scenario) {
  const Cluster& cluster = scenario.clusters.front();
  for (const BetterLayout& layout : better_layouts(scenario, 0))
    if (layout.brokers > cluster.brokers)
      return Improvement{"run " + product_of(cluster).words.brokers(static_cast<std::size_t>(layout.brokers)),
                         settings_of(layout, scenario, 0)};
  return std::nullopt;
}

// More replicas need more space. If the steps alone give a design that cannot work, its disks grow in proportion.
Steps with_room_for_replicas(const Variants& variants, Steps steps) {
  const Scenario& scenario = variants.base().scenario();
  const Cluster& cluster = scenario.clusters.front();
  const NodePool* pool = pool_named(scenario, cluster.pools.front());
  const int fewest = std::ranges::min(topics_of(cluster), {}, &Topic::replication).replication;
  if (fewest >= enough || pool == nullptr || variants.with(joined_steps(steps).settings, 0)) return steps;
  const double gib = std::ceil(static_cast<double>(pool->disk.size_bytes) / 0x1p30 * enough / fewest);
  steps.push_back({"use larger disks", {pool_setting(*pool, "disk.size", fmt::format("{:.0f}Gi", gib))}});
  return steps;
}

bool raises_alarm(const Evaluation& design, const analysis::Alarm& alarm) {
  const auto is_same = [&](const analysis::Alarm& one) { return one.subjects == alarm.subjects; };
  return std::ranges::any_of(self_defeating_alarms(design.scenario(), design.world()), is_same) ||
         std::ranges::any_of(pod_alarms(design.scenario(), design.world()), is_same);
}

}  // namespace

bool tolerates_a_machine(const Evaluation& design) {
  return survived_machines(design.world(), 0).machines > 0;
}

std::uint32_t partitions_stopped_by_a_zone(const Evaluation& design) {
  const world::Consequences consequences(design.world(), 0);
  std::uint32_t most = 0;
  for (std::uint32_t zone = 0; zone < design.world().topology.zones.size(); ++zone)
    most = std::max(most, consequences.without(consequences.inside(failure::Scope::zone, zone)).no_quorum);
  return most;
}

bool tolerates_a_zone(const Evaluation& design) {
  return partitions_stopped_by_a_zone(design) == 0 &&
         !lacks_pinning(design.scenario().clusters.front(), design.world().topology);
}

const Component* lone_storage(const Evaluation& design) {
  const Cluster& cluster = design.scenario().clusters.front();
  for (const Component& one : cluster.components)
    if (one.spec.name == "secondaryStorage" && one.spec.runs == Runs::process && one.spec.replicas == 1 &&
        !cluster.storage.is_relational)
      return &one;
  return nullptr;
}

std::optional<Improvement> fix_for_a_machine(const Variants& variants) {
  Steps steps = with_room_for_replicas(variants, steps_for_a_machine(variants.base().scenario()));
  return smallest_fix(variants, std::move(steps), tolerates_a_machine);
}

std::optional<Improvement> fix_for_a_zone(const Variants& variants) {
  Steps steps = with_room_for_replicas(variants, steps_for_a_zone(variants.base().scenario()));
  const std::optional<Evaluation> spread = variants.with(joined_steps(steps).settings, 0);
  if (spread && !tolerates_a_zone(*spread))
    if (std::optional<Improvement> larger = more_brokers(spread->scenario()))
      steps.push_back(std::move(*larger));
  return smallest_fix(variants, std::move(steps), tolerates_a_zone);
}

std::optional<Improvement> fix_for_backups(const Variants& variants) {
  const auto has_backups = [](const Evaluation& design) {
    const std::optional<Operations>& operations = design.scenario().operations;
    return operations && operations->backup;
  };
  return smallest_fix(
      variants, {{"back up to another region every day", {{"operations.backup.every", "24h"}}}}, has_backups);
}

std::optional<Improvement> fix_for_storage(const Variants& variants) {
  const Cluster& cluster = variants.base().scenario().clusters.front();
  return smallest_fix(variants,
                      {{"run the storage on 3 nodes",
                        {cluster_setting(cluster, "components.secondaryStorage.replicas", "3")}}},
                      [](const Evaluation& design) { return lone_storage(design) == nullptr; });
}

std::optional<Improvement> fix_for_alarm(const Variants& variants, const analysis::Alarm& alarm,
                                         const Catalogs& catalogs) {
  const Evaluation& base = variants.base();
  if (!raises_alarm(base, alarm)) return std::nullopt;
  const Cluster& cluster = base.scenario().clusters.front();
  std::vector<Improvement> tried = proposals_for(base.scenario(), base.world(), 0, catalogs);
  if (const auto offsets = std::ranges::find_if(cluster.topics, &Topic::holds_offsets);
      offsets != cluster.topics.end())
    tried.push_back({"let the offsets topic tolerate a failed replica", topic_settings(cluster, *offsets)});
  if (product_of(cluster).has_topics())
    tried.push_back({"let Linux size the socket buffers",
                     {cluster_setting(cluster, "inSync.receiveBuffer", "0B"),
                      cluster_setting(cluster, "inSync.sendBuffer", "0B")}});
  const auto is_sound = [&](const Evaluation& design) { return !raises_alarm(design, alarm); };
  for (const Improvement& one : tried)
    if (std::optional<Improvement> fix = smallest_fix(variants, {one}, is_sound)) return fix;
  return std::nullopt;
}

}  // namespace nines::scenarios::serve::review
