#include "analysis/why/impact/charged_time.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "analysis/why/impact/impact.hpp"
#include "analysis/why/impact/stopped_load.hpp"
#include "models/world/consequences.hpp"
#include "models/world/full_disks.hpp"

namespace nines::analysis {
namespace {

// A rolling update counts as one planned stop of each broker.
double failed_by_planned_work(world::Options world, std::size_t cluster) {
  std::erase_if(world.modes, [](const failure::Mode& mode) { return !traits(mode.effect).planned; });
  for (failure::Mode& mode : world.modes) mode.rollout.reset();
  const world::Plan plan(with_single_faults(world));
  const std::vector<std::vector<ClientImpact>> impacts = impacts_of(plan, cluster, {});
  double failed = 0;
  for (std::size_t m = 0; m < world.modes.size(); ++m)
    for (const ClientImpact& impact : impacts[m]) failed += world::faults_per_s(world.modes[m]) * impact.places * impact.failed_s();
  return failed;
}

// The time without a quorum. Absent if it does not depend on working hours.
std::optional<world::Cases> outage_that_waits(const world::Options& world, std::size_t cluster, const failure::Mode& mode,
                                              const world::Consequence& hit, const Recoveries& recoveries) {
  using enum world::RecoveryBy;
  if (const world::BackupRestore* steps = world::restore_of(world, cluster); steps != nullptr && hit.by == restore)
    return world::Cases(world::longer_of(world::decision_cases(*steps), world::repair_cases(mode)) + world::loading_cases(*steps, hit.from));
  if (const world::LastReplica* steps = world::last_replica_of(world, cluster); steps != nullptr && hit.by == last_replica)
    return world::forcing_cases(*steps);
  if (const world::RegionFailover* steps = world::failover_of(world, cluster); steps != nullptr && hit.by == failover)
    return world::shorter_of(recoveries.until_started(mode, hit), world::failover_cases(*steps));
  const bool waits_for_keys = traits(mode.effect).crashes() && !world.clusters[cluster].start.key_holders.always();
  return mode.repair.people || waits_for_keys ? std::optional(recoveries.until_started(mode, hit)) : std::nullopt;
}

}  // namespace

ChargedTime::ChargedTime(const world::Options& world, std::size_t cluster, const ChargeRules& rules) {
  const failure::Shift& hours = rules.business_hours;
  open_share_ = hours.days * (hours.to_hour - hours.from_hour) * 3600.0 / seconds(failure::week);
  if (world.services.clients.empty()) return;
  if (rules.has_maintenance_window) planned_ = failed_by_planned_work(world, cluster);
  if (hours.always()) return;
  add_outages(world, cluster, hours);
  add_full_disks(world, cluster, hours);
}

void ChargedTime::add_outages(const world::Options& world, std::size_t cluster, const failure::Shift& hours) {
  const world::Consequences consequences(world, cluster);
  const Recoveries recoveries(world, cluster);
  const std::size_t partitions = world.clusters[cluster].partitions.size();
  for (const failure::Mode& mode : world.modes) {
    if (mode.repair.shift.always() || !traits(mode.effect).takes_brokers()) continue;
    // Places that recover in the same way share one calculation. The number is their rate, weighted by the requests that fail.
    std::map<std::pair<world::RecoveryBy, world::RestoreFrom>, std::pair<world::Consequence, double>> kinds;
    for (const world::Consequence& hit : consequences.of(mode)) {
      if (!hit.loses_quorum()) continue;
      const double stopped = stopped_load(world.clusters[cluster], hit) / static_cast<double>(partitions);
      const double failing = world.services.clients[cluster].rules.failing(stopped, hit.partitions.no_quorum == partitions);
      kinds.try_emplace({hit.by, hit.from}, hit, 0).first->second.second += hit.per_s * failing;
    }
    for (const auto& [kind, places] : kinds) {
      const std::optional<world::Cases> outage = outage_that_waits(world, cluster, mode, places.first, recoveries);
      if (!outage) continue;
      waiting_ += places.second * world::mean_of(*outage);
      waiting_within_ += places.second * world::mean_of(world::part_within(hours, *outage));
    }
  }
}

// A stuck exporter fails requests from when the disks are full until people have repaired it.
void ChargedTime::add_full_disks(const world::Options& world, std::size_t cluster, const failure::Shift& hours) {
  const services::Exporter* exporter = world::exporter_of(world, cluster);
  if (exporter == nullptr || !world::full_disk_mode(world, cluster)) return;
  for (const failure::Mode& mode : world.services.exporter_modes) {
    if (!mode.repair.people || mode.repair.shift.always()) continue;
    const world::Cases repaired = world::repair_cases(mode);
    const world::Cases full = world::shorter_of(repaired, world::Cases(seconds(exporter->fills_after), repaired.size()));
    waiting_ += world::faults_per_s(mode) * world::mean_of(repaired - full);
    waiting_within_ += world::faults_per_s(mode) * world::mean_of(world::part_within(hours, repaired) - world::part_within(hours, full));
  }
}

double ChargedTime::of(double failed) const {
  const double unplanned = std::max(0.0, failed - planned_);
  // A short simulation can contain fewer outages than are expected.
  if (unplanned < waiting_) return unplanned * waiting_within_ / waiting_;
  return waiting_within_ + open_share_ * (unplanned - waiting_);
}

double ChargedTime::margin() const {
  constexpr double off = 0.15;
  return off * (waiting_within_ + open_share_ * planned_);
}

}  // namespace nines::analysis
