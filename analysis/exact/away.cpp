#include "analysis/exact/away.hpp"

#include <algorithm>
#include <set>

#include "analysis/exact/quorum.hpp"
#include "analysis/exact/rates.hpp"
#include "analysis/stats/replication.hpp"
#include "models/failure/standstill.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/starts.hpp"

namespace nines::analysis {
namespace {

// The places of the first partition's replicas. Placements treat all partitions nearly alike.
class ReplicaPlaces {
 public:
  ReplicaPlaces(const world::Options& options, std::size_t cluster) {
    std::set<ZoneId> zones;
    std::set<RegionId> regions;
    for (const world::Replica& replica : options.clusters[cluster].partitions.front()) {
      ++replicas_;
      zones.insert(options.topology.nodes[options.brokers[replica.broker.index()].node.index()].zone);
      regions.insert(world::region_of(options, replica.broker));
    }
    zones_ = static_cast<double>(zones.size());
    regions_ = static_cast<double>(regions.size());
  }

  // How many elements of this scope hold some of the replicas, but not all.
  double partial(failure::Scope scope) const {
    using enum failure::Scope;
    const auto several = [](double places) { return places > 1 ? places : 0; };
    if (scope == broker || scope == node || scope == rack) return several(replicas_);
    if (scope == zone || scope == pool_in_zone) return several(zones_);
    if (scope == zone_pair) return zones_ * (zones_ - 1) / 2;
    if (scope == region_pair) return regions_ * (regions_ - 1) / 2;
    return scope == region || scope == spot_in_region ? several(regions_) : scope == backbone && regions_ > 1 ? 1 : 0;
  }
  bool holds_all(failure::Scope scope) const { return scope == failure::Scope::cluster || (scope == failure::Scope::region && regions_ == 1); }

 private:
  double replicas_ = 0, zones_ = 0, regions_ = 0;
};

// For each mode, how often a member of a partition goes away, and for how long on average.
struct Absence {
  double per_s = 0, mean_s = 0;
};

std::vector<Absence> absences_of(const world::Options& options, std::size_t cluster, const RepairTimes& repairs) {
  const ReplicaPlaces places(options, cluster);
  const world::RegionFailover* failover = world::failover_of(options, cluster);
  std::vector<Absence> all(options.modes.size());
  for (std::size_t m = 0; m < all.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    if (!traits(mode.effect).takes_brokers() || places.partial(mode.scope) == 0) continue;
    const ModeMeans means = means_of(mode);
    if (means.down_s <= 0) continue;
    double mean_s = traits(mode.effect).pauses ? means.down_s : seconds(repairs.mean(static_cast<std::uint16_t>(m)));
    if (mode.repair.people && !traits(mode.effect).pauses)
      mean_s -= seconds(failure::longest_wait(mode.repair.shift) - failure::mean_wait(mode.repair.shift));
    const bool is_regional = mode.scope == failure::Scope::region || mode.scope == failure::Scope::region_pair || mode.scope == failure::Scope::backbone;
    if (failover != nullptr && is_regional) mean_s += world::failback_time(*failover).total_s();
    all[m] = {places.partial(mode.scope) / (means.up_s + means.down_s), mean_s};
  }
  return all;
}

double share_of_absences(const std::vector<Absence>& absences, double longer_s = 0) {
  double sum = 0;
  for (const Absence& one : absences) sum += one.per_s * (one.mean_s + longer_s);
  return std::min(1.0, sum);
}

// The share of time in which one fault stops all replicas of a partition: a lower bound of its time without a quorum.
double share_all_stopped(const world::Options& options, std::size_t cluster) {
  const ReplicaPlaces places(options, cluster);
  double share = 0;
  for (const failure::Mode& mode : options.modes)
    if (traits(mode.effect).stops && places.holds_all(mode.scope))
      share += mode.duration.sample_mean_s() / (mode.up_time.sample_mean_s() + mode.duration.sample_mean_s());
  return share;
}

// How many others a broker shares partitions with, as a multiple of its peers in one of them. That is about twice as many, if there are enough brokers.
double neighbours_of(const world::Cluster& cluster) {
  std::set<BrokerId> brokers;
  for (const auto& partition : cluster.partitions)
    for (const world::Replica& replica : partition) brokers.insert(replica.broker);
  const auto peers = static_cast<double>(cluster.partitions.front().size() - 1);
  return std::clamp(static_cast<double>(brokers.size() - 1) / std::max(1.0, peers), 1.0, 2.0);
}

// Sums over modes, from which follows how often a lost disk and another fault meet in one partition.
struct Exposure {
  double away = 0, empty = 0;  // Shares of time.
  double stops_per_s = 0, emptied_per_s = 0;

