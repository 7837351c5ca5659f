#include "sim/run/figures/load_study.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "models/workload/losses.hpp"
#include "models/workload/slow_fsync.hpp"
#include "models/workload/storage.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/storage_of.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace {

using workload::Deployment;

// All brokers run again, but the leaders that took over stay leaders: there is no failback.
workload::State unbalanced(const Deployment& deployment, const std::vector<std::uint16_t>& were_down) {
  workload::State state = workload::without(deployment, were_down);
  state.up.assign(deployment.brokers(), 1);
  const workload::State balanced = workload::healthy(deployment);
  for (std::size_t p = 0; p < state.leader.size(); ++p)
    if (state.leader[p] < 0) state.leader[p] = balanced.leader[p];
  return state;
}

std::set<std::uint16_t> distinct_places(const std::vector<std::uint16_t>& place_of) { return {place_of.begin(), place_of.end()}; }

workload::State without_place(const Deployment& deployment, const std::vector<std::uint16_t>& place_of, int place) {
  return workload::without(deployment, workload::brokers_at(place_of, place));
}

// Adds the wait of members with slow disks for the commit of their state. As in the simulation of commands, it is uniform: up to
// one commit for the clients of the leader, and one to two commits for those of a follower.
analysis::Latency with_state_commits(analysis::Latency latency, int fsyncs, const Deployment& deployment) {
  std::vector<double> commit_s;
  commit_s.reserve(deployment.brokers());
  for (const std::uint16_t machine : deployment.machine_of)
    commit_s.push_back(fsyncs * seconds(workload::awaited_fsync(from_seconds(deployment.machines[machine].flush.sample_mean_s()))));
  std::ranges::sort(commit_s);
  const auto members = static_cast<double>(commit_s.size());
  const auto wait_s = [&](double share) {
    const double commits = share * members < 1 ? share * members : 1 + (share * members - 1) / (members - 1);
    return commits * commit_s[static_cast<std::size_t>(share * members)];
  };
  latency.p50_s += wait_s(0.5);
  latency.p90_s += wait_s(0.9);
  latency.p99_s += wait_s(0.99);
  return latency;
}

}  // namespace

ClientLatency client_latency(const Cluster& cluster, const Deployment& deployment, const workload::State& state, double per_s) {
  const workload::Routing routing = cluster.load.kind == Load::Kind::process_instances ? workload::Routing::free : workload::Routing::even;
  analysis::Latency open = analysis::latency_at(deployment, state, per_s, routing);
  if (const std::optional<int> fsyncs = product_of(cluster).state_fsyncs) open = with_state_commits(open, *fsyncs, deployment);
  // The AIMD request limit keeps the mean time of one round at its target: it rejects commands while the mean is higher. For a load just
  // below the capacity, the simulation of single commands then shows these percentiles, as multiples of the target of all rounds.
  constexpr double p50_at_limit = 0.85, p99_at_limit = 1.15;
  const double target_s = seconds(cluster.flow.requests.target) * deployment.service.rounds, most_s = p99_at_limit * target_s;
  if (cluster.flow.requests.kind != workload::RequestLimitOptions::Kind::aimd || open.p99_s <= most_s || !std::isfinite(open.p99_s))
    return {open.p50_s, open.p90_s, open.p99_s};
  return {std::min(open.p50_s, p50_at_limit * target_s), std::min(open.p90_s, most_s), most_s, true};
}

std::string lost_node(const Deployment& deployment, const workload::Loss& loss) {
  const bool is_of_storage =
      loss.left.binding.resource == workload::Resource::secondary_storage && workload::without_a_host(deployment.storage) != deployment.storage;
  return is_of_storage ? "a node of the secondary storage" : deployment.machines[static_cast<std::size_t>(loss.which)].name;
}

LoadStudy::LoadStudy(const Scenario& scenario, const world::Options& world, std::size_t cluster)
    : scenario_(scenario), world_(world), index_(cluster), deployment_(deployment_of(scenario, world, cluster)), demand_(demand_of(scenario.clusters[cluster])) {}

LoadStudy::States LoadStudy::states() const {
  States states;
  const auto add = [&](std::string title, const Deployment& deployment, const workload::State& state, const workload::Capacity& capacity) {
    const bool is_carried = demand_ > 0 && demand_ < capacity.per_s;
    states.all.push_back({std::move(title), capacity, is_carried ? client_latency(cluster(), deployment, state, demand_) : ClientLatency{}});
  };
  const workload::State healthy = workload::healthy(deployment_);
  add("healthy, leaders balanced", deployment_, healthy, workload::capacity(deployment_, healthy));
  if (deployment_.machines.size() > 1) {
    const workload::Loss loss = workload::node_lost(deployment_);
    const auto down = workload::brokers_at(deployment_.machine_of, loss.which);
    const std::string& name = deployment_.machines[static_cast<std::size_t>(loss.which)].name;
    const workload::State returned = unbalanced(deployment_, down);
    add("without " + lost_node(deployment_, loss), deployment_, workload::without(deployment_, down), loss.left);
    add(name + " is back, leads nothing", deployment_, returned, workload::capacity(deployment_, returned));
    if (demand_ > 0) {
      const workload::CatchUp back = workload::catch_up(deployment_, returned, down.front(), demand_, seconds(missed));
      states.catch_up_s = back.seconds;
      if (std::isfinite(back.seconds)) add(name + " catches up", deployment_, returned, back.meanwhile);
    }
  }
  if (distinct_places(deployment_.zone_of).size() > 1) {
    const workload::Loss loss = workload::zone_lost(deployment_);
    add("without zone " + world_.topology.zones[static_cast<std::size_t>(loss.which)].name, deployment_,
        without_place(deployment_, deployment_.zone_of, loss.which), loss.left);
  }
  if (distinct_places(deployment_.region_of).size() > 1) {
    const bool fails_over = world::failover_of(world_, index_) != nullptr;
    const workload::Loss loss = fails_over ? workload::region_lost_with_failover(deployment_) : workload::region_lost(deployment_);
    const Deployment rest = fails_over ? workload::after_failover(deployment_, loss.which) : deployment_;
    add("without region " + world_.topology.regions[static_cast<std::size_t>(loss.which)].name + (fails_over ? ", after a failover" : ""), rest,
        without_place(rest, rest.region_of, loss.which), loss.left);
  }
  return states;
}

