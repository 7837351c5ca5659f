#include "scenarios/incident/incident_slowdowns.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "models/world/site.hpp"
#include "models/world/slowdown.hpp"
#include "scenarios/incident/incident_changes.hpp"
#include "scenarios/run/translate/deployment_of.hpp"

namespace nines::scenarios {
namespace {

// One fault, and the brokers of the incident's cluster that it hits.
struct Slowdown {
  Instant from, to;
  failure::Effect effect = failure::Effect::slow;
  failure::Scope scope = failure::Scope::broker;
  Duration extra_delay{0};
  double loss = 0;
  std::vector<world::LinkEnd> ends{};  // For each broker.

  bool hits_disk(std::size_t broker) const { return ends[broker].in_first; }
  // `a == b` stands for the link to the broker's clients, which are in its zone.
  bool hits_link(std::size_t a, std::size_t b) const {
    if (a != b) return world::passes_through(scope, ends[a], ends[b]);
    return ends[a].in_first && !failure::is_link(scope) && scope != failure::Scope::zone && scope != failure::Scope::region;
  }
};

std::vector<Slowdown> slowdowns_of(const Scenario& scenario, const Incident& incident, const world::Options& world) {
  const failure::Site site = world::site_of(world);
  const std::size_t first = first_broker(scenario, incident.cluster), end = first + static_cast<std::size_t>(scenario.clusters[incident.cluster].brokers);
  std::vector<Slowdown> all;
  for (const failure::ScriptedFault& fault : incident.script) {
    const failure::Effect effect = failure::effect_of(fault, world.modes);
    if (!world::is_slowdown(effect) && effect != failure::Effect::hung_disk) continue;
    Slowdown one{Instant{std::max(fault.at, Duration{0})}, Instant{fault.at + fault.duration}, effect, failure::find_element(site, fault.on).element.scope};
    const auto mode = std::find_if(world.modes.begin(), world.modes.end(), [&](const failure::Mode& each) { return each.name == fault.mode; });
    if (mode != world.modes.end()) {
      one.extra_delay = mode->extra_delay;
      one.loss = mode->loss;
    }
    for (std::size_t b = first; b < end; ++b)
      one.ends.push_back(
          {holds(world, fault.on.front(), b), fault.on.size() > 1 && holds(world, fault.on.back(), b), world::region_of(world, BrokerId{b}).index()});
    all.push_back(std::move(one));
  }
  return all;
}

// What all faults together do to one link or disk.
struct Slowness {
  Duration extra_delay{0};
  double survives = 1;
  bool hangs = false;
  bool operator==(const Slowness&) const = default;
};

// Calls `changed(at, before, after)` at each instant at which the faults that pass `hits` add up to something else than before.
template <class Hits, class Changed>
void follow_slowness(const std::vector<Slowdown>& all, Hits hits, Changed changed) {
  std::vector<const Slowdown*> faults;
  std::set<Instant> instants;
  for (const Slowdown& one : all) {
    if (!hits(one)) continue;
    faults.push_back(&one);
    instants.insert({one.from, one.to});
  }
  Slowness before;
  for (const Instant at : instants) {
    Slowness after;
    for (const Slowdown* one : faults) {
      if (at < one->from || at >= one->to) continue;
      after.extra_delay += one->extra_delay;
      after.survives *= 1 - one->loss;
      after.hangs = after.hangs || one->effect == failure::Effect::hung_disk;
    }
    if (after != before) changed(at, before, after);
    before = after;
  }
}

}  // namespace

std::vector<workload::Change> slowdown_changes(const Scenario& scenario, const Incident& incident, const world::Options& world) {
  using Kind = workload::Change::Kind;
  const std::vector<Slowdown> all = slowdowns_of(scenario, incident, world);
  const auto is_of_link = [](const Slowdown& one) { return one.effect == failure::Effect::slow || one.effect == failure::Effect::lossy; };
  const auto brokers = static_cast<std::uint16_t>(all.empty() ? 0 : all.front().ends.size());
  std::vector<workload::Change> changes;
  for (std::uint16_t a = 0; a < brokers; ++a) {
    follow_slowness(
        all, [&](const Slowdown& one) { return !is_of_link(one) && one.hits_disk(a); },
        [&](Instant at, const Slowness& before, const Slowness& after) {
          if (after.hangs != before.hangs) changes.push_back({.at = at, .kind = after.hangs ? Kind::disk_hangs : Kind::disk_recovers, .broker = a});
          if (after.extra_delay != before.extra_delay)
            changes.push_back({.at = at, .kind = Kind::disk_speed, .broker = a, .extra_delay = after.extra_delay});
        });
    for (std::uint16_t b = a; b < brokers; ++b)
      follow_slowness(
          all, [&](const Slowdown& one) { return is_of_link(one) && one.hits_link(a, b); },
          [&](Instant at, const Slowness&, const Slowness& after) {
            changes.push_back({.at = at, .kind = Kind::link_quality, .broker = a, .to = b, .extra_delay = after.extra_delay, .loss = 1 - after.survives});
          });
  }
  return changes;
}

}  // namespace nines::scenarios
