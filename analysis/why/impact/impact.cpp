#include "analysis/why/impact/impact.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/why/impact/predicted_history.hpp"
#include "models/workload/losses.hpp"
#include "models/world/requests.hpp"
#include "models/world/ways.hpp"

namespace nines::analysis {
namespace {

using world::Consequence;
using world::Obstacle;

constexpr std::size_t most_kinds_of_places = 12;  // A large cluster has more. Those that lose the most quorums and leaders are tried.

bool has_impact(const failure::Mode& mode) {
  const failure::EffectTraits does = traits(mode.effect);
  return mode.effect == failure::Effect::cut_clients || (does.takes_brokers() && !does.of_disks && !mode.rollout);
}

// Adds up the failed requests of each cause, to name the one that decides how long they fail.
class CauseTally {
 public:
  void add(FailureCause cause, const Obstacle& obstacle, double weight = 1) {
    if (obstacle.end <= obstacle.start) return;
    Sum& sum = sums_[cause];
    sum.failed_s += weight * (obstacle.first + obstacle.last) / 2 * seconds(obstacle.end - obstacle.start);
    sum.end = std::max(sum.end, obstacle.end);
  }

  // The cause that ends last, among those that fail a notable part of the requests.
  FailureCause main() const {
    constexpr double notable = 0.1;
    double most_s = 0;
    for (const auto& [cause, sum] : sums_) most_s = std::max(most_s, sum.failed_s);
    const auto main = std::ranges::max_element(
        sums_, {}, [&](const auto& one) { return std::tuple(one.second.failed_s >= notable * most_s, one.second.end, one.second.failed_s); });
    return main == sums_.end() ? FailureCause::none : main->first;
  }

