#include "analysis/why/impact/impact.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/why/impact/predicted_history.hpp"
#include "analysis/why/impact/stopped_load.hpp"
#include "models/services/writer.hpp"
#include "models/workload/losses.hpp"
#include "models/world/clients/history.hpp"
#include "models/world/clients/ways.hpp"
#include "models/world/quiet.hpp"

namespace nines::analysis {
namespace {

using world::Consequence;
using world::Obstacle;

constexpr std::size_t most_kinds_of_places = 12;  // A large cluster has more. Those that lose the most quorums and leaders are tried.

bool has_impact(const failure::Mode& mode) {
  const failure::EffectTraits does = traits(mode.effect);
  return mode.effect == failure::Effect::cut_clients || (does.takes_brokers() && !does.of_disks && !mode.rollout);
}

class ClusterImpacts {
 public:
  ClusterImpacts(const world::Plan& plan, std::size_t cluster, ImpactLoad load)
      : plan_(plan),
        cluster_(cluster),
        load_(std::move(load)),
        consequences_(plan.options, cluster),
        recoveries_(plan.options, cluster),
        entrances_(world::entrances_of(plan.options, cluster)),
        leaders_(possible_leaders(plan.options.clusters[cluster])) {
    recoveries_.ignore_other_faults();
    load_.deployment.storage = {};  // A slow secondary storage delays exports, but fails no request.
    if (load_.per_s > 0)
      carried_ = std::min(load_.per_s, workload::capacity(load_.deployment, workload::healthy(load_.deployment), load_.routing).per_s);
  }

  std::vector<ClientImpact> of(const failure::Mode& written) {
    if (!has_impact(written)) return {};
    failure::Mode mode = written;
    mode.repair.crew.clear();
    mode.repair.parts.reset();
    std::vector<std::pair<ClientImpact, Consequence>> all;
    for (auto& [first_hit, places] : kinds_of_places(mode)) {
      const Outcome outcome = outcome_of(mode, std::move(first_hit));
      const Consequence& hit = outcome.hit;
      const FaultTimes times = times_of(mode, hit, outcome.recovery, &TimeRange::value);
      for (const Succession& succession : Successions(plan_, cluster_, mode.effect, hit).all()) {
        ClientImpact impact = at(mode, hit, outcome.recovery, times, succession);
        impact.places = static_cast<double>(places) * succession.probability;
        const bool stays_out = impact.cause == FailureCause::rebuild && !plan_.options.clusters[cluster_].members.replaces_empty;
        const bool waits_for_repair = mode.repair != written.repair && impact.time.value >= world::mean_repair_s(mode);
        if (outcome.omits_people || stays_out || waits_for_repair) impact.omitted_wait = "operators or spare parts";
        if (impact.cause == FailureCause::overload) impact.omitted_wait = "leaders to move back";
        if (may_elect_again(mode, hit, impact)) impact.omitted_wait = "further elections";
        all.emplace_back(impact, hit);
      }
    }
    std::ranges::stable_sort(all, std::greater(), [](const auto& one) { return std::pair(one.first.failed_s(), one.first.time.value); });
    if (!all.empty()) put_limits(mode, all.front().second, all.front().first);
    std::vector<ClientImpact> impacts(all.size());
    std::ranges::transform(all, impacts.begin(), &std::pair<ClientImpact, Consequence>::first);
    return impacts;
  }

 private:
  struct Outcome {
    Consequence hit;
    Recovery recovery;
    bool omits_people = false;  // The time of the recovery lacks some of their work.
  };

