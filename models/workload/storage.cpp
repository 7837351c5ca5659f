#include "models/workload/storage.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "models/workload/bottlenecks.hpp"

namespace nines::workload {

SecondaryStorage without_nodes_at(SecondaryStorage storage, StoragePlace place, std::size_t which) {
  const auto is_lost = [&](const SecondaryStorage::Node& node) { return node.*place == which; };
  const std::size_t all = storage.nodes.size(), lost = static_cast<std::size_t>(std::count_if(storage.nodes.begin(), storage.nodes.end(), is_lost));
  if (lost == 0) return storage;
  // Only one of the two storages of a dual-region cluster is listed. If it is lost with its region, the other one is the limit.
  if (2 * lost >= all) return place == &SecondaryStorage::Node::region ? storage : SecondaryStorage{};
  std::erase_if(storage.nodes, is_lost);
  storage.records_per_s *= static_cast<double>(all - lost) / static_cast<double>(all);
  return storage;
}

SecondaryStorage without_a_host(const SecondaryStorage& storage) {
  SecondaryStorage least = storage;
  for (const SecondaryStorage::Node& node : storage.nodes) {
    SecondaryStorage left = without_nodes_at(storage, &SecondaryStorage::Node::host, node.host);
    if (!left.nodes.empty() && left.nodes.size() < least.nodes.size()) least = std::move(left);
  }
  return least;
}

bool can_stop_with(const SecondaryStorage& storage, StoragePlace place) {
  return std::any_of(storage.nodes.begin(), storage.nodes.end(),
                     [&](const SecondaryStorage::Node& node) { return without_nodes_at(storage, place, node.*place).nodes.empty(); });
}

double export_capacity(const Deployment& deployment, const State& state, double commands_per_s) {
  Bottlenecks law(deployment, state);
  if (law.rows.size() < deployment.partitions.size()) return 0;
  const Service& service = deployment.service;
  double most = deployment.storage.records_per_s > 0 ? deployment.storage.records_per_s : unlimited;
  if (service.exporter_s <= 0 || service.exported <= 0) return most;
  law.add_up();
  const auto partitions = static_cast<double>(deployment.partitions.size());
  std::vector<int> led(deployment.machines.size());
  for (const Row& row : law.rows) ++led[row.machine];
  for (std::size_t m = 0; m < led.size(); ++m) {
    if (led[m] == 0) continue;
    const Sum& cpu = law.sums[m][use_cpu];
    const double left = cpu.limit - (cpu.slope - led[m] * service.exporter_s) * commands_per_s / partitions;
    const double each = std::clamp(left / led[m], 0.0, cpu.limit / deployment.machines[m].usable_cores());
    most = std::min(most, partitions * each / service.exporter_s * service.exported);
  }
  return most;
}

}  // namespace nines::workload
