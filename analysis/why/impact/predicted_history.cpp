#include "analysis/why/impact/predicted_history.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "models/quorum/quorum.hpp"
#include "models/world/full_disks.hpp"
#include "models/world/requests.hpp"
#include "models/world/ways.hpp"

namespace nines::analysis {
namespace {

using world::Phase;
using world::Replica;

// Adds the outages and the leaders of each partition to a record.
class PartitionHistories {
 public:
  PartitionHistories(const world::Plan& plan, std::size_t cluster, failure::Effect effect, const world::Consequence& hit, const FaultTimes& times)
      : plan_(plan), index_(cluster), cluster_(plan.options.clusters[cluster]), effect_(effect), hit_(hit), times_(times) {}

  void add_to(world::Record& record) const {
    std::uint32_t partition = world::first_partition_of(plan_.options, index_);
    for (const std::vector<Replica>& replicas : cluster_.partitions) add(PartitionId{partition++}, replicas, record);
  }

 private:
  void add(PartitionId partition, const std::vector<Replica>& replicas, world::Record& record) const {
    const Replica& primary = *std::ranges::max_element(replicas, {}, &Replica::priority);
    record.leaderships.push_back({partition, Instant{}, primary.broker});
    const auto stop = [&](Duration from, Duration to, Phase phase, const Replica& next) {
      record.outages.push_back({.partition = partition, .start = Instant{from}, .end = Instant{to}, .phase = phase, .delayed = delayed(to - from, phase)});
      if (&next != &primary) record.leaderships.push_back({partition, Instant{to}, next.broker});
    };
    const Replica* next = next_leader(replicas, primary);
    if (effect_ == failure::Effect::cut_clients) return stop(0ns, times_.ends, Phase::access, primary);
    if (next == nullptr) return stop(0ns, times_.writable, traits(effect_).pauses ? Phase::pause : Phase::quorum, primary);
    if (next != &primary && times_.elected >= times_.started)
      return stop(0ns, times_.elected, traits(effect_).stops ? Phase::election : Phase::pause, primary);
    if (next != &primary) stop(0ns, times_.elected, Phase::election, *next);
    if (const Duration from = restore_begins(); from > times_.elected) stop(from, times_.writable, Phase::quorum, primary);
  }

  // A restore also stops the partitions that have kept their quorum. 0 if there is none.
  Duration restore_begins() const {
    if (hit_.by != world::RecoveryBy::restore) return 0ns;
    return times_.writable - from_seconds(world::mean_loading_s(*world::restore_of(plan_.options, index_), hit_.from));
  }

  Duration delayed(Duration outage, Phase phase) const {
    const bool holds = phase == Phase::pause || (phase == Phase::election && plan_.options.services.clients[index_].rules.resends);
    return clients::Rules{.timeout = cluster_.profile.client_timeout}.delayed({outage, holds});
  }

  bool is_down(const Replica& replica) const { return !traits(effect_).cuts && std::ranges::binary_search(hit_.brokers, replica.broker.value); }

  // The number of replicas that one of them reaches, itself included.
  std::ptrdiff_t reached(const std::vector<Replica>& replicas, const Replica& one) const {
    if (is_down(one)) return 0;
    const world::Server server = world::server_of(plan_.options, one.broker);
    return std::ranges::count_if(replicas, [&](const Replica& other) {
      return traits(effect_).cuts ? !world::separates(plan_.site, hit_.element, server, world::server_of(plan_.options, other.broker)) : !is_down(other);
    });
  }

  // Null if no replica has a quorum. A leader with a quorum stays, unless a replica that misses it can force an election.
  const Replica* next_leader(const std::vector<Replica>& replicas, const Replica& primary) const {
    const int majority = quorum::majority(static_cast<int>(replicas.size()));
    const bool is_safe = cluster_.profile.pre_vote != raft::PreVote::off || cluster_.profile.vote_lease != raft::VoteLease::off;
    if (is_safe && reached(replicas, primary) >= majority) return &primary;
    const Replica& best = *std::ranges::max_element(replicas, {}, [&](const Replica& one) {
      const std::ptrdiff_t count = reached(replicas, one);
      return std::tuple(is_safe ? std::min<std::ptrdiff_t>(count, majority) : count, one.priority);
    });
    return reached(replicas, best) >= majority ? &best : nullptr;
  }

  const world::Plan& plan_;
  std::size_t index_;
  const world::Cluster& cluster_;
  failure::Effect effect_;
  const world::Consequence& hit_;
  const FaultTimes& times_;
};

}  // namespace

PredictedHistory predicted_history(const world::Plan& plan, std::size_t cluster, failure::Effect effect, const world::Consequence& hit, const FaultTimes& times) {
  PredictedHistory history;
  history.changes = {{.at = Instant{}, .element = hit.element, .effect = effect},
                     {.at = Instant{times.started}, .element = hit.element, .effect = effect, .stage = failure::Stage::end}};
  history.changes.back().start.open = times.started - times.ends;
  world::Record& record = history.record;
  record.horizon = 2 * std::max(times.started, times.writable) + 24h;  // Full disks take a while to drain.
  PartitionHistories(plan, cluster, effect, hit, times).add_to(record);
  if (const std::optional<RegionId> region = hit.given_up(); region && times.writable < times.ends)
    record.procedures.push_back({.cluster = static_cast<std::uint16_t>(cluster), .region = *region, .lost = Instant{}, .forced = Instant{times.writable}});
  world::add_full_disks(plan, Streams(0), history.changes, record);
  return history;
}

}  // namespace nines::analysis