  // One fault for each kind of place, with the number of such places. Places are alike if they hold as many replicas, leaders, entrances and programs.
  std::vector<std::pair<Consequence, std::size_t>> kinds_of_places(const failure::Mode& mode) const {
    using Kind =
        std::tuple<world::RecoveryBy, world::DataLost, double, std::uint32_t, int, std::vector<std::string_view>, std::ptrdiff_t, std::size_t, std::ptrdiff_t, std::uint32_t>;
    std::map<Kind, std::pair<Consequence, std::size_t>, std::greater<>> kinds;
    const bool grows = mode.escalation && mode.escalation->probability >= 1;
    for (const failure::Element& origin : failure::elements_of(plan_.site, mode)) {
      const failure::Element element = grows ? failure::enclosing(plan_.site, origin, mode.escalation->to) : origin;
      Consequence hit = consequences_.of(element, mode);
      const auto holds = [&](const world::Server& server) { return world::is_inside(plan_.site, server, element.scope, element.a); };
      std::vector<std::string_view> programs;
      for (const services::Process& process : plan_.options.services.processes)
        if ((process.writer && services::longest_stop(*process.writer, element, mode.effect) > 0ns) || (process.node.exists() && holds({process.node})))
          programs.emplace_back(process.component);
      const world::PartitionCounts& counts = hit.partitions;
      // Which clients a cut link separates from the leaders depends on both of its ends.
      const bool may_touch_leader = counts.affected() > 0 || !leaders_.empty();
      const std::uint32_t link = failure::is_pair(element.scope) && may_touch_leader ? ~(element.a << 16U | element.b) : 0;
      const bool closes_broker = mode.effect == failure::Effect::cut_clients && element.scope == failure::Scope::broker;
      Kind kind{hit.by,
                hit.lost,
                closes_broker ? partitions_led_by(BrokerId{element.a}) : stopped_load(plan_.options.clusters[cluster_], hit),
                counts.leader_moves,
                counts.priorities_lost,
                std::move(programs),
                std::ranges::count_if(entrances_, holds),
                hit.brokers.size(),
                std::ranges::count_if(leaders_, [&](BrokerId leader) { return holds(world::server_of(plan_.options, leader)); }),
                link};
      ++kinds.try_emplace(std::move(kind), std::move(hit), 0).first->second.second;
    }
    std::vector<std::pair<Consequence, std::size_t>> first;
    for (auto kind = kinds.begin(); kind != kinds.end() && first.size() < most_kinds_of_places; ++kind) first.push_back(std::move(kind->second));
    return first;
  }

  bool may_elect_again(const failure::Mode& mode, const Consequence& hit, const ClientImpact& impact) const {
    const world::Cluster& cluster = plan_.options.clusters[cluster_];
    const bool ends_early = impact.time.value > 0 && impact.time.value < world::mean_repair_s(mode);
    return world::can_be_unseated(cluster.profile) && cluster.writes.is_majority() && ends_early && failure::is_pair(hit.element.scope);
  }

  // With the preferred leaders.
  std::uint32_t partitions_led_by(BrokerId broker) const {
    const auto is_led = [&](const std::vector<world::Replica>& replicas) { return Successions::leader_before(replicas, {}).broker == broker; };
    return static_cast<std::uint32_t>(std::ranges::count_if(plan_.options.clusters[cluster_].partitions, is_led));
  }

  // People stand down if the region returns before they have removed it. If a majority returns without its data, they need another procedure.
  Outcome outcome_of(const failure::Mode& mode, Consequence hit) const {
    const bool returns_empty =
        hit.given_up() && hit.empties_majority() &&
        world::mean_of(recoveries_.until_started(mode, hit)) <= world::failover_time(*world::failover_of(plan_.options, cluster_)).total_s();
    if (returns_empty) {
      world::Options without_failover = plan_.options;
      without_failover.failovers.clear();
      const Consequence rest = world::Consequences(without_failover, cluster_).of(hit.element, mode);
      // Where a quorum must add new members, the simulation refills them from the survivors as soon as they return, without the work of people.
      const bool is_refilled = rest.by == world::RecoveryBy::last_replica && rest.half_is_majority;
      if (!is_refilled) return {rest, recovery_from_return(mode, rest)};
    }
    const Recovery recovery = recoveries_.after(mode, hit).value();
    return {std::move(hit), recovery, returns_empty};
  }

  // Only one procedure runs at a time, so the next one begins when the machines are back.
  Recovery recovery_from_return(failure::Mode mode, const Consequence& hit) const {
    const double away_s = world::mean_repair_s(mode);
    mode.duration = Law::fixed(0ns);
    mode.repair = {};
    Recovery recovery = recoveries_.after(mode, hit).value();
    RecoveryTime& time = recovery.time.value();
    for (TimeRange* range : {&time.mean, &time.p95}) *range = *range + TimeRange{away_s, away_s, away_s};
    return recovery;
  }

