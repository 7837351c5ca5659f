#include "scenarios/serve/controls/deciding.hpp"

#include <algorithm>
#include <map>
#include <sstream>
#include <utility>

#include "analysis/report/brief_answer.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/run/translate/cannot_work.hpp"
#include "scenarios/schema/product_rules.hpp"

namespace nines::scenarios::serve {
namespace {

// Keys are separated by blanks. One that begins with a point is below the cluster, one with @ below each of
// its node pools, and one with # below each of its topics.
struct KeysRow {
  const char* about = "";
  const char* remedies = "";
  const char* facts = "";
};

// By the subject of an alarm, or else by its kind. Rejections and most breaches know their keys themselves.
constexpr KeysRow alarm_rows[] = {
    {"arm", "machine", "product"},
    {"backup_interval", "operations.backup.every", "operations.backup.takes .state"},
    {"backups", "operations.backup.continuous", "backups product .components.secondaryStorage.kind"},
    {"capacity", "brokers partitions machine", "load tasks"},
    {"catch_up", ".raft.snapshotPeriod", ".state .start.transfer load"},
    {"disk", "@disk.size brokers", ".footprint.retention #retention load .state"},
    {"disks_in_memory", "@disk.type"},
    {"disruption_budget", "operations.maxUnavailable", "operations.budgets replicas"},
    {"election_timeout", ".raft.electionTimeout", "rtt"},
    {"hard_disks", "@disk.type"},
    {"history", "", ".history.retention load"},
    {"hot_standby", "operations.standby.kind"},
    {"iops", "@disk.size @disk.iops machine", "@disk.type"},
    {"largest_disk", "@disk.volumes", "@disk.size @disk.iops @disk.throughput"},
    {"memory", "machine .resources.memory brokers", "partitions .footprint.memoryPerReplica"},
    {"network_file_system", "@disk.type"},
    {"optimize", "", ".components.optimize regions"},
    {"platform", "operations.platform", "product regions"},
    {"pods", "machine @nodes", ".resources.requests.cpu .resources.requests.memory"},
    {"probe", ".start.probe", ".state"},
    {"quota", ".footprint.quota", ".state"},
    {"recovery_region", "", "operations.recoveryRegion"},
    {"regions", "product", "regions"},
    {"replicas", "replicas"},
    {"replication", "replicas brokers"},
    {"requests", ".flowControl.requests.fixed", "load"},
    {"round_trip", "", "rtt region2 region3"},
    {"storage", ".components.secondaryStorage.kind product"},
    {"updates", "operations.upgrades.every", "operations.upgrades.pause operations.upgrades.restart"},
    {"write_size", ".footprint.maxWrite", ".load.size .load.payload"},

    {"often_overloaded", "brokers partitions machine .resources.cpu", "load tasks"},
    {"self_defeating", "",
     "replicas min.insync.replicas acks .inSync.uncleanElection #replication #minReplicas"},
    {"too_small", "brokers partitions machine .resources.cpu @disk.size", "load tasks"},
    {"unpinned", "", ".spread .placement"},
    {"unstable", ".raft.electionTimeout", ".raft.heartbeat rtt @disk.type"}};

// By the beginning of a requirement's metric. The first row that matches applies.
constexpr KeysRow requirement_rows[] = {{"backup.", "backups"},
                                        {"cost.", "machine brokers @nodes @disk.size costs.purchase"},
                                        {"demand_met", "brokers partitions machine zones load"},
                                        {"failover.", ".raft.electionTimeout"},
                                        {"latency.", "machine @disk.type zones rtt load"},
                                        {"machine.", "machine"},
                                        {"requests.", "zones replicas .client.library .client.keepAlive"},
                                        {"rpo", "backups operations.backup.place regions"},
                                        {"rto", "recovery regions operations.coverage"},
                                        {"throughput", "brokers partitions machine"},
                                        {"", "zones replicas regions recovery operations.coverage target"}};

void add_new_key(const std::string& key, std::vector<std::string>& all) {
  if (std::ranges::count(all, key) == 0) all.push_back(key);
}

// The design's own fields need a scenario with one cluster. With several, these keys take their place.
std::string key_among_several(const std::string& field) {
  static const std::map<std::string, const char*> keys{
      {"brokers", ".brokers"},       {"load", ".load"},       {"machine", "@type"},
      {"partitions", ".partitions"}, {"product", ".profile"}, {"replicas", ".replication"},
      {"rtt", "topology.distances"}, {"zones", "@zones"}};
  return keys.contains(field) ? keys.at(field) : field;
}

void add_listed_keys(const std::string& list, const Scenario& scenario, const Cluster& cluster,
                     std::vector<std::string>& all) {
  constexpr std::size_t most_topics = 3;  // The search finds the others.
  std::istringstream keys(list);
  for (std::string key; keys >> key;) {
    if (scenario.clusters.size() > 1) key = key_among_several(key);
    if (key.front() == '@')
      for (const std::string& pool : cluster.pools)
        add_new_key("topology.nodePools." + pool + '.' + key.substr(1), all);
    else if (key.front() == '#')
      for (std::size_t t = 0; t < std::min(most_topics, cluster.topics.size()); ++t)
        add_new_key(cluster.path + ".topics." + cluster.topics[t].name + '.' + key.substr(1), all);
    else
      add_new_key(key.front() == '.' ? cluster.path + key : key, all);
  }
}

// The keys that the rules of the product and of the platform name.
void add_rule_keys(const Scenario& scenario, std::size_t index, DecidingKeys& keys) {
  const Cluster& cluster = scenario.clusters[index];
  for (const auto& rejection : rejections_of(cluster))
    for (const std::string& key : rejection.keys) add_new_key(cluster.path + '.' + key, keys.remedies);
  for (const Breach& breach : breaches_of(scenario, index))
    for (const std::string& path : breach.paths)
      add_new_key(path, path.ends_with(".retention") ? keys.facts : keys.remedies);
}

// The rates and durations of the failure modes that cause the most downtime.
void add_fault_keys(const analysis::ClusterFigures& figures, const Scenario& scenario,
                    std::vector<std::string>& all) {
  constexpr double notable = 0.1;
  for (const failure::Mode& mode : scenario.faults) {
    if (figures.value(analysis::named::downtime_share + mode.name).value_or(0) < notable) continue;
    add_new_key(mode.rollout ? "operations.upgrades.every" : "faults." + mode.name + ".rate", all);
    add_new_key(mode.rollout ? "operations.upgrades.restart" : "faults." + mode.name + ".duration", all);
  }
}

}  // namespace

DecidingKeys keys_of_alarm(const analysis::Alarm& alarm, const Scenario& scenario) {
  DecidingKeys keys;
  const bool is_by_kind = std::ranges::count(alarm_rows, key_of(alarm.kind), &KeysRow::about) > 0;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    if (!alarm.cluster.empty() && alarm.cluster != cluster.name) continue;
    for (const KeysRow& row : alarm_rows) {
      if (is_by_kind ? key_of(alarm.kind) != row.about : std::ranges::count(alarm.subjects, row.about) == 0)
        continue;
      add_listed_keys(row.remedies, scenario, cluster, keys.remedies);
      add_listed_keys(row.facts, scenario, cluster, keys.facts);
    }
    if (alarm.kind == analysis::Alarm::Kind::cannot_work) add_rule_keys(scenario, c, keys);
  }
  return keys;
}

