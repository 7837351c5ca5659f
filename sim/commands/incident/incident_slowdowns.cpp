#include "sim/commands/incident/incident_slowdowns.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "models/world/slowdown.hpp"
#include "scenarios/reader/schema/resolve/sick_faults.hpp"

namespace nines::scenarios {
namespace {

using world::Slowdown;

// What all faults together do to one link, disk or CPU.
struct Slowness {
  Duration extra_delay{0};
  double survives = 1;
  bool hangs = false, is_full = false;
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
    instants.insert({std::max(one.fault.at, Instant{}), one.end});
  }
  instants.erase(never);
  Slowness before;
  for (const Instant at : instants) {
    Slowness after;
    for (const Slowdown* one : faults) {
      if (at < one->fault.at || at >= one->end) continue;
      after.extra_delay += one->fault.extra_delay;
      after.survives *= 1 - one->fault.loss;
      after.hangs = after.hangs || traits(one->fault.effect).pauses;
      after.is_full = after.is_full || one->fault.effect == failure::Effect::no_space;
    }
    if (after != before) changed(at, before, after);
    before = after;
  }
}

}  // namespace

std::vector<workload::Change> slowdown_changes(const world::Options& world, const world::Record& record, std::size_t first_broker, std::uint16_t brokers) {
  using Kind = workload::Change::Kind;
  const std::vector<Slowdown>& all = record.slowdowns;
  if (all.empty()) return {};
  const auto end_at = [&](const Slowdown& one, std::size_t broker) {
    const auto is_in = [&](const std::vector<std::uint32_t>& side) { return std::binary_search(side.begin(), side.end(), first_broker + broker); };
    return world::LinkEnd{is_in(one.first), is_in(one.second), world::region_of(world, BrokerId{first_broker + broker}).index()};
  };
  // `a == b` stands for the link to the broker's clients, which are in its zone.
  const auto hits_link = [&](const Slowdown& one, std::size_t a, std::size_t b) {
    const failure::Scope scope = one.fault.element.scope;
    if (!traits(one.fault.effect).slows_links()) return false;
    if (a != b) return world::passes_through(scope, end_at(one, a), end_at(one, b));
    return end_at(one, a).in_first && !failure::is_link(scope) && scope != failure::Scope::zone && scope != failure::Scope::region;
  };
  std::vector<workload::Change> changes;
  for (std::uint16_t a = 0; a < brokers; ++a) {
    follow_slowness(
        all, [&](const Slowdown& one) { return traits(one.fault.effect).of_disks && end_at(one, a).in_first; },
        [&](Instant at, const Slowness& before, const Slowness& after) {
          if (after.hangs != before.hangs) changes.push_back({.at = at, .kind = after.hangs ? Kind::disk_hangs : Kind::disk_recovers, .broker = a});
          if (after.extra_delay != before.extra_delay)
            changes.push_back({.at = at, .kind = Kind::disk_speed, .broker = a, .extra_delay = after.extra_delay});
        });
    follow_slowness(
        all, [&](const Slowdown& one) { return traits(one.fault.effect).of_cpu && end_at(one, a).in_first; },
        [&](Instant at, const Slowness&, const Slowness& after) {
          changes.push_back({.at = at, .kind = Kind::cpu_speed, .broker = a, .loss = 1 - after.survives});
        });
    for (std::uint16_t b = a; b < brokers; ++b)
      follow_slowness(
          all, [&](const Slowdown& one) { return hits_link(one, a, b); },
          [&](Instant at, const Slowness&, const Slowness& after) {
            changes.push_back({.at = at, .kind = Kind::link_quality, .broker = a, .to = b, .extra_delay = after.extra_delay, .loss = 1 - after.survives});
          });
  }
  return changes;
}

std::vector<workload::Change> full_disk_changes(const world::Record& record, std::size_t first_broker, const Cluster& cluster) {
  using Kind = workload::Change::Kind;
  std::vector<workload::Change> changes;
  const auto follow = [&](std::size_t first, std::size_t last, Kind begins, Kind ends) {
    const auto is_among = [&](std::size_t broker) { return broker >= first_broker + first && broker <= first_broker + last; };
    follow_slowness(
        record.slowdowns,
        [&](const Slowdown& one) { return one.fault.effect == failure::Effect::no_space && std::ranges::any_of(one.first, is_among); },
        [&](Instant at, const Slowness&, const Slowness& after) {
          changes.push_back({.at = at, .kind = after.is_full ? begins : ends, .broker = static_cast<std::uint16_t>(first)});
        });
  };
  const auto brokers = static_cast<std::size_t>(cluster.brokers);
  if (full_disk_rule(cluster).reaction == FullDiskReaction::blocks_cluster)
    follow(0, brokers - 1, Kind::writes_blocked, Kind::writes_allowed);
  else
    for (std::size_t broker = 0; broker < brokers; ++broker) follow(broker, broker, Kind::disk_fills, Kind::disk_is_freed);
  return changes;
}

}  // namespace nines::scenarios
