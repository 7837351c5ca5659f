#include "models/failure/detail/budget.hpp"

#include <algorithm>

#include "models/failure/timeline.hpp"

namespace nines::failure {

bool counts_against_budget(Effect effect, Scope scope) { return !is_link(scope) && traits(effect).takes_brokers(); }

BrokersIn::BrokersIn(const Site& site) {
  for (std::uint32_t b = 0; b < site.brokers.size(); ++b) {
    if (site.broker_cluster[b] == Site::nowhere) continue;
    brokers_[{Scope::broker, b}].push_back(b);
    for (const Scope scope : {Scope::node, Scope::pool_in_zone, Scope::spot_in_region, Scope::rack, Scope::zone, Scope::region, Scope::cluster}) {
      if (names_of(site, scope).empty()) continue;
      if (const Element whole = enclosing(site, {Scope::broker, b, 0}, scope); whole.scope == scope) brokers_[{scope, whole.a}].push_back(b);
    }
  }
}

std::span<const std::uint32_t> BrokersIn::operator[](const Element& element) const {
  const auto found = brokers_.find({element.scope, element.a});
  if (found == brokers_.end()) return {};
  return found->second;
}

DisruptionBudget::DisruptionBudget(const Site& site)
    : brokers_in_(site), cluster_(site.broker_cluster), faults_(site.brokers.size()), unavailable_(site.clusters.size()) {
  for (const std::uint32_t cluster : cluster_) readiness_.push_back(cluster < site.returns.size() ? site.returns[cluster].readiness : Readiness{});
}

// An announcement counts like a fault that ends at once. That covers the time until the stop begins.
void DisruptionBudget::note(const Change& change) {
  if (change.stage == Stage::widen || !counts_against_budget(change.effect, change.element.scope)) return;
  if (change.stage != Stage::begin) {
    Duration wait = change.stage == Stage::announce ? notice + 1ns : 0ns;
    for (const std::uint32_t b : brokers_in_[change.element]) wait = std::max(wait, readiness_[b].after(change.start));
    const Instant ready = after(change.at, wait);
    const auto is_earlier = [&](const auto& expiry) { return expiry.first <= ready; };
    expiries_.emplace(std::partition_point(expiries_.begin(), expiries_.end(), is_earlier), ready, change.element);
  }
  if (change.stage == Stage::end) return;
  for (const std::uint32_t b : brokers_in_[change.element])
    if (faults_[b]++ == 0) ++unavailable_[cluster_[b]];
}

void DisruptionBudget::expire() {
  for (const std::uint32_t b : brokers_in_[expiries_.front().second])
    if (--faults_[b] == 0) --unavailable_[cluster_[b]];
  expiries_.pop_front();
}

bool DisruptionBudget::allows(const Element& element, int most) const {
  const std::span<const std::uint32_t> brokers = brokers_in_[element];
  return std::all_of(brokers.begin(), brokers.end(), [&](std::uint32_t broker) {
    int own = 0, others = unavailable_[cluster_[broker]];
    for (const std::uint32_t b : brokers) {
      if (cluster_[b] != cluster_[broker]) continue;
      ++own;
      if (faults_[b] > 0) --others;
    }
    return others == 0 || others + own <= most;
  });
}

}  // namespace nines::failure
