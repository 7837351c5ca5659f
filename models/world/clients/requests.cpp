#include "models/world/clients/requests.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "models/clients/redial.hpp"
#include "models/world/clients/obstacles.hpp"
#include "models/world/clients/ways.hpp"

namespace nines::world {
namespace {

using clients::Disruption;
using failure::Change;
using failure::Stage;
using Kind = Obstacle::Kind;

// Follows the faults of one history through the servers of one cluster, and collects the obstacles for its commands.
class Ways {
 public:
  Ways(const Plan& plan, const Record& record, std::size_t cluster, std::uint32_t first_partition)
      : plan_(plan),
        record_(record),
        rules_(plan.options.services.clients[cluster].rules),
        entrances_(entrances_of(plan.options, cluster)),
        has_gateways_(plan.options.services.clients[cluster].has_standalone_gateways),
        cluster_(cluster),
        first_partition_(first_partition),
        partitions_(static_cast<std::uint32_t>(plan.options.clusters[cluster].partitions.size())),
        brokers_(plan.options.brokers.size()),
        gateways_(has_gateways_ ? entrances_.size() : 0),
        answering_(entrances_.size()),
        running_(entrances_.size()),
        responses_(rules_) {
    for (const BrokerId broker : plan.options.services.clients[cluster].brokers)
      brokers_[broker.index()].is_ours = true;
  }

  std::vector<Obstacle> obstacles(std::span<const Change> changes) {
    const Instant horizon = Instant{} + record_.horizon;
    for (const Change& change : changes)
      if (change.at < horizon && (change.stage == Stage::begin || change.stage == Stage::end) &&
          traits(change.effect).takes_brokers())
        apply(change);
    pass_until(horizon);
    if (rules_.way == clients::Way::leader) list_silences_of_brokers();
    for (const Silent& silent : silences_)
      if (silent.share > 0)
        add({Kind::waiting, silent.start, silent.share, silent.mode, silent.disruption()});
    for (std::uint32_t p = first_partition_; p < first_partition_ + partitions_; ++p) {
      if (copies_of(p) == 0) continue;
      const std::size_t first = obstacles_.size();
      add_outages(p);
      const Cluster& cluster = plan_.options.clusters[cluster_];
      for (Obstacle& one : std::span(obstacles_).subspan(first)) {
        one.copies = copies_of(p);
        one.weight = cluster.weight_of(cluster.partitions[p - first_partition_].front());
      }
    }
    return std::move(obstacles_);
  }

  std::vector<LostServer> lost_servers() const {
    std::vector<LostServer> all;
    for (const Silent& silent : silences_)
      if (silent.share > 0) all.push_back({silent.start, silent.disruption()});
    return all;
  }

 private:
  static constexpr std::size_t none = ~std::size_t{0};
  enum class Partitions : std::uint8_t { all, that_went_on };
  struct State {
    int closed = 0, lost = 0, paused = 0;  // The faults that hold the server, by what clients notice.
    std::size_t silence = none;            // Its last one.
    bool is_ours = false;                  // Of a broker: it belongs to this cluster.
    bool answers() const { return closed + lost + paused == 0; }
    bool runs() const { return closed + lost == 0; }
    bool is_silent() const { return lost + paused > 0; }
  };
  struct Silent {
    Instant start, end = never;
    bool holds = false;
    double share = 0;  // Of the clients, at the start.
    std::uint16_t mode = no_mode;
    std::size_t earlier = none;  // The same server's previous one.
    double servers = 0;          // These two are as in Disruption.
    bool is_region = false;
    bool has_stopped = false;  // Its machine has, and is not only cut off.

    Disruption disruption() const {
      return {.kind = holds ? Disruption::Kind::server_frozen : Disruption::Kind::server_silent,
              .length = end != never ? end - start : clients::forever,
              .servers = servers,
              .is_region = is_region};
    }
  };
  struct CutLink {
    failure::Element link;
    Instant start, end = never;
  };
  // A disruption, and the commands that it affects.
  struct Affected {
    Kind kind = Kind::leaderless;
    Instant start;
    double share = 1;
    std::uint16_t mode = no_mode;
    Disruption disruption;

