// People restore when the disks of a majority of one group are empty at once, unless they are failing over to the replicas of another region.
// A broker that comes back empty is kept down, for an empty broker that serves makes the backup worthless; the other partitions
// go on until somebody has decided. Then every broker of the cluster is stopped and emptied, as only a backup of all partitions is of one moment
// (Camunda docs, self-managed/operational-guides/backup-restore: restore into empty brokers, all of them, before any is started). They are filled
// as soon as all their machines run, and start anew when another machine fails meanwhile.
//
// Backups begin at equal intervals from a moment that is drawn once per replication, whether the cluster is up or not. Only the loss of their region
// reaches them, where they are kept in the cluster's own; then it starts anew from nothing, as without any. A standby elsewhere that holds the data
// already takes over when they are lost with a region or a zone. A hot one takes over after any loss but a deletion, because it lacks least.
// Without a standby, the secondary storage is restored before the brokers (the same page, for Elasticsearch).
#include "sim/engine/cluster/procedures/procedure_restore.hpp"

#include <algorithm>

#include "models/world/recovery_times.hpp"

namespace nines::world {

Duration RestoreProcedure::time_of(const Controls& world, Draw step) const {
  const BackupRestore& restore = world.options().restores[index_];
  const Law* laws[] = {&restore.detection, &restore.decision, &restore.download, &restore.start};
  const auto number = static_cast<std::uint64_t>(step);
  const Law& law = step == Draw::standby ? restore.standby->start : *laws[number];
  return law.sample(world.stream("restore", cluster_).uniform({team_.episode, number}));
}

// When the last backup began that was complete by `t`. That may be before the start of the run.
Instant RestoreProcedure::last_backup(const Controls& world, Instant t) const {
  const BackupRestore& restore = world.options().restores[index_];
  const double phase = world.stream("restore", cluster_).uniform({0, static_cast<std::uint64_t>(Draw::phase)});
  const auto first = static_cast<std::int64_t>(phase * static_cast<double>(restore.every.count()));
  const std::int64_t complete = count_ns(t) - first - restore.takes.count(), every = restore.every.count();
  const std::int64_t number = complete / every - (complete % every < 0 ? 1 : 0);
  return Instant{Duration{first + number * every}};
}

// Returns false if no restore is needed, or if there is nothing to restore from.
bool RestoreProcedure::begin(const Controls& world, const failure::Change& change) {
  const BackupRestore& restore = world.options().restores[index_];
  if (world.quorums_emptied(cluster_) == team_.majorities_lost || world.is_recovering(cluster_)) return false;
  const failure::Mode* mode = mode_at(world.options(), change.mode);
  const RestoreFrom from = mode != nullptr ? restore_from(world.options(), restore, change.element.scope, *mode)
                                           : restore_from(world.options(), restore, failure::destroyed_scope(change.element.scope, change.effect));
  if (from == RestoreFrom::nothing) {
    team_.majorities_lost = world.quorums_emptied(cluster_);
    return false;
  }
  team_.uses_standby = from == RestoreFrom::standby;
  team_.has_history = never;
  ++team_.episode;
  team_.state = Restorers::State::reacting;
  Restoration restoration{.cluster = cluster_, .mode = change.mode, .lost = change.at, .backup = last_backup(world, change.at)};
  if (team_.uses_standby && restore.standby->behind) {
    const Instant copied = change.at - *restore.standby->behind;
    restoration.backup = restore.is_lost_with_region ? copied : std::max(copied, restoration.backup);
  }
  if (mode != nullptr && mode->deletes) restoration.backup -= restore.noticed;  // The fault begins when the mistake is noticed.
  restoration.detected = after(change.at, time_of(world, Draw::detection));
  restoration.decided = after(world.staffed(restore.shift, restoration.detected), time_of(world, Draw::decision));
  team_.due = restoration.decided;
  team_.restorations.push_back(restoration);
  return true;
}

void RestoreProcedure::observe(Controls& world, const failure::Change& change) {
  if (team_.state == Restorers::State::watching && !begin(world, change)) return;
  if (team_.state != Restorers::State::reacting) return watch_machines(world, change.at);
  for (const std::uint32_t b : world.brokers_of(cluster_))
    if (world.has_lost_disk(b)) hold(world, b, change.at);
  world.tell(cluster_, Notice::restore_begins, change.at);
}

void RestoreProcedure::hold(Controls& world, std::uint32_t broker, Instant at) {
  if (std::find(team_.held.begin(), team_.held.end(), broker) != team_.held.end()) return;
  team_.held.push_back(broker);
  world.hold(broker, at, team_.restorations.back().mode);
}

// The brokers are filled while nothing but this procedure keeps them down.
void RestoreProcedure::watch_machines(const Controls& world, Instant at) {
  const bool all_run = std::all_of(team_.held.begin(), team_.held.end(), [&](std::uint32_t b) { return world.stops(b) == 1; });
  if (all_run == (team_.state == Restorers::State::restoring)) return;
  team_.state = all_run ? Restorers::State::restoring : Restorers::State::waiting;
  team_.restorations.back().ready = all_run ? at : never;
  team_.due = never;
  if (!all_run) return;
  team_.has_history = std::min(team_.has_history, after(at, world.options().restores[index_].history));
  team_.due = team_.uses_standby ? after(at, time_of(world, Draw::standby))
                                 : after(after(std::max(at, team_.has_history), time_of(world, Draw::download)), time_of(world, Draw::start));
}

void RestoreProcedure::act(Controls& world, Instant at) {
  team_.due = never;
  if (team_.state != Restorers::State::reacting) return start_brokers(world, at);
  for (const std::uint32_t b : world.brokers_of(cluster_)) hold(world, b, at);
  team_.state = Restorers::State::waiting;
  watch_machines(world, at);
}

void RestoreProcedure::start_brokers(Controls& world, Instant at) {
  Restoration& restoration = team_.restorations.back();
  restoration.restored = at;
  for (const std::uint32_t b : team_.held) world.release(b, at, restoration.mode);
  team_.held.clear();
  for (const GroupPlan& group : world.groups_of(cluster_)) world.restore_backup(group, at, restoration.lost - restoration.backup, restoration.mode);
  team_.majorities_lost = world.quorums_emptied(cluster_);
  team_.state = Restorers::State::watching;
}

void RestoreProcedure::hear(const Controls& world, Notice notice, Instant) {
  if (notice == Notice::members_removed) team_.majorities_lost = world.quorums_emptied(cluster_);
}

void RestoreProcedure::report(const Controls& world, Record& record) const {
  const Instant horizon = Instant{} + record.horizon;
  for (Restoration restoration : team_.restorations) {
    for (Instant* step : {&restoration.detected, &restoration.decided})
      if (*step >= horizon) *step = never;
    const Instant last = std::max(restoration.restored, end_of_outages(world.plan(), record, cluster_, restoration.lost, restoration.restored));
    if (last < horizon) restoration.writable = last;
    record.restorations.push_back(restoration);
    using enum Step::What;
    add_steps({.cluster = cluster_, .procedure = Step::Of::restore, .backup_age = restoration.lost - restoration.backup},
              {{lost, restoration.lost},
               {detected, restoration.detected},
               {decided, restoration.decided},
               {ready, restoration.ready},
               {restored, restoration.restored},
               {writable, restoration.writable}},
              record);
  }
}

}  // namespace nines::world
