#include "sim/commands/incident/incident.hpp"

#include <algorithm>
#include <set>

#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/membership_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident_changes.hpp"
#include "sim/commands/incident/incident_members.hpp"
#include "sim/commands/incident/incident_picture.hpp"
#include "sim/commands/incident/incident_programs.hpp"
#include "sim/commands/incident/incident_script.hpp"
#include "sim/commands/incident/incident_sickness.hpp"
#include "sim/commands/incident/incident_starts.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/engine/requests/pipeline.hpp"
#include "sim/run/figures/machine_notes.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration around_a_change = 10s;
constexpr std::size_t most_phases = 200;
constexpr int rounds_of_one_task = 6;

// The limits of one history: half an hour on a fast core, and 1 GB of memory. `most_places` limits the commands and batches in progress. It is
// checked once per simulated second, and a `Pipeline` has room for those that can be added in between.
constexpr double most_per_s = 1e6;
constexpr std::uint64_t most_commands = 100'000'000;
constexpr std::size_t most_places = 8'000'000;
constexpr const char* how_to_ask_less = ". Use a lower rate, fewer clients or a shorter incident";

tl::expected<workload::Timeline, NotPlayed> simulated(const workload::Deployment& deployment, const workload::PipelineOptions& options,
                                                      const std::function<bool()>& interrupted) {
  using Cause = NotPlayed::Cause;
  workload::Pipeline pipeline(deployment, options);
  for (Instant at{}; at < options.edges.back();) {
    at = std::min(at + 1s, options.edges.back());
    pipeline.run_until(at);
    if (interrupted && interrupted()) return tl::unexpected<NotPlayed>(NotPlayed{Cause::interrupted, {}});
    const auto too_much_of = [&](std::uint64_t most, const char* what) {
      return tl::unexpected<NotPlayed>(NotPlayed{Cause::too_much, "at " + clock_text(at) + " there are more than " + analysis::grouped(most) + ' ' + what});
    };
    if (pipeline.offered() > most_commands) return too_much_of(most_commands, "commands and retries to simulate");
    if (pipeline.places() > most_places) return too_much_of(most_places, "commands and batches in flight");
  }
  return pipeline.timeline();
}

template <class Named>
bool has_name(const std::vector<Named>& list, const std::string& name) {
  return std::any_of(list.begin(), list.end(), [&](const Named& one) { return one.name == name; });
}

std::string kind_of(const world::Options& world, const std::string& name) {
  const topology::Topology& places = world.topology;
  if (has_name(places.zones, name)) return "zone ";
  if (has_name(places.regions, name)) return "region ";
  if (has_name(places.racks, name)) return "rack ";
  if (has_name(places.nodes, name)) return "node ";
  if (has_name(world.brokers, name)) return "broker ";
  if (has_name(world.clusters, name)) return "cluster ";
  if (name == "backbone") return "the ";
  return "";
}

// "zone b" for the zone us-east-1/b of the only region, "broker 0" for the broker orders/0 of `cluster`.
std::string short_name(const world::Options& world, const std::string& cluster, std::string name) {
  if (world.clusters.size() == 1 && name == cluster && !has_name(world.topology.regions, name)) return "the cluster";
  const std::string kind = kind_of(world, name);
  const auto strip = [&](const std::string& parent) {
    if (name.starts_with(parent + '/')) name.erase(0, parent.size() + 1);
  };
  if (world.topology.regions.size() == 1) strip(world.topology.regions.front().name);
  strip(cluster);
  return kind + name;
}

// Adds the words for a one-way cut between two elements.
IncidentFault with_direction(IncidentFault out, const failure::ScriptedFault& fault, const world::Options& world, const std::string& cluster) {
  const char* const but = failure::effect_of(fault, world.modes) == failure::Effect::cut_one_way ? " (the other direction works)" : "";
  const auto say = [&](const std::string& from, const std::string& to, std::string& what, std::string& label) {
    what = from + " cannot send to " + to + but;
    label = "link from " + from + " to " + to + " cut";
  };
  const std::string &from = fault.on.front(), &to = fault.on.back();
  say(kind_of(world, from) + from, kind_of(world, to) + to, out.what, out.label);
  say(short_name(world, cluster, from), short_name(world, cluster, to), out.short_what, out.short_label);
  return out;
}

