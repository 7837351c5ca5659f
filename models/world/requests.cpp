#include "models/world/requests.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "models/world/obstacles.hpp"
#include "models/world/ways.hpp"

namespace nines::world {
namespace {

using failure::Change;
using failure::Stage;
using Kind = Obstacle::Kind;

// The entries of one partition in a list that is sorted by partition.
template <class Entry>
std::span<const Entry> of_partition(const std::vector<Entry>& all, std::uint32_t partition) {
  const auto first = std::partition_point(all.begin(), all.end(), [&](const Entry& one) { return one.partition.value < partition; });
  return {first, std::partition_point(first, all.end(), [&](const Entry& one) { return one.partition.value == partition; })};
}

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
        running_(entrances_.size()) {
    for (const BrokerId broker : plan.options.services.clients[cluster].brokers) brokers_[broker.index()].is_ours = true;
  }

  std::vector<Obstacle> obstacles(std::span<const Change> changes) {
    const Instant horizon = Instant{} + record_.horizon;
    for (const Change& change : changes)
      if (change.at < horizon && (change.stage == Stage::begin || change.stage == Stage::end) && traits(change.effect).takes_brokers()) apply(change);
    pass_until(horizon);
    for (const Silent& silent : silences_) add_waiting(silent);
    for (std::uint32_t p = first_partition_; p < first_partition_ + partitions_; ++p) add_outages(p);
    return std::move(obstacles_);
  }

 private:
  static constexpr std::size_t none = ~std::size_t{0};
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
  };

  bool brokers_are_entrances() const { return !has_gateways_ && !entrances_.empty(); }

  void apply(Change change) {
    change.element = seen_by_clients(plan_.options, cluster_, change.element, change.effect);
    pass_until(change.at);
    mode_ = change.mode;
    if (traits(change.effect).cuts) note_cut(change);
    const Symptom symptom = symptom_of(change.element.scope, change.effect);
    if (symptom == Symptom::nothing) return;
    // Clients are spread over the servers that answer, and over those that they have not left yet.
    std::erase_if(recent_, [&](std::size_t s) { return silences_[s].end != never || silences_[s].start + rules_.keep_alive.most <= now_; });
    const double share = 1 / static_cast<double>(std::max<std::size_t>(1, answering_ + recent_.size()));
    for (const std::uint32_t b : plan_.brokers_at(change.element.scope, change.element.a))
      if (brokers_[b].is_ours) hit(brokers_[b], change, symptom, brokers_are_entrances() ? share : 0);
    for (std::size_t g = 0; g < gateways_.size(); ++g)
      if (is_inside(plan_.site, entrances_[g], change.element.scope, change.element.a)) hit(gateways_[g], change, symptom, share);
  }

  void note_cut(const Change& change) {
    if (change.stage == Stage::begin) return cuts_.push_back(change.element);
    if (const auto found = std::find(cuts_.begin(), cuts_.end(), change.element); found != cuts_.end()) cuts_.erase(found);
  }

  // `share`: the clients of this server if it answers; 0 if it has none.
  void hit(State& state, const Change& change, Symptom symptom, double share) {
    const State before = state;
    int& count = symptom == Symptom::closed ? state.closed : symptom == Symptom::silence ? state.lost : state.paused;
    count = std::max(0, count + (change.stage == Stage::begin ? 1 : -1));
    if (share > 0) {
      answering_ = answering_ + (state.answers() ? 1 : 0) - (before.answers() ? 1 : 0);
      running_ = running_ + (state.runs() ? 1 : 0) - (before.runs() ? 1 : 0);
    }
    if (before.answers() && state.is_silent()) {
      silences_.push_back({.start = now_, .holds = true, .share = share, .mode = change.mode, .earlier = state.silence});
      state.silence = silences_.size() - 1;
      if (share > 0) recent_.push_back(state.silence);
    }
    if (state.silence == none || silences_[state.silence].end != never) return;
    Silent& silent = silences_[state.silence];
    silent.holds = silent.holds && state.runs();
    if (!state.is_silent()) silent.end = now_;
  }

  void pass_until(Instant until) {
    if (until > now_ && now_ != long_ago) {
      // Standalone gateways may move to other nodes. The barriers say when none of them runs.
      if (brokers_are_entrances() && running_ == 0) obstacles_.push_back({Kind::barrier, now_, until, 1, 1, mode_});
      if (!cuts_.empty()) add_unreached(std::min(until, rerouted_from()));
    }
    now_ = until;
  }

  // When a failover takes the users out of a region that is cut off: now if it has done so, and never if none is under way or follows.
  Instant rerouted_from() const {
    for (const Procedure& failover : record_.procedures)
      if (failover.cluster == cluster_ && failover.forced != never && failover.rejoined > now_) return std::max(now_, failover.forced);
    return never;
  }

