#include "scenarios/serve/faults.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/incident/film.hpp"
#include "scenarios/incident/incident.hpp"
#include "scenarios/incident/incident_answer.hpp"
#include "scenarios/incident/incident_causes.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/run/translate/deployment_of.hpp"
#include "scenarios/schema/shorthand/single_fault.hpp"
#include "scenarios/serve/design.hpp"

namespace nines::scenarios::serve {
namespace {

constexpr std::size_t most_of_a_group = 40;
constexpr Duration longest_fault = 1h;

void add_breakable(Breakable one, std::vector<Breakable>& group) {
  const auto is_it = [&](const Breakable& other) { return other.on == one.on; };
  if (group.size() < most_of_a_group && std::none_of(group.begin(), group.end(), is_it)) group.push_back(std::move(one));
}

void add_links(const std::vector<Breakable>& ends, std::vector<Breakable>& links) {
  for (auto a = ends.begin(); a != ends.end(); ++a)
    for (auto b = a + 1; b != ends.end(); ++b)
      add_breakable({"Link", a->label + " – " + b->label, "cut", a->on + ',' + b->on, analysis::LossKind::link}, links);
}

// A little longer than the scorecard says that requests fail. A minute if they fail for as long as the fault lasts, or for too long for a film.
Duration time_to_recover(const Evaluation& design, analysis::LossKind kind) {
  const analysis::ScoreRow* row = analysis::score_row_of(analysis::loss_metric(kind, "seconds"));
  const auto loss = row != nullptr ? outcome_of(*row, design.calculated()) : std::nullopt;
  if (!loss) return 2min;
  const auto is_from = [&](analysis::FailureCause cause) { return loss->cause == words_of(cause).name; };
  if (is_from(analysis::FailureCause::no_quorum) || is_from(analysis::FailureCause::cut_link)) return 1min;
  const world::RegionFailover* failover = is_from(analysis::FailureCause::failover) ? world::failover_of(design.world(), 0) : nullptr;
  const double needed_s = 1.2 * (failover != nullptr ? world::failover_time(*failover).work_s : loss->seconds) + 30;
  return needed_s <= seconds(longest_fault) ? std::chrono::ceil<std::chrono::minutes>(from_seconds(needed_s)) : 1min;
}

// Whether an outage that began with the fault, or later, is still going on at this instant. An overloaded cluster has one from the start.
bool has_outage_at(const Played& played, const Cluster& cluster, Instant at) {
  const Duration blur = played.options.load.timeout + 1s;  // The last commands have not timed out yet.
  const Instant fault = Instant{} + played.incident.script.front().at;
  return std::ranges::any_of(outage_statements(played, cluster), [&](const OutageStatement& outage) {
    return outage.from + 10s > fault && outage.from < at && outage.to + std::min<Duration>(blur, 30s) > at;
  });
}

// Plays the incident again with more time while its outage is not over.
Result<Played> played_to_recovery(const Scenario& scenario, Incident incident) {
  auto played = play(scenario, incident, scenario.simulation.seed);
  if (!played) return fail(Place{}, played.error().why);
  for (const Duration more : {9min, 49min}) {
    if (!has_outage_at(*played, scenario.clusters.front(), Instant{} + incident.length)) break;
    incident.length += more;
    auto longer = play(scenario, incident, scenario.simulation.seed);
    if (!longer) break;
    played = std::move(longer);
  }
  return std::move(*played);
}

std::vector<std::string> breakage_story(const Played& played, const Cluster& cluster) {
  const workload::Counts& all = played.timeline.total;
  const std::uint64_t failed = all.rejected_in_all() + all.failed + all.timed_out;
  std::vector<std::string> story{fmt::format("{} of {} fail{}.", failed == 0 ? "None" : analysis::grouped(failed),
                                             analysis::counted(all.offered, command_words(cluster)), failed == 1 ? "s" : "")};
  for (const OutageStatement& outage : outage_statements(played, cluster)) {
    const std::string_view why = outage.why.empty() ? words_of(cause_in(played, outage)).meaning : std::string_view(outage.why);
    story.push_back(fmt::format("{}. Cause: {}.", analysis::capitalized(outage.words), why));
  }
  return story;
}

}  // namespace

std::vector<Breakable> breakables_of(const Scenario& scenario, const world::Options& world) {
  const Cluster& cluster = scenario.clusters.front();
  std::vector<Breakable> brokers, nodes, zones, regions, links;
  for (std::size_t b = 0; b < static_cast<std::size_t>(cluster.brokers); ++b) {
    const topology::Node& node = world.topology.nodes[world.brokers[first_broker(scenario, 0) + b].node.index()];
    const topology::Zone& zone = world.topology.zones[node.zone.index()];
    const std::string& region = world.topology.regions[zone.region.index()].name;
    add_breakable({"Broker", std::to_string(b), "stop", fmt::format("{}/{}", cluster.name, b), analysis::LossKind::broker}, brokers);
    add_breakable({"Node", node.name, "stop", node.name, analysis::LossKind::node}, nodes);
    add_breakable({"Zone", zone.name, "stop", zone.name, analysis::LossKind::zone}, zones);
    add_breakable({"Region", region, "stop", region, analysis::LossKind::region}, regions);
  }
  if (regions.size() == 1)
    for (Breakable& zone : zones) zone.label = zone.label.substr(zone.label.rfind('/') + 1);
  add_links(regions.size() > 1 ? regions : zones.size() > 1 ? zones : brokers, links);
  for (const auto* group : {&regions, &nodes, &brokers, &links}) zones.insert(zones.end(), group->begin(), group->end());
  return zones;
}

Result<Breakage> breakage_of(const Source& source, const std::string& on, std::optional<Duration> lasts) {
  const Scenario& scenario = source.scenario();
  const Evaluation design = Evaluator().evaluate(source);
  const std::vector<Breakable> all = breakables_of(scenario, design.world());
  const auto chosen = std::find_if(all.begin(), all.end(), [&](const Breakable& one) { return one.on == on; });
  if (chosen == all.end()) return fail(Place{}, "this design has no such place");
  const Duration fault = lasts ? *lasts : time_to_recover(design, chosen->kind), length = std::max<Duration>(3min, fault + 2min);
  if (fault < 1s || fault > longest_fault) return fail(Place{}, "a fault lasts from a second to an hour");
  Errors warnings;
  auto incident = incident_of({.mode = chosen->effect, .on = on, .lasts = fault}, length, scenario, source.catalogs(), warnings);
  if (!incident) return fail(incident.error());
  incident->length = length;
  std::string rate;
  if (incident->load.rates.empty()) {
    constexpr int assumed_per_s = 10;
    incident->load.rates = {{Instant{}, assumed_per_s}};
    rate = fmt::format(" --rate {}/s", assumed_per_s);
  }
  const auto played = played_to_recovery(scenario, *incident);
  if (!played) return fail(played.error());
  Breakage broken{.film = html(film_of(scenario, *played)),
                  .answer = answer_of(*played, scenario),
                  .command = fmt::format("nines incident {} --fault {} --on {} --for {}s --length {}s{} -o film.html", design_file, chosen->effect,
                                         on, fault / 1s, played->incident.length / 1s, rate),
                  .fault_at = incident->script.front().at,
                  .story = breakage_story(*played, scenario.clusters.front())};
  if (!lasts && has_outage_at(*played, scenario.clusters.front(), Instant{} + broken.fault_at + fault))
    broken.story.emplace_back("The cluster does not recover before the film ends the fault. A real fault can last much longer.");
  return broken;
}

}  // namespace nines::scenarios::serve