IncidentFault described(const failure::ScriptedFault& fault, const world::Options& world, const std::string& cluster) {
  IncidentFault out{.from = Instant{} + fault.at, .to = Instant{} + fault.at + fault.duration, .what = {}, .label = {}};
  std::string on, briefly_on;
  for (const std::string& name : fault.on) {
    on += (on.empty() ? "" : " and ") + kind_of(world, name) + name;
    briefly_on += (briefly_on.empty() ? "" : " and ") + short_name(world, cluster, name);
  }
  out.hits_broker = !fault.on.empty() && has_name(world.brokers, fault.on.front());
  const bool two = fault.on.size() > 1;
  const auto say = [&](const char* one, const char* several, const char* label) {
    out.what = (two ? several : one);
    out.label = label;
  };
  using enum failure::Effect;
  switch (fault.is_of_full_disk ? no_space : failure::effect_of(fault, world.modes)) {
    case stop: !two&& out.hits_broker ? say("crashes", "", "down") : say("is lost", "are lost", "lost"); break;
    case planned_stop: say("shuts down gracefully", "shut down gracefully", "stopped"); break;
    case pause: say("is paused", "are paused", "paused"); break;
    case cut_clients:
      say(out.hits_broker ? "refuses requests" : "is unreachable for clients", "are unreachable for clients", "closed to clients");
      break;
    case cut: say("is cut off", "are cut off from each other", "cut off"); break;
    case cut_out: say("cannot send", "", "unheard"); break;
    case cut_one_way: say("can receive but cannot send", "", "unheard"); break;
    case export_stop:
    case full_disk: say("stops exporting", "stop exporting", "not exporting"); break;
    case slow: say("has high network latency", "have high network latency", "slow"); break;
    case lossy: say("loses packets", "lose packets", "lossy"); break;
    case stop_empty: say("stops and loses its data", "stop and lose their data", "down, data lost"); break;
    case planned_empty: say("shuts down gracefully and loses its data", "shut down gracefully and lose their data", "stopped, data lost"); break;
    case replace: say("is lost with its disks", "are lost with their disks", "lost with disks"); break;
    case corrupt: say("goes down with a corrupt log", "go down with corrupt logs", "lost, log damaged"); break;
    case slow_disk: say("has a slow disk", "have slow disks", "disk slow"); break;
    case slow_cpu: say("is starved of CPU", "are starved of CPU", "CPU slow"); break;
    case no_space: say("has a full disk", "have full disks", "disk full"); break;
    case hung_disk: say("has a disk that hangs", "have disks that hang", "disk hangs"); break;
  }
  if (const failure::Effect effect = failure::effect_of(fault, world.modes); two && (effect == cut_out || effect == cut_one_way))
    return with_direction(std::move(out), fault, world, cluster);
  out.short_what = briefly_on + ' ' + out.what;
  out.short_label = briefly_on + ' ' + out.label;
  out.what = on + ' ' + out.what;
  out.label = on + ' ' + out.label;
  return out;
}

// Faults of the incident that begin before its end, in order of time.
std::vector<IncidentFault> faults_of(const Incident& incident, const world::Options& world, const std::string& cluster) {
  std::vector<IncidentFault> faults;
  for (const failure::ScriptedFault& fault : incident.script) faults.push_back(described(fault, world, cluster));
  const std::string what = "the secondary storage of " + cluster + " stops accepting writes", label = "no export";
  for (const Incident::ExportStop& stop : incident.export_stops)
    faults.push_back({Instant{} + stop.at, Instant{} + stop.at + stop.duration, what, label, what, label});
  for (const Incident::ComponentStop& stop : incident.component_stops) {
    const std::string from = stop.cut_from ? " from broker " + std::to_string(*stop.cut_from) : "";
    const failure::EffectTraits does = traits(stop.effect);
    const std::string state = does.cuts ? "cut off" + from : does.pauses ? "paused" : "stopped";
    const std::string stops = stop.on + " is " + state, down = stop.on + ' ' + (does.stops ? "down" : state);
    faults.push_back({Instant{} + stop.at, Instant{} + stop.at + stop.duration, stops, down, stops, down});
  }
  std::erase_if(faults, [&](const IncidentFault& fault) { return fault.from >= Instant{} + incident.length; });
  std::stable_sort(faults.begin(), faults.end(), [](const IncidentFault& a, const IncidentFault& b) { return a.from < b.from; });
  return faults;
}

