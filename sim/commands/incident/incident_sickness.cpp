#include "sim/commands/incident/incident_sickness.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/failure/slowness.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/sick_faults.hpp"
#include "sim/commands/incident/incident_changes.hpp"

namespace nines::scenarios {
namespace {

using failure::Effect;
using failure::ScriptedFault;

constexpr std::size_t most_lines = 2;

// Follows the changes for commands, as far as they decide whether full disks stop a partition.
class DiskStates {
 public:
  explicit DiskStates(const workload::Deployment& deployment) : deployment_(deployment), state_(workload::healthy(deployment)) {}

  void apply(const workload::Change& change) {
    using enum workload::Change::Kind;
    switch (change.kind) {
      case broker_stops:
      case broker_vanishes: state_.up[change.broker] = 0; break;
      case broker_returns: state_.up[change.broker] = 1; break;
      case leader_serves: state_.leader[change.partition] = static_cast<std::int16_t>(change.broker); break;
      case disk_fills: full_.insert(change.broker); break;
      case disk_is_freed: full_.erase(change.broker); break;
      case writes_blocked: is_blocked_ = true; break;
      case writes_allowed: is_blocked_ = false; break;
      default: break;
    }
  }

  bool stops(std::size_t partition) const {
    if (is_blocked_ || full_.empty()) return is_blocked_;
    const workload::Partition& of = deployment_.partitions[partition];
    const auto is_full = [&](int broker) { return full_.contains(broker); };
    const auto writes = [&](std::uint16_t broker) { return state_.up[broker] != 0 && !is_full(broker); };
    return is_full(state_.leader[partition]) || (std::ranges::any_of(of.voters(), is_full) && std::ranges::count_if(of.voters(), writes) < of.quorum());
  }

