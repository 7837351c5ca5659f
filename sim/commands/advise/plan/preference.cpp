#include "sim/commands/advise/plan/preference.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

int machines_beside_brokers(const Installation* installation) {
  if (installation == nullptr) return 0;
  int all = installation->machine.empty() ? 0 : installation->nodes;
  for (const std::optional<Store>& store : {installation->storage, installation->reports})
    if (store && !store->machine.empty()) all += store->nodes;
  return all;
}

// How many more brokers would give every zone, or every region of several, the same number.
int missing_brokers(const Site& site, int brokers) {
  const int zones = static_cast<int>(site.regions.size() > 1 ? site.regions.size() : site.zones());
  return zones == 0 ? 0 : (zones - brokers % zones) % zones;
}

// Four or five brokers in three zones count as six, and lose against six.
std::pair<int, int> complexity_of(const Choices& choices, const Arrangement& layout) {
  const int missing = missing_brokers(choices.sites[layout.site], layout.brokers);
  const Installation* all = layout.installation ? choices.installations[*layout.installation].get() : nullptr;
  return {layout.brokers + missing + machines_beside_brokers(all), missing > 0 ? layout.brokers : 0};
}

std::optional<Preferred> simplest_near_cheapest(const Choices& choices, PriceList& prices, Judge& judge,
                                                Aim aim, const Judge::Among& among) {
  const std::optional<std::uint64_t> cheapest = judge.cheapest(aim, among);
  if (!cheapest) return std::nullopt;
  Preferred found{*cheapest, *cheapest};
  const double least = prices.of(*cheapest).cost;
  if (!std::isfinite(least)) return found;
  aim.cost = std::min(aim.cost, (1 + price_of_simplicity) * least);
  const auto is_rival = [&](std::uint64_t design) {
    return is_simpler(choices, design, found.design) && among(design);
  };
  while (const std::optional<std::uint64_t> simpler = judge.cheapest(aim, is_rival)) found.design = *simpler;
  return found;
}

}  // namespace

int machines_of(const Design& design) {
  return design.brokers + machines_beside_brokers(design.installation.get());
}

bool is_simpler(const Choices& choices, std::uint64_t one, std::uint64_t other) {
  const Arrangement& own = choices.layout_of(one);
  const Arrangement& rival = choices.layout_of(other);
  return own.site == rival.site && own.copies == rival.copies &&
         complexity_of(choices, own) < complexity_of(choices, rival);
}

Aim without_availability(Aim aim) {
  aim.uptime = aim.promise = aim.succeeded = 0;
  std::erase_if(aim.lines, [](const Expectation& line) { return !is_calculated(line); });
  return aim;
}

std::optional<Preferred> preferred_design(const Choices& choices, PriceList& prices, Judge& judge,
                                          const Aim& aim, const Judge::Among& among) {
  // Simulations take long, so formulas choose a design first. It is usually the only one to be simulated.
  if (judge.must_simulate()) {
    const auto likely = simplest_near_cheapest(choices, prices, judge, without_availability(aim), among);
    if (!likely || judge.cheapest(aim, [&](std::uint64_t design) { return design == likely->design; }))
      return likely;
  }
  return simplest_near_cheapest(choices, prices, judge, aim, among);
}

}  // namespace nines::scenarios
