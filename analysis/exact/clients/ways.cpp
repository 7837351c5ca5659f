#include "analysis/exact/clients/ways.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>
#include <tuple>

#include "models/clients/redial.hpp"
#include "models/quorum/quorum.hpp"
#include "models/world/consequences.hpp"
#include "models/world/detail/entrances.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "models/world/clients/ways.hpp"

namespace nines::analysis {
namespace {

using clients::Disruption;
using clients::Losses;
using failure::Element;
using world::Server;
using world::Symptom;

void add_losses(const Losses& part, double weight, Losses& sum) {
  sum.failed_s += weight * part.failed_s;
  sum.delayed_s += weight * part.delayed_s;
}

// The mean of the losses of a fault, as a function of its length that is constant from `most` on. Each fault is longer by `later`.
template <class Function>
Losses mean_of(const Law& lasts, Duration later, Duration most, const Function& function) {
  constexpr int even_steps = 240;
  constexpr Duration longest_even = 10min;  // Beyond it, the steps grow.
  const Duration even = std::min(most, longest_even);
  Losses before = function(0ns), sum = before;
  Duration from{0};
  for (int i = 1; from < most && from - later < lasts.maximum; ++i) {
    const Duration to = i < even_steps ? even / even_steps * i : i == even_steps ? even : std::min(most, from + from / 16);
    const Duration middle = (std::exchange(from, to) + to) / 2 - later;
    const Losses value = function(to);
    const Losses step{value.failed_s - before.failed_s, value.delayed_s - before.delayed_s};
    before = value;
    if ((step.failed_s == 0 && step.delayed_s == 0) || middle >= lasts.maximum) continue;
    add_losses(step, middle < std::max<Duration>(lasts.minimum, 0ns) ? 1 : lasts.survival(seconds(middle)), sum);
  }
  return sum;
}

// A replica that reaches a quorum during a cut.
struct Leader {
  Server server;
  std::size_t missed_replicas = 0;
  double missed_clients = 0;  // Their share.
};

// The mean share of the clients that the chosen ones miss. Absent if none is chosen.
template <class Predicate>
std::optional<double> mean_over(const std::vector<Leader>& leaders, const Predicate& is_chosen) {
  double sum = 0, count = 0;
  for (const Leader& one : leaders) {
    if (!is_chosen(one)) continue;
    sum += one.missed_clients;
    ++count;
  }
  return count > 0 ? std::optional(sum / count) : std::nullopt;
}

class Ways {
 public:
  Ways(const world::Options& options, std::size_t cluster)
      : options_(options),
        index_(cluster),
        cluster_(options.clusters[cluster]),
        clients_(options.services.clients[cluster]),
        site_(world::site_of(options)),
        entrances_(world::entrances_of(options, cluster)),
        partitions_of_(options.brokers.size()) {
    for (std::size_t p = 0; p < cluster_.partitions.size(); ++p)
      for (const world::Replica& replica : cluster_.partitions[p]) partitions_of_[replica.broker.index()].push_back(p);
    const auto carries_load = [&](const services::Capability& one) { return one.cluster == cluster && one.load_share > 0; };
    has_capabilities_ = std::any_of(options.services.capabilities.begin(), options.services.capabilities.end(), carries_load);
  }

