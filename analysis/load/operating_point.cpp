#include "analysis/load/operating_point.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>

#include "analysis/load/queue.hpp"
#include "models/topology/delay.hpp"
#include "models/workload/batching.hpp"

namespace nines::analysis {
namespace {

using workload::Deployment;
using workload::LeaderFlush;
using workload::Moments;
using workload::State;

class Solver {
 public:
  Solver(const Deployment& deployment, const State& state, double per_s, double seen) : d_(deployment), state_(state), per_s_(per_s), seen_(seen) {}

  OperatingPoint solve() {
    const auto led = std::count_if(state_.leader.begin(), state_.leader.end(), [](std::int16_t leader) { return leader >= 0; });
    OperatingPoint point;
    point.machines.resize(d_.machines.size());
    if (led == 0) return point;
    commands_ = per_s_ / static_cast<double>(led);
    entries_ = commands_ * d_.service.rounds;
    const double entry_bytes = static_cast<double>(d_.service.bytes) / d_.service.rounds;
    full_ = std::max(1.0, std::floor(static_cast<double>(d_.replication.batch_bytes) / std::max(entry_bytes, 1.0)));
    place(point);
    for (std::size_t m = 0; m < d_.machines.size(); ++m) flush_.push_back(workload::moments(d_.machines[m].flush));
    // Twice: what followers get depends on the batches of leaders elsewhere.
    for (int sweep = 0; sweep < 2; ++sweep) {
      point.carried = true;
      for (std::size_t m = 0; m < d_.machines.size(); ++m) point.carried = balance_once(point, m) && point.carried;
    }
    return point;
  }

 private:
  struct Place {
    std::size_t partition, replica;
    double round_trip_s;  // To the leader and back.
  };

  struct Balanced {
    bool is_carried = false;
    MachineLoad load;
    std::vector<ReplicaLoad> replicas;
  };

  void place(OperatingPoint& point) {
    here_.resize(d_.machines.size());
    fixed_work_.assign(d_.machines.size(), 0);
    running_.assign(d_.machines.size(), 0);
    double running = 0;
    for (std::size_t b = 0; b < d_.brokers(); ++b) {
      if (!state_.up[b]) continue;
      ++running_[d_.machine_of[b]];
      ++running;
    }
    const workload::Service& service = d_.service;
    const bool any = d_.entrance == workload::Entrance::any;
    for (std::size_t m = 0; m < d_.machines.size(); ++m) fixed_work_[m] = any && running > 0 ? per_s_ * service.gateway_s * running_[m] / running : 0;
    for (std::size_t p = 0; p < d_.partitions.size(); ++p) {
      if (state_.leader[p] < 0) continue;
      PartitionLoad load{.partition = p, .entries_per_s = entries_, .replicas = {}};
      const auto leader = static_cast<std::size_t>(state_.leader[p]);
      load.replicas.push_back({.broker = leader, .leads = true});
      for (const std::uint16_t broker : d_.partitions[p].brokers) {
        if (broker != leader && state_.up[broker]) load.replicas.push_back({.broker = broker});
      }
      for (std::size_t r = 0; r < load.replicas.size(); ++r) {
        const std::size_t m = d_.machine_of[load.replicas[r].broker];
        const std::size_t broker = load.replicas[r].broker;
        const double round_trip_s = r == 0 ? 0 : topology::mean_delay_s(d_.link(leader, broker)) + topology::mean_delay_s(d_.link(broker, leader));
        here_[m].push_back({point.partitions.size(), r, round_trip_s});
        if (r == 0 && !any) fixed_work_[m] += commands_ * service.gateway_s;
        count_bytes(point, load, r);
        fixed_work_[m] += commands_ * (r == 0 ? service.processing_s + service.leader_s + service.exporter_s : service.follower_s);
      }
      point.partitions.push_back(std::move(load));
    }
  }

  void count_bytes(OperatingPoint& point, const PartitionLoad& partition, std::size_t replica) const {
    const std::size_t m = d_.machine_of[partition.replicas[replica].broker], leader = d_.machine_of[partition.replicas[0].broker];
    const double per_s = commands_ * static_cast<double>(d_.service.bytes);
    const auto add = [](double& used, double bytes_per_s, double most) { used += most > 0 ? bytes_per_s / most : 0; };
    add(point.machines[m].disk_used, per_s, d_.machines[m].writes_bytes_per_s());
    const double network = d_.machines[m].network_bytes_per_s;
    const auto followers = static_cast<std::uint32_t>(partition.replicas.size() - 1);
    if (replica == 0 && d_.service.comes_whole) add(point.machines[m].receiving_used, per_s, network);
    if (replica == 0 || d_.service.followers_serve) add(point.machines[m].sending_used, commands_ * d_.service.read_bytes(followers), network);
    if (m == leader) return;
    add(point.machines[m].receiving_used, d_.replication.sent(per_s), network);
    add(point.machines[leader].sending_used, d_.replication.sent(per_s), d_.machines[leader].network_bytes_per_s);
  }

