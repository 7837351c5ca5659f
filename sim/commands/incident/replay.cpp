#include "sim/commands/incident/replay.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/film_cut.hpp"
#include "sim/commands/incident/step_words.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration before = 5s, afterwards = 10s;
constexpr double most_sampled_commands = 100'000;  // Of a long outage, the film shows a sample of its commands.

// A fault that has begun, and when.
struct Begun {
  failure::Change change;
  Instant at{};
};

// The faults of a history as a script, in time from the start of the film.
class Script {
 public:
  Script(const world::Plan& plan, Instant from) : plan_(plan), from_(from) {}

  void add(const failure::Change& change) {
    const auto same = [&](const Begun& one) { return one.change.element == change.element && one.change.mode == change.mode; };
    if (change.stage == failure::Stage::begin) begun_.push_back({change, change.at});
    if (change.stage != failure::Stage::end) return;
    const auto found = std::find_if(begun_.begin(), begun_.end(), same);
    if (found == begun_.end()) return;
    if (change.at > from_) note(*found, change.at);
    begun_.erase(found);
  }
  std::vector<failure::ScriptedFault> finish(Instant end) {
    for (const Begun& one : begun_) note(one, end + 1h);  // It goes on after the film.
    std::stable_sort(faults_.begin(), faults_.end(), [](const auto& a, const auto& b) { return a.at < b.at; });
    return std::move(faults_);
  }

 private:
  void note(const Begun& one, Instant end) {
    const failure::Element& element = one.change.element;
    const std::vector<std::string>& names = failure::names_of(plan_.site, element.scope);
    failure::ScriptedFault fault{.at = one.at - from_, .mode = {}, .on = {names[element.a]}, .duration = end - one.at};
    if (failure::is_pair(element.scope)) fault.on.push_back(names[element.b]);
    const std::vector<failure::Mode>& modes = plan_.options.modes;
    fault.mode = one.change.mode < modes.size() ? modes[one.change.mode].name : plan_.options.script[one.change.mode - modes.size()].mode;
    fault.extra_delay = one.change.extra_delay;
    fault.loss = one.change.loss;
    faults_.push_back(std::move(fault));
  }

  const world::Plan& plan_;
  Instant from_;
  std::vector<Begun> begun_;
  std::vector<failure::ScriptedFault> faults_;
};

// Moves a record so that it begins at `from`. The state at `from` becomes changes at the start.
world::Record shifted(const world::Record& record, Instant from, std::size_t cluster) {
  world::Record out;
  const Duration by = from - Instant{};
  const auto moved = [&](Instant at) { return at == never ? never : std::max(Instant{}, at - by); };
  out.horizon = record.horizon - by;
  const auto add = [&](const auto& all, auto& kept) {
    for (auto one : all) {
      if (one.end <= from) continue;
      one.start = moved(one.start);
      one.end = moved(one.end);
      kept.push_back(one);
    }
  };
  add(record.outages, out.outages);
  add(record.quorum_losses, out.quorum_losses);
  for (world::Leadership lead : record.leaderships) {
    lead.from = moved(lead.from);
    if (!out.leaderships.empty() && out.leaderships.back().partition == lead.partition && lead.from == Instant{}) out.leaderships.pop_back();
    out.leaderships.push_back(lead);
  }
  for (world::Slowdown one : record.slowdowns) {
    if (one.end <= from) continue;
    one.fault.at = moved(one.fault.at);
    one.end = moved(one.end);
    out.slowdowns.push_back(std::move(one));
  }
  for (world::VoterChange change : record.voter_changes) {
    change.at = moved(change.at);
    out.voter_changes.push_back(change);
  }
  for (world::LearnerChange change : record.learner_changes) {
    change.at = moved(change.at);
    out.learner_changes.push_back(change);
  }
  for (const ProcedureRun run : runs_of(record, cluster)) {
    if (std::any_of(run.begin(), run.end(), [&](const world::Step& step) { return step.at <= from && words_of(step).is_last; })) continue;
    for (const world::Step& step : run) out.steps.emplace_back(step).at = moved(step.at);
  }
  using Turn = world::BrokerChange::What;
  std::map<std::size_t, world::BrokerChange> stopped;
  std::map<std::size_t, bool> paused;
  std::map<std::pair<std::size_t, std::size_t>, bool> cut;
  for (const world::BrokerChange& change : record.broker_changes) {
    if (change.at >= from) continue;
    if (change.what == Turn::stopped || change.what == Turn::started) stopped[change.broker.index()] = change;
    if (change.what == Turn::paused || change.what == Turn::resumed) paused[change.broker.index()] = change.what == Turn::paused;
  }
  for (const auto& [broker, last] : stopped)
    if (last.what == Turn::stopped) out.broker_changes.emplace_back(last).at = Instant{};
  for (const auto& [broker, is] : paused)
    if (is) out.broker_changes.push_back({Instant{}, BrokerId{broker}, Turn::paused});
  for (world::BrokerChange change : record.broker_changes) {
    if (change.at < from) continue;
    change.at = moved(change.at);
    out.broker_changes.push_back(change);
  }
  for (const world::LinkChange& change : record.link_changes)
    if (change.at < from) cut[{change.from.index(), change.to.index()}] = !change.passes;
  for (const auto& [way, is] : cut)
    if (is) out.link_changes.push_back({Instant{}, BrokerId{way.first}, BrokerId{way.second}, false});
  for (world::LinkChange change : record.link_changes) {
    if (change.at < from) continue;
    change.at = moved(change.at);
    out.link_changes.push_back(change);
  }
  return out;
}