  // Seconds of all commands that the faults of a mode cost in a second.
  Losses lost_by(const failure::Mode& mode, double failover_s) {
    const bool cuts = traits(mode.effect).cuts, grows = mode.escalation && mode.escalation->probability > 0;
    if (mode.recorded || (!cuts && !grows && !can_stay_away() && !kind_of(mode.scope, mode.effect))) return {};
    // Shares of the commands, added up over the elements.
    double throughout = 0, at_first = 0;
    std::map<std::tuple<Disruption::Kind, double, bool>, double> waiting;
    std::map<std::pair<double, Duration>, double> without_server;
    const auto add = [&](const Element& struck, double weight) {
      const Element element = world::seen_by_clients(options_, index_, struck, mode.effect);
      const During unreached = cuts ? unreached_share(element, mode.effect) : During{};
      throughout += weight * unreached.later;
      at_first += weight * (unreached.first - unreached.later);
      if (const auto silent = silent_share_of_all(element, mode.effect))
        without_server[{*silent, until_gateway_moves(element, mode.effect)}] += weight;
      const std::optional<Disruption::Kind> kind = kind_of(element.scope, mode.effect);
      if (!kind) return;
      const double servers = held_by(element).entrances;
      waiting[{*kind, servers, world::is_one_of_regions(element.scope, servers)}] += weight * waiting_share(element, unreached.later);
    };
    for (const Element& element : failure::elements_of(site_, mode)) {
      const double grown = grows ? mode.escalation->probability : 0;
      add(element, 1 - grown);
      if (grows) add(failure::enclosing(site_, element, mode.escalation->to), grown);
    }
    const double per_s = 1 / (mode.up_time.sample_mean_s() + world::mean_repair_s(mode));
    Losses sum;
    // These means are slow to calculate.
    if (throughout != 0) add_losses(during_cut(mode), per_s * throughout, sum);
    for (const auto& [how, share] : without_server) add_losses(after_return(mode, how.first, how.second), per_s * share, sum);
    if (at_first != 0) add_losses(until_elected(mode), per_s * at_first, sum);
    for (const auto& [place, share] : waiting) {
      const auto& [kind, servers, is_region] = place;
      if (share != 0) add_losses(at_lost_server(mode, {.kind = kind, .servers = servers, .is_region = is_region}, failover_s), per_s * share, sum);
    }
    return sum;
  }

  // The same for the time that clients stay away after the lockouts of a mode, which take this share of all time.
  Losses lost_after_lockouts(const failure::Mode& mode, double share) const {
    Losses sum;
    if (share > 0 && can_stay_away()) add_losses(after_return(mode, 0), share / world::mean_repair_s(mode), sum);
    return sum;
  }

  // The same after the faults of the only standalone gateway's own process. Those of several gateways hardly ever coincide.
  Losses lost_after_only_gateway() const {
    Losses sum;
    if (clients_.gateways.size() != 1 || !can_stay_away()) return sum;
    const std::span<const services::Process> before = std::span(options_.services.processes).first(clients_.gateways.front());
    const auto number = std::ranges::count_if(before, [](const services::Process& one) { return one.node.exists(); });
    const Element gateway{failure::Scope::component, static_cast<std::uint32_t>(number), 0};
    for (const failure::Mode& mode : options_.services.modes)
      if (services::takes_away(mode.effect) && std::ranges::count(failure::elements_of(site_, mode), gateway) > 0)
        add_losses(after_return(mode, 0), world::faults_per_s(mode), sum);
    return sum;
  }

 private:
  bool can_stay_away() const { return clients::can_stay_away(clients_.rules.library.redial); }

  // Until the first standalone gateway serves again outside of the place.
  Duration until_gateway_moves(const Element& place, failure::Effect effect) const {
    Duration first = Duration::max();
    for (const std::uint32_t gateway : clients_.gateways) {
      const services::Process& process = options_.services.processes[gateway];
      if (std::ranges::any_of(process.others, [&](NodeId node) { return !is_inside({node}, place); }))
        first = std::min(first, process.moves_after(traits(effect).planned));
    }
    return first;
  }

  // What clients lose after a time without any server, which lasts for `longest` at most. `silent` is Disruption::servers.
  Losses after_return(const failure::Mode& mode, double silent, Duration longest = Duration::max()) const {
    const Disruption outage{.kind = Disruption::Kind::no_server, .servers = silent};
    const Duration sealed = traits(mode.effect).stops && !clients_.has_standalone_gateways ? cluster_.start.costs.sealed_for(mode.effect) : 0ns;
    return mean_response(mode, outage, std::min(longest, clients::settled_after(clients_.rules, outage)), sealed);
  }

  // Disruption::servers for a fault that leaves clients without any server. Absent for other faults, and if clients return with their servers.
  std::optional<double> silent_share_of_all(const Element& place, failure::Effect effect) {
    const Symptom symptom = world::symptom_of(place.scope, effect);
    if (!can_stay_away() || symptom == Symptom::nothing || held_by(place).entrances < 1) return std::nullopt;
    return symptom == Symptom::closed || clients_.has_standalone_gateways ? 0.0 : 1.0;
  }