    Instant end() const { return start + disruption.length; }
  };

  int copies_of(std::uint32_t partition) const {
    return plan_.twins ? static_cast<int>(plan_.twins->copies[partition]) : 1;
  }
  bool brokers_are_entrances() const { return !has_gateways_ && !entrances_.empty(); }

  void apply(Change change) {
    change.element = seen_by_clients(plan_.options, cluster_, change.element, change.effect);
    pass_until(change.at);
    mode_ = change.mode;
    if (traits(change.effect).cuts) note_cut(change);
    const Symptom symptom = symptom_of(change.element.scope, change.effect);
    if (symptom == Symptom::nothing) return;
    // Clients are spread over the servers that answer, and over those that they have not left yet.
    std::erase_if(recent_, [&](std::size_t s) { return !has_clients(silences_[s]); });
    const std::size_t first_new = silences_.size();
    const double share = 1 / static_cast<double>(std::max<std::size_t>(1, answering_ + recent_.size()));
    for (const std::uint32_t b : plan_.brokers_at(change.element.scope, change.element.a))
      if (brokers_[b].is_ours) hit(brokers_[b], change, symptom, brokers_are_entrances() ? share : 0);
    for (std::size_t g = 0; g < gateways_.size(); ++g)
      if (is_inside(plan_.site, entrances_[g], change.element.scope, change.element.a))
        hit(gateways_[g], change, symptom, share);
    const std::span<Silent> together = std::span(silences_).subspan(first_new);
    double servers = 0;
    for (const Silent& silent : together) servers += silent.share;
    for (Silent& silent : together) {
      silent.servers = servers;
      silent.has_stopped = traits(change.effect).stops;
      silent.is_region = is_one_of_regions(change.element.scope, servers);
    }
    if (brokers_are_entrances() && clients::can_stay_away(rules_.library.redial)) note_return();
  }

  // Clients may stay away after a time in which no server has answered.
  void note_return() {
    if (answering_ == 0 && !without_servers_) {
      const auto is_silent = [&](const Server& one) { return brokers_[one.broker.index()].is_silent(); };
      const auto silent = static_cast<double>(std::ranges::count_if(entrances_, is_silent));
      const Disruption outage{.kind = Disruption::Kind::no_server,
                              .servers = silent / static_cast<double>(entrances_.size())};
      without_servers_ =
          Affected{Kind::barrier, std::max(now_, Instant{-clients::forever}), 1, mode_, outage};
    } else if (answering_ > 0 && without_servers_) {
      without_servers_->disruption.length = now_ - without_servers_->start;
      add(*without_servers_);
      without_servers_.reset();
    }
  }

  bool has_clients(const Silent& silent) {
    return silent.end == never && silent.start + responses_.last_departure(silent.disruption()) > now_;
  }

  void note_cut_link(const Change& change) {
    if (change.stage == Stage::begin) return cut_links_.push_back({change.element, change.at});
    const auto is_open = [&](const CutLink& one) { return one.link == change.element && one.end == never; };
    const auto open = std::find_if(cut_links_.rbegin(), cut_links_.rend(), is_open);
    if (open == cut_links_.rend()) return;
    open->end = change.at;
    const services::Clients& clients = plan_.options.services.clients[cluster_];
    if (open->start != long_ago && open->end - open->start <= clients.lags_after) return;
    std::vector<failure::Element> all = std::exchange(cuts_, {change.element});
    add_unreached(now_ + clients.snapshot_takes, Partitions::that_went_on);
    cuts_ = std::move(all);
  }

  void note_cut(const Change& change) {
    if (failure::is_link(change.element.scope)) note_cut_link(change);
    if (change.stage == Stage::begin) return cuts_.push_back(change.element);
    if (const auto found = std::find(cuts_.begin(), cuts_.end(), change.element); found != cuts_.end())
      cuts_.erase(found);
  }

