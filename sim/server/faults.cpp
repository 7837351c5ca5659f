#include "sim/server/faults.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/shorthand/single_fault.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_causes.hpp"
#include "sim/commands/incident/incident_pair.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/server/design.hpp"

namespace nines::scenarios::serve {
namespace {

constexpr std::size_t most_of_a_group = 40;
constexpr Duration longest_fault = 1h;
constexpr int assumed_per_s = 10;  // For a design without a load.
constexpr const char* assumed_rate_option = " --rate 10/s";
// With this seed, an incident begins with the leaders that the picture of a design shows.
constexpr std::uint64_t film_seed = Simulation{}.seed;

std::string seed_option(const Scenario& scenario) { return scenario.simulation.seed == film_seed ? "" : fmt::format(" --seed {}", film_seed); }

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

Duration first_fault_of(const Incident& incident) {
  return incident.script.empty() ? Duration{0} : std::ranges::min(incident.script, {}, &failure::ScriptedFault::at).at;
}

// The outage that began with the fault, or later, and is still going on at this instant. An overloaded cluster has one from the start.
std::optional<OutageStatement> outage_at(const Played& played, const Cluster& cluster, Instant at) {
  const Duration blur = played.options.load.timeout + 1s;  // The last commands have not timed out yet.
  const Instant fault = Instant{} + first_fault_of(played.incident);
  for (const OutageStatement& outage : outage_statements(played, cluster))
    if (outage.from + 10s > fault && outage.from < at && outage.to + std::min<Duration>(blur, 30s) > at) return outage;
  return std::nullopt;
}

Result<Played> played_once(const Scenario& scenario, const Incident& incident) {
  auto played = play(scenario, incident, film_seed);
  if (!played) return fail(Place{}, played.error().why);
  return std::move(*played);
}

// Plays the incident again with more time while its outage is not over.
Result<Played> played_to_recovery(const Scenario& scenario, Incident incident) {
  auto played = played_once(scenario, incident);
  if (!played) return played;
  for (const Duration more : {9min, 49min}) {
    if (!outage_at(*played, scenario.clusters.front(), Instant{} + incident.length)) break;
    incident.length += more;
    auto longer = played_once(scenario, incident);
    if (!longer) break;
    played = std::move(longer);
  }
  return played;
}

Result<Incident> incident_of_place(const Source& source, const Breakable& place, Duration lasts) {
  if (lasts < 1s || lasts > longest_fault) return fail(Place{}, "a fault must last between a second and an hour");
  const Duration length = std::max<Duration>(3min, lasts + 2min);
  Errors warnings;
  auto incident = incident_of({.mode = place.effect, .on = place.on, .lasts = lasts}, length, source.scenario(), source.catalogs(), warnings);
  if (incident) incident->length = length;
  return incident;
}

bool lacks_load(const Incident& incident) { return incident.load.rates.empty() && incident.load.kind != workload::Load::Kind::closed; }

Result<Played> played_fault(const Source& source, const Breakable& place, Duration lasts) {
  auto incident = incident_of_place(source, place, lasts);
  if (!incident) return fail(incident.error());
  if (lacks_load(*incident)) incident->load.rates = {{Instant{}, assumed_per_s}};
  return played_to_recovery(source.scenario(), *incident);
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

// `options` are those with which `nines incident` plays the same.
Breakage filmed(const Scenario& scenario, const Played& played, const std::string& options) {
  return {.film = html(film_of(scenario, played)),
          .answer = answer_of(played, scenario),
          .command = fmt::format("nines incident {} {}{} -o film.html", design_file, options, seed_option(scenario)),
          .fault_at = first_fault_of(played.incident),
          .story = breakage_story(played, scenario.clusters[played.incident.cluster])};
}

std::string incident_key(const Incident& incident) { return "incident " + incident.name; }  // No place has a blank in its name.

Result<Breakage> own_breakage(const Scenario& scenario, Incident incident) {
  const bool assumes_load = lacks_load(incident);
  if (assumes_load) incident.load.rates = {{Instant{}, assumed_per_s}};
  const auto played = played_once(scenario, incident);
  if (!played) return fail(played.error());
  return filmed(scenario, *played, "--incident " + incident.name + (assumes_load ? assumed_rate_option : ""));
}

// The breakable places, and those of the leader, which every design has.
std::vector<Breakable> filmable_places(const Scenario& scenario, const world::Options& world) {
  using enum analysis::LossKind;
  std::vector<Breakable> all = breakables_of(scenario, world);
  for (const auto& [name, kind] :
       {std::pair{"leader", broker}, {"leader/node", node}, {"leader/zone", zone}, {"leader/region", region}, {"leader,follower", broker}})
    all.push_back({"Leader", name, "stop", name, kind});
  return all;
}

std::string fault_options(const Breakable& place, Duration lasts, Duration length) {
  return fmt::format("--fault {} --on {} --for {}s --length {}s", place.effect, place.on, lasts / 1s, length / 1s);
}

// The place `on` in one of two designs, and how long a fault there must last for its recovery.
Result<std::pair<Breakable, Duration>> shared_place(const NamedSource& one, const std::string& on) {
  const Evaluation design = Evaluator().evaluate(*one.source);
  const std::vector<Breakable> all = filmable_places(one.source->scenario(), design.world());
  const auto found = std::ranges::find(all, on, &Breakable::on);
  if (found == all.end())
    return fail(Place{},
                fmt::format("both designs must get the same fault, and \"{}\" does not have '{}'. Choose an option under \"Where the leader runs\"", one.name, on));
  // Clients may need the time to leave a silent node, whatever place it is in.
  return std::pair{*found, std::max<Duration>({2min, time_to_recover(design, found->kind), time_to_recover(design, analysis::LossKind::node)})};
}

// The incidents of two designs, and the options with which `nines incident` plays them.
struct SharedFault {
  std::array<Incident, 2> incidents{};
  Breakable place{};
  Duration lasts{0};

  bool is_scripted() const { return place.effect.empty(); }
  std::string options(Duration length) const { return is_scripted() ? "--incident " + place.label : fault_options(place, lasts, length); }
};

Result<SharedFault> shared_fault(const std::array<NamedSource, 2>& designs, const std::string& on, std::optional<Duration> lasts) {
  SharedFault fault;
  for (const NamedSource& one : designs) {
    const auto place = shared_place(one, on);
    if (!place) return fail(place.error());
    fault.place = place->first;
    fault.lasts = lasts.value_or(std::max(fault.lasts, place->second));
  }
  for (std::size_t i = 0; i < designs.size(); ++i) {
    const std::vector<Incident>& own = designs[i].source->scenario().incidents;
    auto incident = fault.is_scripted() ? Result<Incident>(*std::ranges::find(own, on, incident_key))
                                        : incident_of_place(*designs[i].source, fault.place, fault.lasts);
    if (!incident) return fail(incident.error());
    fault.incidents[i] = std::move(*incident);
  }
  if (fault.is_scripted() && !have_same_faults(fault.incidents[0], fault.incidents[1]))
    return fail(Place{}, "the two designs have different scripts for this incident");
  return fault;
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
  std::vector<Breakable> all;
  for (const Incident& own : scenario.incidents)
    if (own.arrivals.empty()) add_breakable({"Incident", own.name, "", incident_key(own)}, all);
  for (const auto* group : {&zones, &regions, &nodes, &brokers, &links}) all.insert(all.end(), group->begin(), group->end());
  return all;
}

Result<Breakage> breakage_of(const Source& source, const std::string& on, std::optional<Duration> lasts) {
  const Scenario& scenario = source.scenario();
  const Evaluation design = Evaluator().evaluate(source);
  const std::vector<Breakable> all = filmable_places(scenario, design.world());
  const auto chosen = std::find_if(all.begin(), all.end(), [&](const Breakable& one) { return one.on == on; });
  if (chosen == all.end()) return fail(Place{}, "this design has no such place");
  for (const Incident& own : scenario.incidents)
    if (on == incident_key(own)) return own_breakage(scenario, own);

  Duration fault = lasts ? *lasts : time_to_recover(design, chosen->kind);
  auto played = played_fault(source, *chosen, fault);
  const auto outage_at_end = [&] { return outage_at(*played, scenario.clusters.front(), Instant{} + first_fault_of(played->incident) + fault); };
  // The scorecard has the worst place of a kind. At this one, clients may only need the time to leave a silent node.
  if (const auto outage = played && !lasts ? outage_at_end() : std::nullopt; outage && cause_in(*played, *outage) == analysis::FailureCause::keep_alive) {
    fault = std::max<Duration>({fault, 2min, time_to_recover(design, analysis::LossKind::node)});
    played = played_fault(source, *chosen, fault);
  }
  if (!played) return fail(played.error());
  const std::string options = fault_options(*chosen, fault, played->incident.length);
  Breakage broken = filmed(scenario, *played, options + (demand_of(scenario.clusters.front()) > 0 ? "" : assumed_rate_option));
  if (!lasts && outage_at_end())
    broken.story.emplace_back("The cluster does not recover before the film ends the fault. A real fault can last much longer.");
  return broken;
}

Result<Breakage> breakage_of_two(const std::array<NamedSource, 2>& designs, const std::string& on, std::optional<Duration> lasts) {
  auto fault = shared_fault(designs, on, lasts);
  if (!fault) return fail(fault.error());
  const bool assumes_load = std::ranges::any_of(fault->incidents, lacks_load);
  DesignPair pair;
  Duration length = std::max(fault->incidents[0].length, fault->incidents[1].length);
  // The first design is played again if the second one needs a longer film.
  for (const std::size_t i : {0U, 1U, 0U}) {
    if (pair[i].played.incident.length == length) continue;
    const Scenario& scenario = designs[i].source->scenario();
    Incident incident = fault->incidents[i];
    incident.length = length;
    if (assumes_load) incident.load.rates = {{Instant{}, assumed_per_s}};
    const bool may_grow = !fault->is_scripted() && pair[i].name.empty();
    auto played = may_grow ? played_to_recovery(scenario, incident) : played_once(scenario, incident);
    if (!played) return fail(played.error());
    length = played->incident.length;
    pair[i] = {designs[i].name.empty() ? scenario.metadata.name : designs[i].name, scenario, std::move(*played), names_the_leader(incident)};
  }
  const std::string seed = std::max(seed_option(pair[0].scenario), seed_option(pair[1].scenario));
  return Breakage{.film = pair_film(pair),
                  .answer = pair_book(pair).answer,
                  .command = fmt::format("nines incident other.yaml {} {}{}{} -o film.html", design_file, fault->options(length),
                                         assumes_load ? assumed_rate_option : "", seed),
                  .fault_at = first_fault_of(pair[0].played.incident)};
}

}  // namespace nines::scenarios::serve
