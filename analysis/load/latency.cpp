#include "analysis/load/latency.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>
#include <vector>

#include <boost/math/policies/policy.hpp>
#include <boost/math/special_functions/gamma.hpp>
#include <boost/math/tools/roots.hpp>

#include "analysis/load/operating_point.hpp"
#include "analysis/load/order_statistic.hpp"
#include "analysis/load/queue.hpp"
#include "models/topology/delay.hpp"
#include "models/workload/batching.hpp"
#include "models/workload/capacity.hpp"

namespace nines::analysis {
namespace {

using workload::Deployment;
using workload::LeaderFlush;
using workload::State;

constexpr std::size_t most_pairs = 100'000;  // Of a gateway and a partition that are looked at.
void add(TimeSpread& sum, const TimeSpread& part) {
  sum.least_s += part.least_s;
  sum.mean_s += part.mean_s;
  sum.variance_s2 += part.variance_s2;
}
TimeSpread times(TimeSpread part, double n) { return {part.least_s * n, part.mean_s * n, part.variance_s2 * n}; }

TimeSpread way(const topology::LinkLaw& link) {
  TimeSpread spread{.least_s = seconds(link.minimum), .mean_s = topology::mean_delay_s(link)};
  if (topology::greatest_delay(link) == link.minimum) return spread;
  constexpr int slices = 200;
  for (int i = 0; i < slices; ++i) {
    const double off = seconds(topology::sample_delay(link, (i + 0.5) / slices)) - spread.mean_s;
    spread.variance_s2 += off * off / slices;
  }
  return spread;
}

// Work of constant size: what it takes beyond itself is waiting, as spread as an exponential time.
TimeSpread work(double alone_s, double takes_s) { return {alone_s, takes_s, (takes_s - alone_s) * (takes_s - alone_s)}; }

// What bytes take on a disk or a network that is busy for the share `used` of the time with others as large (M/D/1).
double passing(double bytes, double per_s, double used) { return per_s > 0 ? bytes / per_s * (1 + used / (2 * std::max(1e-3, 1 - used))) : 0; }

// The variance of n waits in one queue, `spacing_s` apart, in units of that of one: between n, when the queue has changed meanwhile, and n^2.
// M/M/c forgets within about service x (1 + load) / (servers x (1 - load)^2) (Morse 1955).
double alike(double n, double spacing_s, double service_s, double servers, double load) {
  const double forgets_s = service_s * (1 + load) / (servers * std::max(1e-6, (1 - load) * (1 - load)));
  const double r = forgets_s > 0 ? std::exp(-spacing_s / forgets_s) : 0;
  return r > 1 - 1e-6 ? n * n : n + 2 * r * (n * (1 - r) - (1 - std::pow(r, n))) / ((1 - r) * (1 - r));
}

// Of a wait with this mean, exponential for the share `load` that waits at all.
double wait_variance(double mean_s, double load) { return load > 0 ? mean_s * mean_s * (2 / std::min(1.0, load) - 1) : 0; }

// From the client to a partition and back.
struct Way {
  TimeSpread time;
  double share = 0;  // Of all commands.
};

class Paths {
 public:
  Paths(const Deployment& deployment, const State& state, double seen, workload::Routing routing = workload::Routing::even)
      : d_(deployment), state_(state), seen_(seen), in_turn_(routing == workload::Routing::free) {
    for (const workload::Machine& machine : d_.machines) flush_.push_back(workload::moments(machine.flush));
    for (std::size_t m = 0; m < d_.machines.size(); ++m) core_.push_back(core_rate(deployment, state, m));
    for (std::size_t b = 0; b < d_.brokers(); ++b) {
      if (state.up[b]) running_.push_back(b);
    }
    client_ = times(way(d_.client_link), 2);
  }