  // `share`: the clients of this server if it answers; 0 if it has none.
  void hit(State& state, const Change& change, Symptom symptom, double share) {
    const State before = state;
    int& count = symptom == Symptom::closed    ? state.closed
                 : symptom == Symptom::silence ? state.lost
                                               : state.paused;
    count = std::max(0, count + (change.stage == Stage::begin ? 1 : -1));
    if (share > 0) {
      answering_ = answering_ + (state.answers() ? 1 : 0) - (before.answers() ? 1 : 0);
      running_ = running_ + (state.runs() ? 1 : 0) - (before.runs() ? 1 : 0);
    }
    if (before.answers() && state.closed > 0 && share > 0)
      add({Kind::waiting, now_, share, change.mode, {Disruption::Kind::server_closed}});
    if (before.answers() && state.is_silent()) {
      silences_.push_back(
          {.start = now_, .holds = true, .share = share, .mode = change.mode, .earlier = state.silence});
      state.silence = silences_.size() - 1;
      if (share > 0) recent_.push_back(state.silence);
    }
    if (state.silence == none || silences_[state.silence].end != never) return;
    Silent& silent = silences_[state.silence];
    silent.holds = silent.holds && state.runs();
    // Clients cannot tell a member that is not replaced yet from a lost machine.
    if (silent.has_stopped ? state.answers() : !state.is_silent()) silent.end = now_;
  }

  void pass_until(Instant until) {
    if (until > now_ && now_ != long_ago) {
      // Standalone gateways may move to other nodes. The barriers say when none of them runs.
      if (brokers_are_entrances() && running_ == 0)
        obstacles_.push_back({Kind::barrier, now_, until, {1, 1}, {}, mode_, clients::Cause::program});
      if (!cuts_.empty()) add_unreached(std::min(until, rerouted_from()));
    }
    now_ = until;
  }

  // When a failover takes the users out of a region that is cut off: now if it has done so, and never if none is under way or follows.
  Instant rerouted_from() const {
    for (const Procedure& failover : record_.procedures)
      if (failover.cluster == cluster_ && failover.forced != never && failover.rejoined > now_)
        return std::max(now_, failover.forced);
    return never;
  }

  // The share of the clients whose server does not reach this broker.
  double share_without(BrokerId broker) const {
    const Server leader = server_of(plan_.options, broker);
    const auto hides = [&](const failure::Element& cut) {
      return !failure::is_link(cut.scope) && is_inside(plan_.site, leader, cut.scope, cut.a);
    };
    if (std::any_of(cuts_.begin(), cuts_.end(), hides)) return 1;
    const auto is_elsewhere = [&](const failure::Element& cut) {
      return failure::is_pair(cut.scope) && !is_inside(plan_.site, leader, cut.scope, cut.a) &&
             !is_inside(plan_.site, leader, cut.scope, cut.b);
    };
    if (std::all_of(cuts_.begin(), cuts_.end(), is_elsewhere)) return 0;
    double apart = 0;
    for (std::size_t e = 0; e < entrances_.size(); ++e) {
      const auto lies_between = [&](const failure::Element& cut) {
        return separates(plan_.site, cut, entrances_[e], leader);
      };
      if ((has_gateways_ ? gateways_[e] : brokers_[entrances_[e].broker.index()]).answers() &&
          std::any_of(cuts_.begin(), cuts_.end(), lies_between))
        ++apart;
    }
    return apart / static_cast<double>(std::max<std::size_t>(1, answering_));
  }

  bool was_writable(std::uint32_t partition) const {
    const std::span<const Outage> outages = of_partition(record_.outages, partition);
    const auto outage = std::ranges::lower_bound(outages, now_, {}, &Outage::end);
    return outage == outages.end() || outage->start >= now_;
  }

