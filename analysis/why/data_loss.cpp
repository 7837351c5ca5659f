#include "analysis/why/data_loss.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "analysis/why/empty_disks.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

double share_of_time(const failure::Mode& mode) {
  const double down_s = world::mean_repair_s(mode);
  return down_s / (down_s + mode.up_time.sample_mean_s());
}

world::Options with_damaged_logs_as_empty(world::Options options) {
  for (failure::Mode& mode : options.modes)
    if (mode.effect == failure::Effect::corrupt) mode.effect = failure::Effect::replace;
  return options;
}

// How often one fault alone empties a majority of a partition's replicas, and all of them.
struct AtOnce {
  double majority_per_s = 0, all_per_s = 0;
};
AtOnce emptied_at_once(const world::Options& options, std::size_t cluster) {
  const world::Consequences consequences(options, cluster);
  AtOnce sum;
  for (const failure::Mode& mode : options.modes) {
    if (!traits(mode.effect).damages_disks()) continue;
    for (const world::Consequence& hit : consequences.of(mode)) {
      sum.majority_per_s += hit.empties_majority() ? hit.per_s : 0;
      sum.all_per_s += hit.empties_all() ? hit.per_s : 0;
    }
  }
  return sum;
}

// How much more often so many disks may be empty together, because a snapshot takes longer than calculated.
double slow_reseed_allowance(const world::Options& options, std::size_t cluster, std::size_t disks) {
  double per_s = 0, empty = 0;
  for (const failure::Mode& mode : options.modes) {
    if (!empties_brokers(mode)) continue;
    per_s += 1 / mode.up_time.sample_mean_s();
    empty += share_of_time(mode);
  }
  const double reseeding = per_s * (world::refill_s(options, cluster) - world::mean_replacement_s(options, cluster));
  if (reseeding <= 0) return 0;
  const double longer = (world::slowest_reseed - 1) * reseeding / (empty + reseeding);
  return std::pow(1 + longer, static_cast<double>(disks - 1)) - 1;
}

// Repairs of one fixed duration that wait for the same morning end at the same instant.
bool ends_together(const failure::Mode& mode) {
  return empties_brokers(mode) && mode.repair.people && !mode.repair.shift.always() && mode.duration.kind == Law::Kind::fixed;
}

// Empty voters that return at the same instant can outvote the survivor before it fills them. The estimate is one such return in four.
// It counts only the majorities that such faults empty among themselves. The upper limit counts all faults that coincide.
void add_joint_returns(RateRange& rate, world::Options options, std::size_t cluster, double coinciding_per_s) {
  std::erase_if(options.modes, [](const failure::Mode& mode) { return !ends_together(mode); });
  double joint_per_s = coinciding_per_s;
  if (const auto majority = majority_empty(options, cluster))
    joint_per_s = std::clamp(majority->per_s - emptied_at_once(options, cluster).majority_per_s, 0.0, coinciding_per_s);
  rate.value += joint_per_s / 4;
  rate.high += coinciding_per_s;
}

// The share of time in which a replica that has its data cannot be reached, at most.
double unreachable_share(const world::Options& options) {
  double unreachable = 0;
  for (const failure::Mode& mode : options.modes)
    if (!empties_brokers(mode) && (failure::is_cut(mode.effect) || failure::counts_against_budget(mode.effect, mode.scope)))
      unreachable += share_of_time(mode);
  return std::min(1.0, unreachable);
}

// Without backups. Writes are gone if all disks are empty, and sometimes although a replica survives.
RateRange losses_without_backups(const world::Options& options, std::size_t cluster, const Recurring& majority) {
  RateRange rate = all_empty(options, cluster);
  const std::size_t replicas = options.clusters[cluster].partitions.front().size();
  const auto [at_once, all_at_once] = emptied_at_once(options, cluster);
  rate.high += std::max(0.0, rate.high - all_at_once) * slow_reseed_allowance(options, cluster, replicas);
  if (replicas < 3) return rate;
  const bool empty_ones_vote = options.clusters[cluster].profile.match_may_fall;
  const double with_survivor = at_once - all_at_once, coinciding = std::max(0.0, majority.per_s - at_once);
  if (empty_ones_vote) rate.add(with_survivor * share_that_elects_itself, 0, 1 / share_that_elects_itself);
  if (empty_ones_vote && std::any_of(options.modes.begin(), options.modes.end(), ends_together))
    add_joint_returns(rate, options, cluster, coinciding);
  // The survivor may be unreachable when it is needed: it misses the last writes, or the return of the empty replicas.
  const double exposed = (coinciding + with_survivor) * unreachable_share(options);
  if (empty_ones_vote && replicas < 5) rate.value += exposed;
  rate.high += 3 * exposed;
  return rate;
}

