#include "scenarios/reader/schema/resolve/evictions.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines::scenarios {
namespace {

failure::Mode default_evictions() {
  failure::Mode mode = new_mode(eviction_mode);
  mode.scope = failure::Scope::pool_in_zone;
  mode.ends = failure::Holder::node;  // The provider takes the machine away.
  mode.up_time = Law::exponential(from_seconds(seconds(year) / 1.2));
  mode.rate_per_year = {0.3, 12};
  mode.duration = Law::lognormal(10min, 1.2);
  mode.duration_factor = {0.3, 6};
  mode.escalation = failure::Escalation{.to = failure::Scope::spot_in_region, .probability = 0.1, .range = {0.02, 0.3}};
  mode.source =
      "assumption: 10 % of spot machines a month, all of a pool in one zone together; the classes of AWS's Spot Instance Advisor range from below 5 "
      "% "
      "to above 20 % (sparecores.com, 2024-04-16); duration range (assumption): from a new machine at once to hours without spare capacity; "
      "escalation (assumption): one eviction in ten takes the spot machines of all zones";
  return mode;
}

const ModeDocument* written_evictions(const std::vector<ModeDocument>& modes) {
  const auto found = std::find_if(modes.begin(), modes.end(), [](const ModeDocument& mode) { return *mode.name == eviction_mode; });
  return found == modes.end() ? nullptr : &*found;
}

bool is_own_definition(const ModeDocument* mode) {
  Context ignored;
  return mode != nullptr && check_new_mode(*mode, {}, ignored);
}

Place place_of_purchase(const CostsDocument& costs, const std::string& pool) {
  for (const PoolCostsDocument& one : costs.pools)
    if (*one.name == pool) return one.purchase.place;
  return costs.purchase.place;
}

}  // namespace

cost::Purchase purchase_of(const Costs& costs, const NodePool& pool) {
  const auto found = std::find_if(costs.pools.begin(), costs.pools.end(), [&](const PoolCosts& one) { return one.name == pool.name; });
  return found == costs.pools.end() ? costs.purchase : found->purchase;
}

std::vector<std::string> spot_pools(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const NodePool& pool : scenario.topology.pools)
    if (purchase_of(scenario.costs, pool) == cost::Purchase::spot) names.push_back(pool.name);
  return names;
}

void add_evictions(const Document& document, Scenario& scenario, Context& context) {
  const ModeDocument* written = written_evictions(document.faults.modes);
  const std::vector<std::string> spot = spot_pools(scenario);
  if (is_own_definition(written) || (written == nullptr && spot.empty())) return;
  if (written != nullptr || scenario.catalogs.faults != "none") return scenario.faults.push_back(default_evictions());
  for (const PoolDocument& pool : *document.topology.pools)
    if (pool.faults.empty() && std::find(spot.begin(), spot.end(), *pool.name) != spot.end())
      context.warning(place_of_purchase(document.costs, *pool.name),
                      fmt::format("the spot machines of '{}' are never evicted, because catalogs.faults is none", *pool.name) +
                          as_hint("; 'faults: {eviction: {}}' adds evictions"));
}

bool is_default_eviction(const failure::Mode& mode) { return mode.name == eviction_mode && mode.source == default_evictions().source; }

void confine_evictions(const Document& document, Scenario& scenario, Context& context) {
  const ModeDocument* written = written_evictions(document.faults.modes);
  const auto mode = std::find_if(scenario.faults.begin(), scenario.faults.end(), [](const failure::Mode& one) { return one.name == eviction_mode; });
  if (mode == scenario.faults.end() || is_own_definition(written)) return;
  std::vector<std::string> pools = spot_pools(scenario);
  if (written != nullptr && pools.empty())
    context.warning(written->name.place, "'faults.eviction' has no effect: no node pool has 'purchase: spot' under costs");
  for (const PoolDocument& pool : *document.topology.pools)
    if (written_evictions(pool.faults) != nullptr) std::erase(pools, *pool.name);
  if (pools.empty())
    scenario.faults.erase(mode);
  else if (failure::has_pool(mode->scope))
    mode->pools = std::move(pools);
}

}  // namespace nines::scenarios