  // The share of the clients whose server does not reach this broker.
  double share_without(BrokerId broker) const {
    const Server leader = server_of(plan_.options, broker);
    const auto hides = [&](const failure::Element& cut) { return !failure::is_link(cut.scope) && is_inside(plan_.site, leader, cut.scope, cut.a); };
    if (std::any_of(cuts_.begin(), cuts_.end(), hides)) return 1;
    const auto is_elsewhere = [&](const failure::Element& cut) {
      return failure::is_pair(cut.scope) && !is_inside(plan_.site, leader, cut.scope, cut.a) && !is_inside(plan_.site, leader, cut.scope, cut.b);
    };
    if (std::all_of(cuts_.begin(), cuts_.end(), is_elsewhere)) return 0;
    double apart = 0;
    for (std::size_t e = 0; e < entrances_.size(); ++e) {
      const auto lies_between = [&](const failure::Element& cut) { return separates(plan_.site, cut, entrances_[e], leader); };
      if ((has_gateways_ ? gateways_[e] : brokers_[entrances_[e].broker.index()]).answers() && std::any_of(cuts_.begin(), cuts_.end(), lies_between))
        ++apart;
    }
    return apart / static_cast<double>(std::max<std::size_t>(1, answering_));
  }

  void add_unreached(Instant until) {
    if (until <= now_) return;
    // Unless a cut names a broker or a node, all brokers of a rack are reached alike.
    const bool is_fine = std::any_of(cuts_.begin(), cuts_.end(), [](const failure::Element& cut) {
      return cut.scope == failure::Scope::broker || cut.scope == failure::Scope::broker_pair || cut.scope == failure::Scope::node;
    });
    std::map<std::pair<std::uint32_t, std::uint32_t>, double> known;
    for (std::uint32_t p = first_partition_; p < first_partition_ + partitions_; ++p) {
      const std::span<const Leadership> leaders = of_partition(record_.leaderships, p);
      auto lead = std::partition_point(leaders.begin(), leaders.end(), [&](const Leadership& one) { return one.from <= now_; });
      for (lead -= lead == leaders.begin() ? 0 : 1; lead != leaders.end() && lead->from < until; ++lead) {
        const std::uint32_t node = plan_.site.broker_node[lead->leader.index()];
        const auto [share, is_new] = known.try_emplace({plan_.site.node_zone[node], is_fine ? lead->leader.value : plan_.site.node_rack[node]});
        if (is_new) share->second = share_without(lead->leader) / partitions_;
        const Instant end = lead + 1 == leaders.end() ? until : std::min(until, (lead + 1)->from);
        if (share->second <= 0) continue;
        const Obstacle unreached{Kind::unreached, std::max(now_, lead->from), end, share->second, share->second, mode_};
        add_while_writable(p, unreached, rules_.retries ? retried_[p] : obstacles_);
      }
    }
  }

  void add_while_writable(std::uint32_t partition, Obstacle obstacle, std::vector<Obstacle>& out) const {
    const std::span<const Outage> outages = of_partition(record_.outages, partition);
    auto outage = std::partition_point(outages.begin(), outages.end(), [&](const Outage& one) { return one.end <= obstacle.start; });
    for (; outage != outages.end() && outage->start < obstacle.end; ++outage) {
      out.push_back(obstacle);
      out.back().end = outage->start;
      obstacle.start = outage->end;
    }
    out.push_back(obstacle);
  }

  // A client that retries succeeds if the partition answers it again within its timeout, whatever was in the way until then.
  // The obstacles of such commands have a share of 0.
  void add_retried(std::uint32_t partition, std::vector<Obstacle> all) {
    for (const Outage& outage : of_partition(record_.outages, partition))
      all.push_back({Kind::leaderless, outage.start, outage.end, 1, 1, outage.mode});
    std::erase_if(all, [](const Obstacle& one) { return one.end <= one.start; });
    std::ranges::sort(all, std::greater(), &Obstacle::start);
    Instant next_start{record_.horizon};
    Instant succeed_from = next_start;
    for (const Obstacle& one : all) {
      if (one.end < next_start) succeed_from = one.end - rules_.timeout;
      next_start = one.start;
      const Instant middle = std::clamp(succeed_from, one.start, one.end);
      if (middle > one.start) obstacles_.push_back({one.kind, one.start, middle, one.first, one.last, one.mode});
      if (middle < one.end && one.kind == Kind::unreached) obstacles_.push_back({one.kind, middle, one.end, 0, 0, one.mode});
    }
  }

