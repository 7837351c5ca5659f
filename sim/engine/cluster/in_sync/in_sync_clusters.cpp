// Connects each Replication to its world. The controllers do not depend on the partitions, so their Raft group runs first, and
// the partitions then follow the history of its leaders.
#include "sim/engine/cluster/detail/in_sync_clusters.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "models/world/in_sync/waiting_stops.hpp"
#include "models/world/recovery_times.hpp"
#include "sim/engine/cluster/in_sync/replication.hpp"
#include "sim/engine/cluster/world.hpp"

namespace nines::world {
namespace {

// What is still missing of a whole log when people have written its backup into the partition.
double unrestored_s(const Options& options, std::size_t cluster, const in_sync::LostRecords& lost) {
  const BackupRestore* restore = restore_of(options, cluster);
  if (restore == nullptr) return seconds(lost.of_writes);
  const failure::Mode* mode = mode_at(options, lost.mode);
  const RestoreFrom from = mode != nullptr ? restore_from(options, *restore, mode->scope, *mode) : restore_from(options, *restore, failure::Scope::region);
  if (from == RestoreFrom::nothing) return seconds(lost.of_writes);
  return std::min(seconds(lost.of_writes), (mode != nullptr ? lost_work(*restore, from, *mode) : lost_work(*restore, from)).mean_s);
}

}  // namespace

struct InSyncClusters::One {
  std::uint16_t cluster = 0;
  std::uint32_t first_partition = 0;  // In the whole plan.
  std::uint32_t controllers = 0;      // The index of their Raft group.
  in_sync::Replication replication;
  Instant now{};                 // It knows all that the controllers did before.
  std::size_t seen_outages = 0;  // Of the controllers' group.
  in_sync::WaitingStops stops{};

  const Group& group(const World& world) const { return world.groups_[controllers]; }
  BrokerId broker_of(const World& world, raft::Member member) const { return world.plan_->groups[controllers].brokers[member]; }

  static bool are_connected(const World& world, BrokerId a, BrokerId b) { return world.passes(a, b) && world.passes(b, a); }

  // Clients are assumed to be spread like the brokers.
  bool is_hidden(const World& world, BrokerId broker) const {
    const std::vector<BrokerId>& all = replication.layout().brokers;
    const auto reaches_it = [&](BrokerId other) { return world.places_pass(broker, other) && world.places_pass(other, broker); };
    return world.cuts_ > 0 && 2 * std::ranges::count_if(all, reaches_it) < std::ssize(all);
  }

  in_sync::Condition condition_of(const World& world, BrokerId broker) const {
    const World::BrokerState& state = world.brokers_[broker.index()];
    return {.runs = state.stopped == 0,
            .is_paused = state.stopped == 0 && state.paused > 0,
            .disk_hangs = state.hung > 0,
            .has_power = state.dark == 0,
            .has_lost_disk = state.lost,
            .has_damaged_log = state.corrupt,
            .is_hidden = is_hidden(world, broker)};
  }

  // It refers to `world` and to this.
  in_sync::Environment environment(const World& world) const {
    const Around& around = group(world).around();
    in_sync::Environment made{.condition_of = [this, &world](BrokerId broker) { return condition_of(world, broker); },
                              .are_connected = {},
                              .has_controller_quorum = quorum_among(around, around.alive, group(world).configuration())};
    if (world.cuts_ > 0) made.are_connected = [&world](BrokerId a, BrokerId b) { return are_connected(world, a, b); };
    return made;
  }

  void set_controller(Instant at, std::optional<BrokerId> controller, bool is_new, const in_sync::Environment& around) {
    now = std::max(now, at);
    replication.run_until(now, around);
    replication.set_controller(now, controller, is_new, around);
  }

  void pass_outage(const World& world, const Outage& outage, const in_sync::Environment& around) {
    if (replication.has_controller()) set_controller(outage.start, std::nullopt, false, around);
    const std::vector<Tenure>& tenures = group(world).tenures();
    const auto next = std::ranges::upper_bound(tenures, outage.end, {}, &Tenure::from);
    set_controller(outage.end, broker_of(world, std::prev(next)->leader), outage.phase != Phase::pause, around);
  }