 private:
  struct Sum {
    double failed_s = 0;
    Instant end{};
  };
  std::map<FailureCause, Sum> sums_;
};

FailureCause cause_of_outage(const world::Outage& outage, const Consequence& hit, bool has_failed_over) {
  using enum FailureCause;
  if (outage.phase == world::Phase::election) return election;
  if (outage.phase == world::Phase::pause) return stall;
  if (outage.phase == world::Phase::access) return lockout;
  if (outage.phase == world::Phase::full_disk) return full_disks;
  if (hit.by == world::RecoveryBy::restore) return restore;
  if (hit.by == world::RecoveryBy::last_replica) return forced_restart;
  if (hit.lost == world::DataLost::all) return rebuild;
  return has_failed_over ? failover : no_quorum;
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
        impact.may_last_longer = outcome.omits_people || stays_out || waits_for_repair || impact.cause == FailureCause::overload;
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
        std::tuple<world::RecoveryBy, world::DataLost, std::uint32_t, std::uint32_t, int, std::vector<std::string_view>, std::ptrdiff_t, std::size_t, std::ptrdiff_t, std::uint32_t>;
    std::map<Kind, std::pair<Consequence, std::size_t>, std::greater<>> kinds;
    const bool grows = mode.escalation && mode.escalation->probability >= 1;
    for (const failure::Element& origin : failure::elements_of(plan_.site, mode)) {
      const failure::Element element = grows ? failure::enclosing(plan_.site, origin, mode.escalation->to) : origin;
      Consequence hit = consequences_.of(element, mode);
      const auto holds = [&](const world::Server& server) { return world::is_inside(plan_.site, server, element.scope, element.a); };
      std::vector<std::string_view> programs;
      for (const services::Process& process : plan_.options.services.processes)
        if (process.node.exists() && holds({process.node})) programs.emplace_back(process.component);
      const world::PartitionCounts& counts = hit.partitions;
      // Which clients a cut link separates from the leaders depends on both of its ends.
      const bool may_touch_leader = counts.affected() > 0 || !leaders_.empty();
      const std::uint32_t link = failure::is_pair(element.scope) && may_touch_leader ? ~(element.a << 16U | element.b) : 0;
      const bool closes_broker = mode.effect == failure::Effect::cut_clients && element.scope == failure::Scope::broker;
      Kind kind{hit.by,
                hit.lost,
                closes_broker ? partitions_led_by(BrokerId{element.a}) : counts.no_quorum,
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
    if (mode.effect == failure::Effect::cut_clients && hit.element.scope != failure::Scope::broker && !locks_out(hit.element)) return impact;
    const auto [changes, record] = predicted_history(plan_, cluster_, mode.effect, hit, times, succession);
    const Instant horizon{record.horizon};
    std::vector<services::Barrier> barriers;
    if (plan_.watch) plan_.watch->outages(changes, {}, {}, horizon, {}, &barriers);
    std::vector<Obstacle> obstacles = world::obstacles_of(plan_, cluster_, changes, record, barriers);
    CauseTally causes = causes_of(obstacles, record, mode, hit);
    if (const std::optional<Obstacle> overload = overload_by(mode, hit, recovery, times))
      causes.add(FailureCause::overload, obstacles.emplace_back(*overload));

    std::vector<world::FailedCommands> failed;
    world::add_failed_commands(obstacles, rules(), 0, partitions(), horizon, failed);
    double failed_s = 0;
    for (const world::FailedCommands& some : failed) failed_s += some.failed_s;
    Instant end = failed.empty() ? Instant{} : failed.back().end;
    for (const world::Outage& outage : record.outages) end = std::max(end, outage.end);
    for (const Obstacle& one : obstacles)
      if (rules().retries && one.kind == Obstacle::Kind::unreached) end = std::max(end, one.end);  // Also while commands only wait.
    impact.cause = causes.main();
    const bool is_brief = impact.cause == FailureCause::stall || (impact.cause == FailureCause::election && !traits(mode.effect).planned);
    if (rules().retries && is_brief) impact.cause = FailureCause::in_sync_set;
    if (const Instant left = end_of_waiting(mode, record); left > end) {
      end = left;
      impact.cause = FailureCause::keep_alive;
    }
    const double time_s = seconds(end - Instant{}), share = time_s > 0 ? std::min(1.0, failed_s / time_s) : 0;
    impact.time = {time_s, time_s, time_s};
    impact.share = {share, share, share};
    return impact;
  }

  // Clients that retry fail no request while they wait for a leader that has fallen silent. They leave it at this instant.
  Instant end_of_waiting(const failure::Mode& mode, const world::Record& record) const {
    const bool is_silent = world::symptom_of(mode.scope, mode.effect) == world::Symptom::silence;
    const auto loses_leader = [](const world::Outage& outage) { return outage.phase != world::Phase::pause; };
    if (!rules().retries || !is_silent || std::ranges::none_of(record.outages, loses_leader)) return {};
    // A link that heals delivers the waiting requests. A machine that returns has lost them.
    const Duration patience = rules().keep_alive.most;
    return Instant{traits(mode.effect).stops ? patience : std::min(patience, from_seconds(world::mean_repair_s(mode)))};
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

  CauseTally causes_of(const std::vector<Obstacle>& obstacles, const world::Record& record, const failure::Mode& mode, const Consequence& hit) const {
    using enum FailureCause;
    CauseTally causes;
    const std::size_t all = partitions();
    const double of_partition = rules().failing(1, hit.partitions.no_quorum == all) / static_cast<double>(all);
    Instant writable{};
    for (const world::Outage& outage : record.outages) {
      causes.add(cause_of_outage(outage, hit, !record.procedures.empty()), {.start = outage.start, .end = outage.end}, of_partition);
      if (outage.phase == world::Phase::quorum) writable = std::max(writable, outage.end);
    }
    const bool expire = std::ranges::any_of(obstacles, [](const Obstacle& one) { return one.kind == Obstacle::Kind::barrier && one.last > one.first; });
    for (Obstacle one : obstacles) {
      one.start = std::max(one.start, writable);  // Without a quorum, it makes no difference what else is down.
      if (one.kind == Obstacle::Kind::barrier) causes.add(expire ? tokens : program, one);
      if (one.kind == Obstacle::Kind::waiting) causes.add(keep_alive, one);
      if (one.kind == Obstacle::Kind::unreached)
        causes.add(traits(mode.effect).cuts && (rules().way != clients::Way::leader || rules().retries) ? cut_link : keep_alive, one);
    }
    return causes;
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
    return Obstacle{Obstacle::Kind::barrier, Instant{times.writable}, Instant{times.started + failback}, share, share};
  }

  // Clients use another region of the cluster at once.
  bool locks_out(const failure::Element& place) const {
    return std::ranges::all_of(plan_.options.services.clients[cluster_].brokers, [&](BrokerId broker) {
      return world::is_inside(plan_.site, world::server_of(plan_.options, broker), place.scope, place.a);
    });
  }

  const clients::Rules& rules() const { return plan_.options.services.clients[cluster_].rules; }
  std::size_t partitions() const { return plan_.options.clusters[cluster_].partitions.size(); }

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
