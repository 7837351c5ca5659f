#include "sim/commands/incident/incident_starts.hpp"

#include <algorithm>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/starts.hpp"
#include "scenarios/reader/translate/start_obstacles.hpp"
#include "sim/commands/incident/incident_picture.hpp"

namespace nines::scenarios {
namespace {

constexpr Duration least_told_step = 500ms;
constexpr std::size_t most_told_starts = 4;

std::string obstacle_of(const failure::Start& start, const Played& played) {
  if (!start.needs_snapshot || start.catch_up < year) return {};
  const world::StartOptions& options = played.world.clusters[played.incident.cluster].start;
  if (options.can_be_overtaken && world::slowest_start(played.world, played.incident.cluster).is_overtaken())
    return "the leader deletes its log faster than the follower receives a snapshot";
  return options.probe_s > 0 ? "the probe kills the broker while it receives a snapshot (assuming that the probe waits for the snapshot)" : "";
}

}  // namespace

// Only scripted faults occur in an incident, so its timeline is the same for every seed.
std::vector<PlayedStart> played_starts(const Played& played, Duration least) {
  const world::Options& world = played.world;
  if (!world.clusters[played.incident.cluster].start.begins_with_snapshot) return {};
  failure::Site site = world::site_of(world);
  site.starts = world::start_table_of(world, site);
  failure::Timeline timeline(world.modes, world.script, site, Streams(played.seed));
  const bool scans = world.clusters[played.incident.cluster].start.scan_s > 0;
  std::vector<PlayedStart> starts;
  for (failure::Change change = timeline.next(Instant{}); change.at != never; change = timeline.next(change.at)) {
    const Instant from = change.at - change.start.counts();
    if (change.start.counts() >= least && from < Instant{} + played.incident.length)
      starts.push_back({failure::names_of(site, change.element.scope)[change.element.a], from, change.start, scans, obstacle_of(change.start, played)});
  }
  std::stable_sort(starts.begin(), starts.end(), [](const PlayedStart& a, const PlayedStart& b) { return a.from < b.from; });
  return starts;
}

void block_hopeless_starts(const Cluster& cluster, Played& played) {
  world::StartOptions& start = played.world.clusters[played.incident.cluster].start;
  start.can_be_overtaken = can_be_overtaken(cluster);
  // A probe that only looks for the process or its port does not wait for a snapshot.
  if (cluster.start.probe > start.costs.process && start.readiness.when == failure::Readiness::When::joined)
    start.probe_s = seconds(cluster.start.probe - start.costs.process);
  if (!probe_kills_every_start(cluster, played.world, played.incident.cluster)) return;
  for (failure::ScriptedFault& fault : played.world.script) {
    if (!traits(failure::effect_of(fault, played.world.modes)).stops) continue;
    fault.duration = std::max(fault.duration, played.incident.length);
    played.is_killed_at_start = true;
  }
}

std::string start_words(const PlayedStart& one) {
  if (!one.obstacle.empty()) return "forever, starting at " + clock_text(one.from) + ", because " + one.obstacle;
  const failure::Start& start = one.start;
  std::vector<std::string> steps;
  const auto add = [&](Duration time, const char* what) {
    if (time >= least_told_step) steps.push_back(analysis::time_said(seconds(time)) + what);
  };
  add(start.sealed, " until operators have unsealed it (assumed)");
  add(start.open, one.scans ? " for log recovery" : " to load the state");
  if (start.replay > start.catch_up)
    add(start.replay, " to replay the log");
  else
    add(start.catch_up, start.needs_snapshot ? " to receive a snapshot" : " to catch up with the leader");
  return analysis::time_said(seconds(start.counts())) + ", starting at " + clock_text(one.from) +
         (steps.empty() ? "" : ". This time includes " + analysis::listed(steps));
}

std::vector<std::string> start_lines(const Played& played) {
  const std::vector<PlayedStart> starts = played_starts(played, 1s);
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < std::min(starts.size(), most_told_starts); ++i)
    lines.push_back((starts[i].start.open + starts[i].start.sealed > 0ns ? "Restarting after the stop of " : "Catching up after the return of ") +
                    starts[i].where + " takes " + start_words(starts[i]) + '.');
  if (starts.size() > most_told_starts)
    lines.push_back("The incident also includes " + analysis::counted(starts.size() - most_told_starts, "more restarts") + ".");
  return lines;
}

std::optional<std::string> longest_start_words(const Played& played) {
  const std::vector<PlayedStart> starts = played_starts(played, 1s);
  const auto is_shorter = [](const PlayedStart& a, const PlayedStart& b) { return a.start.counts() < b.start.counts(); };
  if (starts.empty()) return std::nullopt;
  return start_words(*std::max_element(starts.begin(), starts.end(), is_shorter));
}

}  // namespace nines::scenarios
