#include "sim/commands/explain/repair/deciding.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/brief_answer.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"

namespace nines::scenarios::repair {
namespace {

struct Key {
  enum class Below : std::uint8_t { scenario, cluster, each_pool, each_topic };
  std::string_view path;
  Below below = Below::scenario;
};
constexpr Key of_cluster(std::string_view path) { return {path, Key::Below::cluster}; }
constexpr Key of_pool(std::string_view path) { return {path, Key::Below::each_pool}; }
constexpr Key of_topic(std::string_view path) { return {path, Key::Below::each_topic}; }
using Keys = std::vector<Key>;

struct KeysRow {
  std::string_view about;
  Keys remedies, facts{};
};

// By the subject of an alarm, or else by its kind. Rejections and most breaches know their keys themselves.
const KeysRow alarm_rows[] = {
    {"arm", {{"machine"}}, {{"product"}}},
    {"backup_interval", {{"operations.backup.every"}}, {{"operations.backup.takes"}, of_cluster("state")}},
    {"backups",
     {{"operations.backup.continuous"}},
     {{"backups"}, {"product"}, of_cluster("components.secondaryStorage.kind")}},
    {"capacity", {{"brokers"}, {"partitions"}, {"machine"}}, {{"load"}, {"tasks"}}},
    {"catch_up",
     {of_cluster("raft.snapshotPeriod")},
     {of_cluster("state"), of_cluster("start.transfer"), {"load"}}},
    {"disk",
     {of_pool("disk.size"), {"brokers"}},
     {of_cluster("footprint.retention"), of_topic("retention"), {"load"}, of_cluster("state")}},
    {"disks_in_memory", {of_pool("disk.type")}},
    {"disruption_budget", {{"operations.maxUnavailable"}}, {{"operations.budgets"}, {"replicas"}}},
    {"election_timeout", {of_cluster("raft.electionTimeout")}, {{"rtt"}}},
    {"hard_disks", {of_pool("disk.type")}},
    {"history", {}, {of_cluster("history.retention"), {"load"}}},
    {"hot_standby", {{"operations.standby.kind"}}},
    {"iops", {of_pool("disk.size"), of_pool("disk.iops"), {"machine"}}, {of_pool("disk.type")}},
    {"largest_disk",
     {of_pool("disk.volumes")},
     {of_pool("disk.size"), of_pool("disk.iops"), of_pool("disk.throughput")}},
    {"memory",
     {{"machine"}, of_cluster("resources.memory"), {"brokers"}},
     {{"partitions"}, of_cluster("footprint.memoryPerReplica")}},
    {"network_file_system", {of_pool("disk.type")}},
    {"optimize", {}, {of_cluster("components.optimize"), {"regions"}}},
    {"platform", {{"operations.platform"}}, {{"product"}, {"regions"}}},
    {"pods",
     {{"machine"}, of_pool("nodes")},
     {of_cluster("resources.requests.cpu"), of_cluster("resources.requests.memory")}},
    {"probe", {of_cluster("start.probe")}, {of_cluster("state")}},
    {"quota", {of_cluster("footprint.quota")}, {of_cluster("state")}},
    {"recovery_region", {}, {{"operations.recoveryRegion"}}},
    {"regions", {{"product"}}, {{"regions"}}},
    {"replicas", {{"replicas"}}},
    {"replication", {{"replicas"}, {"brokers"}}},
    {"requests", {of_cluster("flowControl.requests.fixed")}, {{"load"}}},
    {"round_trip", {}, {{"rtt"}, {"region2"}, {"region3"}}},
    {"storage", {of_cluster("components.secondaryStorage.kind"), {"product"}}},
    {"updates",
     {{"operations.upgrades.every"}},
     {{"operations.upgrades.pause"}, {"operations.upgrades.restart"}}},
    {"write_size", {of_cluster("footprint.maxWrite")}, {of_cluster("load.size"), of_cluster("load.payload")}},

    {"often_overloaded",
     {{"brokers"}, {"partitions"}, {"machine"}, of_cluster("resources.cpu")},
     {{"load"}, {"tasks"}}},
    {"self_defeating",
     {},
     {{"replicas"},
      {"min.insync.replicas"},
      {"acks"},
      of_cluster("inSync.uncleanElection"),
      of_topic("replication"),
      of_topic("minReplicas")}},
    {"too_small",
     {{"brokers"}, {"partitions"}, {"machine"}, of_cluster("resources.cpu"), of_pool("disk.size")},
     {{"load"}, {"tasks"}}},
    {"unpinned", {}, {of_cluster("spread"), of_cluster("placement")}},
    {"unstable",
     {of_cluster("raft.electionTimeout")},
     {of_cluster("raft.heartbeat"), {"rtt"}, of_pool("disk.type")}}};

// The alarms of the kind `self_defeating` that have a row here get it in place of the row of their kind.
const KeysRow self_defeating_rows[] = {
    {"buffers", {}, {of_cluster("inSync.receiveBuffer"), of_cluster("inSync.sendBuffer"), {"rtt"}}},
    {"controllers", {}, {{"zones"}, of_cluster("controllers.count"), of_cluster("controllers.nodePool")}},
    {"lifetime", {}, {of_pool("disk.lifetime")}},
    {"no_racks", {}, {of_cluster("placement"), {"zones"}}},
    {"readiness", {}, {of_cluster("start.readyWhen"), of_cluster("start.readyAfter")}},
    {"request_timeout", {}, {of_cluster("client.keepAlive")}},
    {"timers", {}, {of_cluster("inSync.session"), of_cluster("inSync.heartbeat")}},
    {"two_racks", {}, {{"zones"}, {"replicas"}, {"min.insync.replicas"}}}};

// By the beginning of a requirement's metric. The first row that matches applies.
const KeysRow requirement_rows[] = {
    {"backup.", {{"backups"}}},
    {"cost.", {{"machine"}, {"brokers"}, of_pool("nodes"), of_pool("disk.size"), {"costs.purchase"}}},
    {"demand_met", {{"brokers"}, {"partitions"}, {"machine"}, {"zones"}, {"load"}}},
    {"failover.", {of_cluster("raft.electionTimeout")}},
    {"latency.", {{"machine"}, of_pool("disk.type"), {"zones"}, {"rtt"}, {"load"}}},
    {"machine.", {{"machine"}}},
    {"rebuild.", {{"brokers"}, {"partitions"}, {"machine"}, of_pool("disk.throughput")}},
    {"requests.", {{"zones"}, {"replicas"}, of_cluster("client.library"), of_cluster("client.keepAlive")}},
    {"rpo", {{"backups"}, {"operations.backup.place"}, {"regions"}}},
    {"rto", {{"recovery"}, {"regions"}, {"operations.coverage"}}},
    {"throughput", {{"brokers"}, {"partitions"}, {"machine"}}},
    {"", {{"zones"}, {"replicas"}, {"regions"}, {"recovery"}, {"operations.coverage"}, {"target"}}}};

std::vector<const KeysRow*> rows_of_alarm(const analysis::Alarm& alarm) {
  const auto is_subject = [&](const KeysRow& row) {
    return std::ranges::count(alarm.subjects, row.about) > 0;
  };
  if (const auto* own = std::ranges::find_if(self_defeating_rows, is_subject);
      own != std::end(self_defeating_rows))
    return {own};
  if (const auto* of_kind = std::ranges::find(alarm_rows, key_of(alarm.kind), &KeysRow::about);
      of_kind != std::end(alarm_rows))
    return {of_kind};
  std::vector<const KeysRow*> rows;
  for (const KeysRow& row : alarm_rows)
    if (is_subject(row)) rows.push_back(&row);
  return rows;
}

void add_new_key(const std::string& key, std::vector<std::string>& all) {
  if (std::ranges::count(all, key) == 0) all.push_back(key);
}

// The design's own fields need a scenario with one cluster. With several, these keys take their place.
Key key_among_several(const Key& key) {
  static const std::map<std::string_view, Key> keys{
      {"brokers", of_cluster("brokers")}, {"load", of_cluster("load")},
      {"machine", of_pool("type")},       {"partitions", of_cluster("partitions")},
      {"product", of_cluster("profile")}, {"replicas", of_cluster("replication")},
      {"rtt", {"topology.distances"}},    {"zones", of_pool("zones")}};
  return key.below == Key::Below::scenario && keys.contains(key.path) ? keys.at(key.path) : key;
}

void add_listed_keys(const Keys& list, const Scenario& scenario, const Cluster& cluster,
                     std::vector<std::string>& all) {
  constexpr std::size_t most_topics = 3;  // The search finds the others.
  for (const Key& listed : list) {
    const auto [path, below] = scenario.clusters.size() > 1 ? key_among_several(listed) : listed;
    switch (below) {
      case Key::Below::scenario: add_new_key(std::string(path), all); break;
      case Key::Below::cluster: add_new_key(fmt::format("{}.{}", cluster.path, path), all); break;
      case Key::Below::each_pool:
        for (const std::string& pool : cluster.pools)
          add_new_key(fmt::format("topology.nodePools.{}.{}", pool, path), all);
        break;
      case Key::Below::each_topic:
        for (std::size_t t = 0; t < std::min(most_topics, cluster.topics.size()); ++t)
          add_new_key(fmt::format("{}.topics.{}.{}", cluster.path, cluster.topics[t].name, path), all);
        break;
    }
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
  const std::vector<const KeysRow*> rows = rows_of_alarm(alarm);
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    if (!alarm.cluster.empty() && alarm.cluster != cluster.name) continue;
    for (const KeysRow* row : rows) {
      add_listed_keys(row->remedies, scenario, cluster, keys.remedies);
      add_listed_keys(row->facts, scenario, cluster, keys.facts);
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
  std::ranges::for_each(report.alarms, add_for);
  return all;
}

Assumptions assumptions_with_keys(const analysis::Report& report, const Scenario& scenario) {
  Assumptions all;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const auto add = [&](const Keys& list) { add_listed_keys(list, scenario, cluster, all.keys); };
    const auto assume = [&](const char* words, const Keys& list) {
      add_new_key(words, all.words);
      add(list);
    };
    if (cluster.load.is_assumed) assume("the load", {{"load"}});
    if (!scenario.topology.unmeasured_trips.empty()) assume("the round trip", {{"rtt"}});
    if (cluster.spread == Spread::node && cluster.brokers > 1)
      assume("the worst spread over the zones", {of_cluster("spread")});
    const analysis::ClusterFigures figures{&report.metrics,
                                           scenario.clusters.size() > 1 ? cluster.name + '.' : "",
                                           report.subject.clusters.at(c)};
    for (const std::string& words : analysis::assumptions_of(figures, report.subject))
      add_new_key(words, all.words);
    if (!product_of(cluster).client.is_library_given)
      assume("the client library", {of_cluster("client.library")});
    add({{"tasks"},
         {"operations.coverage"},
         {"topology.clients"},
         of_cluster("spread"),
         of_cluster("client.keepAlive"),
         of_cluster("raft.electionTimeout")});
    add({of_cluster("service.processing"), {"catalogs.faults"}});
    if (cluster.is_state_assumed) add({of_cluster("state")});
    if (figures.cluster.disasters.retention) add({{"costs.backups.kept"}});
    if (product_of(cluster).counts_instances())
      add({of_cluster("components.secondaryStorage.resources.cpu")});
    add_fault_keys(figures, scenario, all.keys);
  }
  return all;
}

std::vector<std::string> usual_keys(const Scenario& scenario) {
  std::vector<std::string> all;
  for (const Cluster& cluster : scenario.clusters) {
    const auto add = [&](const Keys& list) { add_listed_keys(list, scenario, cluster, all); };
    if (scenario.clusters.size() > 1)
      add({{"brokers"}, {"replicas"}, {"partitions"}, {"machine"}, {"load"}, {"catalogs.prices"}});
    add({of_pool("nodes"), of_pool("disk.size"), of_pool("disk.type"), of_pool("price")});
    if (cluster.footprint.retention > Duration{0}) add({of_cluster("footprint.retention")});
    if (product_of(cluster).has_topics()) add({of_topic("replication"), of_topic("minReplicas")});
    if (product_of(cluster).counts_instances())
      add({of_cluster("load.busyHours"), of_cluster("components.secondaryStorage.kind"),
           of_cluster("components.secondaryStorage.replicas"), of_cluster("components.optimize"),
           of_cluster("components.connectors")});
    add({of_cluster("client.library"),
         {"operations.platform"},
         {"operations.coverage"},
         {"costs.convertTo"}});
  }
  return all;
}

}  // namespace nines::scenarios::repair
