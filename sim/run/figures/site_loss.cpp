#include "sim/run/figures/site_loss.hpp"

#include <algorithm>
#include <set>

#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::scenarios {
namespace {

// The sum over faults that destroy the data of a cluster with a whole place.
struct Losses {
  double per_year = 0, duration_s = 0;  // `duration_s` is the sum of rate x duration.
  bool is_certain = true;               // No replica survives any of them.

  void add(const Losses& more) { *this = {per_year + more.per_year, duration_s + more.duration_s, is_certain && more.is_certain}; }
};

Losses losses_of(const world::Options& world, const world::Consequences& consequences, failure::Scope place, const world::BackupRestore* restore) {
  Losses losses;
  for (const failure::Mode& mode : world.modes) {
    if (!loses(mode, place)) continue;
    for (const world::Consequence& hit : consequences.of(mode)) {
      if (hit.is_grown || hit.lost < world::DataLost::since_copy) continue;
      // A restore needs both the machines and the decision.
      const double lasts_s = restore == nullptr || hit.by != world::RecoveryBy::restore
                                 ? world::mean_repair_s(mode)
                                 : world::mean_of(world::longer_of(world::repair_cases(mode), world::decision_cases(*restore)));
      losses.add({hit.per_s * seconds(year), hit.per_s * seconds(year) * lasts_s, hit.empties_all()});
    }
  }
  return losses;
}

}  // namespace

SiteLoss site_loss_of(const world::Options& world, std::size_t cluster) {
  std::set<std::size_t> zones, regions;
  for (const auto& replicas : world.clusters[cluster].partitions) {
    for (const auto& replica : replicas) {
      const NodeId node = world.brokers[replica.broker.index()].node;
      zones.insert(world.topology.nodes[node.index()].zone.index());
      regions.insert(world.topology.region_of(node).index());
    }
  }
  SiteLoss loss;
  loss.regions = regions.size();
  const world::Consequences consequences(world, cluster);
  const world::BackupRestore* restore = world::restore_of(world, cluster);
  Losses losses = losses_of(world, consequences, failure::Scope::region, restore);
  loss.is_one_of_regions = regions.size() > 1 && losses.per_year > 0;
  const failure::Scope site = regions.size() == 1 || loss.is_one_of_regions ? failure::Scope::region : failure::Scope::cluster;
  loss.may_keep_data = !losses.is_certain;
  if (regions.size() > 1) losses.add(losses_of(world, consequences, failure::Scope::cluster, restore));
  if (restore != nullptr) {
    const world::RestoreFrom from = world::restore_from(world, *restore, site);
    loss.loses_backups = from == world::RestoreFrom::nothing;
    if (!loss.loses_backups) {
      loss.loses_at_most_s = world::lost_work(*restore, from).most_s;
      loss.restoring_s = world::mean_loading_s(*restore, from);
    }
  }
  loss.is_zone = zones.size() == 1 && !loss.loses_backups;  // Backups in the same region survive the loss of a zone.
  const bool is_only_hall = zones.size() == 1 && world.topology.has_own_sites && world.topology.zones.size() == world.topology.regions.size();
  if (loss.is_zone || is_only_hall) losses.add(losses_of(world, consequences, failure::Scope::zone, restore));
  loss.per_year = losses.per_year;
  if (losses.per_year > 0) loss.elsewhere_s = losses.duration_s / losses.per_year;
  return loss;
}

}  // namespace nines::scenarios