// Periods in which some partition of the cluster is not writable. Outages that overlap or touch are merged.
std::vector<std::pair<Instant, Instant>> leaderless(const Played& played) {
  std::size_t first = 0;
  for (std::size_t c = 0; c < played.incident.cluster; ++c) first += played.world.clusters[c].partitions.size();
  const std::size_t count = played.deployment.partitions.size();
  std::vector<std::pair<Instant, Instant>> all, joined;
  for (const world::Outage& outage : played.record.outages)
    if (outage.partition.index() >= first && outage.partition.index() < first + count) all.emplace_back(outage.start, outage.end);
  std::sort(all.begin(), all.end());
  for (const auto& one : all) {
    if (!joined.empty() && one.first <= joined.back().second)
      joined.back().second = std::max(joined.back().second, one.second);
    else
      joined.push_back(one);
  }
  return joined;
}

std::vector<IncidentPhase> phases_of(const Played& played) {
  const Instant end = Instant{} + played.incident.length;
  const auto down = leaderless(played);
  std::set<Instant> cuts{Instant{}, end};
  const auto add = [&](Instant at) {
    if (at > Instant{} && at < end && cuts.size() < most_phases) cuts.insert(at);
  };
  for (const IncidentFault& fault : played.faults) {
    add(fault.from);
    add(fault.to);
  }
  const std::vector<Scaling> scalings = scalings_of(played);
  for (const Scaling& scaling : scalings) {
    add(scaling.begun);
    add(scaling.done);
  }
  for (const auto& [from, to] : down) {
    add(from);
    add(to);
  }
  std::vector<IncidentPhase> phases;
  for (auto at = cuts.begin(); std::next(at) != cuts.end(); ++at) {
    IncidentPhase phase{.name = {}, .from = *at, .to = *std::next(at), .of = {}, .state = {}};
    for (const IncidentFault& fault : played.faults)
      if (fault.from < phase.to && fault.to > phase.from) phase.name += (phase.name.empty() ? "" : ", ") + fault.label;
    for (const Scaling& scaling : scalings)
      if (scaling.begun < phase.to && scaling.done > phase.from) phase.name += phase.name.empty() ? "scaling" : ", scaling";
    const bool has_outage = std::any_of(down.begin(), down.end(), [&](const auto& one) { return one.first < phase.to && one.second > phase.from; });
    phase.is_quiet = phase.name.empty() && !has_outage;
    if (phase.name.empty()) phase.name = played.faults.empty() && cuts.size() == 2 ? "all the time" : phases.empty() ? "before" : "after";
    if (has_outage) phase.name += ", a partition accepts no writes";
    phases.push_back(std::move(phase));
  }
  return phases;
}

// With the default seed, a single Raft group begins with its preferred leader, as in the pictures of a design. Other seeds draw it, so
// that users can try each one. The active controller of in-sync replicas is always drawn.
world::Options seeded_world(const Scenario& scenario, const Incident& incident, std::uint64_t seed) {
  world::Options world = world_of(scenario, incident);
  world.starts_with_preferred_leader = seed == Simulation{}.seed && world.clusters[incident.cluster].controllers().empty();
  return world;
}

// The brokers that run just before the phase ends, and the leaders at its end.
workload::State state_of(const Played& played, const IncidentPhase& phase) {
  workload::State state = workload::healthy(played.deployment);
  using What = workload::Change::Kind;
  for (const workload::Change& change : played.options.changes) {
    if (change.at >= phase.to) break;
    if (change.kind == What::broker_stops || change.kind == What::broker_vanishes) state.up[change.broker] = 0;
    if (change.kind == What::broker_returns) state.up[change.broker] = 1;
  }
  for (std::size_t p = 0; p < state.leader.size(); ++p) state.leader[p] = phase.of.partitions[p].leader;
  return state;
}

}  // namespace

Incident default_incident(const Scenario& scenario, std::uint64_t seed, Duration length) {
  Incident incident;
  incident.name = "default";
  incident.length = length;
  incident.load = default_load(scenario.clusters[incident.cluster]);
  const world::Options world = seeded_world(scenario, incident, seed);
  const BrokerId leader = leader_before(world, incident.cluster, length / 3, seed);
  const topology::Node& node = world.topology.nodes[world.brokers[leader.index()].node.index()];
  std::set<std::uint32_t> zones;
  for (int b = 0; b < scenario.clusters[incident.cluster].brokers; ++b)
    zones.insert(world.topology.nodes[world.brokers[static_cast<std::size_t>(b)].node.index()].zone.value);
  const std::string& what = zones.size() > 1 ? world.topology.zones[node.zone.index()].name : node.name;
  incident.script = {{.at = length / 3, .mode = "stop", .on = {what}, .duration = length / 3}};
  return incident;
}

