#include "analysis/load/slow_brokers.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

#include "analysis/load/slowed.hpp"
#include "models/clients/response.hpp"
#include "models/failure/slowness.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

// Back pressure keeps an overloaded partition busy. Its latency is taken at this share of its capacity.
constexpr double highest_utilisation = 0.9;
constexpr double z90 = 1.2815515655446004, z99 = 2.3263478740408408;  // Quantiles of the normal distribution.

// The share of the commands that take longer. The distribution is lognormal on each side of the p90.
double slower_than(const Latency& latency, double time_s) {
  constexpr double least_spread = 1e-9;
  const bool is_low = time_s < latency.p90_s;
  const double spread = is_low ? std::log(latency.p90_s / latency.p50_s) / z90 : std::log(latency.p99_s / latency.p90_s) / (z99 - z90);
  const double z = z90 + std::log(time_s / latency.p90_s) / std::max(least_spread, spread);
  return std::erfc(z / std::numbers::sqrt2) / 2;
}

class SlowCluster {
 public:
  SlowCluster(const world::Options& world, std::size_t cluster, const workload::Deployment& deployment, const SlowLoad& load)
      : profile_(world.clusters[cluster].profile), healthy_(deployment), load_(load) {}

  // The state in which only the partitions that wait for these brokers have leaders.
  workload::State waiting_for(const std::vector<std::uint32_t>& brokers, const failure::Mode& mode) const {
    const auto is_slow = [&](std::size_t broker) { return std::ranges::binary_search(brokers, load_.first_broker + broker); };
    workload::State state = leaders_during(is_slow, mode);
    for (std::size_t p = 0; p < state.leader.size(); ++p) {
      const workload::Partition& partition = healthy_.partitions[p];
      const auto voters = static_cast<int>(partition.voters().size());
      const auto well = voters - std::ranges::count_if(partition.voters(), is_slow);
      if (!is_slow(static_cast<std::size_t>(state.leader[p])) && well > partition.awaited_followers(voters - 1)) state.leader[p] = -1;
    }
    return state;
  }

  static double share_with_leader(const workload::State& state) {
    const auto led = std::ranges::count_if(state.leader, [](std::int16_t leader) { return leader >= 0; });
    return static_cast<double>(led) / static_cast<double>(state.leader.size());
  }

  // While one fault lasts. The shares are of the commands of that time.
  SlowBrokers during(const std::vector<std::uint32_t>& brokers, const failure::Mode& mode) const {
    const world::Slowdown fault{
        .fault = {.element = {mode.scope}, .effect = mode.effect, .extra_delay = mode.extra_delay, .loss = mode.loss}, .first = brokers, .second = {}};
    const world::Slowdown* const one = &fault;
    workload::Deployment slowed = healthy_;
    slow_down(healthy_, {&one, 1}, load_.first_broker, slowed);
    const workload::State waiting = waiting_for(brokers, mode);
    workload::State all = workload::healthy(healthy_);
    for (std::size_t p = 0; p < all.leader.size(); ++p)
      if (waiting.leader[p] >= 0) all.leader[p] = waiting.leader[p];

    const double hit = share_with_leader(waiting);
    const double room = workload::capacity(slowed, all).per_s / load_.per_s;
    const bool sheds_load = healthy_.admission.most_requests > 0;
    if (room <= 1 && !sheds_load) return {.failed = hit, .p99_s = infinity};
    SlowBrokers out{.slowed = hit * std::min(1.0, room)};
    out.failed = hit - out.slowed;
    out.omits_queue = room < 1 && !traits(mode.effect).of_disks;
    if (out.failed > 0 && load_.routing == workload::Routing::free) {  // As if the partition were stopped for part of the time.
      const double nowhere = std::clamp(1 - workload::capacity(slowed, all, load_.routing).per_s / load_.per_s, 0.0, out.failed);
      out.failed = clients::failing_share(load_.free_share, nowhere, out.failed);
    }
    const double busy = sheds_load ? std::min(1.0, highest_utilisation * room) : 1;
    out.latency = latency_at(slowed, waiting, hit * busy * load_.per_s, load_.routing);
    if (!std::isfinite(out.latency.p99_s)) return {.failed = hit, .p99_s = infinity};
    if (delays_own_clients(mode) && leads_any(brokers, waiting))  // It passes on a commit after its own write.
      for (double* time_s : {&out.latency.mean_s, &out.latency.p50_s, &out.latency.p90_s, &out.latency.p99_s}) *time_s += seconds(mode.extra_delay);
    add_waits(out);
    return out;
  }

  bool delays_own_clients(const failure::Mode& mode) const { return load_.state_fsyncs && traits(mode.effect).of_disks; }