  void add_unreached(Instant until, Partitions which = Partitions::all) {
    if (until <= now_) return;
    // Unless a cut names a broker or a node, all brokers of a rack are reached alike.
    const bool is_fine = std::any_of(cuts_.begin(), cuts_.end(), [](const failure::Element& cut) {
      return cut.scope == failure::Scope::broker || cut.scope == failure::Scope::broker_pair ||
             cut.scope == failure::Scope::node;
    });
    std::map<std::pair<std::uint32_t, std::uint32_t>, double> known;
    for (std::uint32_t p = first_partition_; p < first_partition_ + partitions_; ++p) {
      if (copies_of(p) == 0 || (which == Partitions::that_went_on && !was_writable(p))) continue;
      const std::span<const Leadership> leaders = of_partition(record_.leaderships, p);
      auto lead = std::partition_point(leaders.begin(), leaders.end(),
                                       [&](const Leadership& one) { return one.from <= now_; });
      for (lead -= lead == leaders.begin() ? 0 : 1; lead != leaders.end() && lead->from < until; ++lead) {
        const std::uint32_t node = plan_.site.broker_node[lead->leader.index()];
        const auto [share, is_new] = known.try_emplace(
            {plan_.site.node_zone[node], is_fine ? lead->leader.value : plan_.site.node_rack[node]});
        if (is_new) share->second = share_without(lead->leader) / partitions_;
        const Instant end = lead + 1 == leaders.end() ? until : std::min(until, (lead + 1)->from);
        if (share->second > 0) note_unreached(p, std::max(now_, lead->from), end, share->second);
      }
    }
  }

  // Notes the parts of this time in which the partition is writable.
  void note_unreached(std::uint32_t partition, Instant from, Instant to, double share) {
    const auto note_until = [&](Instant end) {
      const Disruption disruption{Disruption::Kind::leader_unreached, end - from};
      if (from < end) unreached_[partition].push_back({Kind::unreached, from, share, mode_, disruption});
    };
    const std::span<const Outage> outages = of_partition(record_.outages, partition);
    auto outage = std::ranges::upper_bound(outages, from, {}, &Outage::end);
    for (; outage != outages.end() && outage->start < to; ++outage) {
      note_until(outage->start);
      from = outage->end;
    }
    note_until(to);
  }

  // Adds what clients make of a disruption, from this age of it on.
  void add(const Affected& one, Duration from = 0ns) {
    for (const clients::Stretch& stretch : responses_.to(one.disruption, from))
      obstacles_.push_back(obstacle_of(one.kind, one.start, stretch, one.share, one.mode));
  }

  void add_stranded_leader(const Outage& outage) {
    const auto cut = std::ranges::lower_bound(cut_links_, outage.start, {}, &CutLink::start);
    if (cut == cut_links_.end() || cut->start != outage.start) return;
    if (!stranded_leader(plan_.options.clusters[cluster_], record_, outage)) return;
    const Duration length = cut->end != never ? cut->end - cut->start : clients::forever;
    add({Kind::unreached,
         outage.start,
         1.0 / partitions_,
         outage.mode,
         {Disruption::Kind::leader_silent, length}},
        outage.end - outage.start);
  }

  void list_silences_of_brokers() {
    silences_of_.resize(brokers_.size());
    for (std::size_t b = 0; b < brokers_.size(); ++b)
      for (std::size_t s = brokers_[b].silence; s != none; s = silences_[s].earlier)
        silences_of_[b].push_back(s);
  }

  // Clients that talk to leaders learn of the new one only when they leave the old one.
  void add_stale_leaders(std::span<const Outage> outages, std::span<const Leadership> leaders) {
    auto next = leaders.begin();
    for (const Outage& outage : outages) {
      while (next != leaders.end() && next->from <= outage.start) ++next;
      if (next == leaders.begin()) continue;
      add_stale_leader(outage, (next - 1)->leader, next != leaders.end() && next->from <= outage.end);
    }
  }