std::vector<LoadStudy::CurvePoint> LoadStudy::curve(std::span<const double> shares_of_capacity) const {
  const workload::State healthy = workload::healthy(deployment_);
  const double capacity = workload::capacity(deployment_, healthy).per_s;
  if (!std::isfinite(capacity) || capacity <= 0) return {};
  const workload::Loss loss = deployment_.machines.size() > 1 ? workload::node_lost(deployment_) : workload::Loss{};
  std::vector<CurvePoint> points;
  for (const double share : shares_of_capacity) {
    const double per_s = share * capacity;
    points.push_back({share, per_s, client_latency(cluster(), deployment_, healthy, per_s), {}});
    if (loss.which >= 0 && per_s < loss.left.per_s)
      points.back().node_lost = client_latency(cluster(), deployment_, without_place(deployment_, deployment_.machine_of, loss.which), per_s);
  }
  return points;
}

bool LoadStudy::knows_larger_machines() const { return !cluster().calibration || cluster().calibration->kind != Calibration::Kind::closed_loop; }

std::vector<LoadStudy::Size> LoadStudy::sizes() const {
  std::vector<Size> sizes;
  const auto add = [&](std::string title, const Deployment& changed) {
    double cores = 0;
    for (const workload::Machine& machine : changed.machines) cores += machine.vcpus;
    sizes.push_back({std::move(title), cores, workload::capacity(changed, workload::healthy(changed))});
  };
  add("as it is", deployment_);
  for (const int factor : {2, 4}) {
    if (!knows_larger_machines()) break;
    Deployment larger = deployment_;
    for (workload::Machine& machine : larger.machines) {
      machine.cores *= factor;
      machine.quota *= factor;
      machine.vcpus *= factor;
    }
    larger.storage = storage_of(scenario_, world_, index_, larger);
    add("machines with " + std::to_string(factor) + " x the cores", larger);
  }
  if (cluster().placement != Placement::round_robin || deployment_.brokers() > 100) return sizes;
  for (const int factor : {2, 3}) {
    Scenario wider = scenario_;
    for (NodePool& pool : wider.topology.pools)
      if (std::find(cluster().pools.begin(), cluster().pools.end(), pool.name) != cluster().pools.end()) pool.nodes *= factor;
    wider.clusters[index_].brokers *= factor;
    wider.clusters[index_].partitions *= factor;
    wider.trace.reset();
    wider.script.clear();
    wider.member_steps.clear();
    add(std::to_string(factor) + " x the brokers and nodes", deployment_of(wider, to_world(wider), index_));
  }
  return sizes;
}

std::vector<LoadStudy::Disk> LoadStudy::filling_disks() const {
  const BrokerDisks all(scenario_, world_, index_);
  const Footprint& limits = cluster().footprint;
  std::vector<Disk> disks;
  for (const BrokerDisk& disk : all.all())
    disks.push_back({disk.name, disk.log_per_s, all.time_to_fill(disk, limits.free_for_commands), all.time_to_fill(disk, limits.free_for_replication)});
  return disks;
}

std::vector<std::pair<std::string, double>> LoadStudy::without_each_place() const {
  std::vector<std::pair<std::string, double>> left;
  using StorageNode = workload::SecondaryStorage::Node;
  Deployment rest = deployment_;
  const auto add = [&](const std::vector<std::uint16_t>& place_of, workload::StoragePlace storage_place, const auto& places) {
    for (const std::uint16_t place : distinct_places(place_of)) {
      rest.storage = workload::without_nodes_at(deployment_.storage, storage_place, place);
      left.emplace_back(places[place].name, workload::capacity(rest, without_place(rest, place_of, place)).per_s);
    }
  };
  const std::size_t first = first_broker(scenario_, index_);
  std::vector<std::uint16_t> node_of(deployment_.brokers());
  for (std::size_t b = 0; b < node_of.size(); ++b) node_of[b] = static_cast<std::uint16_t>(world_.brokers[first + b].node.index());
  add(deployment_.region_of, &StorageNode::region, world_.topology.regions);
  add(deployment_.zone_of, &StorageNode::zone, world_.topology.zones);
  add(node_of, &StorageNode::host, world_.topology.nodes);
  return left;
}

}  // namespace nines::scenarios
