#include "scenarios/reader/translate/cannot_work.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/failure/rolling_update.hpp"
#include "models/workload/capacity.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/data_lifetime.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/kafka/other_splits.hpp"
#include "scenarios/reader/translate/pods.hpp"
#include "scenarios/reader/translate/standby.hpp"
#include "scenarios/reader/translate/start_obstacles.hpp"
#include "scenarios/reader/translate/thresholds.hpp"
#include "scenarios/reader/translate/unread_alarms.hpp"

namespace nines::scenarios {
namespace {

using analysis::size_said;

bool has_own_retentions(const Cluster& cluster) {
  return std::ranges::any_of(topics_of(cluster), [&](const Topic& topic) { return retained(cluster, topic) != cluster.footprint.retention; });
}

// What makes the disks keep their log for so long, and the remedy.
std::pair<std::string, Wording> reason_for_log(const Scenario& scenario, const Cluster& cluster) {
  const double kept_s = kept_log_s(scenario, cluster);
  const std::string time = analysis::exact_time_said(kept_s);
  if (has_own_retentions(cluster)) return {"The retention of the topics", " Reduce the retention, or use larger disks."};
  if (kept_s <= mean_retained_s(cluster)) return {"The retention of " + time, as_hint(" Shorten footprint.retention, or use larger disks.")};
  if (kept_s > uncompacted_log_s(cluster))
    return {"The log of " + time + " between continuous backups", " Take backups more often, or use larger disks."};
  return {"The log between two snapshots", " Use larger disks."};
}

// A state of assumed size counts as nothing here.
std::optional<Wording> too_small_disk(const Scenario& scenario, const world::Options& world, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  const BrokerDisks disks(scenario, world, index);
  if (disks.all().empty()) return std::nullopt;
  const auto spare = [](const BrokerDisk& one) { return one.room(0) - one.log_per_s * one.kept_s; };
  BrokerDisk disk = cluster.topics.empty() ? disks.all().front() : std::ranges::min(disks.all(), {}, spare);
  if (cluster.is_state_assumed) disk.state = 0;
  const double room = disk.room(cluster.footprint.free_for_commands), log = disk.log_per_s * disk.kept_s;
  if (log <= room) return std::nullopt;
  const std::string needs =
      fmt::format("needs a disk of {}, but {} has {}", size_said(disk.size - room + log), analysis::plain(disk.name), size_said(disk.size));
  if (room > 0) {
    const auto [reason, remedy] = reason_for_log(scenario, cluster);
    return fmt::format("{} {}.", reason, needs) +
           as_detail(fmt::format(" At this load, the disk is full after {}.", analysis::time_said(disk.time_to_hold_s(room))) + remedy);
  }
  const std::string what =
      disk.state > 0 ? fmt::format("The state of {}", analysis::number_of(static_cast<std::size_t>(disk.replicas), "replica", "replicas")) : "A broker";
  return fmt::format("{} {}.", what, needs) + as_detail(" It rejects all commands. Use larger disks.");
}

std::optional<Wording> too_frequent_backups(const Scenario& scenario, const world::Options& /*world*/, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  if (!scenario.operations || !scenario.operations->backup) return std::nullopt;
  const Duration every = scenario.operations->backup->every, takes = backup_time(scenario, cluster);
  if (takes <= every) return std::nullopt;
  return fmt::format("A backup takes {}, but one is due every {}. Each backup therefore waits for the previous one.",
                     analysis::time_said(seconds(takes)), analysis::exact_time_said(seconds(every))) +
         as_hint(" Raise operations.backup.every.");
}

std::optional<Wording> recovery_in_place(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  if (!scenario.operations || !recovers_in_place(scenario, world, cluster)) return std::nullopt;
  return fmt::format("The cluster itself runs in {}, so backups and a standby there are lost with it.", scenario.operations->recovery_region) +
         as_hint(" Set operations.recoveryRegion to another region.");
}

std::optional<Wording> disks_in_memory(const Scenario& scenario, const world::Options& /*world*/, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.disk.type == "memory" && std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) != cluster.pools.end())
      return fmt::format("The brokers of pool {} keep their data in memory and lose all of it whenever a machine stops or loses power.",
                         analysis::plain(pool.name)) +
             as_detail(" Use disks.");
  return std::nullopt;
}

