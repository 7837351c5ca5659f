#include "sim/commands/incident/incident_people.hpp"

#include <algorithm>
#include <utility>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/incident/incident_picture.hpp"
#include "sim/commands/incident/incident_starts.hpp"
#include "sim/commands/incident/step_words.hpp"

namespace nines::scenarios {
namespace {

struct Step {
  Instant at;
  std::string what;
};

std::string text_of(const failure::ControllerStep& step, const world::Options& world) {
  using enum failure::ControllerStep::What;
  if (step.what == update_begins || step.what == update_ends)
    return "the rolling update" + (world.clusters.size() > 1 ? " of " + world.clusters[step.element.a].name : "") +
           (step.what == update_begins ? " begins" : " is complete");
  const std::string node = "node " + world.topology.nodes[step.element.a].name;
  switch (step.what) {
    case pods_evicted: return "the platform gives up on " + node + " and evicts its pods";
    case spare_taken: return "a spare node replaces " + node;
    case no_machine: return "the zone of " + node + " has no machine available, so the node's pods stay pending";
    case machine_runs: return "a new machine replaces " + node;
    case volume_detached: return "the volumes are detached from " + node + " by force";
    default: return node + " is replaced, and its brokers start";
  }
}

std::vector<Step> steps_of(const Played& played) {
  std::vector<Step> steps;
  const auto add = [&](Instant at, std::string what) {
    if (at != never && at < Instant{} + played.incident.length) steps.push_back({at, std::move(what)});
  };
  for (const ProcedureRun run : runs_of(played.record, played.incident.cluster))
    for (const world::Step& step : run) add(step.at, said_of(words_of(step).row, step, run, played));
  for (auto& [at, what] : platform_story(played)) add(at, std::move(what));
  std::stable_sort(steps.begin(), steps.end(), [](const Step& a, const Step& b) { return a.at < b.at; });
  return steps;
}

// One sentence for each run of a procedure that `is_wanted` accepts.
template <class IsWanted>
std::vector<std::string> summaries_of(const Played& played, const IsWanted& is_wanted) {
  std::vector<std::string> lines;
  for (const ProcedureRun run : runs_of(played.record, played.incident.cluster)) {
    const auto last = std::find_if(run.rbegin(), run.rend(), [](const world::Step& step) { return words_of(step).summary != nullptr; });
    if (last == run.rend() || !is_wanted(last->procedure)) continue;
    if (std::string line = said_of(words_of(*last).summary, *last, run, played); !line.empty()) lines.push_back(std::move(line));
  }
  return lines;
}

// The short answer has lines of its own for these.
bool has_own_lines(world::Step::Of procedure) { return procedure == world::Step::Of::failover || procedure == world::Step::Of::restore; }

std::string end_said(std::optional<Instant> end) { return end ? "at " + clock_text(*end) : "only after the incident ends"; }

// Empty if the update waits for nothing but its pause.
std::string update_wait_said(const Played& played, std::size_t cluster) {
  const auto waits = [](const failure::Mode& mode) { return mode.rollout && mode.rollout->wait_for != failure::Rollout::WaitFor::pause; };
  if (played.is_killed_at_start || std::ranges::none_of(played.world.modes, waits)) return {};
  const world::StartOptions& start = played.world.clusters[cluster].start;
  const failure::Readiness& readiness = start.readiness;
  const bool has_joined = readiness.when == failure::Readiness::When::joined;
  const Duration delay = has_joined ? readiness.delay : readiness.delay + start.costs.process;
  const char* since = has_joined ? "it has joined" : "its container runs";
  const std::string when = delay > 0ns ? analysis::time_said(seconds(delay)) + " after " : "as soon as ";
  return " A broker counts as ready " + when + since + (readiness.is_assumed ? " (assumed; set cluster.start.readyAfter)." : ".");
}

// An update that waits for readiness stops at the first broker whose start never ends.
std::string update_end_said(const Played& played, std::size_t cluster, std::optional<Instant> end) {
  if (!end && played.world.clusters[cluster].start.readiness.when == failure::Readiness::When::joined)
    for (const PlayedStart& start : played_starts(played, 1s))
      if (!start.obstacle.empty()) return ". It cannot finish, because " + start.where + " never becomes ready.";
  return " and completes " + end_said(end) + '.' + update_wait_said(played, cluster);
}

// One sentence for each update and each replacement.
void add_platform_lines(const Played& played, std::vector<std::string>& lines) {
  using enum failure::ControllerStep::What;
  const std::vector<failure::ControllerStep>& steps = played.platform_steps;
  const Instant end = Instant{} + played.incident.length;
  if (played.is_killed_at_start)
    lines.emplace_back("The probe kills each broker before it finishes starting, so stopped brokers never come back. Raise cluster.start.probe.");
  for (auto first = steps.begin(); first != steps.end(); ++first) {
    if ((first->what != update_begins && first->what != pods_evicted) || first->at >= end) continue;
    const bool is_update = first->what == update_begins;
    const auto last = std::find_if(first, steps.end(), [&](const failure::ControllerStep& step) {
      return step.element == first->element && step.what == (is_update ? update_ends : node_replaced);
    });
    const std::optional<Instant> until = last != steps.end() && last->at < end ? std::optional(last->at) : std::nullopt;
    lines.push_back(is_update ? "A rolling update begins at " + clock_text(first->at) + update_end_said(played, first->element.a, until)
                              : "The platform gives up on node " + played.world.topology.nodes[first->element.a].name + " at " +
                                    clock_text(first->at) + ". Its brokers start on another node " + end_said(until) + '.');
  }
}

}  // namespace

std::vector<std::pair<Instant, std::string>> platform_story(const Played& played) {
  std::vector<std::pair<Instant, std::string>> story;
  story.reserve(played.platform_steps.size());
  for (const failure::ControllerStep& step : played.platform_steps) story.emplace_back(step.at, text_of(step, played.world));
  return story;
}

std::vector<std::string> procedure_lines(const Played& played) {
  std::vector<std::string> lines = summaries_of(played, [](world::Step::Of procedure) { return !has_own_lines(procedure); });
  add_platform_lines(played, lines);
  return lines;
}

std::vector<std::string> people_lines(const Played& played) {
  std::vector<std::string> lines = summaries_of(played, has_own_lines);
  for (std::string& line : procedure_lines(played)) lines.push_back(std::move(line));
  return lines;
}

std::optional<analysis::Table> steps_sheet(const Played& played) {
  const std::vector<Step> steps = steps_of(played);
  if (steps.empty()) return std::nullopt;
  analysis::Table sheet{
      .key = "people",
      .title = played.platform_steps.empty() ? "What operators do" : "What operators and the platform do",
      .method = "one simulation run, seed " + std::to_string(played.seed) + "; the duration of each step follows its distribution under 'operations'",
      .columns = {{"at", "at", "s"}, {"step", "step", ""}},
      .rows = {},
      .shown = 20,
      .notes = {}};
  for (const Step& step : steps) sheet.rows.push_back({{clock_text(step.at), seconds(step.at - Instant{})}, {step.what, {}}});
  return sheet;
}

}  // namespace nines::scenarios
