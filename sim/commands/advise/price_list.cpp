#include "sim/commands/advise/price_list.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <queue>
#include <utility>

#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/advise/reading.hpp"

namespace nines::scenarios {
namespace {

constexpr double unbounded = std::numeric_limits<double>::infinity();
constexpr double for_rounding = 0.002;  // Bounds are this much wider than calculated.

bool is_within(const Figures& figures, const PriceList::Limits& limits) { return !(figures.cost > limits.cost) && figures.healthy >= limits.per_s; }

}  // namespace

PriceList::PriceList(Choices choices, Space space, int jobs, std::function<bool()> interrupted)
    : choices_(std::move(choices)),
      space_(std::move(space)),
      jobs_(jobs),
      interrupted_(std::move(interrupted)),
      figures_(choices_.designs()),
      bounds_(choices_.designs(), {.cost = 0, .healthy = unbounded}) {
  for (std::size_t site = 0; site < choices_.sites.size(); ++site) bound_site(site);
  for (std::uint64_t design = 0; design < figures_.size(); ++design) check_bounds(design);
  sort_by_bounds();
}

PriceList::PriceList(Choices choices, Space space, const std::vector<Figures>& known)
    : choices_(std::move(choices)), space_(std::move(space)), figures_(known.begin(), known.end()), bounds_(known) {
  sort_by_bounds();
}

std::uint64_t PriceList::index_of(std::size_t layout, std::size_t machine, std::size_t disk) const {
  return (std::uint64_t{layout} * choices_.machines.size() + machine) * choices_.disks.size() + disk;
}

// Without prices, the design with the fewest cores is best. At the same price, fewer partitions have fewer elections.
PriceList::Rank PriceList::rank_of(std::uint64_t design, double cost) const {
  const bool has_price = std::isfinite(cost);
  return {has_price ? cost : unbounded, has_price ? 0 : choices_.cores_of(design), choices_.layout_of(design).partitions, design};
}

void PriceList::sort_by_bounds() {
  std::vector<Rank> ranks;
  ranks.reserve(bounds_.size());
  for (std::uint64_t design = 0; design < bounds_.size(); ++design) ranks.push_back(rank_of(design, bounds_[design].cost));
  std::sort(ranks.begin(), ranks.end());
  by_bound_.clear();
  for (const Rank& rank : ranks) by_bound_.push_back(std::get<std::uint64_t>(rank));
}

void PriceList::price(const std::vector<std::uint64_t>& designs) {
  std::vector<std::uint64_t> unknown;
  std::copy_if(designs.begin(), designs.end(), std::back_inserter(unknown), [&](std::uint64_t design) { return !figures_[design]; });
  const std::vector<Figures> found = figures_of(space_, unknown, choices_.cluster, jobs_, interrupted_);
  for (std::size_t i = 0; i < unknown.size(); ++i) figures_[unknown[i]] = found[i];
}

void PriceList::check_bounds(std::uint64_t design) {
  const std::optional<Figures>& figures = figures_[design];
  if (!figures || figures->healthy <= 0) return;
  const Figures& bounds = bounds_[design];
  if (rank_of(design, figures->cost) < rank_of(design, bounds.cost) || figures->healthy > bounds.healthy) is_bound_broken_ = true;
}

// The surcharges come from the site's smallest layout whose brokers have their machines to themselves.
void PriceList::bound_site(std::size_t site) {
  std::vector<std::size_t> layouts;
  for (std::size_t layout = 0; layout < choices_.layouts.size(); ++layout)
    if (choices_.layouts[layout].site == site) layouts.push_back(layout);
  const auto is_model = [&](std::size_t layout) { return choices_.layouts[layout].resources.cpu == 0 && of(index_of(layout, 0, 0)).healthy > 0; };
  const auto model = std::find_if(layouts.begin(), layouts.end(), is_model);
  if (model == layouts.end()) return;
  std::vector<std::uint64_t> types, bases;
  for (std::size_t machine = 0; machine < choices_.machines.size(); ++machine) types.push_back(index_of(*model, machine, 0));
  price(types);
  bound_capacities(layouts, *model);

  const auto is_cheaper = [&](std::uint64_t a, std::uint64_t b) { return rank_of(a, of(a).cost) < rank_of(b, of(b).cost); };
  const auto cheapest = static_cast<std::size_t>(std::min_element(types.begin(), types.end(), is_cheaper) - types.begin());
  for (const std::size_t layout : layouts)
    for (std::size_t disk = 0; disk < choices_.disks.size(); ++disk) bases.push_back(index_of(layout, cheapest, disk));
  price(bases);
  for (const std::uint64_t base : bases) {
    const std::size_t layout = choices_.layout_index(base);
    // Regions have different prices, so only the brokers that they share evenly count.
    const int brokers = choices_.layouts[layout].brokers, regions = static_cast<int>(choices_.sites[site].regions.size());
    const double times = static_cast<double>(brokers - brokers % regions) / choices_.layouts[*model].brokers;
    for (std::size_t machine = 0; machine < types.size(); ++machine) {
      if (of(base).healthy <= 0 || of(types[machine]).healthy <= 0) continue;  // An invalid design has no price to go by.
      const double surcharge = times * (of(types[machine]).cost - of(types[cheapest]).cost);
      bounds_[index_of(layout, machine, base % choices_.disks.size())].cost = (1 - for_rounding) * (of(base).cost + surcharge);
    }
  }
}

// Counts only the work that each command needs for itself, on all cores of the machines.
void PriceList::bound_capacities(const std::vector<std::size_t>& layouts, std::size_t model) {
  for (std::size_t machine = 0; machine < choices_.machines.size(); ++machine) {
    auto scenario = space_.without_trace(index_of(model, machine, 0));
    if (!scenario || !*scenario) continue;
    (*scenario)->trace.reset();
    const Evaluation evaluation = Evaluator().evaluate(std::move(**scenario));
    const workload::Deployment deployment = deployment_of(evaluation.scenario(), evaluation.world(), choices_.cluster);
    double core = 0, cores = 0;
    for (const workload::Machine& one : deployment.machines) {
      core = std::max(core, one.core());
      cores = std::max<double>(cores, one.cores);
    }
    const workload::Service& service = deployment.service;
    for (const std::size_t index : layouts) {
      const Arrangement& layout = choices_.layouts[index];
      const double work_s = service.processing_s + service.leader_s + service.exporter_s + (layout.copies - 1) * service.follower_s;
      const double most = core * std::min(layout.brokers * cores / work_s, layout.partitions / service.processing_s);
      for (std::size_t disk = 0; disk < choices_.disks.size(); ++disk) bounds_[index_of(index, machine, disk)].healthy = (1 + for_rounding) * most;
    }
  }
}

const Figures& PriceList::of(std::uint64_t design) {
  std::optional<Figures>& figures = figures_[design];
  if (!figures) {
    if (interrupted_ && interrupted_()) throw SearchInterrupted{};
    figures = figures_of(space_, design, choices_.cluster);
    check_bounds(design);
  }
  return *figures;
}

void PriceList::price_all() {
  price(by_bound_);
  for (std::uint64_t design = 0; design < bounds_.size(); ++design) bounds_[design] = of(design);
  is_bound_broken_ = false;
  sort_by_bounds();
}

std::optional<std::uint64_t> PriceList::find(const Limits& limits, const Test& is_wanted, const Test& is_found) {
  std::priority_queue<Rank, std::vector<Rank>, std::greater<>> waiting;  // Priced, but a later design may be cheaper.
  for (std::size_t next = 0; next < by_bound_.size() || !waiting.empty();) {
    if (is_bound_broken_) {
      price_all();
      waiting = {};
      next = 0;
    }
    if (next < by_bound_.size() && (waiting.empty() || rank_of(by_bound_[next], bounds_[by_bound_[next]].cost) < waiting.top())) {
      const std::uint64_t design = by_bound_[next++];
      if (is_within(bounds_[design], limits) && is_wanted(design) && is_within(of(design), limits)) waiting.push(rank_of(design, of(design).cost));
      continue;
    }
    const auto design = std::get<std::uint64_t>(waiting.top());
    waiting.pop();
    if (is_found(design)) return design;
  }
  return std::nullopt;
}

std::optional<std::uint64_t> PriceList::cheapest_valid() {
  const Test any = [](std::uint64_t) { return true; };
  return find({.per_s = std::numeric_limits<double>::min()}, any, any);
}

}  // namespace nines::scenarios