  // The ways a command can go; empty where the load is not carried.
  std::vector<Way> at(double per_s) {
    const OperatingPoint point = operating_point(d_, state_, per_s, seen_);
    std::vector<Way> ways;
    if (!point.carried) return ways;
    const std::size_t step = step_over(point.partitions.size());
    const std::size_t looked_at = (point.partitions.size() + step - 1) / step;
    std::map<std::vector<std::size_t>, std::optional<TimeSpread>> times_at_leader;  // By quorum and running replicas: all partitions have the same load.
    for (std::size_t p = 0; p < point.partitions.size(); p += step) {
      const PartitionLoad& partition = point.partitions[p];
      std::vector<std::size_t> kind{static_cast<std::size_t>(d_.partitions[partition.partition].quorum())};
      for (const ReplicaLoad& replica : partition.replicas) kind.push_back(replica.broker);
      std::optional<TimeSpread>& known = times_at_leader[std::move(kind)];
      if (!known) known = without_gateway(point, partition);
      if (!known) return {};
      const TimeSpread rounds = *known;
      const std::size_t leader = partition.replicas[0].broker;
      const std::vector<std::size_t> at_leader = {leader};
      const std::vector<std::size_t>& gateways = d_.entrance == workload::Entrance::leader ? at_leader : running_;
      const double share = 1 / static_cast<double>(gateways.size() * looked_at);
      for (const std::size_t gateway : gateways) {
        TimeSpread sum = rounds;
        add(sum, through(point, gateway, leader));
        // Queues have exponential tails at worst: waits that are alike add up to no more than one long one.
        sum.variance_s2 = std::min(sum.variance_s2, (sum.mean_s - sum.least_s) * (sum.mean_s - sum.least_s));
        put(ways, sum, share);
      }
    }
    if (d_.service.linger_s <= 0 || ways.empty()) return ways;
    return with_linger(ways, seen_ * point.partitions.front().entries_per_s);
  }

 private:
  // Absent if the partition's thread cannot carry the load.
  std::optional<TimeSpread> without_gateway(const OperatingPoint& point, const PartitionLoad& partition) {
    TimeSpread rounds = written(point, partition);
    add(rounds, commit(point, partition));
    const double each_s = rounds.mean_s;
    rounds = times(rounds, d_.service.rounds);
    rounds.variance_s2 += same_queues(point, partition, each_s) + same_disks(point, partition, each_s);
    if (!add_thread(point, partition, each_s, rounds)) return std::nullopt;
    add(rounds, client_);
    return rounds;
  }

  // The first entry of a batch waits for the whole linger, and the others arrive evenly within it. The wait has no tail, so it is split into slices.
  std::vector<Way> with_linger(const std::vector<Way>& ways, double entries_per_s) const {
    constexpr int slices = 16;
    const double linger_s = d_.service.linger_s, first = 1 / (1 + entries_per_s * linger_s);
    std::vector<Way> all;
    for (const Way& way : ways)
      for (int i = 0; i <= slices; ++i) {
        const double wait_s = d_.service.rounds * linger_s * std::min(1.0, (i + 0.5) / slices);
        add(all.emplace_back(Way{way.time, way.share * (i == slices ? first : (1 - first) / slices)}).time, {wait_s, wait_s, 0});
      }
    return all;
  }

  // Of many partitions every so many-th, never in step with the brokers they are dealt to.
  std::size_t step_over(std::size_t partitions) const {
    const std::size_t gateways = d_.entrance == workload::Entrance::leader ? 1 : running_.size();
    std::size_t step = std::max<std::size_t>(1, gateways * partitions / most_pairs);
    while (step > 1 && std::gcd(step, d_.brokers()) != 1) ++step;
    return step;
  }

  // Links are of few kinds.
  TimeSpread over(const topology::LinkLaw& link) {
    const auto known = std::find_if(ways_.begin(), ways_.end(), [&](const auto& one) { return one.first == link; });
    if (known != ways_.end()) return known->second;
    return ways_.emplace_back(link, way(link)).second;
  }

  // The jitter is worked out once for each kind of links.
  Ack ack_of(std::size_t leader, std::size_t follower, double more_s, const Law& flush) {
    const std::pair links(d_.link(leader, follower), d_.link(follower, leader));
    auto known = std::find_if(jitters_.begin(), jitters_.end(), [&](const auto& one) { return one.first == links; });
    if (known == jitters_.end()) known = jitters_.emplace(known, links, acknowledgement(links.first, links.second, 0, flush).jitter_s);
    return {.fixed_s = more_s + seconds(links.first.minimum) + seconds(links.second.minimum), .flush = flush, .jitter_s = known->second};
  }

  std::size_t machine(const ReplicaLoad& replica) const { return d_.machine_of[replica.broker]; }

  // Many ways are alike.
  static void put(std::vector<Way>& ways, const TimeSpread& time, double share) {
    const auto near = [](double x, double y) { return std::abs(x - y) <= 1e-9 * (std::abs(x) + std::abs(y)); };
    for (Way& way : ways) {
      if (!near(way.time.mean_s, time.mean_s) || !near(way.time.least_s, time.least_s) || !near(way.time.variance_s2, time.variance_s2)) continue;
      way.share += share;
      return;
    }
    ways.push_back({time, share});
  }

