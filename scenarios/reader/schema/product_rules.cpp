#include "scenarios/reader/schema/product_rules.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/kafka/timers.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/layout.hpp"

namespace nines::scenarios {
namespace {

std::string timer_said(Duration time) { return analysis::exact_time_said(seconds(time)); }

void reject_groups(const Cluster& cluster, const Product& product, std::vector<Rejection>& all) {
  if (!product.is_one_group || cluster.partitions == 1) return;
  const std::string scope = product.words.scope.empty() ? "" : ". The profile covers " + product.words.scope;
  all.push_back({"groups",
                 {"partitions"},
                 fmt::format("{} has one Raft group, not {}", product.words.name, cluster.partitions) + as_detail(scope) + as_hint(". Write 'partitions: 1'")});
}

void reject_replicas(const Cluster& cluster, const Product& product, std::vector<Rejection>& all) {
  const analysis::ProductWords& words = product.words;
  if (product.most_replicas > 0 && cluster.replication > product.most_replicas)
    all.push_back({"replicas",
                   {"replication"},
                   fmt::format("{} allows at most {} replicas of a {}, not {}", words.name, product.most_replicas, words.partition, cluster.replication)});
  else if (product.needs_odd_replicas && cluster.replication % 2 == 0)
    all.push_back({"replicas", {"replication"}, fmt::format("{} accepts only odd numbers of replicas, not {}", words.name, cluster.replication)});
}

void reject_members(const Cluster& cluster, const Product& product, std::vector<Rejection>& all) {
  const analysis::ProductWords& words = product.words;
  if (const int most = product.members.most_learners; cluster.learners > most)
    all.push_back({"learners",
                   {"learners"},
                   most == 0 ? fmt::format("{} has no {}s without a vote", words.name, words.broker)
                             : fmt::format("this release of {} allows at most {} without a vote, not {}", words.name,
                                           most == 1 ? "one " + words.broker : fmt::format("{} {}s", most, words.broker), cluster.learners)});
  if (cluster.witnesses > 0 && !product.members.has_witnesses)
    all.push_back({"witness",
                   {"witness"},
                   fmt::format("{} has no witness: any voting {} can become the leader, so it needs a machine like the others", words.name, words.broker)});
}

// Whether a script adds members to the cluster, which must be among its brokers from the start.
bool adds_members(const Scenario& scenario, std::size_t cluster) {
  const auto adds = [&](const std::vector<world::MemberStep>& steps) {
    return std::any_of(steps.begin(), steps.end(), [&](const world::MemberStep& step) { return step.cluster == cluster; });
  };
  return adds(scenario.member_steps) ||
         std::any_of(scenario.incidents.begin(), scenario.incidents.end(), [&](const Incident& incident) { return adds(incident.member_steps); });
}

// Kafka's ProducerConfig requires a delivery.timeout.ms of at least request.timeout.ms.
void reject_producers(const Cluster& cluster, const Product& product, std::vector<Rejection>& all) {
  if (!product.has_topics()) return;
  if (product.client_way != clients::Way::leader) all.push_back({"clients", {"client.way"}, product.words.name + "'s producers write to the leader"});
  const Duration attempt = client_rules_of(cluster).keep_alive.most;
  const bool has_that_rule = !product.client.library || product.client.library->option("request.timeout.ms") != nullptr;
  if (const Duration timeout = cluster.profile.client_timeout; has_that_rule && attempt > timeout)
    all.push_back({"clients",
                   {"client.keepAlive", "client.timeout", "client.options"},
                   fmt::format("{}'s producers do not start if request.timeout.ms ({}) exceeds delivery.timeout.ms ({})", product.words.name,
                               timer_said(attempt), timer_said(timeout))});
}

void reject_minimum(const Cluster& cluster, const Product& product, std::vector<Rejection>& all) {
  if (const std::optional<Topic> topic = topic_that_refuses_writes(cluster))
    all.push_back({"minimum_above_replicas",
                   {"inSync.minReplicas", "topics"},
                   fmt::format("This release of {} refuses every write with acks=all to {}, because min.insync.replicas exceeds the replication "
                               "factor of {}",
                               product.words.name, topic->name.empty() ? "new topics" : topic_said(*topic), topic->replication)});
}

void reject_timers(const Cluster& cluster, const Product& product, std::vector<Rejection>& all) {
  const Duration heartbeat = cluster.profile.heartbeat, timeout = cluster.profile.election_timeout;
  const auto add = [&](const std::string& text) {
    all.push_back({"timers", {"raft.electionTimeout", "raft.heartbeat"}, product.words.name + ' ' + text});
  };
  if (const auto& fixed = product.fixed_timers; fixed && (heartbeat != fixed->heartbeat || timeout != fixed->election_timeout))
    add(fmt::format("has no settings for its timers: the heartbeat is always {}, and the election timeout begins at {}", timer_said(fixed->heartbeat),
                    timer_said(fixed->election_timeout)));
  else if (timeout < heartbeat * product.least_heartbeats)
    add(fmt::format("does not start with an election timeout below {} heartbeats: {} here, not {}", product.least_heartbeats,
                    timer_said(heartbeat * product.least_heartbeats), timer_said(timeout)));
  else if (product.longest_election_timeout > 0ns && timeout > product.longest_election_timeout)
    add(fmt::format("does not start with an election timeout above {}, and this one is {}", timer_said(product.longest_election_timeout), timer_said(timeout)));
  if (is_lag_below_fetch_wait(product))
    all.push_back({"timers", {"inSync.lag"}, product.words.name + " does not start if replica.lag.time.max.ms is below replica.fetch.wait.max.ms, which is 500 by default"});
}

// Whether the file or the command line gives this key of the cluster.
bool writes_key(const Scenario& scenario, const Cluster& cluster, const std::string& key) {
  const Place place = scenario.place_of(cluster.path + '.' + key);
  return place.line > 0 || place.file != scenario.file;
}

Place written_place(const Scenario& scenario, const Cluster& cluster, const std::vector<std::string>& keys) {
  const auto written = std::find_if(keys.begin(), keys.end(), [&](const std::string& key) { return writes_key(scenario, cluster, key); });
  return scenario.place_of(cluster.path + '.' + (written == keys.end() ? "profile" : *written));
}

// What the user must know about the placement across zones; empty if nothing. The profile's default matters only where round robin is worse.
Wording placement_caveat(const Scenario& scenario, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  const Product& product = product_of(cluster);
  if (cluster.placement != Placement::round_robin || product.placement != PlacementRule::across_zones) return {};
  if (product.zone_setting.empty())
    return product.words.name + " has no rule that keeps replicas in different zones" +
           as_hint("; list them under 'placement.fixed', or use 'placement.zoneAware'");
  if (writes_key(scenario, cluster, "placement")) return {};
  const Scenario unaware = with_rule(scenario, index, PlacementRule::round_robin);
  if (partitions_wasting_zones(unaware, index) == 0) return {};
  return fmt::format("the figures assume that {} keeps replicas in different zones: {}", product.words.name, product.zone_setting) +
         as_hint(". Confirm it with 'placement: across-zones', or write 'placement: random'");
}

std::vector<analysis::ProductWords> words_of_clusters(const Scenario& scenario) {
  std::vector<analysis::ProductWords> products;
  products.reserve(scenario.clusters.size());
  for (const Cluster& cluster : scenario.clusters) products.push_back(product_of(cluster).words);
  return products;
}

}  // namespace

std::vector<Rejection> rejections_of(const Cluster& cluster) {
  std::vector<Rejection> all;
  const Product& product = product_of(cluster);
  reject_groups(cluster, product, all);
  reject_replicas(cluster, product, all);
  reject_members(cluster, product, all);
  reject_timers(cluster, product, all);
  reject_producers(cluster, product, all);
  reject_minimum(cluster, product, all);
  return all;
}

void warn_of_product_rules(const Scenario& scenario, Context& context) {
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const Product& product = product_of(cluster);
    for (const Rejection& rejection : rejections_of(cluster)) context.warning(written_place(scenario, cluster, rejection.keys), rejection.words);
    const int members = cluster.replication + cluster.learners, others = cluster.brokers - cluster.replication;
    if (product.is_one_group && cluster.partitions == 1 && cluster.brokers > members && !adds_members(scenario, c))
      context.warning(
          written_place(scenario, cluster, {"replication"}),
          fmt::format("every {} of {} has a replica, but here only {} of {} do", product.words.broker, product.words.name, members, cluster.brokers) +
              as_hint(fmt::format("; write 'replication: {}'", cluster.brokers - cluster.learners)) +
              as_hint(others <= product.members.most_learners ? fmt::format(", or 'learners: {}' if they do not vote", others) : ""));
    if (const Wording caveat = placement_caveat(scenario, c); !caveat.text.empty())
      context.warning(written_place(scenario, cluster, {"placement"}), caveat);
  }
}

