#include "scenarios/serve/faults.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/incident/film.hpp"
#include "scenarios/incident/incident.hpp"
#include "scenarios/incident/incident_answer.hpp"
#include "scenarios/run/translate/deployment_of.hpp"
#include "scenarios/run/translate/translate.hpp"
#include "scenarios/schema/shorthand/single_fault.hpp"
#include "scenarios/serve/design.hpp"

namespace nines::scenarios::serve {
namespace {

constexpr std::size_t most_of_a_group = 40;

void add_breakable(Breakable one, std::vector<Breakable>& group) {
  const auto is_it = [&](const Breakable& other) { return other.on == one.on; };
  if (group.size() < most_of_a_group && std::none_of(group.begin(), group.end(), is_it)) group.push_back(std::move(one));
}

void add_links(const std::vector<Breakable>& ends, std::vector<Breakable>& links) {
  for (auto a = ends.begin(); a != ends.end(); ++a)
    for (auto b = a + 1; b != ends.end(); ++b) add_breakable({"Link", a->label + " – " + b->label, "cut", a->on + ',' + b->on}, links);
}

}  // namespace

std::vector<Breakable> breakables_of(const Scenario& scenario, const world::Options& world) {
  const Cluster& cluster = scenario.clusters.front();
  std::vector<Breakable> brokers, nodes, zones, regions, links;
  for (std::size_t b = 0; b < static_cast<std::size_t>(cluster.brokers); ++b) {
    const topology::Node& node = world.topology.nodes[world.brokers[first_broker(scenario, 0) + b].node.index()];
    const topology::Zone& zone = world.topology.zones[node.zone.index()];
    const std::string& region = world.topology.regions[zone.region.index()].name;
    add_breakable({"Broker", std::to_string(b), "stop", fmt::format("{}/{}", cluster.name, b)}, brokers);
    add_breakable({"Node", node.name, "stop", node.name}, nodes);
    add_breakable({"Zone", zone.name, "stop", zone.name}, zones);
    add_breakable({"Region", region, "stop", region}, regions);
  }
  if (regions.size() == 1)
    for (Breakable& zone : zones) zone.label = zone.label.substr(zone.label.rfind('/') + 1);
  add_links(regions.size() > 1 ? regions : zones.size() > 1 ? zones : brokers, links);
  for (const auto* group : {&regions, &nodes, &brokers, &links}) zones.insert(zones.end(), group->begin(), group->end());
  return zones;
}

Result<Breakage> breakage_of(const Source& source, const std::string& on, Duration lasts) {
  const Scenario& scenario = source.scenario();
  const std::vector<Breakable> all = breakables_of(scenario, to_world(scenario));
  const auto chosen = std::find_if(all.begin(), all.end(), [&](const Breakable& one) { return one.on == on; });
  if (chosen == all.end()) return fail(Place{}, "this design has no such place");
  if (lasts < 1s || lasts > 1h) return fail(Place{}, "a fault lasts from a second to an hour");
  const Duration length = std::max<Duration>(3min, lasts + 2min);
  Errors warnings;
  auto incident = incident_of({.mode = chosen->effect, .on = on, .lasts = lasts}, length, scenario, source.catalogs(), warnings);
  if (!incident) return fail(incident.error());
  incident->length = length;
  std::string command = fmt::format("nines incident {} --fault {} --on {} --for {}s --length {}s", design_file, chosen->effect, on, lasts / 1s, length / 1s);
  if (incident->load.rates.empty()) {
    constexpr int assumed_per_s = 10;
    incident->load.rates = {{Instant{}, assumed_per_s}};
    command += fmt::format(" --rate {}/s", assumed_per_s);
  }
  const auto played = play(scenario, *incident, scenario.simulation.seed);
  if (!played) return fail(Place{}, played.error().why);
  return Breakage{html(film_of(scenario, *played)), answer_of(*played, scenario), command + " -o film.html"};
}

}  // namespace nines::scenarios::serve