std::optional<Wording> unsold_disks(const Scenario& scenario, const world::Options& /*world*/, std::size_t index) {
  for (const NodePool& pool : scenario.topology.pools) {
    const Disk& disk = pool.disk;
    const auto exceeds = [&](auto value, auto limit) { return limit > 0 && value / disk.volumes > limit; };
    std::vector<std::string> limits;
    if (exceeds(disk.size_bytes, disk.largest.up_to_bytes)) limits.push_back(size_said(static_cast<double>(disk.largest.up_to_bytes)));
    if (exceeds(disk.iops, disk.largest.iops)) limits.push_back(analysis::said(disk.largest.iops) + " IOPS");
    if (exceeds(disk.bytes_per_s, disk.largest.bytes_per_s)) limits.push_back(analysis::said(disk.largest.bytes_per_s / 0x1p20) + " MiB/s");
    if (!limits.empty() && std::ranges::count(scenario.clusters[index].pools, pool.name) > 0)
      return fmt::format("A {} volume is limited to {}, but the disks of pool {} exceed that.", analysis::plain(disk.type), analysis::listed(limits),
                         analysis::plain(pool.name)) +
             as_detail(" Use more brokers, or several volumes for each" + as_hint(" (disk.volumes)") + ".");
  }
  return std::nullopt;
}

std::optional<Wording> exceeded_quota(const Scenario& scenario, const world::Options& /*world*/, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  const std::int64_t quota = cluster.footprint.quota;
  if (quota <= 0 || cluster.is_state_assumed || cluster.state_bytes <= quota) return std::nullopt;
  return fmt::format("The state of {} exceeds the quota of {}, so {} accepts no writes.", size_said(static_cast<double>(cluster.state_bytes)),
                     size_said(static_cast<double>(quota)), cluster.profile_name) +
         as_hint(" Raise footprint.quota, both in the scenario and in the product.");
}

std::optional<Wording> too_large_write(const Scenario& scenario, const world::Options& /*world*/, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  const std::int64_t most = cluster.footprint.largest_write;
  const std::int64_t size = cluster.load.kind == Load::Kind::process_instances ? cluster.load.payload_bytes : cluster.load.bytes;
  if (most <= 0 || size <= most) return std::nullopt;
  const std::string& name = product_of(cluster).words.name;
  return fmt::format("{} accepts at most {} in one write, so it rejects these writes of {}.", name.empty() ? cluster.profile_name : name,
                     size_said(static_cast<double>(most)), size_said(static_cast<double>(size))) +
         as_detail(" Use smaller writes" + as_hint(", or raise footprint.maxWrite, both in the scenario and in the product") + ".");
}

// Compares what the replicas of one broker reserve with its limit, and what those of all clusters on a machine reserve with its memory.
std::optional<Wording> too_little_memory(const Scenario& scenario, const world::Options& world, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  if (cluster.footprint.memory_per_replica <= 0) return std::nullopt;
  std::map<BrokerId, double> of_broker;
  std::map<NodeId, double> of_node;
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    for (const auto& partition : world.clusters[c].partitions)
      for (const world::Replica& replica : partition) {
        const auto bytes = static_cast<double>(scenario.clusters[c].footprint.memory_per_replica);
        of_node[world.brokers[replica.broker.index()].node] += bytes;
        if (c == index) of_broker[replica.broker] += bytes;
      }
  const auto sentence = [&](const std::string& where, double needed, std::int64_t there) {
    return fmt::format("The replicas on {} reserve {} of memory, but it has only {}.", analysis::plain(where), size_said(needed),
                       size_said(static_cast<double>(there))) +
           as_detail(" Brokers can run out of memory. Use more memory or brokers" + as_hint(", or lower footprint.memoryPerReplica") + ".");
  };
  for (const auto& [id, needed] : of_broker) {
    const world::Broker& broker = world.brokers[id.index()];
    if (cluster.memory_limit_bytes > 0 && needed > static_cast<double>(cluster.memory_limit_bytes))
      return sentence("broker " + broker.name, needed, cluster.memory_limit_bytes);
    const topology::Node& node = world.topology.nodes[broker.node.index()];
    for (const NodePool& pool : scenario.topology.pools)
      if (pool.name == node.pool && pool.machine.memory_bytes > 0 && of_node[broker.node] > static_cast<double>(pool.machine.memory_bytes))
        return sentence(node.name, of_node[broker.node], pool.machine.memory_bytes);
  }
  return std::nullopt;
}