  // The same for the clients of so many slow members. They wait for the fsync that is under way, for that of their
  // entry, and as followers for one to two commits of the state. The first and the last of these times are uniform.
  SlowBrokers of_own_clients(std::size_t members, const failure::Mode& mode) const {
    const double state = load_.state_fsyncs.value_or(0), mean = 1.5 * (1 + state), deviation = std::sqrt((1 + state * state) / 12);
    const auto time_s = [&](double z) { return load_.usual.p50_s + seconds(mode.extra_delay) * std::min(mean + z * deviation, 2 * (1 + state)); };
    SlowBrokers out{.slowed = share_of_clients(members), .latency = {load_.per_s, time_s(0), time_s(0), time_s(z90), time_s(z99)}};
    add_waits(out);
    return out;
  }
  double share_of_clients(std::size_t members) const { return static_cast<double>(members) / static_cast<double>(healthy_.brokers()); }

 private:
  bool leads_any(const std::vector<std::uint32_t>& brokers, const workload::State& state) const {
    return std::ranges::any_of(state.leader, [&](std::int16_t leader) {
      return leader >= 0 && std::ranges::binary_search(brokers, load_.first_broker + static_cast<std::size_t>(leader));
    });
  }

  // A leader whose heartbeats wait for its disk is replaced if a write outlasts the election timeout.
  template <class IsSlow>
  workload::State leaders_during(IsSlow is_slow, const failure::Mode& mode) const {
    workload::State state = workload::healthy(healthy_);
    if (!profile_.hung_disk_stops_heartbeats || mode.extra_delay <= profile_.election_timeout) return state;
    for (std::size_t p = 0; p < state.leader.size(); ++p) {
      const std::span<const std::uint16_t> leaders = healthy_.partitions[p].leaders();
      if (const auto well = std::ranges::find_if_not(leaders, is_slow); well != leaders.end()) state.leader[p] = static_cast<std::int16_t>(*well);
    }
    return state;
  }

  void add_waits(SlowBrokers& out) const {
    constexpr double beyond_p99 = 0.01, negligible = 1e-6;
    double too_late = slower_than(out.latency, seconds(load_.timeout));
    if (too_late < negligible) too_late = 0;
    const double late = (slower_than(out.latency, load_.usual.p99_s) - beyond_p99) / (1 - beyond_p99);
    SlowBrokers of_answered = out;
    of_answered.slowed = out.slowed / std::max(out.slowed, 1 - out.failed);
    out.p99_s = quantile_with(load_.usual, {&of_answered, 1}, 1 - beyond_p99);
    out.failed += out.slowed * too_late;
    out.delayed = out.slowed * std::max(0.0, late - too_late);
  }

  const raft::Profile& profile_;
  const workload::Deployment& healthy_;
  const SlowLoad& load_;
};

// The first of the places at which the most partitions wait.
auto worst_of(const std::vector<SlowFaults::Place>& places) { return std::ranges::max_element(places, {}, &SlowFaults::Place::of_partitions); }

SlowFaults examine(const SlowCluster& cluster, const failure::Mode& mode, const std::vector<world::Consequence>& faults) {
  SlowFaults out;
  std::size_t most_members = 0;
  for (const world::Consequence& fault : faults) {
    out.places.push_back({.of_faults = fault.share,
                          .of_partitions = SlowCluster::share_with_leader(cluster.waiting_for(fault.brokers, mode)),
                          .of_clients = cluster.share_of_clients(fault.brokers.size())});
    most_members = std::max(most_members, fault.brokers.size());
  }
  if (const auto worst = worst_of(out.places); worst->of_partitions > 0)
    out.waiting = cluster.during(faults[static_cast<std::size_t>(worst - out.places.cbegin())].brokers, mode);
  if (cluster.delays_own_clients(mode) && most_members > 0) out.own_clients = cluster.of_own_clients(most_members, mode);
  return out;
}

bool changes_commands(failure::Effect effect, const workload::Replication& how) {
  const bool flushes = how.follower_flush || how.leader_flush != workload::LeaderFlush::none;
  return traits(effect).slows_brokers() && (flushes || !traits(effect).of_disks);
}

// The scripted faults with this effect that last throughout a period, as one fault. The slowest of them stands for all.
struct ScriptedPeriod {
  failure::Mode slowest;
  std::size_t first = 0;  // The position of one of them in the script.
  std::set<std::uint32_t> brokers{};
};

ScriptedPeriod scripted_during(Duration from, Duration to, failure::Effect effect, const world::Options& world, std::size_t cluster) {
  const failure::Site site = world::site_of(world);
  const world::Consequences consequences(world, cluster);
  ScriptedPeriod period;
  period.slowest.effect = effect;
  for (std::size_t f = 0; f < world.script.size(); ++f) {
    const failure::ScriptedFault& fault = world.script[f];
    if (effect_of(fault, world.modes) != effect || fault.at > from || fault.duration < to - fault.at) continue;
    const failure::Element element = failure::find_element(site, fault.on).element;
    const std::vector<std::uint32_t> inside = consequences.inside(element.scope, element.a);
    if (inside.empty()) continue;
    if (period.brokers.empty()) period.first = f;
    period.brokers.insert(inside.begin(), inside.end());
    const failure::Slowness slowness = slowness_of(fault, world.modes);
    period.slowest.extra_delay = std::max(period.slowest.extra_delay, slowness.extra_delay);
    period.slowest.loss = std::max(period.slowest.loss, slowness.loss);
  }
  return period;
}

