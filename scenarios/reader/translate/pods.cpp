#include "scenarios/reader/translate/pods.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <limits>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"

namespace nines::scenarios {
namespace {

using PodKind = Packing::Pod::Kind;

constexpr double mebibyte = 1 << 20;

// A share of the part of an amount that lies between the step before and `up_to`.
struct ReserveStep {
  double up_to, share;
};
template <std::size_t Count>
double stepwise(double amount, const std::array<ReserveStep, Count>& steps) {
  double sum = 0, from = 0;
  for (const ReserveStep& step : steps) sum += step.share * std::max(0.0, std::min(amount, step.up_to) - std::exchange(from, step.up_to));
  return sum;
}

// Cores and MiB that the kubelet keeps back. Sources: amazon-eks-ami, bootstrap.sh; GKE before 1.37, "Plan node sizes"; AKS from 1.29 on,
// "Node resource reservations", with the default of Azure CNI Overlay. Other installations of Kubernetes are assumed to be like EKS.
std::pair<double, double> kubelet_reserve(const MachineType& machine, const std::string& provider) {
  const double cores = machine.cores, mib = static_cast<double>(machine.memory_bytes) / mebibyte;
  if (provider == "azure")
    return {stepwise<4>(cores, {{{1, 0.06}, {2, 0.04}, {4, 0.02}, {1024, 0.01}}}), std::min(50 + 20 * 250.0, mib / 4)};  // For 250 pods.
  const double cpu = stepwise<4>(cores, {{{1, 0.06}, {2, 0.01}, {4, 0.005}, {1024, 0.0025}}});
  if (provider == "gcp") return {cpu, 1024 * stepwise<5>(mib / 1024, {{{4, 0.25}, {8, 0.2}, {16, 0.1}, {128, 0.06}, {65'536, 0.02}}})};
  const double most_pods = cores <= 2 ? 29 : cores <= 8 ? 58 : 110;
  return {cpu, 255 + 11 * most_pods};
}

// Cores and MiB that the pods for network, storage and logging request on each node. 2i2c found 454m and 656 MiB on GKE, 195m and 250 MiB on EKS,
// and 226m and 300 MiB on AKS (2i2c-org/infrastructure@a71aed0, daemonset_requests.yaml). The margin above these is an assumption.
std::pair<double, double> system_requests(const std::string& provider) { return provider == "gcp" ? std::pair(0.5, 700.0) : std::pair(0.3, 300.0); }

Resources usual_reserve(const MachineType& machine, const std::string& provider) {
  constexpr double eviction_mib = 100;  // The kubelet's default threshold.
  // Linux sees 7,735 MiB of an m6g.large's 8 GiB, and 7.272 of an n1-standard-2's 7.5 GiB (2i2c-org/infrastructure@08d7ced, instance_capacities.yaml).
  const double hidden_share = provider == "gcp" ? 0.031 : 0.056;
  const auto [cpu, mib] = kubelet_reserve(machine, provider);
  const auto [system_cores, system_mib] = system_requests(provider);
  return {cpu + system_cores, std::llround((mib + system_mib + eviction_mib) * mebibyte + hidden_share * static_cast<double>(machine.memory_bytes))};
}

bool holds(const Resources& room, const Resources& request) { return request.cpu <= room.cpu + 1e-9 && request.memory_bytes <= room.memory_bytes; }

// The most nodes that `others` can fill so far that `pod` fits on none of them. A set of pods is a bit mask.
int most_blocked_nodes(const Resources& room, const Resources& pod, const std::vector<Resources>& others) {
  std::vector<Resources> left(std::size_t{1} << others.size(), room);  // On a node that runs the set.
  std::vector<int> blocked(left.size());
  for (std::size_t set = 1; set < left.size(); ++set) {
    const Resources& before = left[set & (set - 1)];
    const Resources& added = others[static_cast<std::size_t>(std::countr_zero(set))];
    left[set] = {before.cpu - added.cpu, before.memory_bytes - added.memory_bytes};
    for (std::size_t part = set; part != 0; part = (part - 1) & set)
      if (holds(left[part], {}) && !holds(left[part], pod)) blocked[set] = std::max(blocked[set], 1 + blocked[set ^ part]);
  }
  return blocked.back();
}

// The room that is left on the nodes of a pool.
class FreeRoom {
 public:
  explicit FreeRoom(const Packing& packing) : left_(packing.zone_of.size(), packing.room) {}

  void close(std::size_t node) { left_[node] = {-1, -1}; }

  bool put_on(std::size_t node, const Resources& request) {
    if (!holds(left_[node], request)) return false;
    left_[node].cpu -= request.cpu;
    left_[node].memory_bytes -= request.memory_bytes;
    return true;
  }

  bool put_anywhere(const Resources& request) {
    const auto fullest = std::min_element(left_.begin(), left_.end(), [&](const Resources& a, const Resources& b) {
      return std::pair(!holds(a, request), a.cpu) < std::pair(!holds(b, request), b.cpu);
    });
    return fullest != left_.end() && put_on(static_cast<std::size_t>(fullest - left_.begin()), request);
  }

 private:
  std::vector<Resources> left_;
};

// The pods of a pool in one region, which they cannot leave, with their names and clusters.
class PoolPods {
 public:
  PoolPods(const Scenario& scenario, const world::Options& world, const NodePool& pool, RegionId region) : world_(world), pool_(pool) {
    packing.room = room_on(pool.machine, scenario);
    if (!has_known_cores(pool)) packing.room.cpu = std::numeric_limits<double>::infinity();
    for (std::size_t n = 0; n < world.topology.nodes.size(); ++n) {
      if (world.topology.nodes[n].pool != pool.name || world.topology.region_of(NodeId{n}) != region) continue;
      index_of_[NodeId{n}] = packing.zone_of.size();
      packing.zone_of.push_back(world.topology.nodes[n].zone.index());
    }
    for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
      const Cluster& cluster = scenario.clusters[c];
      const std::size_t first = first_broker(scenario, c);
      for (std::size_t b = first; b < first + static_cast<std::size_t>(cluster.brokers); ++b)
        add(world.brokers[b].node, {cluster.request, PodKind::broker}, {"broker " + world.brokers[b].name, c});
      add(cluster.components, scenario.clusters.size() > 1 ? cluster.name + '.' : "", c);
    }
    if (scenario.management) add(scenario.management->components, "management.", 0);
  }

  struct Owner {
    std::string name;
    std::size_t cluster = 0;
    std::uint32_t process = 0;  // Into Services::processes, unless the pod is a broker.
  };
  Packing packing;
  std::vector<Owner> owners;  // By pod.

 private:
  void add(NodeId node, Packing::Pod pod, Owner owner) {
    const auto found = index_of_.find(node);
    if (found == index_of_.end() || pod.request == Resources{}) return;
    pod.node = found->second;
    packing.pods.push_back(pod);
    owners.push_back(std::move(owner));
  }

  void add(const std::vector<Component>& components, const std::string& prefix, std::size_t cluster) {
    for (const Component& component : components) {
      if (component.node_pool != pool_.name) continue;
      for (const services::Component& placed : world_.services.components) {
        if (placed.name != prefix + component.spec.name) continue;
        for (const std::uint32_t number : placed.processes) {
          const services::Process& process = world_.services.processes[number];
          add(process.node, {component.spec.request, process.others.empty() ? PodKind::stateful : PodKind::movable}, {placed.name, cluster, number});
        }
      }
    }
  }

  const world::Options& world_;
  const NodePool& pool_;
  std::map<NodeId, std::size_t> index_of_;
};

// Leaves out what is not known of the pool's machines.
std::string resources_said(const Resources& resources, const NodePool& pool) {
  const std::string cpu = fmt::format("{:g} vCPU", std::round(resources.cpu * 1000) / 1000);
  const std::string memory = analysis::size_said(static_cast<double>(resources.memory_bytes));
  return !has_known_cores(pool) ? memory : pool.machine.memory_bytes == 0 ? cpu : cpu + " and " + memory;
}

struct PendingPod {
  const NodePool* pool = nullptr;
  Packing::Pod pod;
  std::string name;
  Resources room;  // Of an empty node.
  std::optional<std::size_t> lost_zone;
};

bool has_known_size(const NodePool& pool) { return has_known_cores(pool) || pool.machine.memory_bytes > 0; }

std::optional<PendingPod> first_pending(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  for (const NodePool& pool : scenario.topology.pools)
    for (std::size_t region = 0; region < world.topology.regions.size() && has_known_size(pool); ++region) {
      const PoolPods pods(scenario, world, pool, RegionId{region});
      const auto unplaced = first_unplaced(pods.packing);
      if (!unplaced || pods.owners[unplaced->pod].cluster != cluster) continue;
      return PendingPod{&pool, pods.packing.pods[unplaced->pod], pods.owners[unplaced->pod].name, pods.packing.room, unplaced->lost_zone};
    }
  return std::nullopt;
}

// The pods that stay on their nodes, placed. The movable ones are left, the largest first.
struct FixedPods {
  FreeRoom room;
  std::vector<std::size_t> movable{};
  std::optional<std::size_t> unplaced{};

  // The movable pods that find no room in what is left.
  std::vector<std::size_t> pending(const Packing& packing, FreeRoom left) const {
    std::vector<std::size_t> all;
    for (const std::size_t p : movable)
      if (!left.put_anywhere(packing.pods[p].request)) all.push_back(p);
    return all;
  }
};

FixedPods place_fixed_pods(const Packing& packing) {
  const std::vector<Packing::Pod>& pods = packing.pods;
  std::vector<std::size_t> order(pods.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  const auto rank = [&](std::size_t p) { return std::tuple(pods[p].kind, -pods[p].request.cpu, -pods[p].request.memory_bytes); };
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
  FixedPods fixed{FreeRoom(packing)};
  for (auto p = order.begin(); p != order.end() && !fixed.unplaced; ++p) {
    const Packing::Pod& pod = pods[*p];
    if (pod.kind == PodKind::movable)
      fixed.movable.push_back(*p);
    else if (!fixed.room.put_on(pod.node, pod.request) && (pod.kind == PodKind::broker || !fixed.room.put_anywhere(pod.request)))
      fixed.unplaced = *p;
  }
  return fixed;
}

// The movable pods of a pool in one zone that find no room after the loss of some node, although all pods fit.
std::set<std::size_t> stuck_pods(const Packing& packing) {
  if (packing.zone_of.size() < 2 || std::set(packing.zone_of.begin(), packing.zone_of.end()).size() > 1) return {};
  const FixedPods fixed = place_fixed_pods(packing);
  if (fixed.unplaced || fixed.movable.empty() || !fixed.pending(packing, fixed.room).empty()) return {};
  std::set<std::size_t> stuck;
  for (std::size_t node = 0; node < packing.zone_of.size(); ++node) {
    FreeRoom left = fixed.room;
    left.close(node);
    for (const std::size_t pod : fixed.pending(packing, std::move(left))) stuck.insert(pod);
  }
  return stuck;
}

}  // namespace

Resources room_on(const MachineType& machine, const Scenario& scenario) {
  Resources reserve = runs_on_kubernetes(scenario) ? usual_reserve(machine, scenario.catalogs.prices) : Resources{};
  if (scenario.operations)
    reserve = {scenario.operations->reserved_cpu.value_or(reserve.cpu), scenario.operations->reserved_memory_bytes.value_or(reserve.memory_bytes)};
  constexpr std::int64_t unknown = std::int64_t{1} << 60;
  return {std::max(0.0, machine.cores - reserve.cpu), machine.memory_bytes > 0 ? std::max<std::int64_t>(0, machine.memory_bytes - reserve.memory_bytes) : unknown};
}

std::optional<Unplaced> first_unplaced(const Packing& packing) {
  const FixedPods fixed = place_fixed_pods(packing);
  if (fixed.unplaced) return Unplaced{*fixed.unplaced};
  if (const auto pending = fixed.pending(packing, fixed.room); !pending.empty()) return Unplaced{pending.front()};
  const std::set<std::size_t> zones(packing.zone_of.begin(), packing.zone_of.end());
  if (zones.size() < 2 || fixed.movable.empty()) return std::nullopt;
  for (const std::size_t zone : zones) {
    FreeRoom left = fixed.room;
    for (std::size_t node = 0; node < packing.zone_of.size(); ++node)
      if (packing.zone_of[node] == zone) left.close(node);
    if (const auto pending = fixed.pending(packing, std::move(left)); !pending.empty()) return Unplaced{pending.front(), zone};
  }
  return std::nullopt;
}

void hold_pods_without_room(const Scenario& scenario, world::Options& world) {
  if (std::ranges::all_of(world.services.processes, [](const services::Process& one) { return one.others.empty(); })) return;
  for (const NodePool& pool : scenario.topology.pools)
    for (std::size_t region = 0; region < world.topology.regions.size() && has_known_size(pool); ++region) {
      const PoolPods pods(scenario, world, pool, RegionId{region});
      for (const std::size_t pod : stuck_pods(pods.packing)) {
        services::Process& process = world.services.processes[pods.owners[pod].process];
        process.after_loss = process.after_drain = year;
      }
    }
}

int nodes_for_any_order(const Packing& packing) {
  constexpr std::size_t most_pods = 14;  // The search takes 3^n steps. A node for each pod is always enough.
  const std::vector<Packing::Pod>& pods = packing.pods;
  if (pods.size() > most_pods) return static_cast<int>(pods.size());
  int nodes = 0;
  for (const Packing::Pod& last : pods) {
    std::vector<Resources> others;
    for (const Packing::Pod& pod : pods)
      if (&pod != &last) others.push_back(pod.request);
    nodes = std::max(nodes, 1 + most_blocked_nodes(packing.room, last.request, others));
  }
  return nodes;
}

std::optional<Wording> unplaced_pod(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const std::optional<PendingPod> pod = first_pending(scenario, world, cluster);
  if (!pod) return std::nullopt;
  const std::string when = pod->lost_zone ? "Without zone " + analysis::plain(world.topology.zones[*pod->lost_zone].name) + ", no" : "No";
  return fmt::format("{} node of the pool {} has room for {}, which requests {}.", when, analysis::plain(pod->pool->name), analysis::plain(pod->name),
                     resources_said(pod->pod.request, *pod->pool)) +
         as_detail(fmt::format(" A node has {} for pods. Add nodes, use larger ones, or set resources.requests.", resources_said(pod->room, *pod->pool)));
}

std::string unplaced_component(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const std::optional<PendingPod> pod = first_pending(scenario, world, cluster);
  return !pod || pod->pod.kind == PodKind::broker ? "" : pod->name.substr(pod->name.rfind('.') + 1);
}

}  // namespace nines::scenarios