world::Options world_of(const Scenario& scenario, const Incident& incident) {
  world::Options world = to_world(scenario);
  world.script = incident.script;
  put_member_steps(incident.member_steps, scenario, world);
  if (scenario.operations)
    for (failure::ScriptedFault& fault : world.script) fault.most_unavailable = scenario.operations->max_unavailable;
  world.trace = nullptr;
  world.services.exporters.clear();                              // The simulation of commands fills the disks itself.
  for (failure::Mode& mode : world.modes) mode.recorded = true;  // Without their random occurrences, modes remain available to the script.
  world.services.modes.clear();
  world.horizon = incident.length;
  world.keeps_links = true;
  world.starts_balanced = true;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    world::StartOptions& start = world.clusters[c].start;
    start.begins_with_snapshot = true;
    if (c != incident.cluster) start.costs.is_added = false;  // A fault that hits several clusters would wait for the slowest.
  }
  return world;
}

std::vector<Instant> edges_of(Duration length, const std::vector<Instant>& instants, std::size_t most) {
  const auto whole = static_cast<std::size_t>((length + 1s - 1ns) / 1s);
  const Duration step = 1s * static_cast<std::int64_t>((whole + most - 1) / most);
  const Instant end = Instant{} + length;
  std::set<Instant> edges{Instant{}, end};
  for (Instant at{}; at < end; at += step) edges.insert(at);
  for (const Instant instant : instants) {
    if (edges.size() > 4 * most) break;
    const Instant first = std::max(Instant{}, instant - around_a_change), last = std::min(end, instant + around_a_change);
    for (Instant at = Instant{} + (first - Instant{}) / 100ms * 100ms; at < last; at += 100ms) edges.insert(at);
  }
  return {edges.begin(), edges.end()};
}

std::string too_much(const workload::Load& load, Duration length) {
  if (load.kind == workload::Load::Kind::closed || load.kind == workload::Load::Kind::trace) return {};
  double commands = 0;
  for (std::size_t i = 0; i < load.rates.size(); ++i) {
    const workload::Load::Step& step = load.rates[i];
    if (step.from >= Instant{} + length) break;
    if (step.per_s > most_per_s)
      return analysis::grouped(static_cast<std::uint64_t>(step.per_s)) +
             " commands per second are too many to simulate individually. The limit is 1,000,000 per second";
    const Instant to = i + 1 < load.rates.size() ? std::min(load.rates[i + 1].from, Instant{} + length) : Instant{} + length;
    commands += step.per_s * seconds(to - step.from);
  }
  if (commands <= static_cast<double>(most_commands)) return {};
  return analysis::grouped(static_cast<std::uint64_t>(commands)) + " commands are too many to simulate individually. The limit is " +
         analysis::grouped(most_commands) + how_to_ask_less;
}

tl::expected<Played, NotPlayed> play(const Scenario& scenario, const Incident& incident, std::uint64_t seed, const std::function<bool()>& interrupted) {
  if (std::string why = too_much(incident.load, incident.length); !why.empty())
    return tl::unexpected<NotPlayed>(NotPlayed{NotPlayed::Cause::too_much, std::move(why)});
  Played played;
  played.incident = incident;
  played.seed = seed;
  played.world = seeded_world(scenario, incident, seed);
  block_hopeless_starts(scenario.clusters[incident.cluster], played);
  try {
    put_leaders(played, interrupted);
    const auto plan = std::make_shared<world::Plan>(played.world);
    plan->stopped = interrupted;
    put_actual_script(*plan, played);
    played.record = world::simulate(plan, seed, 0);
  } catch (const world::Stopped&) {
    return tl::unexpected<NotPlayed>(NotPlayed{});
  }
  if (interrupted && interrupted()) return tl::unexpected<NotPlayed>(NotPlayed{});
  return with_commands(scenario, std::move(played), interrupted);
}