  // Entries that go into one service: who comes meets `seen_` of the load.
  double batch_of(const Moments& service) const { return seen_ * entries_ * service.mean_s + workload::nobody_arrives(seen_ * entries_, service); }

  // The load of a replica when work on its machine takes `stretch` times as long. Returns its CPU work a second for batches.
  double batch_work(const PartitionLoad& partition, ReplicaLoad& replica, double round_trip_s, std::size_t m, double stretch) const {
    const workload::Service& service = d_.service;
    const double unit = stretch / core_;
    if (replica.leads) {
      if (service.leader_batch_s <= 0) return 0;
      const double one = service.leader_batch_s * unit;
      // The next batch waits for this one's fsync, where that runs beside the followers'.
      const double cycle = one + (d_.replication.leader_flush == LeaderFlush::beside ? flush_[m].mean_s : 0);
      const Moments write{cycle, cycle * cycle};
      replica.batches_per_s = entries_ / std::min(full_, batch_of(write));
      replica.before_s = one + workload::flush_wait_s(seen_ * entries_, write);
      return replica.batches_per_s * service.leader_batch_s;
    }
    // What a leader wrote together is sent together.
    const double together = partition.replicas[0].batches_per_s > 0 ? entries_ / partition.replicas[0].batches_per_s : 1;
    double size = together;
    for (int i = 0; i < 4; ++i) {
      replica.cpu_s = (service.follower_batch_s + size * service.follower_s / service.rounds) * unit;
      replica.ack_s = round_trip_s + replica.cpu_s;
      if (d_.replication.follower_flush) replica.ack_s += flush_[m].mean_s + workload::flush_wait_s(seen_ * replica.batches_per_s, flush_[m]);
      const double sendings = seen_ * entries_ / together;
      const workload::Batches batches = workload::batches(sendings, d_.replication.window, replica.ack_s);
      size = batches.per_s > 0 ? std::clamp(together * sendings / batches.per_s, 1.0, full_) : together;
      replica.batches_per_s = entries_ / size;
      replica.before_s = batches.wait_s;
    }
    return replica.batches_per_s * service.follower_batch_s;
  }

  double work(OperatingPoint& point, std::size_t m, double stretch) const {
    double sum = fixed_work_[m];
    for (const Place& place : here_[m]) {
      PartitionLoad& partition = point.partitions[place.partition];
      sum += batch_work(partition, partition.replicas[place.replica], place.round_trip_s, m, stretch);
    }
    return sum;
  }

  // All that balance() reads.
  std::vector<double> inputs_of(const OperatingPoint& point, std::size_t m) const {
    const workload::Machine& machine = d_.machines[m];
    const MachineLoad& load = point.machines[m];
    std::vector<double> inputs{machine.core(), machine.usable_cores(), machine.flushes_per_s, flush_[m].mean_s, flush_[m].square_s2, fixed_work_[m],
                               running_[m]};
    inputs.insert(inputs.end(), {load.cores_busy, load.utilisation, load.stretch, load.flushes_per_s, load.flush_queue_s});
    for (const Place& place : here_[m]) {
      const std::vector<ReplicaLoad>& replicas = point.partitions[place.partition].replicas;
      const ReplicaLoad& own = replicas[place.replica];
      const double role = own.leads ? 0 : d_.machine_of[replicas.front().broker] == m ? static_cast<double>(place.partition + 1) : -1;
      inputs.insert(inputs.end(), {role, place.round_trip_s, replicas.front().batches_per_s, own.batches_per_s, own.ack_s, own.before_s, own.cpu_s});
    }
    return inputs;
  }

  // A large cluster has only a few kinds of machines.
  bool balance_once(OperatingPoint& point, std::size_t m) {
    const auto [known, is_new] = balanced_.try_emplace(inputs_of(point, m));
    Balanced& result = known->second;
    if (is_new) {
      result.is_carried = balance(point, m);
      result.load = point.machines[m];
      for (const Place& place : here_[m]) result.replicas.push_back(point.partitions[place.partition].replicas[place.replica]);
      return result.is_carried;
    }
    for (const auto field : {&MachineLoad::cores_busy, &MachineLoad::utilisation, &MachineLoad::stretch, &MachineLoad::flushes_per_s, &MachineLoad::flush_queue_s})
      point.machines[m].*field = result.load.*field;
    for (std::size_t i = 0; i < here_[m].size(); ++i) {
      ReplicaLoad& replica = point.partitions[here_[m][i].partition].replicas[here_[m][i].replica];
      const std::size_t broker = replica.broker;
      replica = result.replicas[i];
      replica.broker = broker;
    }
    return result.is_carried;
  }