 private:
  const workload::Deployment& deployment_;
  workload::State state_;
  std::set<int> full_;
  bool is_blocked_ = false;
};

// Appends the parts of `outage` that none of `known` covers. Those are sorted by partition and time.
void add_uncovered(world::Outage outage, const std::vector<world::Outage>& known, std::vector<world::Outage>& added) {
  const auto add_until = [&](Instant end) {
    if (end <= outage.start) return;
    if (!added.empty() && added.back().partition == outage.partition && added.back().end == outage.start)
      added.back().end = end;
    else
      added.emplace_back(outage).end = end;
  };
  for (const world::Outage& other : known) {
    if (other.partition != outage.partition || other.end <= outage.start || other.start >= outage.end) continue;
    add_until(other.start);
    outage.start = other.end;
  }
  add_until(outage.end);
}

bool has_effect(const Played& played, Effect effect) {
  const auto has_it = [&](const ScriptedFault& fault) { return effect_of(fault, played.world.modes) == effect; };
  return std::ranges::any_of(played.incident.script, has_it);
}

// The partitions whose leader is inside the fault's place, at the end of the last interval before `at`.
std::size_t led_inside(const Played& played, const Cluster& cluster, const ScriptedFault& fault, Instant at) {
  const std::vector<workload::Interval>& intervals = played.timeline.intervals;
  auto interval = std::ranges::upper_bound(intervals, at, {}, &workload::Interval::to);
  if (interval != intervals.begin()) --interval;
  const auto is_first = [&](const world::Broker& broker) { return broker.name == cluster.name + "/0"; };
  const auto first = std::ranges::find_if(played.world.brokers, is_first) - played.world.brokers.begin();
  const auto is_inside = [&](const workload::PartitionInterval& one) {
    return one.leader >= 0 && holds(played.world, fault.on.front(), static_cast<std::size_t>(first + one.leader));
  };
  return static_cast<std::size_t>(std::ranges::count_if(interval->partitions, is_inside));
}

std::string leadership_words(const Played& played, const Cluster& cluster, const ScriptedFault& fault) {
  const std::size_t before = led_inside(played, cluster, fault, Instant{fault.at});
  const std::size_t after = led_inside(played, cluster, fault, Instant{fault.at + fault.duration});
  const std::size_t all = played.deployment.partitions.size();
  if (after == 0) return before == 0 ? "The server is only a follower" : "The server loses its leadership";
  if (all == 1) return before == 1 ? "The server stays the leader" : "The server becomes the leader";
  return fmt::format("The server {} the leader for {} of {}", after == before ? "stays" : "becomes", after, product_of(cluster).words.partitions(all));
}

// The latency during the fault, and the rejections that clients do not see.
std::string meanwhile_words(const Played& played, const ScriptedFault& fault) {
  const IncidentPhase* longest = nullptr;
  std::uint64_t rerouted = 0;
  for (const IncidentPhase& phase : played.phases) {
    if (phase.from < Instant{fault.at} || phase.to > Instant{fault.at + fault.duration}) continue;
    rerouted += phase.of.counts.retried;
    if (longest == nullptr || phase.to - phase.from > longest->to - longest->from) longest = &phase;
  }
  std::string words;
  if (longest != nullptr && longest->of.latency.count > 0)
    words = ". The p99 latency is " + analysis::time_said(seconds(longest->of.latency.p99)) + " during the fault";
  const bool is_overload = !fault.is_of_full_disk && played.record.outages.empty();
  if (rerouted > 0)
    words += fmt::format(". Gateways redirect {}{}", analysis::counted(rerouted, "commands"), is_overload ? " because of back pressure" : "");
  return words;
}

std::string reaction_words(const Cluster& cluster) {
  const FullDiskRule rule = full_disk_rule(cluster);
  const char* words = "the {broker} stops, and is restarted once there is free space";
  if (rule.reaction == FullDiskReaction::blocks_cluster) words = "all {broker}s refuse writes until there is free space";
  if (rule.reaction == FullDiskReaction::rejects) words = "the {broker} rejects commands as a leader and log entries as a follower";
  return product_of(cluster).words.say(words) + (rule.is_assumed ? " (assumed)" : "");
}

}  // namespace

void add_outages_of_full_disks(Played& played) {
  if (!has_effect(played, Effect::no_space)) return;
  std::size_t first = 0;
  for (std::size_t c = 0; c < played.incident.cluster; ++c) first += played.world.clusters[c].partitions.size();
  const std::vector<workload::Change>& changes = played.options.changes;
  std::vector<world::Outage>& known = played.record.outages;
  std::vector<world::Outage> added;
  for (std::size_t p = 0; p < played.deployment.partitions.size(); ++p) {
    DiskStates disks(played.deployment);
    for (std::size_t c = 0; c < changes.size(); ++c) {
      disks.apply(changes[c]);
      const Instant end = c + 1 < changes.size() ? changes[c + 1].at : Instant{played.incident.length};
      if (disks.stops(p)) add_uncovered({PartitionId{first + p}, changes[c].at, end, world::Phase::full_disk}, known, added);
    }
  }
  known.insert(known.end(), added.begin(), added.end());
  std::ranges::stable_sort(known, {}, [](const world::Outage& one) { return std::pair(one.partition.value, one.start); });
}

std::vector<analysis::AnswerLine> sickness_lines(const Played& played, const Cluster& cluster) {
  std::vector<analysis::AnswerLine> lines;
  for (const ScriptedFault& fault : played.incident.script) {
    if (fault.at < 0ns || fault.at >= played.incident.length || lines.size() == most_lines) continue;
    const Effect effect = effect_of(fault, played.world.modes);
    if (!fault.is_of_full_disk && !traits(effect).slows_brokers()) continue;
    const failure::Slowness slow = slowness_of(fault, played.world.modes);
    const char* assumed = slow.is_usual ? " (assumed)" : "";
    const bool keeps_roles = !fault.is_of_full_disk || full_disk_rule(cluster).reaction == FullDiskReaction::rejects;
    const std::string then = keeps_roles ? ". " + leadership_words(played, cluster, fault) + meanwhile_words(played, fault) : "";
    if (fault.is_of_full_disk)
      lines.push_back({"Full disk", reaction_words(cluster) + then});
    else if (effect == Effect::slow_cpu)
      lines.push_back({"Slow CPU", fmt::format("{:.3g} % of the CPU time is left{}{}", 100 * (1 - slow.loss), assumed, then)});
    else
      lines.push_back({"Slow disk", fmt::format("each fsync takes {} longer{}{}", analysis::time_said(seconds(slow.extra_delay)), assumed, then)});
  }
  return lines;
}

std::vector<std::string> unmodelled_sickness(const Played& played, const Cluster& cluster) {
  std::vector<std::string> all;
  const workload::Replication& how = played.deployment.replication;
  if (has_effect(played, Effect::slow_disk) && !how.follower_flush && how.leader_flush == workload::LeaderFlush::none)
    all.emplace_back("writes do not wait for an fsync here. In a real cluster, they stall once a slow disk has filled the page cache");
  const bool enters_anywhere = product_of(cluster).client_way == clients::Way::any_member;
  if (has_effect(played, Effect::slow_disk) && enters_anywhere && !played.options.load.state_fsyncs && all.empty())
    all.emplace_back(
        "the model assumes that a server with a slow disk responds as soon as the others have written. In a real cluster, its clients may have to "
        "wait for its disk");
  const auto outlasts_timeout = [&](const ScriptedFault& fault) {
    return effect_of(fault, played.world.modes) == Effect::slow_disk && slowness_of(fault, played.world.modes).extra_delay > cluster.profile.election_timeout &&
           led_inside(played, cluster, fault, Instant{fault.at + fault.duration}) > 0;
  };
  if (cluster.profile.hung_disk_stops_heartbeats && std::ranges::any_of(played.incident.script, outlasts_timeout))
    all.emplace_back(
        "in a real cluster, a leader whose writes take longer than the election timeout is probably replaced, and more commands may fail");
  if (has_effect(played, Effect::slow_cpu))
    all.emplace_back(
        "the model assumes that heartbeats are sent on time. A process that is starved of CPU can also miss heartbeats or fail its probes");
  // camunda/camunda#13861.
  if (has_effect(played, Effect::no_space) && full_disk_rule(cluster).reaction == FullDiskReaction::rejects)
    all.emplace_back("a broker that restarts with a full disk may stay unhealthy after space is freed");
  return all;
}

}  // namespace nines::scenarios
