#include "analysis/exact/procedures/budget.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace nines::analysis {

SolvedBudget::SolvedBudget(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin)
    : margin_(margin), fatal_(model.brokers.size()), is_rough_(!model.crews.empty()), added_(options.modes.size()) {
  for (const auto& voters : model.clusters[cluster].partitions) fatal_ = std::min(fatal_, (voters.size() + 1) / 2);
  std::vector<std::uint32_t> faults;
  for (const Impact& impact : impacts) {
    const std::uint16_t m = model.atoms[impact.atom].mode;
    const auto budget = static_cast<std::size_t>(options.modes[m].most_unavailable);
    const bool counts = !failure::is_link(model.atoms[impact.atom].element.scope);
    if (counts) counted_.push_back(impact.atom);
    if (options.modes[m].rollout) continue;  // SolvedUpgrade has the work that overlaps with an update.
    if (impact.stopped > 0) {
      if (budget > 0) fatal_work_.push_back(impact.atom);
      continue;
    }
    faults.push_back(impact.atom);
    members_.push_back({.mode = m, .brokers = impact.brokers.size(), .is_planned = budget > 0, .counts = counts, .starts = model.atoms[impact.atom].start_s > 0});
    if (budget == 0) continue;
    is_rough_ = is_rough_ || (budget_ > 0 && budget != budget_);
    budget_ = std::max(budget_, budget);
    replace_fault(model, cluster, impact.atom);
  }
  if (budget_ == 0) return;
  overlaps_.emplace(model, cluster, model.clusters[cluster].partitions, std::move(faults), Submodel::Repairs::begin_at_once);
  for (const Member& member : members_)
    if (!added_[member.mode]) added_[member.mode] = append_atom(model, cluster, member.mode, Atom::Role::added);
}

// Such work is postponed, not dropped. It only overlaps with other outages less often than independent faults do.
void SolvedBudget::derive_single(const Derivation& derivation) const {
  const AtomLaw work = derivation.sum_of(fatal_work_);
  const double busy = derivation.sum_of(counted_).unavailability;
  derivation.allow(margin_, busy * work.unavailability, 2 * busy * work.per_s);
}

// Per mode: the mean start, which is what the laws of its atoms have in addition to its duration.
std::vector<double> SolvedBudget::starts_s(const std::vector<Dual>& laws, const Derivation& derivation) const {
  std::vector<Dual> sums(added_.size());
  for (std::size_t a = 0; a < laws.size(); ++a)
    if (members_[a].starts) sums[members_[a].mode] = sums[members_[a].mode] + laws[a];
  std::vector<double> starts(sums.size(), 0.0);
  for (std::size_t m = 0; m < sums.size(); ++m)
    if (sums[m].slope > 0) starts[m] = std::max(0.0, sums[m].value / sums[m].slope - derivation.durations[m].sample_mean_s());
  return starts;
}

// For how long the planned work that is under way at a random instant has lasted. Empty if there is none.
Quantiles SolvedBudget::ages_of_work(const std::vector<Dual>& laws, const Derivation& derivation) const {
  constexpr int count = 16;
  std::vector<double> per_s(added_.size(), 0.0);
  for (std::size_t a = 0; a < laws.size(); ++a)
    if (members_[a].is_planned) per_s[members_[a].mode] += laws[a].slope;
  const std::vector<double> starts = starts_s(laws, derivation);
  const auto up_to = [&](double age_s) {
    double share = 0;
    for (std::size_t m = 0; m < per_s.size(); ++m)
      if (per_s[m] > 0) share += per_s[m] * capped_with_start_s(derivation.durations[m], starts[m], age_s);
    return share;
  };
  const double all = up_to(infinity);
  Quantiles ages;
  for (int i = 0; i < count && all > 0; ++i) {
    double low = 1e-3, high = seconds(year);
    while (high > 1.005 * low) {
      const double middle = std::sqrt(low * high);
      (up_to(middle) < all * (i + 0.5) / count ? low : high) = middle;
    }
    ages.push_back(low);
  }
  return ages;
}

// The laws during planned work: a fault that uses up the budget must have begun after the work.
std::vector<Dual> SolvedBudget::younger_than(const Quantiles& ages, std::size_t budget, std::vector<Dual> laws, const Derivation& derivation) const {
  std::vector<double> young_s(added_.size(), -1);
  const std::vector<double> starts = starts_s(laws, derivation);
  for (std::size_t a = 0; a < laws.size(); ++a) {
    const Member& member = members_[a];
    if (member.is_planned || !member.counts || member.brokers < budget) continue;
    if (young_s[member.mode] < 0) young_s[member.mode] = capped_with_start_s(derivation.durations[member.mode], starts[member.mode], ages);
    laws[a].value = laws[a].slope * young_s[member.mode];
  }
  return laws;
}

