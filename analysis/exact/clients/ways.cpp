#include "analysis/exact/clients/ways.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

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
    sum += (value - before) * (middle < std::max<Duration>(lasts.minimum, 0ns) ? 1 : middle >= lasts.maximum ? 0 : lasts.survival(seconds(middle)));
    before = value;
  }
  return sum;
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
    const clients::Rules& rules = clients_.rules;
    const Duration sealed = traits(mode.effect).stops ? cluster_.start.costs.sealed_for(mode.effect) : 0ns;
    const double waited_s = mean_of(mode.duration, sealed, rules.keep_alive.most, [&](Duration length) {
      if (rules.way != clients::Way::leader) return rules.lost_s({length, symptom == Symptom::standstill});
      return rules.keep_alive.stayed_s(length) - rules.keep_alive.stayed_s(std::min(length, from_seconds(failover_s)));
    });
    const double lasts_s = world::mean_repair_s(mode);
    const auto cost_s = [&](const Element& struck) {
      const Element element = world::seen_by_clients(options_, index_, struck, mode.effect);
      const Symptom there = world::symptom_of(element.scope, mode.effect);
      const double unreached = cuts ? unreached_share(element) : 0;
      return unreached * lasts_s + (there == Symptom::silence || there == Symptom::standstill ? waited_s * waiting_share(element, unreached) : 0);
    };
    double sum_s = 0;
    for (const Element& element : failure::elements_of(site_, mode)) {
      const double grown = grows ? mode.escalation->probability : 0;
      sum_s += (1 - grown) * cost_s(element) + (grows ? grown * cost_s(failure::enclosing(site_, element, mode.escalation->to)) : 0);
    }
    return sum_s / (mode.up_time.sample_mean_s() + lasts_s);
  }

 private:
  Server server_of(const world::Replica& replica) const { return world::server_of(options_, replica.broker); }
  bool is_inside(const Server& server, const Element& element) const { return world::is_inside(site_, server, element.scope, element.a); }
  static bool is_majority(std::ptrdiff_t count, std::size_t of) { return count >= quorum::majority(static_cast<int>(of)); }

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
      if (is_majority(all - inside, cluster_.partitions[p].size()))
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

  // The share of all commands that do not reach their leader during a cut, although there is one.
  double unreached_share(const Element& cut) {
    const bool is_link = failure::is_link(cut.scope);
    // For capabilities, a place that is cut off counts as down. Without them, only the partitions whose quorum is inside are still counted as up.
    if (!is_link && has_capabilities_) return 0;
    std::map<std::uint32_t, double> known;
    const auto without = [&](const Server& leader) {
      if (!is_link) return is_inside(leader, cut) ? 1.0 : 0.0;
      const auto [share, is_new] = known.try_emplace(cut.scope == failure::Scope::broker_pair ? leader.broker.value : site_.node_zone[leader.node.index()]);
      const auto is_apart = [&](const Server& entrance) { return world::separates(site_, cut, entrance, leader); };
      if (is_new && !entrances_.empty())
        share->second = static_cast<double>(std::count_if(entrances_.begin(), entrances_.end(), is_apart)) / static_cast<double>(entrances_.size());
      return share->second;
    };
    double sum = 0;
    for (const std::vector<world::Replica>& replicas : cluster_.partitions) sum += at_leader(replicas, cut, without);
    return sum / static_cast<double>(cluster_.partitions.size());
  }

  // The mean of a function of the partition's leader during a cut; 0 if it has none. A leader that reaches a quorum stays, unless a replica that
  // misses it can force an election. Then leadership ends up at a replica that reaches the most.
  template <class Function>
  double at_leader(const std::vector<world::Replica>& replicas, const Element& cut, const Function& function) const {
    const bool stays = cluster_.profile.pre_vote != raft::PreVote::off || cluster_.profile.vote_lease != raft::VoteLease::off;
    double sum = 0;
    int able = 0;
    std::ptrdiff_t most = 0;
    for (const world::Replica& replica : replicas) {
      const auto reaches = [&](const world::Replica& other) { return !world::separates(site_, cut, server_of(replica), server_of(other)); };
      const std::ptrdiff_t reached = std::count_if(replicas.begin(), replicas.end(), reaches);
      if (!is_majority(reached, replicas.size()) || (!stays && reached < most)) continue;
      if (!stays && reached > most) sum = able = 0;
      most = reached;
      sum += function(server_of(replica));
      ++able;
    }
    return able == 0 ? 0 : sum / able;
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

double lost_on_ways(const world::Options& options, std::size_t cluster, std::span<const double> failover_s) {
  Ways ways(options, cluster);
  double sum = 0;
  for (std::size_t m = 0; m < options.modes.size(); ++m) sum += ways.lost_by(options.modes[m], failover_s[m]);
  return sum;
}

}  // namespace nines::analysis
