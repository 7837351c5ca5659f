// The capacity and latency of a cluster in other states, under other loads and at other sizes, as values. `nines explain` and the page print them.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "analysis/load/latency.hpp"
#include "models/workload/losses.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The latency that clients see, with the cluster's routing and back pressure. It is infinite if the load exceeds the capacity.
struct ClientLatency {
  double p50_s = workload::unlimited, p90_s = workload::unlimited, p99_s = workload::unlimited;
  bool is_limited = false;  // Back pressure rejects some commands to keep it this low.
};
ClientLatency client_latency(const Cluster& cluster, const workload::Deployment& deployment, const workload::State& state, double per_s);

// The name of the node whose loss workload::node_lost() has found to be the worst.
std::string lost_node(const workload::Deployment& deployment, const workload::Loss& loss);

class LoadStudy {
 public:
  LoadStudy(const Scenario& scenario, const world::Options& world, std::size_t cluster);  // Both must outlive the study.

  const Cluster& cluster() const { return scenario_.clusters[index_]; }
  const workload::Deployment& deployment() const { return deployment_; }
  double demand() const { return demand_; }

  struct State {
    std::string title;  // "without zone us-east-1/a"
    workload::Capacity capacity;
    ClientLatency latency;  // At the demand.
  };
  static constexpr Duration missed = 10min;  // The length of the outage from which a follower catches up.
  struct States {
    std::vector<State> all;            // The healthy one, then the worst of each kind.
    std::optional<double> catch_up_s;  // Infinite if a follower never catches up. Absent without load or followers.
  };
  States states() const;

  struct CurvePoint {
    double share = 0, per_s = 0;
    ClientLatency healthy, node_lost;
  };
  std::vector<CurvePoint> curve(std::span<const double> shares_of_capacity) const;

  // The cluster as it is, with more cores per machine, and with more brokers, nodes and partitions in the same proportions.
  struct Size {
    std::string title;
    double cores = 0;
    workload::Capacity capacity;
  };
  std::vector<Size> sizes() const;
  bool knows_larger_machines() const;  // Not if the costs were fitted on one core.

  // How long each disk lasts while exports are stuck, the fullest first. Disks without a size are left out.
  struct Disk {
    std::string machine;
    double log_bytes_per_s = 0;
    Duration rejects_after{0}, stops_after{0};
  };
  std::vector<Disk> filling_disks() const;

  // The name of each region, zone and node of the cluster, and the capacity without it.
  std::vector<std::pair<std::string, double>> without_each_place() const;

 private:
  const Scenario& scenario_;
  const world::Options& world_;
  std::size_t index_;
  workload::Deployment deployment_;
  double demand_;
};

}  // namespace nines::scenarios