// People notice it and follow their manual; a program looks every minute.
Duration usual_replacing_time(ReplacedBy by) { return by == ReplacedBy::people ? 30min : by == ReplacedBy::operator_program ? 1min : 0min; }

bool changes_members(const Scenario& scenario, const Cluster& cluster) {
  const MemberRules& rules = product_of(cluster).members;
  const bool heals =
      rules.is_healing_on && (rules.healing == SelfHealing::removes || (rules.healing == SelfHealing::copies && cluster.brokers > cluster.replication));
  return heals || cluster.learners > 0 || adds_members(scenario, static_cast<std::size_t>(&cluster - scenario.clusters.data()));
}

std::string scope_of(const Scenario& scenario) { return analysis::scope_said(words_of_clusters(scenario)); }

analysis::ProductWords table_words_of(const Scenario& scenario) {
  analysis::ProductWords words = analysis::table_words(words_of_clusters(scenario));
  words.has_own_sites = has_own_sites(scenario);
  analysis::keep_names(scenario.faults, words);
  for (const Cluster& cluster : scenario.clusters) analysis::keep_name(cluster.name, words);
  return words;
}

double command_bytes_of(const Cluster& cluster) { return product_of(cluster).counts_bytes ? static_cast<double>(cluster.load.bytes) : 0; }