// With backups. Disks that are lost during a restore belong to the same event.
RateRange losses_by_restores(const world::Options& options, const world::BackupRestore& restore, const Recurring& majority) {
  const double loading_s = world::mean_loading_s(restore, world::restore_from(options, restore, failure::Scope::node));
  const double beyond_repair_s = std::max(loading_s, world::restore_time(restore).total_s() - majority.mean_s());
  const double busy = majority.fraction + majority.per_s * beyond_repair_s;
  RateRange rate;
  rate.add(majority.per_s / (1 + majority.per_s * beyond_repair_s), 1 / (1 + 4 * busy), 1 + 2 * busy);
  rate.low = std::max(0.0, rate.low - majority.per_s_off);
  rate.high += majority.per_s_off;
  return rate;
}

// People force the last replica. Writes are gone if no replica survives, or if the survivor was behind. It can be behind whenever one fault takes the
// majority. After several faults it was needed for the last commits, so it is behind only if it was unreachable.
RateRange losses_with_last_replica(const world::Options& options, const world::LastReplica& steps, const Recurring& majority) {
  const auto [at_once, all_at_once] = emptied_at_once(options, steps.cluster);
  RateRange rate = all_empty(options, steps.cluster);
  const std::size_t replicas = options.clusters[steps.cluster].partitions.front().size();
  rate.high += std::max(0.0, rate.high - all_at_once) * slow_reseed_allowance(options, steps.cluster, replicas);
  // Where they vote, the first empty broker that returns alone is filled at once.
  const bool refills = options.clusters[steps.cluster].profile.match_may_fall;
  // Forcing brings back the brokers that were waiting to be replaced. So their wait makes it more frequent, but the last disk is not alone for longer.
  Recurring of_repairs = majority;
  if (!refills && at_once <= all_at_once && world::mean_replacement_s(options, steps.cluster) > 0) {
    world::Options prompt = options;
    prompt.member_replacements.clear();
    const RateRange without_waits = all_empty(prompt, steps.cluster);
    rate = {without_waits.value, without_waits.low, rate.high};
    of_repairs = majority_empty(prompt, steps.cluster).value_or(majority);
  }
  // Empty brokers are kept down until people have forced the survivor, so its disk is the only one for longer.
  double disks_per_s = 0;
  for (const failure::Mode& mode : options.modes) disks_per_s += empties_brokers(mode) ? 1 / mode.up_time.sample_mean_s() : 0;
  const double forcings = std::max(0.0, (refills ? at_once : majority.per_s) - all_at_once), steps_s = world::forcing_time(steps).total_s();
  const double after_waits = std::clamp(majority.per_s - of_repairs.per_s, 0.0, forcings), is_lost = -std::expm1(-disks_per_s * steps_s);
  if (replicas < 5) rate.value += is_lost * (after_waits + (forcings - after_waits) * steps_s / (steps_s + of_repairs.mean_s()));
  rate.high += is_lost * forcings + (at_once - all_at_once) + std::max(0.0, majority.per_s - at_once) * unreachable_share(options);
  // Operators stand down for the first empty voter that returns, although the next one follows at once.
  const auto ends_before_forcing = [&](const failure::Mode& mode) {
    return ends_together(mode) && mode.duration.sample_mean_s() < steps.decision.sample_mean_s() + steps.force.sample_mean_s();
  };
  const double coinciding = refills ? std::max(0.0, majority.per_s - at_once) : 0;
  if (std::ranges::any_of(options.modes, ends_before_forcing))
    add_joint_returns(rate, options, steps.cluster, coinciding);
  else if (std::ranges::any_of(options.modes, ends_together))
    rate.high += coinciding;
  return rate;
}

