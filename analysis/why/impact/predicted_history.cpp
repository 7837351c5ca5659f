#include "analysis/why/impact/predicted_history.hpp"

#include <algorithm>
#include <optional>

#include "models/world/full_disks.hpp"
#include "models/world/in_sync/network_cut.hpp"
#include "models/world/clients/requests.hpp"

namespace nines::analysis {
namespace {

using world::Phase;
using world::Replica;

// Adds the outages and the leaders of each partition to a record.
class PartitionHistories {
 public:
  PartitionHistories(const world::Plan& plan, std::size_t cluster, failure::Effect effect, const world::Consequence& hit, const FaultTimes& times)
      : plan_(plan), index_(cluster), cluster_(plan.options.clusters[cluster]), effect_(effect), hit_(hit), times_(times) {}

  void add_to(world::Record& record, const Succession& succession) const {
    const Successions successions(plan_, index_, effect_, hit_);
    std::uint32_t partition = world::first_partition_of(plan_.options, index_);
    std::optional<world::in_sync::NetworkCut> cut;
    if (cluster_.in_sync && traits(effect_).cuts && !world::in_sync::isolates_one_node(plan_.options, index_, hit_))
      cut.emplace(plan_.options, plan_.site, index_, hit_.element);
    for (const std::vector<Replica>& replicas : cluster_.partitions) {
      const Replica& leader = Successions::leader_before(replicas, succession);
      const bool stalls = cluster_.writes.waits_for_all && successions.reached(replicas, leader) < std::ssize(replicas);
      const Replica* next = cut ? cut->of(replicas).leader : successions.leader_during(replicas, succession);
      if (hit_.partitions.stops_controllers && (stalls || next != &leader)) next = nullptr;
      add(PartitionId{partition++}, leader, next, stalls ? Followers::hold_up_writes : Followers::keep_up, record);
    }
  }

 private:
  enum class Followers : std::uint8_t { keep_up, hold_up_writes };

  // `next` is null if the partition loses its quorum.
  void add(PartitionId partition, const Replica& leader, const Replica* next, Followers followers, world::Record& record) const {
    record.leaderships.push_back({partition, Instant{}, leader.broker});
    const auto stop = [&](Duration from, Duration to, Phase phase, const Replica& after) {
      record.outages.push_back({.partition = partition, .start = Instant{from}, .end = Instant{to}, .phase = phase});
      if (&after != &leader) record.leaderships.push_back({partition, Instant{to}, after.broker});
    };
    if (effect_ == failure::Effect::cut_clients) {
      if (hit_.element.scope != failure::Scope::broker || hit_.element.a == leader.broker.value) stop(0ns, times_.ends, Phase::access, leader);
      return;
    }
    if (next == nullptr) return stop(0ns, times_.writable, traits(effect_).pauses ? Phase::pause : Phase::quorum, leader);
    if (next != &leader && times_.elected >= times_.started)
      return stop(0ns, times_.elected, traits(effect_).stops ? Phase::election : Phase::pause, leader);
    if (next != &leader)
      stop(0ns, times_.elected, Phase::election, *next);
    else if (followers == Followers::hold_up_writes)
      stop(0ns, std::min(times_.elected, times_.started), Phase::pause, leader);
    if (const Duration from = restore_begins(); from > times_.elected) stop(from, times_.writable, Phase::quorum, leader);
  }

  // A restore also stops the partitions that have kept their quorum. 0 if there is none.
  Duration restore_begins() const {
    if (hit_.by != world::RecoveryBy::restore) return 0ns;
    return times_.writable - from_seconds(world::mean_loading_s(*world::restore_of(plan_.options, index_), hit_.from));
  }

  const world::Plan& plan_;
  std::size_t index_;
  const world::Cluster& cluster_;
  failure::Effect effect_;
  const world::Consequence& hit_;
  const FaultTimes& times_;
};

// Adds what brings the lost quorums back, as the simulation records it.
void add_way_back(const world::Consequence& hit, std::size_t cluster, Instant at, world::Record& record) {
  using world::Step;
  const auto add = [&](Step::Of procedure, Step::What what) { record.steps.push_back({at, static_cast<std::uint16_t>(cluster), procedure, what}); };
  if (hit.by == world::RecoveryBy::restore) return add(Step::Of::restore, Step::What::restored);
  if (hit.by == world::RecoveryBy::last_replica) return add(Step::Of::last_replica, Step::What::forced);
  if (hit.lost == world::DataLost::all || hit.lost == world::DataLost::since_copy)
    for (const world::Outage& outage : record.outages) record.data_losses.push_back({outage.partition, at});
  else if (!record.procedures.empty())
    add(Step::Of::failover, Step::What::forced);
}

}  // namespace

PredictedHistory predicted_history(const world::Plan& plan, std::size_t cluster, failure::Effect effect, const world::Consequence& hit,
                                   const FaultTimes& times, const Succession& succession) {
  PredictedHistory history;
  history.changes = {{.at = Instant{}, .element = hit.element, .effect = effect},
                     {.at = Instant{times.started}, .element = hit.element, .effect = effect, .stage = failure::Stage::end}};
  history.changes.back().start.open = times.started - times.ends;
  world::Record& record = history.record;
  record.horizon = 2 * std::max(times.started, times.writable) + 24h;  // Full disks take a while to drain.
  PartitionHistories(plan, cluster, effect, hit, times).add_to(record, succession);
  if (const std::optional<RegionId> region = hit.given_up(); region && times.writable < times.ends)
    record.procedures.push_back({.cluster = static_cast<std::uint16_t>(cluster), .region = *region, .lost = Instant{}, .forced = Instant{times.writable}});
  if (effect == failure::Effect::cut_clients && hit.element.scope != failure::Scope::broker)
    record.lockouts.push_back({static_cast<std::uint16_t>(cluster), Instant{}, Instant{times.ends}});
  add_way_back(hit, cluster, Instant{times.writable}, record);
  world::add_full_disks(plan, history.changes, record);
  return history;
}

}  // namespace nines::analysis