  // Absent if the clients of such a place lose nothing.
  std::optional<Disruption::Kind> kind_of(failure::Scope scope, failure::Effect effect) const {
    using enum Disruption::Kind;
    const Symptom symptom = world::symptom_of(scope, effect);
    if (symptom == Symptom::nothing) return std::nullopt;
    if (clients_.rules.way == clients::Way::leader) return symptom == Symptom::closed ? std::nullopt : std::optional(leader_silent);
    if (symptom != Symptom::closed) return symptom == Symptom::silence ? server_silent : server_frozen;
    return clients::settled_after(clients_.rules, {server_closed}) > 0ns ? std::optional(server_closed) : std::nullopt;
  }

  // The mean response to a disruption that ends with its fault, `later` after it, or after `most`.
  Losses mean_response(const failure::Mode& mode, Disruption disruption, Duration most, Duration later = 0ns, Duration from = 0ns) const {
    clients::Response response;
    std::vector<Losses>& known = responses_[{disruption.kind, disruption.servers, disruption.is_region, most, from}];
    std::size_t step = 0;
    return mean_of(mode.duration, later, most, [&](Duration length) {
      if (step == known.size()) {
        disruption.length = length;
        clients::respond(clients_.rules, disruption, from, response);
        known.push_back(clients::losses_in(response));
      }
      return known[step++];
    });
  }

  Losses during_cut(const failure::Mode& mode) const {
    const Disruption cut{Disruption::Kind::leader_unreached};
    const double delayed_s = mean_response(mode, cut, clients::grace(clients_.rules, cut.kind)).delayed_s;
    const bool may_lag = failure::is_link(mode.scope) && clients_.lags_after < mode.duration.maximum;
    const double lagging_s = may_lag ? mode.duration.survival(seconds(clients_.lags_after)) * seconds(clients_.snapshot_takes) : 0;
    return {std::max(0.0, world::mean_repair_s(mode) - delayed_s) + lagging_s, delayed_s};
  }

  // The part of a cut that passes until a leader is elected that stays. That takes about two rounds.
  Losses until_elected(const failure::Mode& mode) const {
    const Duration rounds = cluster_.profile.election_timeout + std::max(cluster_.profile.election_timeout, cluster_.profile.election_timeout_max);
    return mean_response(mode, {Disruption::Kind::leader_unreached}, rounds);
  }

  // Clients cannot tell a member that is not replaced yet from a lost machine. Standalone gateways return with their machines.
  Duration until_replaced(failure::Effect effect, Disruption::Kind kind) const {
    const bool is_member = kind == Disruption::Kind::leader_silent || (kind == Disruption::Kind::server_silent && !clients_.has_standalone_gateways);
    if (!is_member || !cluster_.writes.is_majority() || !world::empties_disks(effect, cluster_)) return 0ns;
    return from_seconds(world::mean_replacement_s(options_, index_));
  }

  Losses at_lost_server(const failure::Mode& mode, const Disruption& disruption, double failover_s) const {
    const Duration sealed = traits(mode.effect).stops ? cluster_.start.costs.sealed_for(mode.effect) : 0ns;
    const Duration from = disruption.kind == Disruption::Kind::leader_silent ? from_seconds(failover_s) : 0ns;
    const Duration later = sealed + until_replaced(mode.effect, disruption.kind);
    return mean_response(mode, disruption, clients::settled_after(clients_.rules, disruption), later, from);
  }

  Server server_of(const world::Replica& replica) const { return world::server_of(options_, replica.broker); }
  bool is_inside(const Server& server, const Element& element) const { return world::is_inside(site_, server, element.scope, element.a); }

