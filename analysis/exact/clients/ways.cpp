#include "analysis/exact/clients/ways.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>
#include <numeric>

#include "models/quorum/quorum.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "models/world/ways.hpp"

namespace nines::analysis {
namespace {

using failure::Element;
using world::Server;
using world::Symptom;

// The mean of a function of a fault's length that is 0 at first and constant from `most` on. Each fault is longer by `later`.
template <class Function>
double mean_of(const Law& lasts, Duration later, Duration most, const Function& function) {
  constexpr int steps = 240;
  double sum = 0, before = 0;
  for (int i = 1; i <= steps; ++i) {
    const Duration to = i == steps ? most : most / steps * i, middle = to - most / (2 * steps) - later;
    const double value = function(to);
    if (value == before) continue;
    sum += (value - before) * (middle < std::max<Duration>(lasts.minimum, 0ns) ? 1 : middle >= lasts.maximum ? 0 : lasts.survival(seconds(middle)));
    before = value;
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
  double lost_by(const failure::Mode& mode, double failover_s) {
    const Symptom symptom = world::symptom_of(mode.scope, mode.effect);
    const bool cuts = traits(mode.effect).cuts, grows = mode.escalation && mode.escalation->probability > 0;
    if (mode.recorded || (!cuts && !grows && symptom != Symptom::silence && symptom != Symptom::standstill)) return 0;
    double throughout = 0, at_first = 0, waiting = 0;  // Shares of the commands, added up over the elements.
    const auto add = [&](const Element& struck, double weight) {
      const Element element = world::seen_by_clients(options_, index_, struck, mode.effect);
      const Symptom there = world::symptom_of(element.scope, mode.effect);
      const During unreached = cuts ? unreached_share(element, mode.effect) : During{};
      throughout += weight * unreached.later;
      at_first += weight * (unreached.first - unreached.later);
      if (there == Symptom::silence || there == Symptom::standstill) waiting += weight * waiting_share(element, unreached.later);
    };
    for (const Element& element : failure::elements_of(site_, mode)) {
      const double grown = grows ? mode.escalation->probability : 0;
      add(element, 1 - grown);
      if (grows) add(failure::enclosing(site_, element, mode.escalation->to), grown);
    }
    const double lasts_s = world::mean_repair_s(mode);
    double sum_s = throughout * lasts_s;
    // These two means are slow to calculate.
    if (at_first != 0) sum_s += at_first * electing_s(mode);
    if (waiting != 0) sum_s += waiting * waited_s(mode, symptom, failover_s);
    return sum_s / (mode.up_time.sample_mean_s() + lasts_s);
  }

 private:
  // The mean part of a cut that passes until a leader is elected that stays. That takes about two rounds.
  double electing_s(const failure::Mode& mode) const {
    const Duration rounds = cluster_.profile.election_timeout + std::max(cluster_.profile.election_timeout, cluster_.profile.election_timeout_max);
    return mean_of(mode.duration, 0ns, rounds, [](Duration length) { return seconds(length); });
  }

  // The mean time that a client loses at a silent place.
  double waited_s(const failure::Mode& mode, Symptom symptom, double failover_s) const {
    const clients::Rules& rules = clients_.rules;
    const Duration sealed = traits(mode.effect).stops ? cluster_.start.costs.sealed_for(mode.effect) : 0ns;
    return mean_of(mode.duration, sealed, rules.keep_alive.most, [&](Duration length) {
      if (rules.way != clients::Way::leader) return rules.lost_s({length, symptom == Symptom::standstill});
      return rules.keep_alive.stayed_s(length) - rules.keep_alive.stayed_s(std::min(length, from_seconds(failover_s)));
    });
  }

  Server server_of(const world::Replica& replica) const { return world::server_of(options_, replica.broker); }
  bool is_inside(const Server& server, const Element& element) const { return world::is_inside(site_, server, element.scope, element.a); }
  bool are_enough(std::ptrdiff_t count, std::size_t of) const { return count >= cluster_.writes.needed(static_cast<int>(of)); }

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
      if (are_enough(all - inside, cluster_.partitions[p].size()))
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
    for (const std::vector<world::Replica>& replicas : cluster_.partitions) {
      leaders.clear();
      for (const world::Replica& replica : replicas) {
        const Server server = server_of(replica);
        const auto reaches = [&](const world::Replica& other) { return !world::separates(site_, cut, server, server_of(other)); };
        const std::ptrdiff_t reached = std::count_if(replicas.begin(), replicas.end(), reaches);
        if (are_enough(reached, replicas.size())) leaders.push_back({server, replicas.size() - static_cast<std::size_t>(reached), without(server)});
      }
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
};

}  // namespace

std::vector<double> lost_on_ways_by_mode(const world::Options& options, std::size_t cluster, std::span<const double> failover_s) {
  Ways ways(options, cluster);
  std::vector<double> all(options.modes.size());
  for (std::size_t m = 0; m < all.size(); ++m) all[m] = ways.lost_by(options.modes[m], failover_s[m]);
  return all;
}

double lost_on_ways(const world::Options& options, std::size_t cluster, std::span<const double> failover_s) {
  const std::vector<double> all = lost_on_ways_by_mode(options, cluster, failover_s);
  return std::accumulate(all.begin(), all.end(), 0.0);
}

}  // namespace nines::analysis