  // `leader` led before the outage. It `is_replaced` if another broker leads when the outage ends.
  void add_stale_leader(const Outage& outage, BrokerId leader, bool is_replaced) {
    const std::vector<std::size_t>& own = silences_of_[leader.index()];
    const auto is_later = [&](std::size_t s) { return silences_[s].start > outage.start; };
    const auto last = std::ranges::partition_point(own, is_later);
    if (last == own.end() || silences_[*last].end <= outage.start) return add_stranded_leader(outage);
    const Silent& silent = silences_[*last];
    Disruption disruption{Disruption::Kind::leader_silent, silent.disruption().length};
    // A machine that returns has lost the open requests. A client that keeps them sends no later ones first.
    const bool keeps_requests = clients::grace(rules_, disruption.kind) > 0ns;
    if (silent.has_stopped && keeps_requests)
      disruption.length = clients::forever;
    else if (!is_replaced)
      return;
    add({Kind::unreached, silent.start, 1.0 / partitions_, silent.mode, disruption},
        outage.end - silent.start);
  }

  // Adds the disruptions of one partition, each with the time until the partition answers again.
  void add_adjoining(std::vector<Affected>& all) {
    if (!std::ranges::is_sorted(all, {}, &Affected::start))
      std::ranges::stable_sort(all, {}, &Affected::start);
    if (!all.empty() && all.back().end() >= Instant{record_.horizon})
      all.back().disruption.length += clients::forever;
    Instant next_start = never, answered = never;
    for (auto one = all.rbegin(); one != all.rend(); ++one) {
      if (one->end() < next_start) answered = one->end();
      one->disruption.until_answered = answered - one->start;
      next_start = one->start;
    }
    for (const Affected& one : all) add(one);
  }

  void add_outages(std::uint32_t partition) {
    const std::span<const Outage> outages = of_partition(record_.outages, partition);
    of_partition_.clear();
    if (auto unreached = unreached_.extract(partition))
      of_partition_.assign(unreached.mapped().begin(), unreached.mapped().end());
    for (const Outage& outage : outages) {
      const Disruption disruption{disruption_in(outage.phase), outage.end - outage.start};
      of_partition_.push_back({Kind::leaderless, outage.start, 1, outage.mode, disruption});
    }
    add_adjoining(of_partition_);
    if (rules_.way == clients::Way::leader)
      add_stale_leaders(outages, of_partition(record_.leaderships, partition));
    // If the commands of a short loss succeed, the solver's losses explain no failures.
    if (clients::grace(rules_, Disruption::Kind::no_quorum) > 0ns) return;
    const auto add_solved = [&](const auto& one) {
      obstacles_.push_back({Kind::solved, one.start, one.end, {1, 1}, {}, one.mode});
    };
    for (const Outage& outage : outages)
      if (outage.phase == Phase::full_disk) add_solved(outage);
    for (const QuorumLoss& loss : of_partition(record_.quorum_losses, partition)) add_solved(loss);
  }

  const Plan& plan_;
  const Record& record_;
  const clients::Rules& rules_;
  std::vector<Server> entrances_;
  bool has_gateways_;
  std::size_t cluster_;
  std::uint32_t first_partition_, partitions_;