  // What a place holds of the cluster.
  struct Held {
    double entrances = 0;  // Their share.
    double failing = 0;    // The share of the commands that lack a quorum without it.
    double leaders = 0;    // The share of the partitions that it leads and that have a quorum without it.
  };
  const Held& held_by(const Element& place) {
    const auto [found, is_new] = held_.try_emplace({place.scope, place.a});
    if (!is_new) return found->second;
    Held& held = found->second;
    std::map<std::size_t, int> replicas;  // By partition.
    for (std::uint32_t b = 0; b < options_.brokers.size(); ++b)
      if (is_inside(world::server_of(options_, BrokerId{b}), place))
        for (const std::size_t p : partitions_of_[b]) ++replicas[p];
    const auto partitions = static_cast<double>(cluster_.partitions.size());
    std::size_t lost = 0;
    for (const auto& [p, inside] : replicas) {
      const std::ptrdiff_t all = std::ssize(cluster_.partitions[p]);
      if (all - inside >= cluster_.needed_of(cluster_.partitions[p]))
        held.leaders += inside / static_cast<double>(all) / partitions;
      else
        ++lost;
    }
    held.failing = clients_.rules.failing(static_cast<double>(lost) / partitions, lost == cluster_.partitions.size());
    const auto inside = std::count_if(entrances_.begin(), entrances_.end(), [&](const Server& one) { return is_inside(one, place); });
    held.entrances = entrances_.empty() ? 0 : static_cast<double>(inside) / static_cast<double>(entrances_.size());
    return held;
  }

  // The share of all commands that fail only because their clients wait at a silent place.
  double waiting_share(const Element& place, double unreached) {
    const Held& held = held_by(place);
    if (clients_.rules.way == clients::Way::leader) return held.leaders;
    return held.entrances >= 1 ? 0 : held.entrances * std::max(0.0, 1 - std::max(held.failing, unreached));
  }

  // A share of the commands during a cut: until the elections that it causes have ended, and from then on.
  struct During {
    double first = 0, later = 0;
  };

  // The commands that do not reach their leader, although there is one.
  During unreached_share(const Element& cut, failure::Effect effect) {
    const bool is_link = failure::is_link(cut.scope);
    // For capabilities, a place that is cut off counts as down. Without them, only the partitions whose quorum is inside are still counted as up.
    if (!is_link && has_capabilities_) return {};
    std::map<std::uint32_t, double> known;
    const auto without = [&](const Server& leader) {
      if (!is_link) return is_inside(leader, cut) ? 1.0 : 0.0;
      const auto [share, is_new] = known.try_emplace(cut.scope == failure::Scope::broker_pair ? leader.broker.value : site_.node_zone[leader.node.index()]);
      const auto is_apart = [&](const Server& entrance) { return world::separates(site_, cut, entrance, leader); };
      if (is_new && !entrances_.empty())
        share->second = static_cast<double>(std::count_if(entrances_.begin(), entrances_.end(), is_apart)) / static_cast<double>(entrances_.size());
      return share->second;
    };
    During sum;
    std::vector<Leader> leaders;
    // Where leaders are rebalanced regularly, a cut finds the primary in office, and it stays while it reaches a quorum.
    const bool is_rebalanced = cluster_.rebalancing.every > 0ns && cluster_.profile.rebalance != raft::Rebalance::none &&
                               cluster_.profile.priority_election && cluster_.profile.pre_vote != raft::PreVote::off;
    for (const std::vector<world::Replica>& replicas : cluster_.partitions) {
      leaders.clear();
      const BrokerId preferred = std::ranges::max(replicas, {}, &world::Replica::priority).broker;
      const auto is_primary = [&](const Leader& one) { return one.server.broker == preferred; };
      for (const world::Replica& replica : replicas) {
        const Server server = server_of(replica);
        const auto reaches = [&](const world::Replica& other) { return !world::separates(site_, cut, server, server_of(other)); };
        const std::ptrdiff_t reached = std::count_if(replicas.begin(), replicas.end(), reaches);
        if (reached >= cluster_.needed_of(replicas))
          leaders.push_back({server, replicas.size() - static_cast<std::size_t>(reached), without(server)});
      }
      if (const auto primary = std::ranges::find_if(leaders, is_primary); is_rebalanced && primary != leaders.end()) leaders = {Leader(*primary)};
      sum.first += mean_over(leaders, [](const Leader&) { return true; }).value_or(0);
      sum.later += after_elections(leaders, cut, effect);
    }
    const auto partitions = static_cast<double>(cluster_.partitions.size());
    return {sum.first / partitions, sum.later / partitions};
  }