  // A group lists an outage only when it has ended, so a copy is closed to read the start of the open one.
  Instant start_of_open_outage(const World& world, Instant t) const {
    Group copy = group(world);
    copy.close_books(t + 1ns);
    return copy.outages().back().start;
  }

  void run_until(World& world, Instant t) {
    if (!world.waiting_.empty()) world.catch_up(controllers);
    world.groups_.edit(controllers).follow(*world.plan_, t, world.scratch());
    const in_sync::Environment around = environment(world);
    const std::vector<Outage>& outages = group(world).outages();
    for (; seen_outages < outages.size(); ++seen_outages) pass_outage(world, outages[seen_outages], around);
    if (!group(world).writable() && replication.has_controller()) set_controller(start_of_open_outage(world, t), std::nullopt, false, around);
    // An outage of no length is not listed.
    if (group(world).writable() && !replication.has_controller()) set_controller(now, broker_of(world, group(world).writer()), false, around);
    now = std::max(now, t);
    replication.run_until(now, around);
  }

  void announce_stop(const World& world, const std::vector<std::uint32_t>& brokers, std::uint16_t mode) {
    std::vector<std::uint32_t> at_once;
    for (const std::uint32_t broker : brokers) {
      if (replication.needs_controller_to_stop(BrokerId{broker}))
        stops.announce(broker, mode, now + replication.layout().rules.stop_timeout);
      else
        at_once.push_back(broker);
    }
    replication.announce_stop(now, at_once, environment(world), mode);
  }
};

InSyncClusters::InSyncClusters() = default;
InSyncClusters::InSyncClusters(const InSyncClusters&) = default;
InSyncClusters::InSyncClusters(InSyncClusters&&) noexcept = default;
InSyncClusters& InSyncClusters::operator=(const InSyncClusters&) = default;
InSyncClusters& InSyncClusters::operator=(InSyncClusters&&) noexcept = default;
InSyncClusters::~InSyncClusters() = default;

void InSyncClusters::start(World& world, std::uint16_t cause) {
  const Plan& plan = world.plan();
  using Keep = in_sync::Partition::Keep;
  const Keep keep = plan.options.keeps_links || has_script(plan.options) ? Keep::in_sync_sets : Keep::outages;
  std::uint32_t partitions = 0;
  std::uint32_t raft_groups = 0;
  for (std::size_t c = 0; c < plan.layouts.size(); ++c) {
    if (plan.layouts[c]) all_.push_back({static_cast<std::uint16_t>(c), partitions, raft_groups, {plan.layouts[c], world.streams_, keep}});
    partitions += static_cast<std::uint32_t>(plan.options.clusters[c].partitions.size());
    raft_groups += static_cast<std::uint32_t>(world.plan_->options.clusters[c].partitions.size());
  }
  for (One& one : all_) {
    const raft::Member writer = one.group(world).writer();
    one.replication.start(writer == raft::nobody ? std::nullopt : std::optional(one.broker_of(world, writer)), one.environment(world), cause);
  }
}

void InSyncClusters::run_until(World& world, Instant t) {
  for (One& one : all_) one.run_until(world, t);
}

void InSyncClusters::change(World& world, const failure::Change& change) {
  if (all_.empty() || traits(change.effect).slows || change.effect == failure::Effect::cut_clients) return;
  const std::vector<std::uint32_t>& brokers = world.brokers_of(change.element.scope, change.element.a);
  for (One& one : all_) {
    if (!world.waiting_.empty()) world.catch_up(one.controllers);
    if (change.stage == failure::Stage::announce)
      one.announce_stop(world, brokers, change.mode);
    else if (failure::is_cut(change.effect))
      one.replication.change_all(one.now, one.environment(world), change.mode);
    else
      one.replication.change(one.now, brokers, one.environment(world), change.mode);
  }
}

bool InSyncClusters::postpone_stop(std::uint32_t broker, Instant now) {
  return std::ranges::any_of(all_, [&](One& one) { return one.stops.postpone(broker, now); });
}

Instant InSyncClusters::stop_due() const {
  Instant first = never;
  for (const One& one : all_) first = std::min(first, one.stops.due());
  return first;
}

void InSyncClusters::step_stop(World& world) {
  One& first = *std::ranges::min_element(all_, {}, [](const One& one) { return one.stops.due(); });
  first.run_until(world, first.stops.due());
  const auto needs_controller = [&](std::uint32_t broker) { return first.replication.needs_controller_to_stop(BrokerId{broker}); };
  if (const std::optional<failure::Change> next = first.stops.step(needs_controller)) world.take_effect(*next);
}

void InSyncClusters::cut_stops_short(World& world, const failure::Change& end) {
  for (One& one : all_)
    while (const auto begin = one.stops.cut_short(world.brokers_of(end.element.scope, end.element.a), end.at)) world.take_effect(*begin);
}

void InSyncClusters::restore_backup(World& world, std::uint16_t cluster, Instant at, Duration since_backup, std::uint16_t cause) {
  for (One& one : all_) {
    if (one.cluster != cluster) continue;
    one.run_until(world, at);
    one.replication.restore(one.now, since_backup, one.environment(world), cause);
  }
}

void InSyncClusters::forget_books(World& world) {
  for (One& one : all_) {
    one.run_until(world, std::max(one.now, one.group(world).now()));
    one.replication.forget_books();
    one.seen_outages = 0;
  }
}

void InSyncClusters::close_books(World& world, Instant horizon) {
  run_until(world, horizon);
  for (One& one : all_) one.replication.close_books(horizon);
}

const InSyncClusters::One& InSyncClusters::of_cluster(std::uint16_t cluster) const { return *std::ranges::find(all_, cluster, &One::cluster); }

const Ledger& InSyncClusters::ledger_of(const GroupPlan& partition) const {
  const One& one = of_cluster(partition.cluster);
  return one.replication.partition(partition.partition.value - one.first_partition).ledger();
}

void InSyncClusters::reserve_in(Record& record) const {
  std::size_t outages = 0;
  std::size_t tenures = 0;
  for (const One& one : all_)
    for (std::size_t p = 0; p < one.replication.layout().of_partition.size(); ++p) {
      const Ledger& ledger = one.replication.partition(p).ledger();
      outages += ledger.outages().size() + record.lockouts.size();
      tenures += ledger.tenures().size();
    }
  record.outages.reserve(outages);
  record.failovers.reserve(outages);
  record.leaderships.reserve(tenures);
}

// Records arrive at random, so a short time often has none. Without a load, one record stands for a whole log.
void InSyncClusters::add_data_losses(const World& world, const GroupPlan& partition, std::vector<DataLoss>& losses) const {
  const One& one = of_cluster(partition.cluster);
  const Stream arrivals = world.streams_.of(partition.key, Purpose::offer);
  const std::uint32_t number = partition.partition.value - one.first_partition;
  const in_sync::Layout& layout = one.replication.layout();
  const TopicRules& topic = layout.assignments[layout.of_partition[number]].topic;
  const double per_s = world.plan().options.clusters[partition.cluster].load.appends_per_second * topic.weight;
  for (const in_sync::LostRecords& lost : one.replication.partition(number).losses()) {
    const bool is_whole = lost.of_writes >= topic.retention;
    const double expected = per_s * (is_whole ? unrestored_s(world.plan().options, partition.cluster, lost) : seconds(lost.of_writes));
    const bool has_none = arrivals.uniform({.index = static_cast<std::uint64_t>(count_ns(lost.at))}) < std::exp(-expected);
    if (has_none && !is_whole) continue;
    losses.push_back({partition.partition, lost.at, static_cast<std::uint64_t>(std::max(1.0, std::round(expected))), lost.mode});
  }
}

std::vector<Lockout> InSyncClusters::read_outages() const {
  std::vector<Lockout> all;
  for (const One& one : all_)
    for (const Lockout& outage : one.replication.read_outages())
      if (outage.end > outage.start) all.push_back({one.cluster, outage.start, outage.end, outage.mode});
  return all;
}

std::uint64_t InSyncClusters::events() const {
  std::uint64_t sum = 0;
  for (const One& one : all_) sum += one.replication.events();
  return sum;
}

}  // namespace nines::world