// Even without the brokers' starts.
std::optional<Wording> endless_updates(const Scenario& /*scenario*/, const world::Options& world, std::size_t cluster) {
  for (const failure::Mode& mode : world.modes) {
    if (!mode.rollout) continue;
    const auto steps = static_cast<double>(failure::update_steps(world::site_of(world), *mode.rollout, static_cast<std::uint32_t>(cluster)).size());
    const double stop_s = mode.duration.sample_mean_s(), every_s = mode.up_time.sample_mean_s();
    const double between_s = seconds(mode.rollout->pause) + (mode.rollout->wait_for == failure::Rollout::WaitFor::pause ? 0 : stop_s);
    if (const double takes_s = (steps - 1) * between_s + stop_s; takes_s > every_s)
      return fmt::format("A rolling update takes at least {}, but one is due every {}.", analysis::time_said(takes_s), analysis::time_said(every_s)) +
             as_detail(" A simulation skips updates that fall due while another one is running" +
                       as_hint(", whereas --method exact counts them all") + ".") +
             as_hint(" Raise operations.upgrades.every.");
  }
  return std::nullopt;
}

// The bottleneck law takes a partition to be always busy. But requests arrive at random, and a small fixed limit rejects some of them long before that
// (Erlang's loss formula). A gateway that tries other partitions gets some of these accepted.
std::optional<Wording> too_few_requests(const Scenario& scenario, const world::Options& world, std::size_t index) {
  const Cluster& cluster = scenario.clusters[index];
  if (cluster.flow.requests.kind != workload::RequestLimitOptions::Kind::fixed || demand_of(cluster) <= 0) return std::nullopt;
  const workload::Deployment deployment = deployment_of(scenario, world, index);
  const workload::Capacity capacity = workload::capacity(deployment, workload::healthy(deployment));
  const double per_s = capacity.binding.resource == workload::Resource::request_limit ? capacity.per_s
                       : capacity.next.resource == workload::Resource::request_limit  ? capacity.next.per_s
                                                                                      : 0;
  if (per_s <= 0 || demand_of(cluster) > capacity.per_s) return std::nullopt;
  const double offered = deployment.admission.most_requests * demand_of(cluster) / per_s;
  double rejected = 1;
  for (int requests = 1; requests <= deployment.admission.most_requests; ++requests) rejected = offered * rejected / (requests + offered * rejected);
  if (rejected < 0.01) return std::nullopt;
  return fmt::format("The fixed request limit rejects up to {:.0f} % of the load at random, although the cluster could sustain it.", 100 * rejected) +
         as_hint(" Raise flowControl.requests.fixed. Use 'nines incident' to count the rejections.");
}

std::optional<Wording> killed_at_start(const Scenario& scenario, const world::Options& world, std::size_t index) {
  return too_short_probe(scenario.clusters[index], world, index);
}

std::optional<Wording> never_caught_up(const Scenario& scenario, const world::Options& world, std::size_t index) {
  return endless_catch_up(scenario.clusters[index], world, index);
}

// A rule has one of the two checks.
struct ObstacleRule {
  const char* subject = nullptr;  // Result files store the subjects, so they must not be renamed.
  Harm harm = Harm::service;
  Breaches (*of_scenario)(const Scenario&, std::size_t) = nullptr;
  std::optional<Wording> (*of_world)(const Scenario&, const world::Options&, std::size_t) = nullptr;
  // Only for rules that a load, a state or a distance can decide: see DesignFault. {log} is the log that the disks keep.
  const char* otherwise = nullptr;
};