tl::expected<Played, NotPlayed> with_commands(const Scenario& scenario, Played played, const std::function<bool()>& interrupted) {
  using Cause = NotPlayed::Cause;
  const Cluster& cluster = scenario.clusters[played.incident.cluster];
  if (has_unknown_capacity(scenario, cluster))
    return tl::unexpected<NotPlayed>(NotPlayed{
        Cause::unknown_size, "an incident needs the size of the machines. Correct their type, or give their node pool 'cores' and 'memory'"});
  played.topics = topic_of_each_partition(cluster);
  const Incident& incident = played.incident;
  const auto why_not = [](NotPlayed&& not_played) {
    if (not_played.cause == Cause::too_much) not_played.why += how_to_ask_less;
    return tl::unexpected<NotPlayed>(std::move(not_played));
  };
  played.deployment = deployment_of(scenario, played.world, incident.cluster);
  played.faults = faults_of(incident, played.world, scenario.clusters[incident.cluster].name);
  played.too_late = incident.script.size() + incident.export_stops.size() + incident.component_stops.size() - played.faults.size();
  played.options.changes = changes_of(scenario, incident, played.world, played.record);
  add_outages_of_full_disks(played);
  played.lost_capabilities = lost_capabilities(scenario, played);
  played.phases = phases_of(played);

  workload::PipelineOptions& options = played.options;
  options.load = incident.load;
  options.load.standalone_gateways = standalone_gateways(scenario.clusters[incident.cluster]);
  const clients::Rules clients = client_rules_of(scenario.clusters[incident.cluster]);
  options.load.keep_alive = clients.keep_alive;
  options.load.resends = clients.resends;
  options.load.library = clients.library;
  options.load.via = clients.via;
  played.clients = std::make_shared<const world::ClientHistory>(client_history(scenario, played));
  for (const world::LostServer& lost : played.clients->lost_servers())
    if (lost.disruption.is_region) options.load.silent_regions.push_back(lost.at);
  for (const world::Obstacle& one : played.clients->obstacles())
    if (one.cause == clients::Cause::gave_up || one.cause == clients::Cause::back_off)
      options.load.absences.push_back({one.start, one.end, one.failed.first, one.failed.last});
  // A client waits for a whole process instance here. Beyond the rounds of one task, it allows each round the usual target of the request limit.
  options.load.timeout += std::max(0, played.deployment.service.rounds - rounds_of_one_task) * workload::RequestLimitOptions{}.target;
  options.flow = scenario.clusters[incident.cluster].flow;
  options.log = BrokerDisks(scenario, played.world, incident.cluster).log_options(scenario);
  options.seed = played.seed;
  std::vector<Instant> instants;
  for (const workload::Change& change : options.changes) instants.push_back(change.at);
  // An interval stores data for each partition, so a cluster with many partitions gets fewer intervals.
  options.edges = edges_of(incident.length, instants, std::clamp<std::size_t>(2'000'000 / played.deployment.partitions.size(), 100, 3600));
  auto timeline = simulated(played.deployment, options, interrupted);
  if (!timeline) return why_not(std::move(timeline.error()));
  played.timeline = std::move(*timeline);

  // The percentiles of a phase cannot be computed from those of its seconds. So the same history is simulated again, with one interval for each
  // phase.
  workload::PipelineOptions coarse = options;
  coarse.edges.clear();
  for (const IncidentPhase& phase : played.phases) coarse.edges.push_back(phase.from);
  coarse.edges.push_back(Instant{} + incident.length);
  auto by_phase = simulated(played.deployment, coarse, interrupted);
  if (!by_phase) return why_not(std::move(by_phase.error()));
  SIM_CHECK(by_phase->total == played.timeline.total, "where a timeline is cut has changed what happened");
  for (std::size_t i = 0; i < played.phases.size(); ++i) {
    played.phases[i].of = by_phase->intervals[i];
    played.phases[i].state = state_of(played, played.phases[i]);
  }

  if (options.flow != workload::FlowControl{}) {
    coarse.flow = {};
    auto unlimited = simulated(played.deployment, coarse, interrupted);
    if (!unlimited && unlimited.error().cause == Cause::interrupted) return why_not(std::move(unlimited.error()));
    if (unlimited)
      played.unlimited = std::move(*unlimited);
    else
      played.unlimited_ends = std::move(unlimited.error().why);
  }
  return played;
}

}  // namespace nines::scenarios