  // `limit` chooses the value or a limit of the times that Recoveries has calculated.
  FaultTimes times_of(const failure::Mode& mode, const Consequence& hit, const Recovery& recovery, double TimeRange::*limit) const {
    const auto time_of = [&](const Recovery& one) { return from_seconds(one.time.value().mean.*limit); };
    FaultTimes times{.ends = from_seconds(world::mean_repair_s(mode)), .writable = time_of(recovery)};
    times.started = std::max(times.ends, from_seconds(world::mean_of(recoveries_.until_started(mode, hit))));
    // Clients cannot tell a member that is not replaced yet from a lost machine. Other programs return with their machines.
    if (hit.empties && !hit.loses_quorum() && plan_.options.services.processes.empty()) {
      const Duration replacement = from_seconds(world::mean_replacement_s(plan_.options, cluster_));
      times.ends += replacement;
      times.started += replacement;
    }
    Consequence elects = hit;
    elects.by = world::RecoveryBy::election;
    times.elected = std::min(time_of(recoveries_.after(mode, elects).value()), hit.loses_quorum() ? times.writable : Duration::max());
    return times;
  }

  ClientImpact at(const failure::Mode& mode, const Consequence& hit, const Recovery& recovery, const FaultTimes& times, const Succession& succession) {
    ClientImpact impact{.place = hit.element, .succession = succession, .recovery = recovery};
    if (rules().library.worker_connections > 0) impact.workers.emplace();
    if (mode.effect == failure::Effect::cut_clients && hit.element.scope != failure::Scope::broker && !locks_out(hit.element)) return impact;
    const auto [changes, record] = predicted_history(plan_, cluster_, mode.effect, hit, times, succession);
    const Instant horizon{record.horizon};
    std::vector<services::Barrier> barriers;
    if (plan_.watch) plan_.watch->outages(changes, {}, {}, horizon, {}, &barriers);
    world::ClientHistory history(plan_, cluster_, changes, record, barriers);
    if (const std::optional<Obstacle> overload = overload_by(mode, hit, recovery, times)) history.add(*overload);
    impact.cause = history.cause_during(Instant{}, horizon);
    if (impact.workers) impact.workers = workers_in(history);
    const double time_s = seconds(history.served_again() - Instant{});
    const double share = time_s > 0 ? std::min(1.0, history.failed_s() / time_s) : 0;
    impact.time = {time_s, time_s, time_s};
    impact.share = {share, share, share};
    for (const world::LostServer& lost : history.lost_servers())
      if (const clients::Departures departures(rules(), lost.disruption); departures.latest() > departures.last())
        impact.time.high = std::max(impact.time.high, seconds(std::min(departures.latest(), lost.disruption.length)));
    impact.omits_dials = impact.cause == FailureCause::keep_alive && impact.time.high > time_s;
    return impact;
  }

  // Without any other server, job workers wait as long as all clients do.
  clients::WorkerWait workers_in(const world::ClientHistory& history) const {
    if (history.lost_servers().empty()) return {};
    if (history.lost_servers().size() < entrances_.size()) return clients::wait_of_workers(rules(), history.lost_servers().front().disruption);
    const Duration wait = history.served_again() - Instant{};
    return {wait, seconds(wait)};
  }

  void put_limits(const failure::Mode& mode, const Consequence& hit, ClientImpact& impact) {
    const bool stalls = hit.partitions.degraded > 0 && plan_.options.clusters[cluster_].writes.waits_for_all;
    if (hit.partitions.no_quorum + hit.partitions.leader_moves == 0 && !stalls && !impact.succession.leader.exists()) return;
    for (const auto limit : {&TimeRange::low, &TimeRange::high}) {
      const ClientImpact other = at(mode, hit, impact.recovery, times_of(mode, hit, impact.recovery, limit), impact.succession);
      for (const auto figure : {&ClientImpact::time, &ClientImpact::share}) {
        if (figure == &ClientImpact::share && other.time.value <= 0) continue;
        TimeRange& range = impact.*figure;
        range = {range.value, std::min(range.low, (other.*figure).value), std::max(range.high, (other.*figure).value)};
      }
    }
  }