  // A gateway takes the request in, and hands it to the leader; the answer goes back the same way.
  TimeSpread through(const OperatingPoint& point, std::size_t gateway, std::size_t leader) {
    const std::size_t m = d_.machine_of[gateway];
    const double alone = d_.service.gateway_s / core_[m];
    TimeSpread sum = work(alone, alone * point.machines[m].stretch);
    if (gateway == leader) return sum;
    add(sum, over(d_.link(gateway, leader)));
    add(sum, over(d_.link(leader, gateway)));
    return sum;
  }

  // The leader's work, and its turn to write.
  TimeSpread written(const OperatingPoint& point, const PartitionLoad& partition) const {
    const ReplicaLoad& leader = partition.replicas[0];
    const std::size_t m = machine(leader);
    const double alone = d_.service.leader_s / d_.service.rounds / core_[m];
    TimeSpread spread = work(alone, alone * point.machines[m].stretch);
    if (d_.service.leader_batch_s > 0) add(spread, work(d_.service.leader_batch_s / core_[m], leader.before_s));
    return spread;
  }

  double entry_bytes() const { return static_cast<double>(d_.service.bytes) / d_.service.rounds; }

  // An entry from one machine's network to another's.
  double sent(const OperatingPoint& point, std::size_t from, std::size_t to) const {
    if (from == to) return 0;
    const double bytes = d_.replication.sent(entry_bytes());
    return passing(bytes, d_.machines[from].network_bytes_per_s, point.machines[from].sending_used) +
           passing(bytes, d_.machines[to].network_bytes_per_s, point.machines[to].receiving_used);
  }

  // Rounds that follow each other sooner than a machine's queue changes all wait long, or all wait little; and as machines share each command's work,
  // all of them are busy at the same time. This is what that adds to the variance of the sum.
  double same_queues(const OperatingPoint& point, const PartitionLoad& partition, double each_s) const {
    const double rounds = d_.service.rounds;
    const MachineLoad& at = point.machines[machine(partition.replicas[0])];
    const double leads_s = d_.service.leader_s / rounds / core_[machine(partition.replicas[0])], leader_waits = leads_s * (at.stretch - 1);
    double waits = leader_waits, service = leads_s;
    if (partition.replicas.size() > 1) {
      const ReplicaLoad& follower = partition.replicas[1];
      const double stretch = point.machines[machine(follower)].stretch;
      waits += follower.cpu_s * (1 - 1 / stretch);
      service += follower.cpu_s / stretch;
    }
    if (waits <= 0) return 0;
    const double cores = d_.machines[machine(partition.replicas[0])].usable_cores();
    const double all = wait_variance(waits, at.utilisation) * alike(rounds, each_s, service, cores, at.utilisation);
    return std::max(0.0, all - rounds * leader_waits * leader_waits);
  }

  // The same of the disks' queues for bytes: the leader's, where its fsync comes after those of the followers, and a follower's.
  double same_disks(const OperatingPoint& point, const PartitionLoad& partition, double each_s) const {
    const std::size_t m = machine(partition.replicas[0]);
    const double longer = flush_mean_s(point, m) - flush_[m].mean_s;
    if (longer <= 0) return 0;
    const double disk = d_.machines[m].writes_bytes_per_s(), used = point.machines[m].disk_used;
    const double alone_s = entry_bytes() / disk, waits = std::min(longer, passing(entry_bytes(), disk, used) - alone_s);
    const int disks = (d_.replication.leader_flush == LeaderFlush::after ? 1 : 0) + (d_.replication.follower_flush ? 1 : 0);
    return wait_variance(disks * waits, used) * alike(d_.service.rounds, each_s, alone_s, 1, used);
  }

  // An fsync ends when its bytes are written, if that takes longer.
  double flush_mean_s(const OperatingPoint& point, std::size_t m) const {
    const double bytes_s = passing(entry_bytes(), d_.machines[m].writes_bytes_per_s(), point.machines[m].disk_used);
    if (bytes_s <= 0.1 * flush_[m].mean_s) return flush_[m].mean_s;
    constexpr int slices = 50;
    double mean = 0;
    for (int i = 0; i < slices; ++i) mean += std::max(bytes_s, seconds(d_.machines[m].flush.sample((i + 0.5) / slices))) / slices;
    return mean;
  }

  // An fsync as long as it takes with those before it.
  Law flush(const OperatingPoint& point, std::size_t m, double rate) const {
    const double alone = flush_[m].mean_s, mean = flush_mean_s(point, m);
    if (alone <= 0) return Law::fixed(Duration{0});
    const double queue = point.machines[m].flush_queue_s;
    workload::Moments busy{mean + queue, flush_[m].square_s2 + 2 * mean * queue + queue * queue};
    const double takes = busy.mean_s + workload::flush_wait_s(seen_ * rate, busy);
    return d_.machines[m].flush.stretched(takes / alone);
  }

