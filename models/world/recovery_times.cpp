#include "models/world/recovery_times.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "models/base/law_grid.hpp"
#include "models/world/starts.hpp"

namespace nines::world {
namespace {

// The cases are the points of a rank-1 lattice. Its generator was chosen axis by axis to minimise the error for smooth periodic functions.
constexpr std::size_t case_count = 1009;
enum class Axis : std::uint8_t { hour, repair, decision, detection, first_step, second_step, third_step, fourth_step };
constexpr std::array<std::size_t, 8> lattice{1, 282, 381, 428, 256, 79, 449, 341};

std::size_t cell_of(std::size_t index, Axis axis) { return index * lattice[static_cast<std::size_t>(axis)] % case_count; }
double middle_of(std::size_t cell) { return (static_cast<double>(cell) + 0.5) / case_count; }

Cases cases_of(const Law& law, Axis axis) {
  const double mean = law.sample_mean_s();
  Cases cases(mean, case_count);
  if (law.kind == Law::Kind::fixed) return cases;
  static const LawGrid grid(case_count);
  const std::vector<double> by_cell = grid.samples_s(law);
  std::size_t longest = 0;
  for (std::size_t i = 0; i < case_count; ++i) {
    const std::size_t cell = cell_of(i, axis);
    cases[i] = by_cell[cell];
    if (cell + 1 == case_count) longest = i;
  }
  // The longest case stands for the whole tail, which holds much of the mean of a skewed law.
  const double missing = mean * case_count - cases.sum();
  if (std::isfinite(missing) && missing > 0) cases[longest] += missing;
  return cases;
}

// Extends each time since the fault until somebody is at work.
Cases until_staffed(const failure::Shift& shift, Cases since_fault) {
  if (shift.always()) return since_fault;
  const double week_s = seconds(failure::week);
  for (std::size_t i = 0; i < case_count; ++i) {
    const double into_week_s = std::fmod(middle_of(cell_of(i, Axis::hour)) * week_s + since_fault[i], week_s);
    since_fault[i] += seconds(failure::wait_for(shift, from_seconds(into_week_s) % failure::week));
  }
  return since_fault;
}

template <class Steps>
Cases until_decided(const Steps& steps) {
  return until_staffed(steps.shift, cases_of(steps.detection, Axis::detection)) + cases_of(steps.decision, Axis::decision);
}

Cases until_repair_begins(const failure::Mode& mode) {
  return until_staffed(mode.repair.people ? mode.repair.shift : failure::Shift{}, Cases(0.0, case_count));
}

ProcedureTime time_of_steps(const failure::Shift& shift, std::initializer_list<const Law*> steps) {
  ProcedureTime time{.work_s = 0, .wait_s = seconds(failure::mean_wait(shift))};
  for (const Law* step : steps) time.work_s += step->sample_mean_s();
  return time;
}

template <class Steps>
const Steps* steps_of_cluster(const std::vector<Steps>& all, std::size_t cluster) {
  const auto found = std::find_if(all.begin(), all.end(), [&](const Steps& steps) { return steps.cluster == cluster; });
  return found == all.end() ? nullptr : &*found;
}

}  // namespace

const RegionFailover* failover_of(const Options& options, std::size_t cluster) { return steps_of_cluster(options.failovers, cluster); }
const BackupRestore* restore_of(const Options& options, std::size_t cluster) { return steps_of_cluster(options.restores, cluster); }
const LastReplica* last_replica_of(const Options& options, std::size_t cluster) { return steps_of_cluster(options.last_replicas, cluster); }

const MemberReplacement* replacement_of(const Options& options, std::size_t cluster) {
  return steps_of_cluster(options.member_replacements, cluster);
}

double mean_replacement_s(const Options& options, std::size_t cluster) {
  const MemberReplacement* steps = replacement_of(options, cluster);
  return steps == nullptr ? 0 : time_of_steps(steps->shift, {&steps->takes}).total_s() + seconds(steps->copy);
}

double mean_rejoining_s(const Options& options, std::size_t cluster) {
  const Cluster& of = options.clusters[cluster];
  const std::optional<Rejoining>& steps = of.members.healing.rejoining;
  if (!steps || !steps->takes) return 0;
  return time_of_steps(steps->shift, {&*steps->takes}).total_s() + seconds(of.start.costs.sealed_for(failure::Effect::planned_stop));
}

bool spans_regions(const Options& options, std::size_t cluster) {
  const auto& partitions = options.clusters[cluster].partitions;
  for (const auto& replicas : partitions)
    for (const Replica& replica : replicas)
      if (region_of(options, replica.broker) != region_of(options, partitions.front().front().broker)) return true;
  return false;
}

const failure::Mode* mode_at(const Options& options, std::size_t index) {
  if (index < options.modes.size()) return &options.modes[index];
  index -= options.modes.size();
  return index < options.script.size() ? failure::mode_of(options.script[index], options.modes) : nullptr;
}

RestoreFrom restore_from(const Options& options, const BackupRestore& restore, failure::Scope scope) {
  const bool takes_regions = scope == failure::Scope::region || (scope == failure::Scope::cluster && spans_regions(options, restore.cluster));
  if (restore.standby && (restore.standby->behind || takes_regions || scope == failure::Scope::zone)) return RestoreFrom::standby;
  return restore.is_lost_with_region && takes_regions ? RestoreFrom::nothing : RestoreFrom::backup;
}

RestoreFrom restore_from(const Options& options, const BackupRestore& restore, failure::Scope scope, const failure::Mode& mode) {
  if (!mode.deletes) return restore_from(options, restore, failure::destroyed_scope(scope, mode.effect));
  return undoes_mistakes(restore) ? RestoreFrom::backup : RestoreFrom::nothing;
}

double age_for_a_mistake_s(const BackupRestore& restore) {
  return seconds(restore.noticed) + time_of_steps(restore.shift, {&restore.decision}).total_s();
}

// The oldest backup is youngest when a new one has just replaced its predecessor.
bool undoes_mistakes(const BackupRestore& restore) {
  const double youngest_s = (restore.kept - 1) * seconds(restore.every) + seconds(restore.takes);
  return restore.has_backups && (restore.kept == 0 || youngest_s >= age_for_a_mistake_s(restore));
}

// The age of the last complete backup is uniform between `takes` and `takes + every`. People use the standby's copy if that is newer.
LostWork lost_work(const BackupRestore& restore, RestoreFrom from) {
  const auto exactly = [](Duration time) { return static_cast<double>(time.count()) / 1e9; };
  const double least = exactly(restore.takes), every = exactly(restore.every);
  double most = exactly(restore.takes + restore.every);
  if (from == RestoreFrom::standby && restore.standby->behind) {
    const double behind = exactly(*restore.standby->behind);
    if (restore.is_lost_with_region || behind <= least) return {behind, behind};
    most = std::min(most, behind);
  }
  return {most - (most - least) * ((most - least) / every) / 2, most};
}

LostWork lost_work(const BackupRestore& restore, RestoreFrom from, const failure::Mode& mode) {
  const LostWork before = lost_work(restore, from);
  const double since_s = mode.deletes ? seconds(restore.noticed) : 0;
  return {before.mean_s + since_s, before.most_s + since_s};
}

ProcedureTime failover_time(const RegionFailover& failover) {
  return time_of_steps(failover.shift, {&failover.detection, &failover.decision, &failover.reroute, &failover.removal});
}

ProcedureTime failback_time(const RegionFailover& failover) { return time_of_steps(failover.shift, {&failover.redeploy, &failover.restore}); }

ProcedureTime forcing_time(const LastReplica& steps) { return time_of_steps(steps.shift, {&steps.detection, &steps.decision, &steps.force}); }

ProcedureTime restore_time(const BackupRestore& restore) {
  ProcedureTime time = time_of_steps(restore.shift, {&restore.detection, &restore.decision, &restore.download, &restore.start});
  time.work_s += seconds(restore.history);
  return time;
}

double mean_loading_s(const BackupRestore& restore, RestoreFrom from) {
  if (from == RestoreFrom::standby) return restore.standby->start.sample_mean_s();
  return seconds(restore.history) + restore.download.sample_mean_s() + restore.start.sample_mean_s();
}

double mean_repair_s(const failure::Mode& mode) {
  return mode.duration.sample_mean_s() + (mode.repair.people ? seconds(failure::mean_wait(mode.repair.shift)) : 0);
}

double reseed_s(const Options& options, std::size_t cluster) {
  return static_cast<double>(options.clusters[cluster].state_bytes) / slowest_transfer_rate(options, cluster);
}

double refill_s(const Options& options, std::size_t cluster) {
  return seconds(options.clusters[cluster].start.costs.sealed_for(failure::Effect::replace)) + mean_replacement_s(options, cluster) + reseed_s(options, cluster);
}

Cases start_cases(const failure::StartSteps& steps) {
  static const Cases replayed_share = cases_of(Law::uniform(0s, 1s), Axis::fourth_step);
  return replayed_share * steps.replay_s + steps.until_joined_s();
}

Cases repair_cases(const failure::Mode& mode) { return until_repair_begins(mode) + cases_of(mode.duration, Axis::repair); }

Cases failover_cases(const RegionFailover& failover) {
  return until_decided(failover) + cases_of(failover.reroute, Axis::first_step) + cases_of(failover.removal, Axis::second_step);
}

Cases failback_cases(const RegionFailover& failover, const Cases& repair) {
  return until_staffed(failover.shift, repair) - repair + cases_of(failover.redeploy, Axis::third_step) + cases_of(failover.restore, Axis::fourth_step);
}

Cases forcing_cases(const LastReplica& steps) { return until_decided(steps) + cases_of(steps.force, Axis::first_step); }

Cases decision_cases(const BackupRestore& restore) { return until_decided(restore); }

Cases loading_cases(const BackupRestore& restore, RestoreFrom from) {
  if (from == RestoreFrom::standby) return cases_of(restore.standby->start, Axis::first_step);
  return cases_of(restore.download, Axis::first_step) + cases_of(restore.start, Axis::second_step) + seconds(restore.history);
}

// The remaining time is at most x with probability E[min(duration, x)] / E[duration]. This inverts that function along the sorted durations.
Cases remaining_cases(const failure::Mode& mode, int faults) {
  const Cases sorted = cases_of(mode.duration, Axis::hour);
  const double total = sorted.sum();
  Cases quantiles(case_count);
  double ended = 0;
  for (std::size_t cell = 0, next = 0; cell < case_count; ++cell) {
    const double wanted = total * std::pow(middle_of(cell), 1.0 / faults);
    while (next + 1 < case_count && ended + sorted[next] * static_cast<double>(case_count - next) < wanted) ended += sorted[next++];
    quantiles[cell] = (wanted - ended) / static_cast<double>(case_count - next);
  }
  Cases cases = until_repair_begins(mode);
  for (std::size_t i = 0; i < case_count; ++i) cases[i] += quantiles[cell_of(i, Axis::third_step)];
  return cases;
}

Cases part_within(const failure::Shift& hours, const Cases& since_fault) {
  const double week_s = seconds(failure::week), daily_s = 3600.0 * (hours.to_hour - hours.from_hour);
  const auto open_until = [&](double since_first_day_s) {
    double open_s = std::floor(since_first_day_s / week_s) * hours.days * daily_s;
    for (int day = 0; day < hours.days; ++day)
      open_s += std::clamp(std::fmod(since_first_day_s, week_s) - 3600.0 * (24 * day + hours.from_hour), 0.0, daily_s);
    return open_s;
  };
  const double monday_s = seconds((7 - hours.first_day) % 7 * 24h);
  Cases within(case_count);
  for (std::size_t i = 0; i < case_count; ++i) {
    const double begins_s = monday_s + middle_of(cell_of(i, Axis::hour)) * week_s;
    within[i] = open_until(begins_s + since_fault[i]) - open_until(begins_s);
  }
  return within;
}

Cases shorter_of(Cases a, const Cases& b) {
  for (std::size_t i = 0; i < a.size(); ++i) a[i] = std::min(a[i], b[i]);
  return a;
}

Cases longer_of(Cases a, const Cases& b) {
  for (std::size_t i = 0; i < a.size(); ++i) a[i] = std::max(a[i], b[i]);
  return a;
}

}  // namespace nines::world