  // The least stretch with which the machine does the work that this stretch leaves it.
  bool balance(OperatingPoint& point, std::size_t m) {
    const workload::Machine& machine = d_.machines[m];
    MachineLoad& load = point.machines[m];
    core_ = core_rate(d_, state_, m);
    if (core_ <= 0) return false;
    const double cores = machine.usable_cores(), all = core_ * cores;
    const auto enough = [&](double stretch) {
      load.utilisation = work(point, m, stretch) / all;
      return load.utilisation <= 1 && seen_ * load.utilisation < 1 && stretch_of(cores, seen_ * load.utilisation) <= stretch * (1 + 1e-12);
    };
    double high = 1;
    while (!enough(high)) {
      high *= 4;
      if (high > 1e7) return false;
    }
    double low = high > 1 ? high / 4 : 1;
    for (int i = 0; i < 40 && high - low > 1e-9 * high; ++i) {
      const double middle = (low + high) / 2;
      (enough(middle) ? high : low) = middle;
    }
    if (!enough(high)) return false;
    load.stretch = high;
    load.cores_busy = (load.utilisation * all + running_[m] * d_.service.idle_cores) / machine.core();
    count_flushes(point, m);
    return true;
  }

  // How many fsyncs all replicas of a machine begin in a second when each waits `queue_s` for the disk: the longer it waits, the more goes into the next.
  double flushes_per_s(const OperatingPoint& point, std::size_t m, double queue_s) const {
    const Moments alone = flush_[m], takes{alone.mean_s + queue_s, alone.square_s2 + 2 * alone.mean_s * queue_s + queue_s * queue_s};
    double sum = 0;
    for (const Place& place : here_[m]) {
      const ReplicaLoad& replica = point.partitions[place.partition].replicas[place.replica];
      if (replica.leads ? d_.replication.leader_flush == LeaderFlush::none : !d_.replication.follower_flush) continue;
      sum += workload::flushes_per_s(replica.batches_per_s > 0 ? replica.batches_per_s : entries_, takes);
    }
    return sum;
  }

  void count_flushes(OperatingPoint& point, std::size_t m) const {
    MachineLoad& load = point.machines[m];
    load.flush_queue_s = 0;
    const double iops = d_.machines[m].flushes_per_s;
    if (iops > 0) {
      // Those of one replica come one after the other, so each waits for others only: half of one that is being done, and the queue.
      const auto replicas = static_cast<double>(here_[m].size());
      double high = replicas / iops;
      for (int i = 0; i < 50; ++i) {
        const double middle = (load.flush_queue_s + high) / 2, used = flushes_per_s(point, m, middle) / iops;
        const bool waits_longer = used > 1 || seen_ * used * (1 - 1 / replicas) * (0.5 / iops + middle) > middle;
        (waits_longer ? load.flush_queue_s : high) = middle;
      }
    }
    load.flushes_per_s = flushes_per_s(point, m, load.flush_queue_s);
    if (iops > 0) load.flushes_per_s = std::min(load.flushes_per_s, iops);
  }

  const Deployment& d_;
  const State& state_;
  double per_s_, seen_;
  double commands_ = 0, entries_ = 0, full_ = 1, core_ = 1;
  std::vector<std::vector<Place>> here_;  // Per machine.
  std::vector<double> fixed_work_, running_;
  std::vector<Moments> flush_;
  std::map<std::vector<double>, Balanced> balanced_;  // By inputs_of().
};

}  // namespace

double core_rate(const Deployment& deployment, const State& state, std::size_t machine) {
  double running = 0;
  for (std::size_t b = 0; b < deployment.brokers(); ++b) running += deployment.machine_of[b] == machine && state.up[b] ? 1 : 0;
  const workload::Machine& at = deployment.machines[machine];
  return at.core() - running * deployment.service.idle_cores / at.usable_cores();
}

double stretch_of(double servers, double utilisation) {
  if (utilisation <= 0) return 1;
  if (utilisation >= 1) return std::numeric_limits<double>::infinity();
  return 1 + erlang_c(servers, servers * utilisation) / (servers * (1 - utilisation));
}

OperatingPoint operating_point(const Deployment& deployment, const State& state, double per_s, double seen) {
  return Solver(deployment, state, per_s, seen).solve();
}

}  // namespace nines::analysis