// A restore does not keep brokers with damaged logs down. If they serve again before it, it loses their new writes too.
double second_losses_per_s(world::Options options, std::size_t cluster) {
  std::erase_if(options.modes, [](const failure::Mode& mode) { return mode.effect != failure::Effect::corrupt; });
  return emptied_at_once(options, cluster).all_per_s;
}

struct DiskLosses {
  Recurring majority;
  RateRange rate;
};

// The losses of a cluster whose members do not change.
Result<DiskLosses> disk_losses(const world::Options& options, std::size_t cluster) {
  const world::BackupRestore* restore = world::restore_of(options, cluster);
  const world::Options damaged = with_damaged_logs_as_empty(options);
  // Where a replica rejoins with what remains of a damaged log, that starts no restore.
  const bool keeps_damaged_logs =
      restore != nullptr && options.clusters[cluster].profile.match_may_fall &&
      std::any_of(options.modes.begin(), options.modes.end(), [](const auto& mode) { return mode.effect == failure::Effect::corrupt; });
  const auto majority = majority_empty(keeps_damaged_logs ? options : damaged, cluster);
  if (!majority) return fail(majority.error());
  if (const world::LastReplica* steps = world::last_replica_of(options, cluster); steps != nullptr && options.clusters[cluster].partitions.front().size() > 2) {
    RateRange rate = losses_with_last_replica(damaged, *steps, *majority);
    if (restore != nullptr) rate.high += second_losses_per_s(options, cluster);
    return DiskLosses{*majority, rate};
  }
  if (restore == nullptr) return DiskLosses{*majority, losses_without_backups(damaged, cluster, *majority)};
  RateRange rate = losses_by_restores(options, *restore, *majority);
  // After a restore all disks are full, whereas the solver goes on with those that were empty. That matters only where faults have to coincide.
  const double coinciding = std::max(0.0, majority->per_s - emptied_at_once(damaged, cluster).majority_per_s);
  double empty = 0;
  for (const failure::Mode& mode : damaged.modes) empty += empties_brokers(mode) ? share_of_time(mode) : 0;
  const std::size_t replicas = options.clusters[cluster].partitions.front().size();
  const double overlap = empty * static_cast<double>(replicas);
  rate.low = std::max(0.0, rate.low - coinciding * overlap / (1 + overlap));
  rate.high += coinciding * (overlap + slow_reseed_allowance(damaged, cluster, replicas / 2 + 1));
  rate.high += second_losses_per_s(options, cluster);
  if (!keeps_damaged_logs) return DiskLosses{*majority, rate};
  world::Options only_damaged = options;
  std::erase_if(only_damaged.modes, [](const failure::Mode& mode) { return mode.effect != failure::Effect::corrupt; });
  rate.add(std::max(0.0, all_empty(damaged, cluster).value - all_empty(options, cluster).value), 0.5, 2);
  const AtOnce logs = emptied_at_once(with_damaged_logs_as_empty(only_damaged), cluster);
  rate.add(share_that_elects_itself * (logs.majority_per_s - logs.all_per_s), 0, 1 / share_that_elects_itself);
  return DiskLosses{*majority, rate};
}

// The share of time for which people have removed each region.
std::map<RegionId, double> shares_failed_over(const world::Options& options, const world::RegionFailover& failover, const world::Consequences& consequences) {
  std::map<RegionId, double> shares;
  const world::Cases forced = world::failover_cases(failover);
  for (const failure::Mode& mode : options.modes) {
    std::vector<world::Consequence> hits = consequences.of(mode);
    std::erase_if(hits, [](const world::Consequence& hit) { return !hit.given_up(); });
    if (hits.empty()) continue;
    const world::Cases repair = world::repair_cases(mode);
    world::Cases alone = repair - forced + world::failback_cases(failover, repair) + world::reseed_s(options, failover.cluster);
    alone[repair <= forced] = 0;
    for (const world::Consequence& hit : hits) shares[hit.given_up().value()] += hit.per_s * world::mean_of(alone);
  }
  return shares;
}

