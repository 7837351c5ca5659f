#include "sim/run/figures/subject.hpp"

#include <algorithm>
#include <set>

#include "analysis/report/layout.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/replication.hpp"
#include "models/world/consequences.hpp"
#include "models/world/in_sync/stalls.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/kafka/topic_load.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/storage_of.hpp"
#include "sim/run/figures/client_words.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/figures/site_loss.hpp"
#include "sim/run/figures/survived.hpp"

namespace nines::scenarios {

namespace {

// Adds the risk of losing everything that the cluster runs on: its only zone, its only region, or all of its regions at once.
void add_site(analysis::Subject::Cluster& cluster, const world::Options& world, std::size_t index, std::size_t zone, std::size_t region) {
  const SiteLoss loss = site_loss_of(world, index);
  if (loss.per_year <= 0) return;
  cluster.site_losses_per_year = loss.per_year;
  cluster.is_part_of_site = loss.is_one_of_regions;
  cluster.may_keep_data = loss.may_keep_data;
  cluster.site = loss.is_one_of_regions ? "one of " + std::to_string(loss.regions) + " regions"
                 : loss.regions == 2    ? "both regions"
                 : loss.regions > 2     ? "all " + std::to_string(loss.regions) + " regions"
                 : loss.is_zone         ? world.topology.zones[zone].name
                                        : world.topology.regions[region].name;
  cluster.site_takes_s = loss.elsewhere_s + loss.restoring_s;
  cluster.loses_backups = loss.loses_backups;
  cluster.backup_every_s = loss.loses_at_most_s;
}

// Power failures that only hit a majority together with another fault are left out.
analysis::UnsyncedWrites unsynced_writes(const Cluster& cluster, const world::Options& world, std::size_t index) {
  const Product& product = product_of(cluster);
  const std::string key = product.in_sync ? "'inSync.writeback: 0'" : "'raft.flushDelay: 0'";
  const Wording remedy = product.sync_setting.empty() ? as_hint("write " + key)
                                                      : product.sync_setting + as_hint(". To simulate this setting, add " + key + " to the scenario");
  analysis::UnsyncedWrites risk{.seconds = seconds(product.in_sync ? product.in_sync->rules.writeback : cluster.profile.flush.delay),
                                .remedy = remedy,
                                .needs_all = product.in_sync.has_value()};
  const world::Consequences consequences(world, index);
  for (const failure::Mode& mode : world.modes) {
    if (mode.effect != failure::Effect::stop || !failure::stops_machines(mode.scope, mode.effect)) continue;
    for (const world::Consequence& hit : consequences.of(mode))
      if (hit.partitions.majority_inside > 0) risk.per_year += hit.per_s * seconds(year);
  }
  return risk;
}

std::vector<analysis::TopicFacts> topic_facts(const Cluster& cluster, const std::vector<Topic>& topics) {
  const bool is_rest_assumed = cluster.load.is_assumed || is_split_assumed(cluster);
  std::vector<analysis::TopicFacts> all;
  for (const Topic& topic : topics)
    if (!topic.name.empty())
      all.push_back({.name = topic.name,
                     .partitions = static_cast<std::size_t>(topic.partitions),
                     .replicas = static_cast<std::size_t>(topic.replication),
                     .min_replicas = topic.min_replicas,
                     .bytes_per_s = log_bytes_per_s(cluster.load) * share_of_load(cluster, topic),
                     .is_load_assumed = is_rest_assumed && !topic.load_share});
  return all;
}

analysis::InSyncFacts in_sync_facts(const Cluster& cluster, const world::InSyncRules& rules) {
  const std::vector<Topic> topics = topics_of(cluster);
  const auto [weakest, strongest] = std::ranges::minmax_element(topics, is_weaker);
  return {.min_replicas = weakest->min_replicas,
          .waits_for_all = rules.acks == world::Acks::all,
          .controllers = static_cast<std::size_t>(cluster.controllers),
          .are_controllers_apart = !cluster.controller_pool.empty(),
          .stall_s = world::in_sync::fencing_time(rules).mean_s,
          .deadline_s = seconds(cluster.profile.client_timeout),
          .weakest = is_weaker(*weakest, *strongest) ? topic_said(*weakest) : "",
          .replicas = static_cast<std::size_t>(weakest->replication),
          .topics = topic_facts(cluster, topics),
          .is_split_assumed = is_split_assumed(cluster)};
}

void add_product(analysis::Subject::Cluster& cluster, const Cluster& written, const world::Options& world, std::size_t index) {
  const Product& product = product_of(written);
  cluster.words = product.words;
  cluster.words.has_own_sites = world.topology.has_own_sites;
  analysis::keep_names(world.modes, cluster.words);
  for (const world::Cluster& named : world.clusters) analysis::keep_name(named.name, cluster.words);
  cluster.is_one_group = product.is_one_group;
  cluster.is_keep_alive_assumed = product.is_keep_alive_assumed;
  put_client_words(product, cluster);
  cluster.learners = static_cast<std::size_t>(written.learners);
  cluster.witnesses = static_cast<std::size_t>(written.witnesses);
  if (written.product != nullptr) cluster.evidence = product.evidence;
  if (cluster.evidence && written.calibration) cluster.evidence->capacity = analysis::Grounds::measured;
  if ((product.in_sync ? product.in_sync->rules.writeback : written.profile.flush.delay) > 0ns)
    cluster.unsynced = unsynced_writes(written, world, index);
  if (product.in_sync) cluster.in_sync = in_sync_facts(written, product.in_sync->rules);
  cluster.command_bytes = command_bytes_of(written);
  const auto waits = [](const failure::Mode& mode) { return mode.rollout && mode.rollout->wait_for != failure::Rollout::WaitFor::pause; };
  if (written.start.readiness.is_assumed && written.brokers > 1 && std::ranges::any_of(world.modes, waits))
    cluster.assumed_readiness_s = seconds(written.start.readiness.delay);
  if (const world::StartOptions& start = world.clusters[index].start; start.costs.is_sealed())
    cluster.unsealing = {seconds(start.costs.sealed_for(failure::Effect::planned_stop)), seconds(start.costs.sealed_for(failure::Effect::stop)),
                         seconds(failure::mean_wait(start.key_holders))};
}

Wording standby_said(const Scenario& scenario, const Cluster& cluster) {
  const std::optional<Standby> standby = scenario.operations ? scenario.operations->standby : std::nullopt;
  if (!standby || standby->kind != Standby::Kind::hot || cluster.support.hot_standby.empty()) return {};
  const auto time = [](Duration length) { return analysis::exact_time_said(seconds(length)); };
  std::string words = cluster.support.hot_standby + ", " + time(standby->behind) + (standby->is_lag_given ? " behind" : " behind (assumed)");
  if (!cluster.support.hot_standby_note.empty()) words += "; " + cluster.support.hot_standby_note;
  if (standby->moves_after) return analysis::plain(words) + "; operators switch to it after an outage of " + time(*standby->moves_after);
  return analysis::plain(words) + as_hint("; to use it in outages too, set operations.standby.movesAfter");
}

// The largest items that the bill lacks: ", excluding secondary storage and licence".
std::string exclusions(const Scenario& scenario, const Priced& priced) {
  std::vector<std::string> items;
  const bool exports = std::any_of(scenario.clusters.begin(), scenario.clusters.end(),
                                   [](const Cluster& cluster) { return cluster.exports() && cluster.costs.service.exported > 0; });
  if (exports && std::find(priced.left_out.begin(), priced.left_out.end(), "secondary storage") != priced.left_out.end())
    items.emplace_back("secondary storage");
  if (!scenario.costs.licence) items.emplace_back("licence");
  return (items.empty() ? "" : ", excluding " + analysis::listed(items)) + (priced.bill.gaps.empty() ? "" : "; " + no_price_for(priced.bill.gaps));
}

bool has_replicas_on_two_nodes(const services::Services& services) {
  for (const services::Component& component : services.components) {
    std::set<NodeId> pairs;  // The first node of each.
    for (const std::uint32_t p : component.processes)
      if (const std::vector<NodeId>& nodes = services.processes[p].others; nodes.size() == 2 && !pairs.insert(nodes.front()).second) return true;
  }
  return false;
}

analysis::Subject::Cluster described_cluster(const Cluster& written, const world::Options& world, std::size_t index, const analysis::Disasters& disasters) {
  analysis::Subject::Cluster cluster{.name = written.name,
                                     .brokers = static_cast<std::size_t>(written.brokers),
                                     .partitions = world.clusters[index].partitions.size(),
                                     .copies = 0,
                                     .nodes = 0,
                                     .zones = 0,
                                     .regions = {},
                                     .demand_per_s = demand_of(written),
                                     .commands = command_words(written),
                                     .may_lose_data = analysis::Layout(world).may_lose_data,
                                     .site = {},
                                     .backup_every_s = {},
                                     .is_task_assumed = written.load.is_task_assumed};
  std::set<std::size_t> nodes, zones, regions;
  for (const auto& replicas : world.clusters[index].partitions) {
    cluster.copies = std::max(cluster.copies, replicas.size());
    for (const auto& replica : replicas) {
      const NodeId node = world.brokers[replica.broker.index()].node;
      nodes.insert(node.index());
      zones.insert(world.topology.nodes[node.index()].zone.index());
      regions.insert(world.topology.region_of(node).index());
    }
  }
  // A broker without replicas still counts if it is a controller.
  for (std::size_t b = 0; written.controller_pool.empty() && std::cmp_less(b, written.controllers); ++b)
    zones.insert(world.topology.nodes[world.brokers[world.clusters[index].controllers()[b].index()].node.index()].zone.index());
  if (written.load.peak_per_s > cluster.demand_per_s) cluster.peak_per_s = written.load.peak_per_s;
  cluster.is_load_assumed = written.load.is_assumed;
  cluster.nodes = nodes.size();
  cluster.zones = zones.size();
  for (const std::size_t region : regions) cluster.regions.push_back(world.topology.regions[region].name);
  if (!regions.empty()) add_site(cluster, world, index, *zones.begin(), *regions.begin());
  add_product(cluster, written, world, index);
  cluster.has_lone_optimize = regions.size() > 1 && std::any_of(written.components.begin(), written.components.end(), [](const Component& one) {
                                return one.spec.name == "optimize" && one.spec.replicas == 1;
                              });
  cluster.survives = survived_failures(world, index);
  cluster.disasters = disasters;
  cluster.is_history_unknown = world::restore_of(world, index) != nullptr && written.exports() && !written.support.storages.empty() && !written.history;
  return cluster;
}

analysis::Subject::Cluster with_layout(analysis::Subject::Cluster cluster, const Scenario& scenario, const world::Options& world, std::size_t index) {
  using StorageNode = workload::SecondaryStorage::Node;
  cluster.layout = layout_behind_figures(scenario, world, index);
  // For a cluster in one zone, the answer gives the throughput after a node fails.
  cluster.has_fragile_storage = storage_stops_with(cluster.zones > 1 ? &StorageNode::zone : &StorageNode::host, scenario, world, index);
  cluster.standby = standby_said(scenario, scenario.clusters[index]);
  // Flushing does not help data in memory. It has an alarm instead.
  const std::vector<std::string>& pools = scenario.clusters[index].pools;
  const auto is_in_memory = [&](const NodePool& pool) { return pool.disk.type == "memory" && std::count(pools.begin(), pools.end(), pool.name) > 0; };
  if (std::any_of(scenario.topology.pools.begin(), scenario.topology.pools.end(), is_in_memory)) cluster.unsynced.reset();
  return cluster;
}

}  // namespace

analysis::Subject::Cluster subject_of(const Cluster& written, const world::Options& world, std::size_t index) {
  return described_cluster(written, world, index, disasters_of(world, index));
}

analysis::Subject subject_of(const Scenario& scenario, const world::Options& world, const CostAnswer& costs, std::span<const analysis::Disasters> known) {
  analysis::Subject subject;
  if (const auto price = costs.words()) {
    subject.price = price->total;
    subject.price_lacks = exclusions(scenario, *costs.bill());
    subject.price_of = "a month" + subject.price_lacks + (price->parts.empty() ? "" : "; " + price->parts);
  }
  subject.on_call = scenario.operations.value_or(Operations{}).coverage;
  subject.keeps_programs_apart = has_replicas_on_two_nodes(world.services);
  const auto spares_local_clients = [](const failure::Mode& mode) {
    return mode.effect == failure::Effect::cut_clients && mode.scope != failure::Scope::broker;
  };
  if (std::ranges::any_of(scenario.faults, spares_local_clients))
    subject.clients = scenario.topology.clients == Clients::inside ? analysis::Subject::Clients::inside : analysis::Subject::Clients::outside;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const analysis::Disasters disasters = known.empty() ? disasters_of(world, c) : with_retention(known[c], world, c);
    subject.clusters.push_back(with_layout(described_cluster(scenario.clusters[c], world, c, disasters), scenario, world, c));
  }
  return subject;
}

}  // namespace nines::scenarios