  // The requests that the remaining brokers reject, from when all partitions have a leader until the lost brokers are back.
  std::optional<Obstacle> overload_by(const failure::Mode& mode, const Consequence& hit, const Recovery& recovery, const FaultTimes& times) {
    const std::optional<RegionId> region = times.writable < times.ends ? hit.given_up() : std::nullopt;
    // Controllers that keep their quorum behind a cut fence the brokers outside it.
    const bool leads_from_inside = traits(mode.effect).cuts && hit.partitions.controllers_inside > 0.5;
    const bool do_others_take_over = !leads_from_inside && !hit.loses_quorum() && hit.partitions.majority_inside == 0 && !hit.brokers.empty() &&
                                     !failure::is_link(hit.element.scope);
    if (carried_ <= 0 || (!region && !do_others_take_over)) return std::nullopt;
    std::vector<std::uint16_t> down;
    for (const std::uint32_t broker : region ? consequences_.inside(failure::Scope::region, region->value) : hit.brokers)
      if (broker - load_.first_broker < load_.deployment.brokers())  // Controllers of their own carry no load.
        down.push_back(static_cast<std::uint16_t>(broker - load_.first_broker));
    const auto [left, is_new] = left_.try_emplace({region.has_value(), down});
    const auto left_of = [&](const workload::Deployment& rest) { return workload::capacity(rest, workload::without(rest, down), load_.routing).per_s; };
    if (is_new)
      left->second = region ? left_of(workload::after_failover(load_.deployment, static_cast<int>(region->value))) : left_of(load_.deployment);
    if (left->second >= carried_ || !traits(mode.effect).takes_brokers()) return std::nullopt;
    const double share = (carried_ - left->second) / load_.per_s;
    const Duration failback = from_seconds(recovery.failback.value_or(TimeRange{}).value);
    return Obstacle{Obstacle::Kind::barrier, Instant{times.writable}, Instant{times.started + failback}, {share, share}, {},
                    world::no_mode,          FailureCause::overload};
  }

  // Clients use another region of the cluster at once.
  bool locks_out(const failure::Element& place) const {
    return std::ranges::all_of(plan_.options.services.clients[cluster_].brokers, [&](BrokerId broker) {
      return world::is_inside(plan_.site, world::server_of(plan_.options, broker), place.scope, place.a);
    });
  }

  const clients::Rules& rules() const { return plan_.options.services.clients[cluster_].rules; }

  const world::Plan& plan_;
  std::size_t cluster_;
  ImpactLoad load_;
  world::Consequences consequences_;
  Recoveries recoveries_;
  std::vector<world::Server> entrances_;
  std::vector<BrokerId> leaders_;                                       // See possible_leaders().
  double carried_ = 0;                                                  // The part of the load that is carried before the fault.
  std::map<std::pair<bool, std::vector<std::uint16_t>>, double> left_;  // The capacity without some brokers; true: after a failover.
};

}  // namespace

world::Options with_single_faults(world::Options world) {
  world.script.clear();
  world.member_steps.clear();
  world.trace = nullptr;
  world.services.modes.clear();
  world.services.exporter_modes.clear();
  for (failure::Mode& mode : world.modes) {
    mode.up_time = Law::fixed(100 * year);
    mode.duration = Law::fixed(from_seconds(mode.duration.sample_mean_s()));
  }
  return world;
}

std::vector<std::vector<ClientImpact>> impacts_of(const world::Plan& plan, std::size_t cluster, const ImpactLoad& load) {
  std::vector<std::vector<ClientImpact>> all(plan.options.modes.size());
  if (plan.options.services.clients.empty()) return all;
  ClusterImpacts impacts(plan, cluster, load);
  std::ranges::transform(plan.options.modes, all.begin(), [&](const failure::Mode& mode) { return impacts.of(mode); });
  return all;
}

}  // namespace nines::analysis