std::string release_said(const Cluster& cluster) {
  const Product& product = product_of(cluster);
  return product.words.name.empty() || product.chart.empty() ? cluster.profile_name : product.words.name + ' ' + product.chart;
}

const RecommendedSize* recommended_size(const Product& product, double per_s) {
  const std::vector<RecommendedSize>& by_load = product.sizes;
  const auto found =
      std::find_if(by_load.begin(), by_load.end(), [&](const RecommendedSize& size) { return size.up_to_per_s.value_or(per_s) >= per_s; });
  return found != by_load.end() ? &*found : by_load.empty() ? nullptr : &by_load.back();
}

double share_of_size(const MachineType& type, const RecommendedSize& size) {
  const auto share = [](auto has, auto recommended) {
    return has > 0 && has < recommended ? static_cast<double>(has) / static_cast<double>(recommended) : 1.0;
  };
  return std::min({share(type.cores, size.cores), share(type.physical_cores(), size.physical_cores), share(type.memory_bytes, size.memory_bytes)});
}

std::optional<double> share_of_recommended_size(const Scenario& scenario, const Cluster& cluster) {
  const Load& load = cluster.load;
  const RecommendedSize* size =
      recommended_size(product_of(cluster), load.kind == Load::Kind::process_instances ? load.process_instances_per_s : load.appends_per_s);
  if (size == nullptr) return std::nullopt;
  double least = 1;
  for (const NodePool& pool : scenario.topology.pools)
    if (std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) != cluster.pools.end())
      least = std::min(least, share_of_size(pool.machine, *size));
  return least;
}

}  // namespace nines::scenarios