  // The mean share of the clients that a partition's leader misses; 0 if it has none. A leader that reaches a quorum stays, unless a replica that
  // misses it can force an election. Then leadership ends up at a replica that reaches the most.
  double after_elections(const std::vector<Leader>& leaders, const Element& cut, failure::Effect effect) const {
    if (leaders.empty()) return 0;
    const bool stays = cluster_.profile.pre_vote != raft::PreVote::off || cluster_.profile.vote_lease != raft::VoteLease::off;
    if (!stays && effect == failure::Effect::cut_one_way && failure::is_pair(cut.scope))
      return (after_one_way_cut(leaders, cut) + after_one_way_cut(leaders, {cut.scope, cut.b, cut.a})) / 2;
    const std::size_t fewest = std::ranges::min(leaders, {}, &Leader::missed_replicas).missed_replicas;
    return mean_over(leaders, [&](const Leader& one) { return stays || one.missed_replicas == fewest; }).value_or(0);
  }

  // Only messages from the first place to the second are lost, so only a leader in the first is missed. A replica in the second then campaigns. It
  // wins unless it has missed writes; otherwise one in a third place does.
  double after_one_way_cut(const std::vector<Leader>& leaders, const Element& cut) const {
    const auto is_missed = [&](const Leader& one) { return one.missed_replicas > 0 && is_inside(one.server, cut); };
    const auto campaigns = [&](const Leader& one) { return is_inside(one.server, {cut.scope, cut.b, cut.a}); };
    const auto is_third = [&](const Leader& one) { return !is_missed(one) && !campaigns(one); };
    const std::optional<double> second = mean_over(leaders, campaigns), third = mean_over(leaders, is_third);
    const double missed_writes = std::min(1.0, cluster_.load.appends_per_second * seconds(cluster_.profile.election_timeout));
    const std::optional<double> next = second && third ? std::lerp(*second, *third, missed_writes) : second ? second : third;
    double sum = 0;
    for (const Leader& one : leaders) sum += is_missed(one) ? next.value_or(one.missed_clients) : one.missed_clients;
    return sum / static_cast<double>(leaders.size());
  }

  const world::Options& options_;
  std::size_t index_;
  const world::Cluster& cluster_;
  const services::Clients& clients_;
  failure::Site site_;
  std::vector<Server> entrances_;
  std::vector<std::vector<std::size_t>> partitions_of_;  // By broker.
  bool has_capabilities_ = false;
  std::map<std::pair<failure::Scope, std::uint32_t>, Held> held_;
  // The losses at the lengths that mean_of() tries. These depend only on `most`, so failure modes share them.
  mutable std::map<std::tuple<Disruption::Kind, double, bool, Duration, Duration>, std::vector<Losses>> responses_;
};

std::vector<Losses> by_mode(Ways& ways, const world::Options& options, std::size_t cluster, std::span<const double> failover_s) {
  const std::vector<double> lockouts = world::lockout_shares(options, cluster);
  std::vector<Losses> all(options.modes.size());
  for (std::size_t m = 0; m < all.size(); ++m) {
    all[m] = ways.lost_by(options.modes[m], failover_s[m]);
    add_losses(ways.lost_after_lockouts(options.modes[m], lockouts[m]), 1, all[m]);
  }
  return all;
}

}  // namespace

std::vector<Losses> lost_on_ways_by_mode(const world::Options& options, std::size_t cluster, std::span<const double> failover_s) {
  Ways ways(options, cluster);
  return by_mode(ways, options, cluster, failover_s);
}

Losses lost_on_ways(const world::Options& options, std::size_t cluster, std::span<const double> failover_s) {
  Ways ways(options, cluster);
  Losses sum = ways.lost_after_only_gateway();
  for (const Losses& of_mode : by_mode(ways, options, cluster, failover_s)) add_losses(of_mode, 1, sum);
  return sum;
}

}  // namespace nines::analysis
