#include "scenarios/run/figures/site_loss.hpp"

#include <algorithm>
#include <set>

#include "models/world/recovery_times.hpp"

namespace nines::scenarios {
namespace {

// The sum over all failure modes that destroy a whole place, such as a region.
struct Losses {
  double per_year = 0, duration_s = 0;  // `duration_s` is the sum of rate x duration.
};

Losses losses_of(const world::Options& world, failure::Scope place, const world::BackupRestore* restore) {
  Losses losses;
  for (const failure::Mode& mode : world.modes) {
    if (!loses(mode, place)) continue;
    const double lasts_s = world::mean_repair_s(mode), per_year = seconds(year) / (mode.up_time.sample_mean_s() + lasts_s);
    losses.per_year += per_year;
    // A restore needs both the machines and the decision.
    losses.duration_s +=
        per_year * (restore == nullptr ? lasts_s : world::mean_of(world::longer_of(world::repair_cases(mode), world::decision_cases(*restore))));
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
  const failure::Scope site = regions.size() == 1 ? failure::Scope::region : failure::Scope::cluster;
  const world::BackupRestore* restore = world::restore_of(world, cluster);
  if (restore != nullptr) {
    const world::RestoreFrom from = world::restore_from(world, *restore, site);
    loss.loses_backups = from == world::RestoreFrom::nothing;
    if (!loss.loses_backups) {
      loss.loses_at_most_s = world::lost_work(*restore, from).most_s;
      loss.restoring_s = world::mean_loading_s(*restore, from);
    }
  }
  Losses losses = losses_of(world, site, loss.loses_backups ? nullptr : restore);
  loss.is_zone = zones.size() == 1 && !loss.loses_backups;  // Backups in the same region survive the loss of a zone.
  if (loss.is_zone) {
    const Losses more = losses_of(world, failure::Scope::zone, restore);
    losses = {losses.per_year + more.per_year, losses.duration_s + more.duration_s};
  }
  loss.per_year = losses.per_year;
  if (losses.per_year > 0) loss.elsewhere_s = losses.duration_s / losses.per_year;
  return loss;
}

}  // namespace nines::scenarios