// Takes out of `rate` the faults that empty a majority, if people fail over before the machines are back: the survivors then keep the data.
void leave_out_failovers(const world::RegionFailover& failover, const world::Options& options, const world::Consequences& consequences, RateRange& rate) {
  double per_s = 0;
  for (const failure::Mode& mode : options.modes) {
    if (!traits(mode.effect).damages_disks()) continue;
    world::Cases in_time = world::repair_cases(mode) - world::failover_cases(failover);
    for (double& one : in_time) one = one > 0 ? 1 : 0;
    for (const world::Consequence& hit : consequences.of(mode))
      per_s += hit.given_up() && hit.empties_majority() ? hit.per_s * world::mean_of(in_time) : 0;
  }
  const bool forces = world::last_replica_of(options, failover.cluster) != nullptr;
  const bool restores = !forces && world::restore_of(options, failover.cluster) != nullptr;
  const bool elects = !forces && options.clusters[failover.cluster].profile.match_may_fall;
  rate.value = std::max(0.0, rate.value - (restores ? 1 : elects ? share_that_elects_itself : 0) * per_s);
  rate.low = std::max(0.0, std::min(rate.low, rate.value) - 0.1 * per_s);
  if (restores || elects) rate.high = std::max(rate.value, rate.high - 0.9 * per_s);  // A further fault can delay the failover.
}

// After a failover the removed replicas no longer count, and the remaining ones are the only copies.
Result<DiskLosses> disk_losses_with(const world::RegionFailover& failover, const world::Options& options) {
  const world::Consequences consequences(options, failover.cluster);
  world::Options until_forced = options;
  for (failure::Mode& mode : until_forced.modes) {
    if (!traits(mode.effect).damages_disks() || !consequences.causes_failovers(mode)) continue;
    mode.duration = Law::fixed(from_seconds(world::mean_of(world::shorter_of(world::repair_cases(mode), world::failover_cases(failover)))));
    mode.repair = {};
  }
  auto losses = disk_losses(until_forced, failover.cluster);
  if (!losses) return losses;
  const double complete_per_s = losses->rate.value;
  for (const auto& removed : shares_failed_over(options, failover, consequences)) {
    world::Options rest = options;
    for (auto& replicas : rest.clusters[failover.cluster].partitions)
      std::erase_if(replicas, [&](const world::Replica& replica) { return world::region_of(options, replica.broker) == removed.first; });
    auto alone = disk_losses(rest, failover.cluster);
    if (!alone) return alone;
    losses->rate.add(removed.second * std::max(0.0, alone->rate.value - complete_per_s), 0.5, 1.25);
  }
  leave_out_failovers(failover, options, consequences, losses->rate);
  return losses;
}

}  // namespace

double DataLoss::within_a_year() const { return -std::expm1(-lost.per_s * seconds(year)); }

Result<DataLoss> data_loss_of(const world::Options& options, std::size_t cluster) {
  if (!options.clusters[cluster].writes.is_majority())
    return fail({}, "data loss with in-sync replicas depends on the order of faults, so it can only be simulated");
  const auto empties_in_turn = [](const failure::Mode& mode) { return empties_brokers(mode) && mode.rollout; };
  if (options.clusters[cluster].partitions.front().size() > 1 && std::ranges::any_of(options.modes, empties_in_turn))
    return fail({}, "a rolling update empties the brokers one after the other, so data loss can only be simulated");
  DataLoss result;
  result.reseed_s = world::refill_s(options, cluster);
  for (std::uint16_t m = 0; m < options.modes.size(); ++m)
    if (traits(options.modes[m].effect).damages_disks()) result.modes.push_back(m);
  if (result.modes.empty()) return result;
  const world::RegionFailover* failover = world::failover_of(options, cluster);
  const auto losses = failover != nullptr ? disk_losses_with(*failover, options) : disk_losses(options, cluster);
  if (!losses) return fail(losses.error());
  result.majority_per_s = losses->majority.per_s;
  result.lost = losses->majority;
  result.lost.per_s = losses->rate.value;
  result.low_per_s = losses->rate.low;
  result.high_per_s = losses->rate.high;
  if (world::last_replica_of(options, cluster) != nullptr) {
    const AtOnce at_once = emptied_at_once(with_damaged_logs_as_empty(options), cluster);
    result.last_writes_per_s = std::min(at_once.majority_per_s - at_once.all_per_s, result.high_per_s - result.lost.per_s);
  }
  result.lost.per_s_off = std::max(result.high_per_s - result.lost.per_s, result.lost.per_s - result.low_per_s);
  return result;
}

}  // namespace nines::analysis