// Pieces of work exclude each other, so their cost is linear in them: it is the slope along their shares of time.
SolvedBudget::Cost SolvedBudget::one_at_a_time(const Quantiles& ages, const std::vector<Dual>& laws, const Derivation& derivation) const {
  // The chance of several faults during the work is not linear in its age.
  const std::ptrdiff_t groups = fatal_ > 2 ? 4 : 1, each = std::ssize(ages) / groups;
  const double weight = 1 / static_cast<double>(groups);
  Cost cost;
  for (auto first = ages.begin(); first != ages.end(); first += each) {
    std::vector<Dual> during = younger_than(Quantiles(first, first + each), 1, laws, derivation);
    for (std::size_t a = 0; a < during.size(); ++a) during[a] = members_[a].is_planned ? Dual{0, weight * during[a].value} : Dual{during[a].value, 0};
    const QuorumAnswer answer = overlaps_->solve(during, derivation);
    cost = {cost.some + std::max(0.0, answer.some.per_s), cost.mean + std::max(0.0, answer.mean.per_s), cost.every + std::max(0.0, answer.every.per_s)};
  }
  return cost;
}

SolvedBudget::Cost SolvedBudget::without_limit(std::vector<Dual> laws, const Derivation& derivation) const {
  const QuorumAnswer with = overlaps_->solve(laws, derivation);
  for (std::size_t a = 0; a < laws.size(); ++a)
    if (members_[a].is_planned) laws[a] = {};
  const QuorumAnswer without = overlaps_->solve(laws, derivation);
  const auto more = [&](Recurring QuorumAnswer::*what) { return std::max(0.0, (with.*what).fraction - (without.*what).fraction); };
  return {more(&QuorumAnswer::some), more(&QuorumAnswer::mean), more(&QuorumAnswer::every)};
}

// Divides the cost among the modes that can come last, by the broker time that they take during the work. Returns how often the overlaps begin.
double SolvedBudget::charge(const Cost& cost, const Quantiles& ages, const std::vector<Dual>& laws, const Derivation& derivation) const {
  std::vector<double> weights(added_.size(), 0.0);
  const std::vector<Dual> during = younger_than(ages, budget_, laws, derivation);
  for (std::size_t a = 0; a < during.size(); ++a)
    if (!members_[a].is_planned || budget_ >= fatal_) weights[members_[a].mode] += during[a].value * static_cast<double>(members_[a].brokers);
  const double all = std::accumulate(weights.begin(), weights.end(), 0.0);
  const std::vector<double> starts = starts_s(laws, derivation);
  double per_s = 0;
  for (std::size_t m = 0; m < added_.size(); ++m) {
    if (weights[m] <= 0) continue;
    const double share = std::min(1.0, cost.some * weights[m] / all);
    derivation.laws[*added_[m]] = {share, share / capped_with_start_s(derivation.durations[m], starts[m], ages)};
    derivation.put_reach(*added_[m], cost.some, cost.mean, cost.every);
    per_s += derivation.laws[*added_[m]].per_s;
  }
  return per_s;
}

void SolvedBudget::derive_overlaps(const Derivation& derivation) const {
  if (!overlaps_) return;
  for (const auto& added : added_)
    if (added) derivation.laws[*added] = {};
  const std::vector<Dual> laws = overlaps_->laws_in(derivation);
  const Quantiles ages = ages_of_work(laws, derivation);
  if (ages.empty()) return;
  Cost cost = budget_ < fatal_ ? one_at_a_time(ages, laws, derivation) : Cost{};
  double spread = 0;
  if (budget_ > 1 || budget_ >= fatal_) {
    // A budget that allows the loss of a quorum hardly limits the work. A smaller one lies between that and a budget of one.
    const Cost most = without_limit(younger_than(ages, budget_, laws, derivation), derivation);
    const double part = budget_ >= fatal_ ? 1 : 0.5;
    spread = (1 - part) * std::abs(most.some - cost.some);
    cost = {std::lerp(cost.some, most.some, part), std::lerp(cost.mean, most.mean, part), std::lerp(cost.every, most.every, part)};
  }
  const double per_s = charge(cost, ages, laws, derivation);
  // If the budget is often used up, work is still waiting when its next turn comes, and so becomes rarer.
  const double off = (is_rough_ ? 0.5 : 0.05) + 2 * derivation.sum_of(counted_).unavailability;
  derivation.allow(margin_, spread + off * cost.some, (budget_ == 1 && fatal_ == 2 ? off + 0.25 : 1) * per_s);
}

}  // namespace nines::analysis
