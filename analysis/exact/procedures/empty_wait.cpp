#include "analysis/exact/procedures/empty_wait.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/exact/procedures/steps.hpp"

namespace nines::analysis {

SolvedEmptyWait::SolvedEmptyWait(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin)
    : margin_(margin), heals_(options.clusters[cluster].members.healing.acts()) {
  std::vector<std::uint32_t> tolerated;
  std::vector<Dual> laws;  // Only the faults that empty disks have a slope, so the solver counts the losses that their returns would end.
  for (const Impact& impact : impacts) {
    if (impact.loses_quorum()) continue;
    const Atom atom = model.atoms[impact.atom];
    const failure::Mode& mode = options.modes[atom.mode];
    if (kinds_.empty() || kinds_.back().mode != atom.mode) {
      kinds_.push_back({.mode = atom.mode, .is_coupled = atom.crew >= 0});
      if (impact.empties) kinds_.back().added = append_atom(model, cluster, atom.mode, Atom::Role::added);
    }
    kinds_.back().faults.push_back(impact.atom);
    kinds_.back().later_s = atom.start_s + (mode.repair.people ? seconds(failure::mean_wait(mode.repair.shift)) : 0);
    tolerated.push_back(impact.atom);
    laws.push_back({atom.unavailability, impact.empties ? atom.per_s : 0});
  }
  if (std::none_of(kinds_.begin(), kinds_.end(), [](const Kind& kind) { return kind.added.has_value(); })) return;
  const Submodel& faults = tolerated_.emplace(model, cluster, model.clusters[cluster].partitions, std::move(tolerated), Submodel::Repairs::wait);
  // That rate is a polynomial in the shares of time of the other faults. Its derivatives tell which of them take part, and how many (Euler).
  constexpr double step = 0.01;
  const double per_s = faults.solver().some_lost(laws).per_s;
  double parts = 0;
  for (Kind& kind : kinds_) {
    std::vector<Dual> rarer = laws;
    double share = 0;
    for (const std::uint32_t fault : kind.faults)
      share += std::exchange(rarer[faults.place_of(fault)].value, (1 - step) * model.atoms[fault].unavailability);
    const double part = std::max(0.0, per_s - faults.solver().some_lost(rarer).per_s) / step;
    kind.weight = share > 0 ? part / share : 0;
    parts += part;
  }
  if (per_s > 0) others_ = std::max(1.0, parts / per_s);
}

// Integrates the chance that no other member is back yet. Another empty member does not help. If all are empty, people restore instead.
double SolvedEmptyWait::mean_wait_s(const Derivation& derivation) const {
  std::vector<double> chances;
  double all = 0, empty = 0;
  for (const Kind& kind : kinds_) {
    all += chances.emplace_back(kind.weight * derivation.sum_of(kind.faults).unavailability);
    empty += kind.added ? chances.back() : 0;
  }
  if (all <= 0) return 0;
  double wait_s = 0, from = 0, to = 5;
  for (bool lasts = true; lasts && from < seconds(10 * year); from = std::exchange(to, 1.3 * to)) {
    double down = 0;
    for (std::size_t k = 0; k < kinds_.size(); ++k) {
      if (kinds_[k].added || chances[k] < 1e-4 * all) continue;
      const Law& law = derivation.durations[kinds_[k].mode];
      down += chances[k] * (1 - capped_with_start_s(law, kinds_[k].later_s, (from + to) / 2) / (law.sample_mean_s() + kinds_[k].later_s));
    }
    const double more_s = (to - from) * (std::pow((empty + std::max(0.0, down)) / all, others_) - std::pow(empty / all, others_));
    wait_s += more_s;
    lasts = more_s > 1e-4 * wait_s;
  }
  return wait_s;
}

void SolvedEmptyWait::derive_overlaps(const Derivation& derivation) const {
  if (!tolerated_) return;
  const double wait_s = mean_wait_s(derivation);
  // The relative margin is an estimate. It is wider if several others are away, because they are taken to return independently.
  double off = others_ > 1.1 ? 0.3 : 0.05, emptied_per_s = 0;
  for (const Kind& kind : kinds_) {
    const AtomLaw sum = derivation.sum_of(kind.faults);
    off += sum.unavailability;
    emptied_per_s += kind.added ? sum.per_s : 0;
  }
  if (std::any_of(kinds_.begin(), kinds_.end(), [](const Kind& kind) { return kind.is_coupled; })) off += 1;  // Queues are left out.
  if (heals_) off += 1;                          // So is the removal of the member that is away, after which nobody waits for it.
  off += std::min(1.0, emptied_per_s * wait_s);  // A further lost disk may end the wait with a restore, or fall into the same one.
  for (const Kind& kind : kinds_) {
    if (!kind.added) continue;
    std::vector<Dual> laws = tolerated_->laws_in(derivation);
    for (std::size_t a = 0; a < laws.size(); ++a)
      if (tolerated_->atoms()[a].mode != kind.mode) laws[a].slope = 0;
    const QuorumAnswer returns = tolerated_->solve(laws, derivation);
    const double odds = std::max(0.0, returns.some.per_s) * wait_s;
    derivation.laws[*kind.added] = {odds / (1 + odds), 0};
    derivation.put_reach(*kind.added, returns.some.per_s, returns.mean.per_s, returns.every.per_s);
    derivation.allow(margin_, off * odds, std::min(1.0, off) * std::max(0.0, returns.some.per_s));
  }
}

}  // namespace nines::analysis