  // Adds the clients that still wait between `from` and `to`, as a part of `share`. The commands of the share `saved` are only delayed.
  void add_staying(Kind kind, const Silent& silent, Instant from, Instant to, double share, double saved) {
    const clients::KeepAlive& timer = rules_.keep_alive;
    const Instant first_leave = silent.start + timer.least;
    to = std::min(to, silent.start + timer.most);
    if (from >= to) return;
    if (from < first_leave && saved < 1)
      obstacles_.push_back({kind, from, std::min(to, first_leave), share * (1 - saved), share * (1 - saved), silent.mode});
    from = std::max(from, first_leave);
    const auto waiting = [&](Instant at) { return share * (timer.staying(at - silent.start) - saved); };
    if (from < to) obstacles_.push_back({kind, from, to, waiting(from), waiting(to), silent.mode});
  }

  void add_waiting(const Silent& silent) {
    if (silent.share <= 0) return;
    if (silent.end == never) return add_staying(Kind::waiting, silent, silent.start, never, silent.share, 0);
    const Duration length = silent.end - silent.start;
    const Instant in_time = silent.end - rules_.delayed({length, silent.holds});
    add_staying(Kind::waiting, silent, silent.start, in_time, silent.share, 0);
    add_staying(Kind::waiting, silent, in_time, silent.end, silent.share, rules_.keep_alive.staying(length));
  }

  // Clients that talk to leaders learn of the new one only when they leave the old one.
  void add_stale_leader(const Outage& outage, std::span<const Leadership> leaders) {
    const auto next = std::partition_point(leaders.begin(), leaders.end(), [&](const Leadership& one) { return one.from <= outage.start; });
    if (next == leaders.begin() || next == leaders.end() || next->from > outage.end) return;
    std::size_t s = brokers_[(next - 1)->leader.index()].silence;
    while (s != none && silences_[s].start > outage.start) s = silences_[s].earlier;
    if (s != none) add_staying(Kind::unreached, silences_[s], outage.end, silences_[s].end, 1.0 / partitions_, 0);
  }

  void add_outages(std::uint32_t partition) {
    const std::span<const Leadership> leaders = of_partition(record_.leaderships, partition);
    const auto unreached = retried_.extract(partition);
    if (unreached) add_retried(partition, std::move(unreached.mapped()));
    for (const Outage& outage : of_partition(record_.outages, partition)) {
      if (!unreached && outage.end - outage.delayed > outage.start)
        obstacles_.push_back({Kind::leaderless, outage.start, outage.end - outage.delayed, 1, 1, outage.mode});
      if (outage.phase == Phase::full_disk) obstacles_.push_back({Kind::solved, outage.start, outage.end, 1, 1, outage.mode});
      const bool only_wait = rules_.retries && rules_.keep_alive.most < rules_.timeout;
      if (rules_.way == clients::Way::leader && !only_wait) add_stale_leader(outage, leaders);
    }
    if (rules_.retries) return;  // The commands of a short loss succeed, so the solver's losses explain no failures.
    for (const QuorumLoss& loss : of_partition(record_.quorum_losses, partition))
      obstacles_.push_back({Kind::solved, loss.start, loss.end, 1, 1, loss.mode});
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
  std::size_t answering_, running_;  // Of the entrances.
  std::vector<failure::Element> cuts_;
  std::vector<Silent> silences_;
  std::vector<std::size_t> recent_;  // The silences that may still have clients.
  std::vector<Obstacle> obstacles_;
  std::map<std::uint32_t, std::vector<Obstacle>> retried_;  // By partition: when clients that retry do not reach its leader.
};

}  // namespace

std::vector<Obstacle> obstacles_of(const Plan& plan, std::size_t cluster, std::span<const Change> changes, const Record& record,
                                   std::span<const services::Barrier> barriers) {
  std::vector<Obstacle> obstacles = Ways(plan, record, cluster, first_partition_of(plan.options, cluster)).obstacles(changes);
  for (const services::Barrier& barrier : barriers) {
    const services::Capability& needed = plan.options.services.capabilities[barrier.capability];
    if (needed.cluster == cluster)
      obstacles.push_back({Kind::barrier, barrier.start, barrier.end, needed.load_share * barrier.first, needed.load_share * barrier.last, barrier.mode});
  }
  return obstacles;
}

std::uint32_t first_partition_of(const Options& options, std::size_t cluster) {
  std::size_t first = 0;
  for (std::size_t c = 0; c < cluster; ++c) first += options.clusters[c].partitions.size();
  return static_cast<std::uint32_t>(first);
}

std::vector<FailedCommands> failed_commands(const Plan& plan, std::span<const Change> changes, const Record& record, std::span<const services::Barrier> barriers) {
  const std::vector<services::Clients>& clients = plan.options.services.clients;
  std::vector<FailedCommands> all;
  for (std::size_t c = 0; c < clients.size(); ++c)
    add_failed_commands(obstacles_of(plan, c, changes, record, barriers), clients[c].rules, static_cast<std::uint16_t>(c),
                        plan.options.clusters[c].partitions.size(), Instant{} + record.horizon, all);
  return all;
}

}  // namespace nines::world