// All rules, each with its source. guide/how/resources.md lists them for users.
constexpr ObstacleRule obstacle_rules[] = {
    // Kubernetes, ValidateResourceRequirements in pkg/apis/core/validation: a request must not exceed its limit.
    {"cpu_request", Harm::writes, cpu_above_limit},
    {"memory_request", Harm::writes, memory_above_limit},
    // Kubernetes, "Resource Management for Pods and Containers": the kernel kills a container at its memory limit.
    {"heap", Harm::outages, heap_above_limit},
    // Kubernetes, "Specifying a Disruption Budget for your Application": do not reduce the instances below the quorum.
    {"disruption_budget", Harm::outages, budget_beyond_quorum},
    // Camunda 8.8, "Supported environments": volumes must be SSDs. A profile with `hardDisks` gets only a warning.
    {"hard_disks", Harm::outages, log_on_hard_disks},
    // Camunda 8.6, "Zeebe deployment": NFS can corrupt data. Camunda 8.8 supports EFS, and other NFS under conditions that files do not show.
    {"network_file_system", Harm::outages_and_data, log_on_network_file_system},
    // The catalogue of disks has the sources.
    {"largest_disk", Harm::service, nullptr, unsold_disks},
    // Kubernetes, "Volumes": an emptyDir is deleted with its pod.
    {"storage_volumes", Harm::features, storage_without_volumes},
    // The profile's `footprint`, which cites each value.
    {"disk", Harm::service, nullptr, too_small_disk, "The disks hold {log}"},
    // The sources in schema/history.cpp.
    {"history", Harm::service, history_beyond_disks, nullptr, "The secondary storage holds the history"},
    // These three follow from the scenario's own values.
    {"backup_interval", Harm::computed, nullptr, too_frequent_backups, "A backup ends before the next one is due"},
    {"recovery_region", Harm::computed, nullptr, recovery_in_place},
    {"disks_in_memory", Harm::outages_and_data, nullptr, disks_in_memory},
    // The profile's `footprint`.
    {"quota", Harm::writes, nullptr, exceeded_quota},
    {"write_size", Harm::writes, nullptr, too_large_write, "The product accepts writes"},
    {"memory", Harm::outages, nullptr, too_little_memory},
    // The sources in pods.cpp.
    {"pods", Harm::service, nullptr, unplaced_pod},
    // The profile's `start`, and the scenario's own values.
    {"probe", Harm::service, nullptr, killed_at_start, "The probe allows enough time for a start"},
    {"catch_up", Harm::service, nullptr, never_caught_up, "A follower that falls behind catches up"},
    {"updates", Harm::computed, nullptr, endless_updates},
    // Erlang's loss formula.
    {"requests", Harm::rejections, nullptr, too_few_requests, "The fixed request limit is high enough"}};

// " See values.yaml:12." Empty if no file has these keys, and in sweeps, which keep no places.
std::string lines_said(const Scenario& scenario, const Breach& breach) {
  std::vector<std::string> lines;
  for (const std::string& path : breach.paths) {
    const Place place = scenario.place_of(path);
    const std::string line = fmt::format("{}:{}", analysis::plain(std::filesystem::path(place.file).filename().string()), place.line);
    if (place.line > 0 && std::find(lines.begin(), lines.end(), line) == lines.end()) lines.push_back(line);
  }
  return lines.empty() ? "" : " See " + analysis::listed(lines) + '.';
}

// Each alarm has one subject.
std::vector<analysis::Alarm> obstacles_by(const ObstacleRule& rule, const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  std::vector<analysis::Alarm> obstacles;
  const auto add = [&](const std::string& subject, const Wording& words) {
    obstacles.push_back({analysis::Alarm::Kind::cannot_work, scenario.clusters[cluster].name, words, {subject}});
  };
  if (rule.of_scenario != nullptr) {
    for (const Breach& breach : rule.of_scenario(scenario, cluster))
      add(rule.subject + (breach.component.empty() ? "" : "_of_" + breach.component), breach.words + as_hint(lines_said(scenario, breach)));
  } else if (const auto words = rule.of_world(scenario, world, cluster)) {
    add(rule.subject, *words);
  }
  return obstacles;
}

