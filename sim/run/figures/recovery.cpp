#include "sim/run/figures/recovery.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/exact/away.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/why/data_loss.hpp"
#include "analysis/why/recovery.hpp"
#include "scenarios/reader/translate/kafka/in_sync_of.hpp"
#include "sim/run/figures/detail/solved_data_loss.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/writer_losses.hpp"

namespace nines::scenarios {
namespace {

analysis::Metric recovery_metric(std::string name, const analysis::TimeRange& time, const std::string& how) {
  const bool is_exact = time.low == time.high;
  return {.name = std::move(name),
          .value = time.value,
          .low = time.low,
          .high = time.high,
          .unit = "s",
          .method = (is_exact ? "exact: " : "calculated, with limits for the approximation: ") + how,
          .exact = is_exact,
          .origin = is_exact ? analysis::Origin::calculated : analysis::Origin::approximated};
}

const char* way_back_text(analysis::Recovery::By by, const world::LastReplica* steps) {
  switch (by) {
    case analysis::Recovery::By::nothing: return "the fault does not affect this cluster";
    case analysis::Recovery::By::election: return "the quorum remains and elects a leader";
    case analysis::Recovery::By::failover: return "operators fail over, unless the fault ends first";
    case analysis::Recovery::By::last_replica:
      return steps->is_improvised ? "operators improvise a way to force the surviving replicas back into service; its times are assumed"
                                  : "operators force the surviving replicas back into service";
    case analysis::Recovery::By::repair: return "the cluster waits for the end of the fault";
    case analysis::Recovery::By::restore: break;
  }
  return "operators restore the data once all machines are running";
}

// The cluster and its external database recover side by side, so the slower one decides. Returns whether that is the database.
bool add_database(const world::Options& world, std::size_t cluster, const failure::Mode& mode, analysis::Recovery& recovery) {
  const std::optional<services::WriterLoss> loss = writer_loss_by(world, cluster, mode);
  if (!loss || !recovery.time) return false;
  const double down_s = seconds(loss->time);
  const bool decides = down_s > recovery.time->mean.value;
  failure::Mode slow = mode;
  slow.duration = Law::fixed(from_seconds(mode.duration.quantile_s(0.95)));
  const auto raise = [](analysis::TimeRange& range, const services::WriterLoss& by_writer) {
    const double time_s = seconds(by_writer.time);
    // If the fault's own length decides, a standby may still cut the longer faults short.
    const double least_s = by_writer.by == services::Writer::By::none ? 0 : time_s;
    range = {std::max(range.value, time_s), std::max(range.low, least_s), std::max(range.high, time_s)};
  };
  raise(recovery.time->mean, *loss);
  raise(recovery.time->p95, writer_loss_by(world, cluster, slow).value_or(*loss));
  return decides;
}

void add_rpo(const std::string& name, const analysis::Recovery& recovery, analysis::Metrics& out) {
  using enum world::DataLost;
  switch (recovery.loss) {
    case unknown: return;
    case nothing: return out.push_back(recovery_metric(name, {}, "every acknowledged write remains"));
    case last_writes:
      return out.push_back(recovery_metric(name, recovery.lost, "only writes that were not yet flushed or sent to the remaining replicas"));
    case since_copy: return out.push_back(recovery_metric(name, recovery.lost, "the mean age of the copy that is restored"));
    case perhaps_all:
    case all: break;
  }
  const std::string what = recovery.loss == all ? "all data are lost" : "all data can be lost";
  out.push_back({.name = name,
                 .value = {},
                 .low = seconds(year),
                 .high = {},
                 .unit = "s",
                 .method = what + (recovery.loss == all ? "" : " when the empty replicas elect a leader") + "; counted as at least a year",
                 .origin = analysis::Origin::calculated,
                 .detail = what});
}

bool is_of_zones_or_regions(const failure::Mode& mode) {
  using enum failure::Scope;
  return mode.scope == zone || mode.scope == region || mode.scope == zone_pair || mode.scope == region_pair || mode.scope == backbone;
}

bool stops_a_partition(const world::Options& world, std::size_t cluster, const failure::Mode& mode) {
  const std::vector<world::Consequence> faults = world::Consequences(world, cluster).of(mode);
  return std::any_of(faults.begin(), faults.end(), [](const world::Consequence& fault) { return fault.partitions.no_quorum > 0; });
}

void add_fault_recovery(const world::Options& world, std::size_t cluster, const failure::Mode& mode, const analysis::Recoveries& recoveries,
                        const std::string& prefix, RecoveryRows rows, analysis::Metrics& out) {
  if (analysis::is_name_of_recovery(mode.name)) return;
  // Programs read the figures of a dead node that stops the cluster, whether or not its disk survives.
  const auto stops_with_node = [&] { return failure::stem_of(mode) == "node-replacement" && stops_a_partition(world, cluster, mode); };
  if (rows == RecoveryRows::main && !is_of_zones_or_regions(mode) && !recoveries.is_disaster(mode) && !stops_with_node()) return;
  std::optional<analysis::Recovery> recovery = recoveries.after(mode);
  if (!recovery) return;
  const bool waits_for_database = add_database(world, cluster, mode, *recovery);
  if (rows == RecoveryRows::main && recovery->by == analysis::Recovery::By::nothing && !waits_for_database) return;
  const bool fails_over = recovery->by == analysis::Recovery::By::failover;
  // The simulation measures the failovers after scripted and recorded faults, which have durations of their own.
  const auto names_mode = [&](const failure::ScriptedFault& fault) { return fault.mode == mode.name; };
  const bool is_measured = fails_over && (mode.recorded || std::any_of(world.script.begin(), world.script.end(), names_mode));
  if (recovery->time && !is_measured) {
    const std::string rto = prefix + "rto." + mode.name;
    const char* how = waits_for_database ? "the database needs a writer again" : way_back_text(recovery->by, world::last_replica_of(world, cluster));
    out.push_back(recovery_metric(rto, recovery->time->mean, how));
    out.push_back(recovery_metric(rto + ".p95", recovery->time->p95, how));
    if (recovery->failback)
      out.push_back(recovery_metric(rto + ".failback", *recovery->failback, "operators redeploy the region, and the data is copied to it"));
  }
  add_rpo(prefix + "rpo." + mode.name, *recovery, out);
}

// Whether a script or a trace destroys disks.
bool replays_lost_disks(const world::Options& world) {
  const auto destroys = [](failure::Effect effect) { return traits(effect).damages_disks(); };
  return std::any_of(world.modes.begin(), world.modes.end(), [&](const auto& mode) { return mode.recorded && destroys(mode.effect); }) ||
         std::any_of(world.script.begin(), world.script.end(), [&](const auto& fault) { return destroys(failure::effect_of(fault, world.modes)); });
}

// The first fault that destroys the backups together with the data, or null.
const failure::Mode* destroyer_of_backups(const world::Options& world, const world::BackupRestore& restore) {
  if (!restore.is_lost_with_region) return nullptr;
  const world::Consequences consequences(world, restore.cluster);
  for (const failure::Mode& mode : world.modes) {
    if (!traits(mode.effect).damages_disks()) continue;
    for (const world::Consequence& hit : consequences.of(mode))
      if (hit.empties_majority() && hit.by == world::RecoveryBy::repair && hit.from == world::RestoreFrom::nothing) return &mode;
  }
  return nullptr;
}

void add_backup_recovery(const world::Options& world, const world::BackupRestore& restore, const analysis::Recoveries& recoveries,
                         const std::string& prefix, analysis::Metrics& out) {
  const failure::Mode* destroyer = destroyer_of_backups(world, restore);
  const auto add = [&](const char* name, const analysis::TimeRange& time, const char* how) {
    out.push_back(recovery_metric(prefix + name, time, how));
    if (destroyer == nullptr) return;
    out.back().detail = "except " + destroyer->name + ", which destroys the backups too";
    out.back().method += "; " + out.back().detail;
  };
  if (const auto time = recoveries.restore(); time && !replays_lost_disks(world)) {
    const char* how = "repair of the machines and restore, over the losses that can be restored";
    add("rto.backup", time->mean, how);
    add("rto.backup.p95", time->p95, how);
  }
  if (const double every_s = seconds(restore.every); restore.has_backups)
    out.push_back(recovery_metric(prefix + analysis::named::backup_interval, {every_s, every_s, every_s},
                                  "set in the scenario, and at least the duration of a backup"));
  const world::LostWork lost = world::lost_work(restore, world::restore_from(world, restore, failure::Scope::node));
  add("rpo.backup", {lost.mean_s, lost.mean_s, lost.mean_s}, "the loss can happen at any time between two backups");
  if (destroyer != nullptr)
    out.push_back(all_data_lost(prefix + "rpo.backup.max"));
  else
    add("rpo.backup.max", {lost.most_s, lost.most_s, lost.most_s}, "the loss happens just before a backup is complete");
}

// The RTO and the RPO: the worst that the permanent loss of any one zone or region does.
void add_objectives(const world::Options& world, std::size_t cluster, const analysis::Recoveries& recoveries, const std::string& prefix, analysis::Metrics& out) {
  std::optional<analysis::TimeRange> longest;
  std::optional<double> most_s;
  bool is_known = true;
  for (const failure::Mode& mode : world.modes) {
    auto recovery = loses(mode, failure::Scope::zone) || loses(mode, failure::Scope::region) ? recoveries.after(mode) : std::nullopt;
    if (!recovery) continue;
    add_database(world, cluster, mode, *recovery);
    most_s = std::max(most_s.value_or(0), most_lost_s(world, cluster, mode, *recovery));
    is_known = is_known && recovery->time;
    if (!recovery->time) continue;
    const analysis::TimeRange own = recovery->time->mean, other = longest.value_or(own);
    longest = {std::max(own.value, other.value), std::max(own.low, other.low), std::max(own.high, other.high)};
  }
  if (longest && is_known)
    out.push_back(recovery_metric(prefix + analysis::named::rto, *longest, "the longest mean recovery from a destroyed zone or region"));
  if (!most_s) return;
  out.push_back(std::isfinite(*most_s) ? recovery_metric(prefix + analysis::named::rpo, {*most_s, *most_s, *most_s},
                                                         "the most data lost if a zone or region is destroyed")
                                       : all_data_lost(prefix + analysis::named::rpo));
}

// How often a fault occurs that can start a failover.
double failovers_per_s(const world::Options& world, std::size_t cluster) {
  const world::Consequences consequences(world, cluster);
  double per_s = 0;
  for (const failure::Mode& mode : world.modes)
    for (const world::Consequence& hit : consequences.of(mode)) per_s += hit.given_up() ? hit.per_s : 0;
  return per_s;
}

// How often operators move to a hot standby because of an outage, which leaves the latest writes behind.
double moves_per_s(const world::Options& world, std::size_t cluster) {
  const world::BackupRestore* restore = world::restore_of(world, cluster);
  if (restore == nullptr || !restore->standby || restore->standby->behind <= Duration{0}) return 0;
  const world::Consequences consequences(world, cluster);
  double per_s = 0;
  for (const failure::Mode& mode : world.modes) {
    if (traits(mode.effect).damages_disks() || std::ranges::count(restore->standby->bridges, mode.name) == 0) continue;
    for (const world::Consequence& hit : consequences.of(mode)) per_s += hit.loses_quorum() ? hit.per_s : 0;
  }
  return per_s;
}

// Machines that stop lose what they have not flushed. That is certain to cost acknowledged writes if they hold all replicas of a partition under load.
// If a replica with these writes remains, it depends on who is elected. With a minority, further members must be away.
void add_power_losses(const world::Options& world, std::size_t cluster, analysis::DataLoss& loss) {
  const world::Consequences consequences(world, cluster);
  const world::Cluster& of = world.clusters[cluster];
  const double away = analysis::share_with_member_away(world, cluster, of.profile.flush.delay);
  const double has_writes = std::min(1.0, of.load.appends_per_second * seconds(of.profile.flush.delay));
  for (const failure::Mode& mode : world.modes) {
    if (!traits(mode.effect).stops) continue;
    for (const world::Consequence& hit : consequences.of(mode)) {
      const bool has_majority = hit.partitions.majority_inside > 0, has_all = hit.partitions.all_inside > 0;
      const bool is_counted = has_all && traits(mode.effect).damages_disks();
      if (!failure::stops_machines(hit.element.scope, mode.effect) || hit.by == world::RecoveryBy::failover || is_counted) continue;
      loss.high_per_s += (has_majority ? 1 : away) * hit.per_s;
      if (has_majority && !hit.empties) loss.lost.per_s += (has_all ? 1 : 0.5) * has_writes * hit.per_s;
      if (has_all) loss.low_per_s += has_writes * (1 - away) * hit.per_s;
    }
  }
}

std::optional<analysis::Metric> lost_work_metric(const std::string& prefix, const world::Options& world, std::size_t cluster, const analysis::DataLoss& of) {
  const analysis::TimeRange share = analysis::Recoveries(world, cluster).lost_work({of.lost.per_s, of.low_per_s, of.high_per_s - of.last_writes_per_s});
  if (share.high <= 0) return std::nullopt;
  const double a_year = seconds(year);
  return recovery_metric(prefix + "data_loss.work_per_year", {a_year * share.value, a_year * share.low, a_year * share.high},
                         "the rate of each kind of loss times the data it loses; a total loss counts as one year");
}

// Without majorities, what several faults lose together depends on their order. Single faults give the lower limit. For the upper one, a lost
// disk loses its partitions whenever the other copies may be missing: after another lost disk, or during any absence if one copy is enough.
std::optional<analysis::Metric> work_lost_without_majorities(const std::string& prefix, const world::Options& world, std::size_t cluster) {
  const world::Consequences consequences(world, cluster);
  const double copy_s = seconds(time_to_copy_log(world, cluster).value_or(0s));
  double single_per_s = 0;
  double emptied_per_s = 0;
  double exposed = world.clusters[cluster].writes.least < 2 ? analysis::share_with_member_away(world, cluster) : 0;
  bool empties_in_turn = false;  // Planned work takes one broker after the other, so its faults are not independent.
  for (const failure::Mode& mode : world.modes)
    for (const world::Consequence& hit : consequences.of(mode)) {
      if (hit.lost != world::DataLost::nothing && hit.lost != world::DataLost::last_writes) {
        single_per_s += hit.per_s;
      } else if (hit.empties) {
        emptied_per_s += hit.per_s;
        exposed += hit.per_s * (world::mean_repair_s(mode) + copy_s);
        empties_in_turn = empties_in_turn || traits(mode.effect).planned;
      }
    }
  analysis::DataLoss loss;
  loss.high_per_s = single_per_s + emptied_per_s * std::min(1.0, exposed);
  std::optional<analysis::Metric> metric = lost_work_metric(prefix, world, cluster, loss);
  if (!metric) return metric;
  metric->low = metric->value;
  metric->detail = "faults that overlap count only in the upper limit";
  metric->method += "; " + metric->detail;
  if (empties_in_turn) metric->high.reset();
  if (!metric->high || *metric->high > 2 * metric->low.value_or(0)) metric->value.reset();
  return metric;
}

std::optional<analysis::Metric> loss_rate_metric(const std::string& prefix, const world::Options& world, std::size_t cluster, analysis::DataLoss loss) {
  const bool flushes_late = world.clusters[cluster].profile.flush.delay > Duration{0};
  if (flushes_late && (world::has_script(world) || world.trace != nullptr)) return std::nullopt;
  const bool failover_loses = world::failover_of(world, cluster) != nullptr && world::removal_may_lose(world, cluster);
  if (failover_loses && (world::has_script(world) || world.trace != nullptr)) return std::nullopt;
  const double moves = moves_per_s(world, cluster);
  if (loss.modes.empty() && !flushes_late && moves <= 0) return std::nullopt;
  for (double* per_s : {&loss.lost.per_s, &loss.low_per_s, &loss.high_per_s}) *per_s += moves;
  if (flushes_late) add_power_losses(world, cluster, loss);
  // A failover loses writes only if the remaining replicas were behind, which cannot be calculated.
  const double failovers = failover_loses ? failovers_per_s(world, cluster) : 0;
  const bool forces = world::last_replica_of(world, cluster) != nullptr;
  const std::string at_worst = failovers > 0                ? "if every failover loses the last writes"
                               : forces && !loss.is_sharp() ? "if the last replica is always behind"
                                                            : "";
  loss.high_per_s += failovers;
  const bool is_sharp = loss.is_sharp();
  std::string event = world::restore_of(world, cluster) != nullptr && !forces ? "most disks are empty, so operators restore a backup" : "no replica keeps the data";
  if (flushes_late) event += ", or machines lose what they have not flushed";
  if (moves > 0) event += ", or operators move to the standby";
  if (!at_worst.empty()) event += "; the upper limit holds " + at_worst;
  // If the upper limit is far above the expected rate, the truth may be anywhere between the limits.
  constexpr double negligible_per_year = 1e-6;
  const bool is_estimate = loss.high_per_s <= 2 * loss.lost.per_s + negligible_per_year / seconds(year);
  return analysis::Metric{.name = prefix + analysis::named::data_loss,
                          .value = is_estimate ? std::optional(loss.lost.per_s * seconds(year)) : std::nullopt,
                          .low = (is_sharp ? loss.lost.per_s : loss.low_per_s) * seconds(year),
                          .high = (is_sharp ? loss.lost.per_s : loss.high_per_s) * seconds(year),
                          .unit = "1/year",
                          .method = (is_sharp ? "exact to 1 %: " : "calculated, with limits for the approximation: ") + event,
                          .exact = is_sharp,
                          .origin = is_sharp ? analysis::Origin::calculated : analysis::Origin::approximated,
                          .detail = at_worst.empty() ? at_worst : "upper limit: " + at_worst};
}

}  // namespace

analysis::Disasters disasters_of(const world::Options& world, std::size_t cluster) {
  return with_retention(worst_disasters(world, cluster), world, cluster);
}

analysis::Disasters worst_disasters(const world::Options& world, std::size_t cluster) {
  const analysis::Recoveries recoveries(world, cluster);
  analysis::Disasters all;
  for (const failure::Mode& mode : world.modes) {
    const bool is_place = mode.scope == failure::Scope::zone || mode.scope == failure::Scope::region;
    if (!mode.deletes && !(is_place && traits(mode.effect).crashes())) continue;
    auto recovery = recoveries.after(mode);
    if (!recovery) continue;
    add_database(world, cluster, mode, *recovery);
    analysis::Disaster one{.is_region = mode.scope == failure::Scope::region, .loses_s = most_lost_s(world, cluster, mode, *recovery)};
    if (recovery->time) one.takes_s = recovery->time->mean.value;
    std::optional<analysis::Disaster>& worst = mode.deletes ? all.deletion : loses(mode, mode.scope) ? all.destruction : all.outage;
    if (!worst) worst = one;
    const analysis::Disaster other = one.takes_s.value_or(infinity) >= worst->takes_s.value_or(infinity) ? std::exchange(*worst, one) : one;
    if (other.loses_s <= worst->loses_s) continue;
    worst->loses_s = other.loses_s;
    worst->is_mixed = worst->is_mixed || other.is_mixed || other.is_region != worst->is_region;
  }
  return all;
}

analysis::Disasters with_retention(analysis::Disasters all, const world::Options& world, std::size_t cluster) {
  if (const world::BackupRestore* restore = world::restore_of(world, cluster); restore != nullptr && restore->has_backups && all.deletion)
    all.retention = {.kept_s = restore->kept > 0 ? std::optional(restore->kept * seconds(restore->every)) : std::nullopt,
                     .needed_s = world::age_for_a_mistake_s(*restore),
                     .is_enough = world::undoes_mistakes(*restore)};
  return all;
}

double most_lost_s(const world::Options& world, std::size_t cluster, const failure::Mode& mode, const analysis::Recovery& recovery) {
  if (recovery.loss == world::DataLost::nothing) return 0;
  if (recovery.loss == world::DataLost::last_writes) return recovery.lost.high;
  if (recovery.loss != world::DataLost::since_copy) return infinity;
  const world::BackupRestore& restore = *world::restore_of(world, cluster);
  return world::lost_work(restore, world::restore_from(world, restore, mode.scope, mode), mode).most_s;
}

analysis::Metric all_data_lost(const std::string& name) {
  analysis::Metrics out;
  add_rpo(name, {.loss = analysis::Recovery::Loss::all}, out);
  return out.front();
}

analysis::Metrics recovery_metrics(const world::Options& world, std::size_t cluster, const std::string& prefix, RecoveryRows rows) {
  analysis::Metrics out;
  const analysis::Recoveries recoveries(world, cluster);
  add_objectives(world, cluster, recoveries, prefix, out);
  const world::BackupRestore* restore = world::restore_of(world, cluster);
  if (restore != nullptr) {
    add_backup_recovery(world, *restore, recoveries, prefix, out);
  } else if (rows == RecoveryRows::all) {
    for (const char* name : {"rpo.backup", "rpo.backup.max"}) out.push_back(all_data_lost(prefix + name));
  }
  if (rows == RecoveryRows::all && (restore == nullptr || !restore->has_backups)) {  // It has the same bound, so that a limit on it is missed.
    out.push_back(all_data_lost(prefix + analysis::named::backup_interval));
    out.back().method = out.back().detail = "there are no backups";
  }
  // An improvised recovery is listed only with the faults that need it.
  const world::LastReplica* steps = world::last_replica_of(world, cluster);
  if (const auto forcing = recoveries.forcing(); forcing && (!steps->is_improvised || rows == RecoveryRows::all)) {
    out.push_back(recovery_metric(prefix + "rto.last-replica", forcing->time->mean, way_back_text(forcing->by, steps)));
    out.push_back(recovery_metric(prefix + "rto.last-replica.p95", forcing->time->p95, way_back_text(forcing->by, steps)));
    add_rpo(prefix + "rpo.last-replica", *forcing, out);
  }
  for (const failure::Mode& mode : world.modes) add_fault_recovery(world, cluster, mode, recoveries, prefix, rows, out);
  analysis::set_cluster(out, prefix);
  return out;
}

void put_usual_recoveries(const world::Options& world, analysis::Metrics& simulated) {
  analysis::Metrics usual;
  for (const world::RegionFailover& failover : world.failovers) {
    const std::string prefix = metric_prefix(world, failover.cluster);
    const world::Consequences consequences(world, failover.cluster);
    const analysis::Recoveries recoveries(world, failover.cluster);
    for (const failure::Mode& mode : world.modes)
      if (const analysis::Metric* seen = analysis::find(simulated, prefix + "rto." + mode.name);
          seen != nullptr && (has_figure(*seen) || mode.scope == failure::Scope::region) && !consequences.causes_failovers(mode))
        add_fault_recovery(world, failover.cluster, mode, recoveries, prefix, RecoveryRows::all, usual);
  }
  for (analysis::Metric& metric : simulated)
    if (const analysis::Metric* calculated = analysis::find(usual, metric.name)) metric = *calculated;
}

void add_database_failovers(const world::Options& world, analysis::Metrics& simulated) {
  const auto raise = [&](const std::string& name, std::optional<services::WriterLoss> loss) {
    const auto seen = std::ranges::find(simulated, name, &analysis::Metric::name);
    if (!loss || seen == simulated.end() || seen->value.value_or(infinity) >= seconds(loss->time)) return;
    for (std::optional<double>* part : {&seen->value, &seen->low, &seen->high})
      if (*part) **part = std::max(**part, seconds(loss->time));
    seen->origin = analysis::Origin::combined;
    seen->method += "; the database needs longer, which is calculated";
  };
  for (const world::RegionFailover& failover : world.failovers) {
    const std::string rto = metric_prefix(world, failover.cluster) + "rto.";
    for (const char* suffix : {"", ".p95"}) {
      for (const failure::Mode& mode : world.modes) raise(rto + mode.name + suffix, writer_loss_by(world, failover.cluster, mode));
      for (const failure::ScriptedFault& fault : world.script) raise(rto + fault.mode + suffix, writer_loss_by(world, failover.cluster, fault));
    }
  }
}

void add_standby_losses(const world::Options& world, analysis::Metrics& simulated) {
  for (const world::BackupRestore& restore : world.restores) {
    const double moves = moves_per_s(world, restore.cluster) * seconds(year);
    const auto counted = std::ranges::find(simulated, metric_prefix(world, restore.cluster) + analysis::named::data_loss, &analysis::Metric::name);
    if (moves <= 0 || counted == simulated.end()) continue;
    counted->value = counted->value.value_or(0) + moves;
    counted->low = counted->low.value_or(0) + moves;
    if (counted->high) *counted->high += moves;
    counted->origin = analysis::Origin::combined;
    counted->method += "; the moves to the standby are calculated";
  }
}

LostDataMetrics lost_data_metrics(const std::string& prefix, const world::Options& world, std::size_t cluster) {
  if (replays_lost_disks(world)) return {};
  const auto loss = analysis::data_loss_of(world, cluster);
  if (!loss && !world.clusters[cluster].writes.is_majority()) return {.rate = {}, .work = work_lost_without_majorities(prefix, world, cluster)};
  if (!loss || loss->lost.unexamined > 0) return {};
  return {.rate = loss_rate_metric(prefix, world, cluster, *loss), .work = lost_work_metric(prefix, world, cluster, *loss)};
}

}  // namespace nines::scenarios
