#include "scenarios/reader/schema/resolve/data_faults.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/reader/schema/data_lifetime.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view dead_nodes = "node-replacement", lost_volumes = "volume-loss", operator_errors = "operator-error",
                           deletions = "data-deletion";

template <class Modes>
auto* mode_called(Modes& modes, std::string_view name) {
  const auto found = std::find_if(modes.begin(), modes.end(), [&](const failure::Mode& mode) { return mode.name == name; });
  return found == modes.end() ? nullptr : &*found;
}

const ModeDocument* written_mode(const std::vector<ModeDocument>& modes, std::string_view name) {
  const auto found = std::find_if(modes.begin(), modes.end(), [&](const ModeDocument& mode) { return *mode.name == name; });
  return found == modes.end() ? nullptr : &*found;
}

bool sets_effect(const std::vector<ModeDocument>& modes, std::string_view name) {
  const ModeDocument* written = written_mode(modes, name);
  return written != nullptr && written->effect.given;
}

// The pools that the mode hits, whose disks are on the network by the scenario's own words.
std::vector<std::string> pools_with_volumes(const Document& document, const Scenario& scenario, const failure::Mode& mode) {
  std::vector<std::string> names;
  for (const PoolDocument& written : *document.topology.pools)
    for (const NodePool& pool : scenario.topology.pools) {
      const bool is_hit = mode.pools.empty() || std::find(mode.pools.begin(), mode.pools.end(), pool.name) != mode.pools.end();
      const bool has_volumes = pool.disk.lifetime ? pool.disk.lifetime == failure::Holder::volume : written.disk.type.given && pool.disk.is_on_network;
      if (pool.name == *written.name && is_hit && has_volumes && !sets_effect(written.faults, dead_nodes)) names.push_back(pool.name);
    }
  return names;
}

// Gives the mode another effect on some of the pools that it hits. Modes for single pools are added to `of_pools`.
void set_effect_on(const std::vector<std::string>& pools, failure::Effect effect, const Scenario& scenario, failure::Mode& mode,
                   std::vector<failure::Mode>& of_pools) {
  if (pools.empty()) return;
  if (pools.size() == (mode.pools.empty() ? scenario.topology.pools.size() : mode.pools.size())) {
    mode.effect = effect;
    return;
  }
  if (mode.pools.empty())
    for (const NodePool& pool : scenario.topology.pools) mode.pools.push_back(pool.name);
  for (const std::string& pool : pools) {
    std::erase(mode.pools, pool);
    failure::Mode& own = of_pools.emplace_back(mode);
    own.name.insert(0, pool + '/');
    own.pools = {pool};
    own.effect = effect;
  }
}

// A fault has one effect on all brokers that it hits.
void warn_of_mixed_lifetimes(const Document& document, const Scenario& scenario, Context& context) {
  const std::vector<const NodePool*> pools = pools_with_brokers(scenario);
  for (const PoolDocument& written : *document.topology.pools) {
    const Written<failure::Holder>& lifetime = written.disk.lifetime;
    if (!lifetime.given || !lifetime.ok || *lifetime >= failure::Holder::node) continue;
    const auto other = std::ranges::find_if(pools, [&](const NodePool* pool) { return pool->disk.lifetime != *lifetime; });
    if (std::ranges::count(pools, *written.name, &NodePool::name) == 0)
      context.warning(lifetime.place, "this lifetime has no effect, because the pool has no brokers");
    else if (other != pools.end())
      context.warning(lifetime.place, "the pool '" + (*other)->name +
                                          "' has a different lifetime. The figures assume the shorter one for all brokers and controllers");
  }
}

}  // namespace

void follow_larger_modes(const Document& document, const FaultCatalog* catalog, Scenario& scenario) {
  if (catalog == nullptr) return;
  for (const auto& names : {std::pair{deletions, operator_errors}, std::pair{lost_volumes, dead_nodes}}) {
    const failure::Mode *listed = mode_called(catalog->modes, names.second), *whole = mode_called(scenario.faults, names.second);
    failure::Mode* part = mode_called(scenario.faults, names.first);
    if (listed == nullptr || part == nullptr || written_mode(document.faults.modes, names.first) != nullptr) continue;
    if (whole == nullptr) {
      std::erase_if(scenario.faults, [&](const failure::Mode& mode) { return mode.name == names.first; });
    } else if (const double rarer = whole->up_time.mean_s() / listed->up_time.mean_s(); part->deletes && rarer != 1 && rarer > 0) {
      constexpr double rarest_s = 1e5 * 365.25 * 86'400;  // As for a rate that a scenario writes.
      const double by = std::min(rarer, rarest_s / part->up_time.mean_s());
      part->up_time = part->up_time.stretched(by);
      part->rate_per_year = {part->rate_per_year.low / by, part->rate_per_year.high / by};
    }
  }
}

void keep_network_volumes(const Document& document, Scenario& scenario) {
  if (sets_effect(document.faults.modes, dead_nodes)) return;
  std::vector<failure::Mode> of_pools;
  for (failure::Mode& mode : scenario.faults) {
    if (failure::stem_of(mode) != dead_nodes || !loses(mode, failure::Scope::node)) continue;
    set_effect_on(pools_with_volumes(document, scenario, mode), failure::Effect::stop, scenario, mode, of_pools);
  }
  scenario.faults.insert(scenario.faults.end(), of_pools.begin(), of_pools.end());
}

void keep_data_on_ecs_hosts(const Document& document, Scenario& scenario, Context& context) {
  if (!document.operations || *document.operations->platform != "ecs") return;
  for (NodePool& pool : scenario.topology.pools) {
    if (pool.disk.lifetime || pool.disk.type == "nfs" || pool.disk.type == "memory") continue;
    pool.disk.lifetime = failure::Holder::node;
    context.explain_default("topology.nodePools." + pool.name + ".disk.lifetime", "node",
                            "Amazon ECS Developer Guide, Use Amazon EBS volumes with Amazon ECS: a task cannot attach an existing volume");
  }
}

void lose_disks_with_nodes(Scenario& scenario) {
  const std::vector<const NodePool*> with_brokers = pools_with_brokers(scenario);
  const auto loses_disks = [](const NodePool* pool) { return pool->disk.lifetime.value_or(failure::Holder::volume) <= failure::Holder::node; };
  if (std::ranges::none_of(with_brokers, loses_disks)) return;
  std::vector<failure::Mode> of_pools;
  for (failure::Mode& mode : scenario.faults) {
    if (failure::stem_of(mode) != dead_nodes || mode.scope != failure::Scope::node || mode.effect != failure::Effect::stop) continue;
    std::vector<std::string> losing;
    for (const NodePool& pool : scenario.topology.pools) {
      const bool is_hit = mode.pools.empty() || std::ranges::count(mode.pools, pool.name) > 0;
      // The effect does not matter on other pools, so they need no mode of their own.
      if (is_hit && (loses_disks(&pool) || std::ranges::count(with_brokers, &pool) == 0)) losing.push_back(pool.name);
    }
    set_effect_on(losing, failure::Effect::replace, scenario, mode, of_pools);
  }
  scenario.faults.insert(scenario.faults.end(), of_pools.begin(), of_pools.end());
}

void empty_brokers_with_holders(const Document& document, Scenario& scenario, Context& context) {
  warn_of_mixed_lifetimes(document, scenario, context);
  const DataLifetime lifetime(scenario);
  for (failure::Mode& mode : scenario.faults) mode.effect = lifetime.effect_of(mode.effect, mode.scope, mode.ends);
}

}  // namespace nines::scenarios