  TimeSpread commit(const OperatingPoint& point, const PartitionLoad& partition) {
    std::vector<Ack> acks;
    const ReplicaLoad& leader = partition.replicas[0];
    const LeaderFlush how = d_.replication.leader_flush;
    int needed = d_.partitions[partition.partition].awaited_followers(static_cast<int>(partition.replicas.size()) - 1);
    double slowest_batches = partition.entries_per_s;
    for (std::size_t r = 1; r < partition.replicas.size(); ++r) {
      const ReplicaLoad& follower = partition.replicas[r];
      const Law law = d_.replication.follower_flush ? flush(point, machine(follower), follower.batches_per_s) : Law::fixed(Duration{0});
      acks.push_back(ack_of(leader.broker, follower.broker, follower.cpu_s + follower.before_s + sent(point, machine(leader), machine(follower)), law));
      slowest_batches = std::min(slowest_batches, follower.batches_per_s);
    }
    const std::size_t m = machine(leader);
    if (how == LeaderFlush::beside) {
      const bool one_by_one = d_.service.leader_batch_s > 0;  // Nothing else is being written then.
      acks.push_back({.fixed_s = 0, .flush = flush(point, m, one_by_one ? 0 : partition.entries_per_s), .jitter_s = {}});
      ++needed;
    }
    TimeSpread spread;
    if (needed > 0 && needed <= static_cast<int>(acks.size())) spread = quorum(acks, needed);
    if (how == LeaderFlush::after) {
      const std::vector<Ack> own = {{.fixed_s = 0, .flush = flush(point, m, slowest_batches), .jitter_s = {}}};
      add(spread, quorum_time(own, 1));
    }
    return spread;
  }

  // Partitions are often alike: the last answer is kept.
  TimeSpread quorum(const std::vector<Ack>& acks, int needed) {
    const auto alike = [](const Ack& a, const Ack& b) { return a.fixed_s == b.fixed_s && a.flush == b.flush && a.jitter_s == b.jitter_s; };
    if (needed == last_needed_ && std::equal(acks.begin(), acks.end(), last_.begin(), last_.end(), alike)) return last_spread_;
    last_ = acks;
    last_needed_ = needed;
    return last_spread_ = quorum_time(acks, needed);
  }

  // One command at a time, in every round; false where it cannot keep up. `each_s`: what a round takes beside.
  bool add_thread(const OperatingPoint& point, const PartitionLoad& partition, double each_s, TimeSpread& sum) const {
    const workload::Service& service = d_.service;
    if (service.processing_s <= 0) return true;
    const std::size_t m = machine(partition.replicas[0]);
    const double alone = service.processing_s / service.rounds / core_[m], exports = service.exporter_s / service.rounds / core_[m];
    const double works = alone * stretch_of_thread(point, m, partition.entries_per_s * alone), takes = works + exports;
    const double rate = seen_ * partition.entries_per_s;
    if (partition.entries_per_s * (alone + exports) > 1 || rate * takes >= 1) return false;
    const bool fixed = service.variability == workload::Service::Variability::fixed;
    const double spread = fixed ? 0 : works * works;  // Variance; the third moment is that of an exponential time and a fixed one.
    const double square = takes * takes + spread, cube = takes * takes * takes + 3 * takes * spread + 2 * works * spread;
    const double rounds = service.rounds;
    const double calm = in_turn_ ? calmer(rate * takes, static_cast<double>(point.partitions.size()), spread / (takes * takes * rounds)) : 1;
    const double waits = calm * mg1_wait_s(rate, takes, square);
    const double visits = alike(rounds, each_s + takes + waits, takes, 1, rate * takes);
    add(sum, {0, rounds * waits, calm * calm * visits * mg1_wait_variance_s2(rate, takes, square, cube)});
    add(sum, times({fixed ? alone + exports : exports, takes, spread + (works - alone) * (works - alone)}, rounds));
    return true;
  }

  // Threads go before all other work, and each has one job at a time: a thread waits only where more of them are busy than the machine has cores.
  // `own`: the share of a core that it needs itself.
  double stretch_of_thread(const OperatingPoint& point, std::size_t m, double own) const {
    double led = 0;
    for (const PartitionLoad& partition : point.partitions) led += machine(partition.replicas[0]) == m ? 1 : 0;
    const double cores = d_.machines[m].usable_cores();
    if (led <= (d_.service.exporter_s > 0 ? 1 : cores)) return 1;  // Exporters leave one core to the rest.
    const double each = own * (1 + d_.service.exporter_s / d_.service.processing_s);
    return stretch_of(cores, std::min(0.999, seen_ * (led * each - own) / cores));
  }