void add_scripted(const SlowCluster& slow, failure::Effect effect, const world::Options& world, std::size_t cluster, std::vector<SlowFaults>& all) {
  std::set<Duration> changes;
  for (const failure::ScriptedFault& fault : world.script) {
    if (effect_of(fault, world.modes) != effect || fault.at >= world.horizon) continue;
    changes.insert(std::max(fault.at, Duration{0}));
    changes.insert(std::max(fault.at + std::min(fault.duration, world.horizon - fault.at), Duration{0}));
  }
  for (auto from = changes.begin(); from != changes.end() && std::next(from) != changes.end(); ++from) {
    const Duration to = *std::next(from);
    const ScriptedPeriod period = scripted_during(*from, to, effect, world, cluster);
    if (period.brokers.empty()) continue;
    SlowFaults& faults = all.emplace_back(examine(slow, period.slowest, {{.element = {}, .brokers = {period.brokers.begin(), period.brokers.end()}}}));
    faults.mode = world.modes.size() + period.first;
    faults.scripted_share = seconds(to - *from) / seconds(world.horizon);
  }
}

}  // namespace

std::vector<SlowFaults> slow_faults(const world::Options& world, std::size_t cluster, const workload::Deployment& deployment, const SlowLoad& load) {
  std::vector<SlowFaults> all;
  if (load.per_s <= 0 || !std::isfinite(load.usual.p99_s) || load.usual.p50_s <= 0) return all;
  const SlowCluster slow(world, cluster, deployment, load);
  for (std::size_t m = 0; m < world.modes.size(); ++m) {
    const failure::Mode& mode = world.modes[m];
    if (!changes_commands(mode.effect, deployment.replication)) continue;
    std::vector<world::Consequence> small, grown;
    for (world::Consequence& fault : world::Consequences(world, cluster).of(mode)) (fault.is_grown ? grown : small).push_back(std::move(fault));
    for (const auto* faults : {&small, &grown})
      if (!faults->empty()) all.emplace_back(examine(slow, mode, *faults)).mode = m;
  }
  for (const failure::Effect effect : {failure::Effect::slow_disk, failure::Effect::slow_cpu})
    if (changes_commands(effect, deployment.replication)) add_scripted(slow, effect, world, cluster, all);
  return all;
}

std::vector<SlowBrokers> over_the_years(std::span<const SlowFaults> faults, std::span<const failure::Mode> modes) {
  std::vector<SlowBrokers> all;
  for (const SlowFaults& kind : faults) {
    const double lasting = kind.scripted_share ? *kind.scripted_share : world::faults_per_s(modes[kind.mode]) * world::mean_repair_s(modes[kind.mode]);
    double of_partitions = 0, of_clients = 0;  // Shares of all commands.
    double most_clients = 0;
    for (const SlowFaults::Place& place : kind.places) {
      const double time = lasting * place.of_faults;
      of_partitions += time * place.of_partitions;
      of_clients += time * place.of_clients;
      most_clients = std::max(most_clients, place.of_clients);
    }
    const auto add = [&](SlowBrokers one, double factor) {
      for (double* share : {&one.failed, &one.slowed, &one.delayed}) *share *= factor;
      all.emplace_back(one).mode = kind.mode;
    };
    if (kind.waiting) {
      const SlowFaults::Place& worst = *worst_of(kind.places);
      // The clients of a slow leader count only once, with their longer wait.
      if (kind.own_clients && kind.waiting->slowed > 0) of_partitions *= 1 - worst.of_clients;
      add(*kind.waiting, std::min(1.0, of_partitions) / worst.of_partitions);
    }
    if (kind.own_clients) add(*kind.own_clients, std::min(1.0, of_clients) / most_clients);
  }
  return all;
}

double quantile_with(const Latency& usual, std::span<const SlowBrokers> slow, double share) {
  double slowed = 0, low_s = usual.p50_s / 2, high_s = 2 * usual.p99_s;
  for (const SlowBrokers& one : slow) {
    slowed += one.slowed;
    high_s = std::max(high_s, 2 * one.latency.p99_s);
  }
  const auto beyond = [&](double time_s) {
    double sum = std::max(0.0, 1 - slowed) * slower_than(usual, time_s);
    for (const SlowBrokers& one : slow)
      if (one.slowed > 0) sum += one.slowed / std::max(1.0, slowed) * slower_than(one.latency, time_s);
    return sum;
  };
  for (int step = 0; step < 40; ++step) {
    const double middle_s = std::sqrt(low_s * high_s);
    (beyond(middle_s) > 1 - share ? low_s : high_s) = middle_s;
  }
  return high_s;
}

}  // namespace nines::analysis
