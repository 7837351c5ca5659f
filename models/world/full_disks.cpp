#include "models/world/full_disks.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

#include "models/base/hash.hpp"
#include "models/services/exports.hpp"
#include "models/world/detail/entrances.hpp"

namespace nines::world {
namespace {

// The times in which no partition of the cluster accepts writes.
std::vector<services::TimeSpan> halts_of(const Plan& plan, std::size_t cluster, const Record& record) {
  std::vector<std::pair<Instant, int>> steps;
  for (const Outage& outage : record.outages)
    if (plan.groups[outage.partition.index()].cluster == cluster) steps.insert(steps.end(), {{outage.start, 1}, {outage.end, -1}});
  std::sort(steps.begin(), steps.end());
  const std::ptrdiff_t all = std::ssize(plan.options.clusters[cluster].partitions);
  std::vector<services::TimeSpan> halts;
  std::ptrdiff_t down = 0;
  for (const auto& [at, sign] : steps) {
    if (down == all && sign < 0) halts.back().end = at;
    down += sign;
    if (down == all && sign > 0) halts.push_back({at, at});
  }
  return halts;
}

void add_to_partitions(const Plan& plan, Record& record) {
  std::vector<Outage> all;
  auto first = record.outages.begin();
  for (const GroupPlan& group : plan.groups) {
    const auto last = std::find_if(first, record.outages.end(), [&](const Outage& outage) { return outage.partition != group.partition; });
    add_outages(group, {first, last}, record.full_disks, all, Phase::full_disk);
    first = last;
  }
  record.outages = std::move(all);
}

void add_to_clients(const Plan& plan, Record& record) {
  std::vector<ClientOutage> all = std::exchange(record.client_outages, {});
  for (const Lockout& full : record.full_disks)
    for (const GroupPlan& group : plan.groups)
      for (std::size_t zone = 0; group.cluster == full.cluster && zone < plan.options.topology.zones.size(); ++zone)
        all.push_back({ZoneId{zone}, group.partition, full.start, full.end});
  const auto order = [](const ClientOutage& outage) { return std::tie(outage.zone, outage.partition, outage.start); };
  std::sort(all.begin(), all.end(), [&](const ClientOutage& a, const ClientOutage& b) { return order(a) < order(b); });
  std::vector<ClientOutage>& joined = record.client_outages;
  for (const ClientOutage& outage : all) {
    if (!joined.empty() && joined.back().zone == outage.zone && joined.back().partition == outage.partition && outage.start <= joined.back().end)
      joined.back().end = std::max(joined.back().end, outage.end);
    else
      joined.push_back(outage);
  }
}

}  // namespace

const services::Exporter* exporter_of(const Options& options, std::size_t cluster) {
  const std::vector<services::Exporter>& all = options.services.exporters;
  const auto found = std::find_if(all.begin(), all.end(), [&](const services::Exporter& one) { return one.cluster == cluster; });
  return found == all.end() ? nullptr : &*found;
}

std::optional<std::uint16_t> full_disk_mode(const Options& options, std::size_t cluster) {
  const auto found = std::find_if(options.modes.begin(), options.modes.end(), [&](const failure::Mode& mode) {
    return mode.effect == failure::Effect::full_disk && mode.components == std::vector{options.clusters[cluster].name};
  });
  return found == options.modes.end() ? std::nullopt : std::optional(static_cast<std::uint16_t>(found - options.modes.begin()));
}

void add_full_disks(const Plan& plan, const std::vector<failure::Change>& changes, Record& record) {
  const services::Services& services = plan.options.services;
  if (services.exporters.empty()) return;
  const Instant horizon = Instant{} + record.horizon;
  for (const services::Exporter& exporter : services.exporters) {
    const std::optional<std::uint16_t> mode = full_disk_mode(plan.options, exporter.cluster);
    if (!mode) continue;
    const std::vector<services::TimeSpan> stops = services::export_stops(services, exporter, plan.site, changes, horizon);
    // Halts only delay a full disk, and few stops are long enough for one.
    if (services::full_disks(exporter, stops, {}, horizon).empty()) continue;
    for (const auto& [start, end] : services::full_disks(exporter, stops, halts_of(plan, exporter.cluster, record), horizon))
      record.full_disks.push_back({static_cast<std::uint16_t>(exporter.cluster), start, end, *mode});
  }
  if (record.full_disks.empty()) return;
  add_to_partitions(plan, record);
  add_to_clients(plan, record);
  Hash history;
  history.add(record.history);
  for (const Lockout& full : record.full_disks)
    for (const Instant at : {full.start, full.end}) history.add(at);
  record.history = history.value();
}

}  // namespace nines::world