std::optional<analysis::Alarm> threshold_of_rule(const ObstacleRule& rule, const Scenario& scenario, std::size_t index) {
  if (rule.otherwise == nullptr) return std::nullopt;
  const Cluster& cluster = scenario.clusters[index];
  const double kept_s = kept_log_s(scenario, cluster);
  const std::string log = has_own_retentions(cluster)           ? "the retained data of the topics"
                          : kept_s > uncompacted_log_s(cluster) ? analysis::exact_time_said(kept_s)
                                                                : "the log between two snapshots";
  const auto occurs = [&](const Scenario& tried, const world::Options& world) { return !obstacles_by(rule, tried, world, index).empty(); };
  return threshold_alarm(scenario, index, {rule.subject, fmt::format(fmt::runtime(rule.otherwise), fmt::arg("log", log)), occurs});
}

}  // namespace

std::vector<std::string> cannot_work(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  std::vector<std::string> obstacles;
  for (const Rejection& rejection : rejections_of(scenario.clusters[cluster])) obstacles.push_back(rejection.words.text + '.');
  for (const ObstacleRule& rule : obstacle_rules)
    for (analysis::Alarm& alarm : obstacles_by(rule, scenario, world, cluster)) obstacles.push_back(std::move(alarm.text));
  return obstacles;
}

std::vector<analysis::Alarm> obstacles_of(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const std::string& name = scenario.clusters[cluster].name;
  std::vector<analysis::Alarm> alarms, thresholds;
  for (const Rejection& rejection : rejections_of(scenario.clusters[cluster]))
    alarms.push_back({analysis::Alarm::Kind::cannot_work, name, rejection.words + ".", {rejection.subject}});
  for (const ObstacleRule& rule : obstacle_rules) {
    const std::vector<analysis::Alarm> found = obstacles_by(rule, scenario, world, cluster);
    if (found.empty()) continue;
    std::optional<analysis::Alarm> threshold = threshold_of_rule(rule, scenario, cluster);
    if (!threshold && rule.of_world == too_small_disk) threshold = disks_by_split(scenario, world, cluster);
    if (threshold)
      thresholds.push_back(std::move(*threshold));
    else
      alarms.insert(alarms.end(), found.begin(), found.end());
  }
  for (analysis::Alarm& alarm : alarms) alarm = unless_unread(std::move(alarm), scenario);
  if (scenario.clusters.size() > 1)
    for (analysis::Alarm& alarm : alarms) alarm.text = analysis::plain(name) + ": " + alarm.text;
  alarms.insert(alarms.end(), thresholds.begin(), thresholds.end());
  return alarms;
}

Breaches breaches_of(const Scenario& scenario, std::size_t cluster) {
  Breaches all;
  for (const ObstacleRule& rule : obstacle_rules)
    if (rule.of_scenario != nullptr)
      for (Breach& breach : rule.of_scenario(scenario, cluster)) all.push_back(std::move(breach));
  return all;
}

std::vector<analysis::Alarm> obstacles_of(const Scenario& scenario, const world::Options& world) {
  std::vector<analysis::Alarm> alarms;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    for (analysis::Alarm& alarm : obstacles_of(scenario, world, c)) alarms.push_back(std::move(alarm));
  return alarms;
}

Harm harm_of(std::string_view subject, const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  constexpr std::string_view of = "_of_";
  const std::size_t end = subject.find(of);
  const auto* rule = std::ranges::find(obstacle_rules, subject.substr(0, end), &ObstacleRule::subject);
  if (rule == std::end(obstacle_rules)) return Harm::service;  // The product rejects the settings.
  if (rule->of_world == disks_in_memory && DataLifetime(scenario).is_in_memory()) return Harm::computed;
  const std::string component = rule->of_world == unplaced_pod  ? unplaced_component(scenario, world, cluster)
                                : end == std::string_view::npos ? ""
                                                                : std::string(subject.substr(end + of.size()));
  // Requests pass the gateways, and the brokers' disks fill up without the secondary storage.
  return component.empty() || component == gateway_name || component == "secondaryStorage" ? rule->harm : Harm::features;
}

bool accepts_no_writes(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  return std::ranges::any_of(obstacles_of(scenario, world, cluster), [&](const analysis::Alarm& alarm) {
    return alarm.kind == analysis::Alarm::Kind::cannot_work && harm_of(alarm.subjects.front(), scenario, world, cluster) == Harm::writes;
  });
}

}  // namespace nines::scenarios