  void add(failure::EffectTraits what, double per_s, const Absence& absence) {
    away += absence.per_s * absence.mean_s;
    stops_per_s += what.takes_brokers() ? per_s : 0;
    if (!what.damages_disks() || absence.per_s <= 0) return;
    emptied_per_s += per_s;
    empty += absence.per_s * absence.mean_s;
  }
  double meetings_per_s() const { return away * emptied_per_s + empty * stops_per_s; }
};

// An upper bound of the share of time in which a quorum waits for a member that needs a snapshot after a cut link. Another member must go
// away during the cut or the transfer, or still be away at its start. The wait ends with the transfer, or when that member is back.
double share_waiting_after_cuts(const world::Options& options, std::size_t cluster, const std::vector<Absence>& absences, const std::vector<double>& rates) {
  if (!options.clusters[cluster].start.costs.is_added) return 0;
  const failure::StartSteps steps = world::slowest_start(options, cluster);
  const double transfer_s = world::slowest_reseed * world::reseed_s(options, cluster);
  double transfers_per_s = 0, lagging = 0;
  for (std::size_t m = 0; m < absences.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    if (absences[m].per_s <= 0 || !failure::is_link(mode.scope)) continue;
    const double per_s = absences[m].per_s * steps.snapshot_share(mode.duration);
    transfers_per_s += per_s;
    lagging += per_s * (absences[m].mean_s + transfer_s);
  }
  double waiting = 0;
  for (std::size_t m = 0; m < absences.size(); ++m) {
    const double away_s = absences[m].mean_s;
    const double per_s = traits(options.modes[m].effect).pauses ? absences[m].per_s : rates[m];
    waiting += per_s * std::min(1.0, lagging + transfers_per_s * away_s) * std::min(transfer_s, away_s);
  }
  return std::min(1.0, waiting);
}

}  // namespace

double share_with_member_away(const world::Options& options, std::size_t cluster, Duration longer) {
  return share_of_absences(absences_of(options, cluster, RepairTimes(options)), seconds(longer));
}

bool empty_wait_matters(const world::Options& options, std::size_t cluster) {
  const world::Cluster& of = options.clusters[cluster];
  const auto damages = [](const failure::Mode& mode) { return traits(mode.effect).damages_disks(); };
  // An empty member that could vote at once still waits if it must first copy a retained log, which only a leader sends.
  const world::MemberReplacement* replacement = world::replacement_of(options, cluster);
  const bool votes_at_once = of.profile.match_may_fall && (replacement == nullptr || replacement->copy <= 0ns);
  if (votes_at_once || of.partitions.front().size() < 3 || std::ranges::none_of(options.modes, damages)) return false;
  constexpr double longest_residual = 20;  // Means. The residual of a heavy tail may have no mean.
  const std::vector<Absence> absences = absences_of(options, cluster, RepairTimes(options));
  double emptied_per_s = 0, wait_s = 0;
  for (std::size_t m = 0; m < absences.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    if (absences[m].per_s <= 0) continue;
    emptied_per_s += damages(mode) ? absences[m].per_s : 0;
    const double spread = mode.duration.mean_square_s2() / 2 / mode.duration.sample_mean_s() / mode.duration.sample_mean_s();
    wait_s += absences[m].per_s * absences[m].mean_s * absences[m].mean_s * std::clamp(spread, 1.0, longest_residual);
  }
  return static_cast<double>(std::min(of.partitions.size(), options.brokers.size())) * emptied_per_s * wait_s > 0.005 * share_all_stopped(options, cluster);
}

bool improvising_matters(const world::Options& options, const world::LastReplica& steps) {
  const world::Cluster& of = options.clusters[steps.cluster];
  const auto empties = [&](const failure::Mode& mode) { return world::empties_disks(mode.effect, of); };
  if (!steps.is_improvised || std::none_of(options.modes.begin(), options.modes.end(), empties)) return false;
  const world::Consequences consequences(options, steps.cluster);
  const std::vector<Absence> absences = absences_of(options, steps.cluster, RepairTimes(options));
  double per_s = 0, empty = 0;
  for (std::size_t m = 0; m < absences.size(); ++m) {
    if (!empties(options.modes[m])) continue;
    for (const world::Consequence& hit : consequences.of(options.modes[m]))
      if (hit.empties_majority() && !hit.empties_all()) return true;
    per_s += absences[m].per_s;
    empty += absences[m].per_s * absences[m].mean_s;
  }
  // Two disks that are empty together cost the steps of people in place of the rest of their repairs.
  const double changed = empty * (per_s * world::forcing_time(steps).total_s() + empty);
  return static_cast<double>(std::min(of.partitions.size(), options.brokers.size())) * changed > 0.005 * share_all_stopped(options, steps.cluster);
}

bool wait_after_cuts_matters(const world::Options& options) {
  constexpr double notable = 0.3;  // Of the other downtime. Below that, the interval allows for the wait.
  const auto cuts_links = [](const failure::Mode& mode) { return failure::is_link(mode.scope) && traits(mode.effect).takes_brokers(); };
  if (std::ranges::none_of(options.modes, cuts_links)) return false;
  const RepairTimes repairs(options);
  const std::vector<double> rates = fault_rates(world::site_of(options), options.modes);
  for (std::size_t c = 0; c < options.clusters.size(); ++c) {
    const std::vector<Absence> absences = absences_of(options, c, repairs);
    double elections = 0;
    for (const Absence& one : absences) elections += one.per_s * seconds(options.clusters[c].profile.election_timeout);
    const double least_other = share_waiting_after_cuts(options, c, absences, rates) / notable - elections;
    if (least_other <= share_all_stopped(options, c)) continue;
    const Model model = model_of(options).value();
    if (least_other > QuorumSolver(model, c).some_lost(laws_of(model)).fraction) return true;
  }
  return false;
}

MemberAway::MemberAway(const world::Options& options, std::size_t cluster) {
  const RepairTimes repairs(options);
  const std::vector<Absence> absences = absences_of(options, cluster, repairs);
  const double away = share_of_absences(absences);
  if (away <= 0) return;
  const double neighbours = neighbours_of(options.clusters[cluster]);
  const double election_s = seconds(repairs.election()) / 2, half_timeout_s = seconds(options.clusters[cluster].profile.election_timeout) / 2;
  const std::vector<double> rates = fault_rates(world::site_of(options), options.modes);
  double cost = 0;
  Exposure all, single;  // `single`: of the faults that take one member.
  for (std::size_t m = 0; m < rates.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    const failure::EffectTraits what = traits(mode.effect);
    if (!what.hits_brokers()) continue;
    // The pause of any remaining member stops the partition. Other faults cost an election at most, and what is longer counts as a quorum loss.
    const double pause_s = what.pauses ? std::min(mode.duration.sample_mean_s(), seconds(failure::longest_pause)) : 0;
    const double elects = what.pauses ? mode.duration.survival(half_timeout_s) : 1;
    cost += rates[m] * (pause_s + elects * election_s);
    all.add(what, rates[m] * elects, absences[m]);
    if (mode.scope == failure::Scope::broker || mode.scope == failure::Scope::node) single.add(what, rates[m] * elects, absences[m]);
  }
  // A quorum that needs an empty member commits nothing until that has been sent the data.
  const double reseed_s = world::slowest_reseed * world::reseed_s(options, cluster);
  near_ = std::min(1.0, neighbours * away);
  const bool needs_third_fault = options.clusters[cluster].partitions.front().size() >= 5;
  const double meetings_per_s = all.meetings_per_s() - (needs_third_fault ? (1 - near_) * single.meetings_per_s() : 0);
  more_ = near_ * cost + neighbours * meetings_per_s * reseed_s + share_waiting_after_cuts(options, cluster, absences, rates);
  failovers_ = std::min(1.0, 2 * away);
  longest_failover_s_ = seconds(failure::longest_pause + repairs.election()) + (all.empty > 0 ? reseed_s : 0);
}

Gap MemberAway::margin_of(double gaps) const { return {0, -near_ * gaps, 2 * near_ * gaps + more_}; }

}  // namespace nines::analysis