std::size_t cluster_of(const world::Options& world, std::size_t partition) {
  std::size_t cluster = 0;
  while (partition >= world.clusters[cluster].partitions.size()) partition -= world.clusters[cluster++].partitions.size();
  return cluster;
}

}  // namespace

std::string partition_name(const Scenario& scenario, std::uint32_t partition) {
  std::size_t cluster = 0;
  auto left = static_cast<int>(partition);
  while (cluster + 1 < scenario.clusters.size() && left >= scenario.clusters[cluster].partitions) left -= scenario.clusters[cluster++].partitions;
  return "partition " + std::to_string(left + 1) + (scenario.clusters.size() > 1 ? " of " + scenario.clusters[cluster].name : "");
}

Result<Film> replay(const Scenario& scenario, const OutageKey& outage, const std::function<bool()>& interrupted) {
  world::Options options = to_world(scenario);
  options.keeps_links = true;
  const auto other_history = [] { return fail(Place{}, "this version of nines simulates different events than the original run"); };
  const auto plan = std::make_shared<const world::Plan>(std::move(options));
  if (outage.partition >= plan->groups.size()) return other_history();
  const Instant from = std::max(Instant{}, Instant{} + outage.start - before);
  const Instant end = std::min(Instant{} + outage.end + afterwards, Instant{} + plan->options.horizon);

  const Streams streams(scenario.simulation.seed, outage.replication);
  failure::Timeline faults(plan->options.modes, plan->options.script, plan->site, streams, plan->options.trace);
  world::World world(plan, streams, faults.active());
  Script script(*plan, from);
  for (const failure::Change& change : faults.active()) script.add(change);
  failure::Change change = faults.next(Instant{});
  for (; change.at < from; change = faults.next(change.at)) {
    script.add(change);
    world.apply(change);
  }
  world.advance(from);
  Moment moment{world, faults, change, from};

  for (; change.at < end; change = faults.next(change.at)) {
    script.add(change);
    world.apply(change);
  }
  const world::Record record = world.finish(end, faults.faults());
  const auto is_meant = [&](const world::Outage& one) {
    return one.partition.index() == outage.partition && one.start - Instant{} - outage.start < 1us && outage.start - (one.start - Instant{}) < 1us;
  };
  if (std::none_of(record.outages.begin(), record.outages.end(), is_meant)) return other_history();

  Played played;
  played.seed = scenario.simulation.seed;
  played.world = plan->options;
  played.incident.name = "outage";
  played.incident.cluster = cluster_of(plan->options, outage.partition);
  played.record = shifted(record, from, played.incident.cluster);
  played.incident.length = end - from;
  played.incident.script = script.finish(end);
  workload::Load& load = played.incident.load;
  load = default_load(scenario.clusters[played.incident.cluster]);
  const double sampled_per_s = most_sampled_commands / seconds(played.incident.length);
  const bool is_sample = std::ranges::any_of(load.rates, [&](const workload::Load::Step& step) { return step.per_s > sampled_per_s; });
  for (workload::Load::Step& step : load.rates) step.per_s = std::min(step.per_s, sampled_per_s);
  auto complete = with_commands(scenario, std::move(played), interrupted);
  if (!complete)
    return fail(Place{}, complete.error().cause == NotPlayed::Cause::interrupted ? "interrupted, so nothing was written" : complete.error().why);
  Film film = cut(scenario, *complete, moment, PartitionId{outage.partition});
  if (is_sample) film.result.failed.label += " in a sample";
  film.title = 'P' + partition_name(scenario, outage.partition).substr(1) + " is down for " + analysis::human_time(seconds(outage.end - outage.start), 2);
  film.subtitle += "; this outage begins " + analysis::human_time(seconds(outage.start), 3) + " into replication " + std::to_string(outage.replication);
  SIM_CHECK(moment.world.finish(end, 0).history == record.history, "the recording of a film has changed what happens");
  return film;
}

}  // namespace nines::scenarios
