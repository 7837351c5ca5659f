#include "models/services/exports.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <set>
#include <tuple>

#include "models/services/writer.hpp"

namespace nines::services {
namespace {

// The instant at which the cluster has run for `room` since the start of the stop, and how long it runs during the whole stop.
struct Filling {
  Instant full = never;
  Duration running{0};
};

Filling filling_of(const TimeSpan& stop, Duration room, std::span<const TimeSpan> halts) {
  Filling filling;
  Instant now = stop.start;
  const auto run_until = [&](Instant until) {
    if (until <= now) return;
    if (filling.full == never && until - now > room - filling.running) filling.full = now + (room - filling.running);
    filling.running += until - now;
  };
  for (const TimeSpan& halt : halts) {
    if (halt.start >= stop.end) break;
    run_until(halt.start);
    now = std::max(now, halt.end);
  }
  run_until(stop.end);
  return filling;
}

Instant next_snapshot(Instant after, Duration every) { return every > 0ns ? after + (every - (after - Instant{}) % every) : after; }

}  // namespace

bool lies_in(const failure::Site& site, const failure::Element& inner, const failure::Element& element) {
  return inner == element || (failure::encloses(element.scope, inner.scope) && failure::enclosing(site, inner, element.scope) == element);
}

StorageFaults::StorageFaults(const Services& services, const Exporter& exporter, const failure::Site& site) : exporter_(exporter), site_(site) {
  if (!exporter.storage) return;
  for (const std::uint32_t component : storages_of(services, *exporter.storage)) {
    const Component& storage = services.components[component];
    for (const std::uint32_t index : storage.processes) {
      const NodeId node = services.processes[index].node;
      // The site counts own processes and external ones separately.
      const auto before = std::count_if(services.processes.begin(), services.processes.begin() + index,
                                        [&](const Process& other) { return other.node.exists() == node.exists(); });
      const failure::Scope scope = node.exists() ? failure::Scope::component : failure::Scope::external;
      places_.push_back({{scope, static_cast<std::uint32_t>(before), 0}, node, tolerated_.size()});
    }
    tolerated_.push_back(std::ssize(storage.processes) - static_cast<std::ptrdiff_t>(storage.needed));
  }
  const Writer* writer = writer_of(services, *exporter.storage);
  if (writer == nullptr) return;
  std::set<std::uint32_t> zones;
  for (std::uint32_t broker = 0; broker < site.brokers.size(); ++broker)
    if (site.broker_cluster[broker] == exporter.cluster) zones.insert(site.node_zone[site.broker_node[broker]]);
  for (const std::uint32_t zone : zones)
    std::ranges::copy(links_to(*writer, ZoneId{zone}, RegionId{site.zone_region[zone]}), std::back_inserter(links_));
}

std::ptrdiff_t StorageFaults::most_lost(std::span<const std::size_t> processes) const {
  std::ptrdiff_t most = 0;
  for (std::size_t storage = 0; storage < tolerated_.size(); ++storage)
    most = std::max(most, std::ranges::count_if(processes, [&](std::size_t p) { return places_[p].storage == storage; }));
  return most;
}

bool StorageFaults::stops_without(std::span<const std::size_t> processes) const {
  for (std::size_t storage = 0; storage < tolerated_.size(); ++storage)
    if (std::count_if(processes.begin(), processes.end(), [&](std::size_t p) { return places_[p].storage == storage; }) > tolerated_[storage])
      return true;
  return false;
}

bool StorageFaults::holds_all_brokers(const failure::Element& element) const {
  for (std::uint32_t broker = 0; broker < site_.brokers.size(); ++broker)
    if (site_.broker_cluster[broker] == exporter_.cluster && !lies_in(site_, {failure::Scope::broker, broker, 0}, element)) return false;
  return true;
}

std::vector<std::size_t> StorageFaults::taken_by(const failure::Element& element, failure::Effect effect) const {
  std::vector<std::size_t> taken;
  if (!takes_away(effect) || (exporter_.gives_up_regions && element.scope == failure::Scope::region)) return taken;
  if (failure::is_link(element.scope)) {
    if (std::ranges::count(links_, element) > 0) taken.resize(places_.size());
    std::iota(taken.begin(), taken.end(), std::size_t{0});
    return taken;
  }
  const bool has_nodes = element.scope != failure::Scope::node && failure::encloses(element.scope, failure::Scope::node);
  for (std::size_t p = 0; p < places_.size(); ++p) {
    const auto& [process, node, storage] = places_[p];
    const failure::Element host{failure::Scope::node, node.value, 0};
    if (process == element || (node.exists() && (has_nodes ? lies_in(site_, host, element) : host == element))) taken.push_back(p);
  }
  if (!taken.empty() && holds_all_brokers(element)) taken.clear();
  return taken;
}

std::vector<TimeSpan> export_stops(const Services& services, const Exporter& exporter, const failure::Site& site,
                                   std::span<const failure::Change> changes, Instant horizon) {
  const StorageFaults storage(services, exporter, site);
  const std::size_t itself = storage.processes();  // The exporter counts like one more process.
  struct Step {
    Instant at;
    int sign = 0;
    std::size_t process = 0;
  };
  std::vector<Step> steps;
  for (const failure::Change& change : changes) {
    if (change.at >= horizon || (change.stage != failure::Stage::begin && change.stage != failure::Stage::end)) continue;
    const int sign = change.stage == failure::Stage::begin ? 1 : -1;
    if (change.effect == failure::Effect::export_stop && change.element.a == exporter.cluster) steps.push_back({change.at, sign, itself});
    for (const std::size_t process : storage.taken_by(change.element, change.effect)) steps.push_back({change.at, sign, process});
  }
  if (const Writer* writer = exporter.storage ? writer_of(services, *exporter.storage) : nullptr)
    for (const WriterOutage& outage : writer_outages(*writer, changes, horizon))
      for (std::size_t process = 0; process < itself; ++process) steps.insert(steps.end(), {{outage.start, 1, process}, {outage.end, -1, process}});
  // Faults begin before others end, so that two stops that touch are one.
  std::sort(steps.begin(), steps.end(), [](const Step& a, const Step& b) { return std::tie(a.at, b.sign) < std::tie(b.at, a.sign); });

  std::vector<TimeSpan> stops;
  std::vector<int> faults(itself + 1);
  std::vector<std::size_t> away;
  bool was_stopped = false;
  for (const Step& step : steps) {
    faults[step.process] += step.sign;
    away.clear();
    for (std::size_t process = 0; process < itself; ++process)
      if (faults[process] > 0) away.push_back(process);
    const bool is_stopped = faults[itself] > 0 || storage.stops_without(away);
    if (is_stopped && !was_stopped) stops.push_back({step.at, horizon});
    if (!is_stopped && was_stopped) stops.back().end = step.at;
    was_stopped = is_stopped;
  }
  return stops;
}

std::vector<TimeSpan> full_disks(const Exporter& exporter, std::span<const TimeSpan> stops, std::span<const TimeSpan> halts, Instant horizon) {
  std::vector<TimeSpan> full;
  Duration backlog{0};  // In time of load.
  Instant resumed{};
  for (const TimeSpan& stop : stops) {
    backlog -= std::min(backlog, from_seconds(exporter.spare_share * seconds(stop.start - resumed)));
    resumed = stop.end;
    const Filling filling = filling_of(stop, exporter.fills_after - backlog, halts);
    backlog += std::min(filling.running, exporter.fills_after - backlog);
    if (filling.full == never) continue;
    // The exported log is deleted with the next snapshot.
    const Instant end = std::min(horizon, next_snapshot(stop.end, exporter.snapshot_every));
    if (!full.empty() && filling.full <= full.back().end)
      full.back().end = end;
    else
      full.push_back({filling.full, end});
  }
  return full;
}

}  // namespace nines::services