std::vector<std::string> deciding_keys(const analysis::Report& report, const Scenario& scenario) {
  std::vector<std::string> all;
  const auto add_for = [&](const analysis::Alarm& alarm) {
    const DecidingKeys keys = keys_of_alarm(alarm, scenario);
    for (const std::string& key : keys.remedies) add_new_key(key, all);
    for (const std::string& key : keys.facts) add_new_key(key, all);
  };
  const analysis::DesignVerdict verdict = analysis::verdict_of(report);
  std::ranges::for_each(verdict.obstacles, add_for);
  for (const analysis::Expectation& line : verdict.missed) {
    const KeysRow& row = *std::ranges::find_if(
        requirement_rows, [&](const KeysRow& one) { return line.metric.starts_with(one.about); });
    for (const Cluster& cluster : scenario.clusters) add_listed_keys(row.remedies, scenario, cluster, all);
    if (line.metric != analysis::named::uptime_all) add_new_key("expect", all);
  }
  std::ranges::for_each(report.raised, add_for);
  return all;
}

Assumptions assumptions_with_keys(const analysis::Report& report, const Scenario& scenario) {
  Assumptions all;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const auto add = [&](const char* list) { add_listed_keys(list, scenario, cluster, all.keys); };
    const auto assume = [&](const char* words, const char* list) {
      add_new_key(words, all.words);
      add(list);
    };
    if (cluster.load.is_assumed) assume("the load", "load");
    if (!scenario.topology.unmeasured_trips.empty()) assume("the round trip", "rtt");
    if (cluster.spread == Spread::node && cluster.brokers > 1)
      assume("the worst spread over the zones", ".spread");
    const analysis::ClusterFigures figures{&report.metrics,
                                           scenario.clusters.size() > 1 ? cluster.name + '.' : "",
                                           report.subject.clusters.at(c)};
    for (const std::string& words : analysis::assumptions_of(figures, report.subject))
      add_new_key(words, all.words);
    if (!product_of(cluster).client.is_library_given) assume("the client library", ".client.library");
    add("tasks operations.coverage topology.clients .spread .client.keepAlive .raft.electionTimeout");
    add(".service.processing catalogs.faults");
    if (cluster.is_state_assumed) add(".state");
    if (figures.cluster.disasters.retention) add("costs.backups.kept");
    if (product_of(cluster).counts_instances()) add(".components.secondaryStorage.resources.cpu");
    add_fault_keys(figures, scenario, all.keys);
  }
  return all;
}

std::vector<std::string> usual_keys(const Scenario& scenario) {
  std::vector<std::string> all;
  for (const Cluster& cluster : scenario.clusters) {
    const auto add = [&](const char* list) { add_listed_keys(list, scenario, cluster, all); };
    if (scenario.clusters.size() > 1) add("brokers replicas partitions machine load");
    add("@nodes @disk.size @disk.type @price");
    if (cluster.footprint.retention > Duration{0}) add(".footprint.retention");
    if (product_of(cluster).has_topics()) add("#replication #minReplicas .topics");
    if (product_of(cluster).counts_instances())
      add(".load.busyHours .components.secondaryStorage .components.optimize .components.connectors");
    add(".client.library operations.platform operations.coverage catalogs.prices costs.convertTo");
  }
  return all;
}

}  // namespace nines::scenarios::serve
