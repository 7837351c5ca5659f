#include "analysis/load/storage_losses.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "models/services/exports.hpp"
#include "models/workload/capacity.hpp"
#include "models/world/consequences.hpp"
#include "models/world/full_disks.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

// Calls visit(element, effect, share of time) for each random or scripted fault.
template <class Visit>
void for_each_fault(const world::Options& world, const failure::Site& site, const Visit& visit) {
  for (const auto* modes : {&world.modes, &world.services.modes})
    for (const failure::Mode& mode : *modes) {
      if (!services::takes_away(mode.effect) || failure::is_link(mode.scope)) continue;
      const double share = world::faults_per_s(mode) * world::mean_repair_s(mode), grows = mode.escalation ? mode.escalation->probability : 0;
      for (const failure::Element& element : failure::elements_of(site, mode)) {
        visit(element, mode.effect, share * (1 - grows));
        if (mode.escalation) visit(failure::enclosing(site, element, mode.escalation->to), mode.effect, share * grows);
      }
    }
  for (const failure::ScriptedFault& fault : world.script) {
    const Duration lasts = std::clamp(world.horizon - fault.at, Duration{0}, fault.duration);
    visit(failure::find_element(site, fault.on).element, effect_of(fault, world.modes), seconds(lasts) / seconds(world.horizon));
  }
}

// `chance` has the probability of each number of lost nodes. Adds a fault that takes so many for this share of time.
void add_fault(std::size_t nodes, double share, std::vector<double>& chance) {
  for (std::size_t lost = chance.size(); lost-- > 0;) chance[lost] = chance[lost] * (1 - share) + (lost >= nodes ? chance[lost - nodes] * share : 0);
}

}  // namespace

StorageLosses storage_losses(const world::Options& world, std::size_t cluster, const workload::Deployment& deployment, std::size_t first_broker, double demand_per_s) {
  const services::Exporter* exporter = world::exporter_of(world, cluster);
  const std::size_t nodes = deployment.storage.nodes.size();
  if (exporter == nullptr || nodes < 3 || deployment.storage.records_per_s <= 0 || deployment.service.exported <= 0) return {};
  const auto left_without = [&](std::size_t lost) {
    return deployment.storage.records_per_s / deployment.service.exported * static_cast<double>(nodes - lost) / static_cast<double>(nodes);
  };
  std::map<std::vector<std::uint16_t>, double> capacities;
  const auto capacity_without = [&](const std::vector<std::uint16_t>& down) {
    const auto [known, is_new] = capacities.try_emplace(down);
    if (is_new) known->second = workload::capacity(deployment, workload::without(deployment, down)).per_s;
    return known->second;
  };
  std::vector<double> chance((nodes + 1) / 2);  // Without a majority, the storage stops and holds nothing back.
  if (left_without(chance.size() - 1) >= capacity_without({})) return {};
  chance.front() = 1;
  const failure::Site site = world::site_of(world);
  const services::StorageFaults storage(world.services, *exporter, site);
  const world::Consequences consequences(world, cluster);
  StorageLosses losses;
  for_each_fault(world, site, [&](const failure::Element& element, failure::Effect effect, double share) {
    const std::vector<std::size_t> taken = storage.taken_by(element, effect);
    if (taken.empty() || storage.stops_without(taken)) return;
    const auto lost = static_cast<std::size_t>(storage.most_lost(taken));
    std::vector<std::uint16_t> down;
    if (element.scope != failure::Scope::component)
      for (const std::uint32_t broker : consequences.inside(element.scope, element.a))
        down.push_back(static_cast<std::uint16_t>(broker - first_broker));
    const double otherwise = capacity_without(down);
    losses.per_s += share * std::max(0.0, otherwise - left_without(lost));
    if (otherwise >= demand_per_s) add_fault(lost, share, chance);
  });
  for (std::size_t lost = 1; lost < chance.size(); ++lost) losses.short_share += left_without(lost) < demand_per_s ? chance[lost] : 0;
  return losses;
}

}  // namespace nines::analysis