  // How much shorter queues are when every n-th command comes, and not each with chance 1/n: in heavy traffic waiting grows with the sum of both
  // variations, of arrivals and of a command's whole work (Kingman 1961); in light traffic chance decides as before. Several gateways, each with a turn
  // of its own, take back some of it: 0.8 is fitted to the simulation of every command.
  static double calmer(double load, double n, double work_variation) {
    const double heavy = (1 / n + work_variation) / (1 + work_variation);
    return 1 - (1 - heavy) * std::min(load, 0.8);
  }

  const Deployment& d_;
  const State& state_;
  double seen_;
  bool in_turn_;  // Gateways hand commands to the partitions in turn.
  std::vector<workload::Moments> flush_;
  std::vector<double> core_;  // Per machine: work a second.
  std::vector<std::size_t> running_;
  TimeSpread client_;
  std::vector<std::pair<topology::LinkLaw, TimeSpread>> ways_;
  std::vector<std::pair<std::pair<topology::LinkLaw, topology::LinkLaw>, std::vector<double>>> jitters_;
  std::vector<Ack> last_;
  int last_needed_ = -1;
  TimeSpread last_spread_;
};

double mean_of(const std::vector<Way>& ways) {
  double sum = 0;
  for (const Way& way : ways) sum += way.share * way.time.mean_s;
  return ways.empty() ? infinity : sum;
}

// Doubles are exact enough here; long doubles take three times as long.
using InDouble = boost::math::policies::policy<boost::math::policies::promote_double<false>>;

// P(a command takes at most t).
double done_by(const std::vector<Way>& ways, double t) {
  double sum = 0;
  for (const auto& [s, share] : ways) {
    const double over = s.mean_s - s.least_s;
    if (t < s.least_s) continue;
    if (s.variance_s2 <= 1e-12 * s.mean_s * s.mean_s || over <= 0)
      sum += t >= s.mean_s ? share : 0;
    else
      sum += share * boost::math::gamma_p(over * over / s.variance_s2, (t - s.least_s) * over / s.variance_s2, InDouble());
  }
  return sum;
}

double quantile(const std::vector<Way>& ways, double p) {
  double low = 0, high = std::max(1e-9, mean_of(ways)), below = -p, above = done_by(ways, high) - p;
  while (above < 0 && high < 1e9) {
    low = std::exchange(high, 2 * high);
    below = std::exchange(above, done_by(ways, high) - p);
  }
  if (above <= 0) return high;
  std::uintmax_t steps = 100;
  const auto beyond = [&](double t) { return done_by(ways, t) - p; };
  const auto close = [](double a, double b) { return b - a <= 1e-12 * b; };
  return boost::math::tools::toms748_solve(beyond, low, high, below, above, close, steps).second;
}

Latency latency_of(const std::vector<Way>& ways, double per_s) {
  if (ways.empty()) return {per_s, infinity, infinity, infinity, infinity};
  return {per_s, mean_of(ways), quantile(ways, 0.5), quantile(ways, 0.9), quantile(ways, 0.99)};
}

}  // namespace

Latency latency_at(const Deployment& deployment, const State& state, double per_s, workload::Routing routing) {
  // What is not queued for is still a limit.
  if (per_s >= workload::capacity(deployment, state, workload::Routing::free).per_s) return latency_of({}, per_s);
  return latency_of(Paths(deployment, state, 1, routing).at(per_s), per_s);
}

Latency closed_loop(const Deployment& deployment, const State& state, int clients, double think_s) {
  if (clients <= 0) return {};
  Paths paths(deployment, state, (clients - 1.0) / clients);
  const double alone = mean_of(paths.at(1e-9));
  if (std::isinf(alone)) return {};
  // Little's law: clients = rate x (time + thinking). The time grows with the rate, so there is one rate.
  double low = 0;
  double high = std::min(clients / (alone + think_s), workload::capacity(deployment, state, workload::Routing::free).per_s);
  for (int i = 0; i < 50 && high - low > 1e-9 * high; ++i) {
    const double middle = (low + high) / 2;
    (middle * (mean_of(paths.at(middle)) + think_s) > clients ? high : low) = middle;
  }
  const double per_s = low;
  Latency answer = latency_of(paths.at(per_s), per_s);
  // Where a limit without a queue of its own ends the search, clients wait for it.
  const double waits = clients / per_s - think_s - answer.mean_s;
  if (waits > 0) {
    for (double* time : {&answer.mean_s, &answer.p50_s, &answer.p90_s, &answer.p99_s}) *time += waits;
  }
  return answer;
}

}  // namespace nines::analysis