  Instant now_ = long_ago;
  std::uint16_t mode_ = no_mode;  // Of the last change.
  std::vector<State> brokers_, gateways_;
  std::size_t answering_, running_;          // Of the entrances.
  std::optional<Affected> without_servers_;  // The current time in which no entrance answers.
  std::vector<failure::Element> cuts_;
  std::vector<CutLink> cut_links_;  // By start, also those that have ended.
  std::vector<Silent> silences_;
  std::vector<std::vector<std::size_t>> silences_of_;  // By broker, the latest first.
  std::vector<std::size_t> recent_;                    // The silences that may still have clients.
  std::vector<Obstacle> obstacles_;
  std::map<std::uint32_t, std::vector<Affected>> unreached_;  // By partition.
  std::vector<Affected> of_partition_;                        // It only keeps its memory between calls.
  clients::Responses responses_;
};

// Clients may stay away after a time in which their connections were refused. These times may overlap.
void add_returns(std::vector<Lockout> refused, const clients::Rules& rules,
                 std::vector<Obstacle>& obstacles) {
  std::ranges::stable_sort(refused, {}, &Lockout::start);
  clients::Response response;
  for (auto next = refused.begin(); next != refused.end();) {
    Lockout whole = *next;
    for (; next != refused.end() && next->start <= whole.end; ++next)
      whole.end = std::max(whole.end, next->end);
    if (whole.end == never) break;
    const Instant start = std::max(whole.start, Instant{-clients::forever});
    clients::respond(rules, {.kind = Disruption::Kind::no_server, .length = whole.end - start, .servers = 0},
                     0ns, response);
    for (const clients::Stretch& stretch : response)
      obstacles.push_back(obstacle_of(Kind::barrier, start, stretch, 1, whole.mode));
  }
}

}  // namespace

std::vector<Obstacle> obstacles_of(const Plan& plan, std::size_t cluster, std::span<const Change> changes,
                                   const Record& record, std::span<const services::Barrier> barriers,
                                   std::vector<LostServer>* lost) {
  Ways ways(plan, record, cluster, first_partition_of(plan.options, cluster));
  std::vector<Obstacle> obstacles = ways.obstacles(changes);
  if (lost != nullptr) *lost = ways.lost_servers();
  const services::Clients& own = plan.options.services.clients[cluster];
  std::vector<Lockout> refused;
  std::ranges::copy_if(record.lockouts, std::back_inserter(refused),
                       [&](const Lockout& one) { return one.cluster == cluster; });
  std::map<std::uint32_t, Instant> expired_until;  // By capability. Only tokens make a barrier grow.
  for (const services::Barrier& barrier : barriers) {
    const services::Capability& needed = plan.options.services.capabilities[barrier.capability];
    if (needed.cluster != cluster) continue;
    Instant& expired = expired_until.try_emplace(barrier.capability, never).first->second;
    const bool is_of_tokens = barrier.last > barrier.first || barrier.start == expired;
    if (is_of_tokens) expired = barrier.end;
    const clients::Ramp failed = clients::Ramp{barrier.first, barrier.last}.times(needed.load_share);
    const clients::Cause cause = is_of_tokens ? clients::Cause::tokens : clients::Cause::program;
    obstacles.push_back({Kind::barrier, barrier.start, barrier.end, failed, {}, barrier.mode, cause});
    if (own.has_standalone_gateways && !is_of_tokens)
      refused.push_back({0, barrier.start, barrier.end, barrier.mode});
  }
  if (clients::can_stay_away(own.rules.library.redial)) add_returns(std::move(refused), own.rules, obstacles);
  return obstacles;
}

std::optional<BrokerId> stranded_leader(const Cluster& cluster, const Record& record, const Outage& outage) {
  if (!cluster.writes.waits_for_all) return std::nullopt;
  const std::span<const Leadership> leaders = of_partition(record.leaderships, outage.partition.value);
  const auto next = std::ranges::upper_bound(leaders, outage.start, {}, &Leadership::from);
  if (next == leaders.begin() || next == leaders.end() || next->from > outage.end) return std::nullopt;
  return next->leader != (next - 1)->leader ? std::optional((next - 1)->leader) : std::nullopt;
}

std::uint32_t first_partition_of(const Options& options, std::size_t cluster) {
  std::size_t first = 0;
  for (std::size_t c = 0; c < cluster; ++c) first += options.clusters[c].partitions.size();
  return static_cast<std::uint32_t>(first);
}

void put_commands(const Plan& plan, std::span<const Change> changes,
                  std::span<const services::Barrier> barriers, Record& record) {
  const std::vector<services::Clients>& clients = plan.options.services.clients;
  record.failed_commands.clear();
  record.delayed_commands.clear();
  for (std::size_t c = 0; c < clients.size(); ++c)
    add_up(obstacles_of(plan, c, changes, record, barriers), clients[c].rules, static_cast<std::uint16_t>(c),
           plan.options.clusters[c].partitions.size(), record);
}

}  // namespace nines::world
