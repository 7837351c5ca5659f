#include "analysis/exact/procedures/restore.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "analysis/exact/procedures/failover.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {

SolvedRestore::SolvedRestore(Model& model, const world::Options& options, const world::BackupRestore& restore, const std::vector<Impact>& impacts, std::uint32_t margin)
    : margin_(margin),
      history_s_(seconds(restore.history)),
      reseed_s_(world::reseed_s(options, restore.cluster)),
      is_even_(model.clusters[restore.cluster].partitions.front().size() % 2 == 0),
      decision_(time_of_steps(restore.shift, {&restore.detection, &restore.decision})),
      decision_at_once_(restore.shift.always() ? decision_ : time_of_steps({}, {&restore.detection, &restore.decision})),
      from_backup_(time_of_steps({}, {&restore.download, &restore.start})),
      tolerated_(options.modes.size()) {
  if (restore.standby) from_standby_ = time_of_steps({}, {&restore.standby->start});
  std::vector<std::uint32_t> partial;
  for (const Impact& impact : impacts) {
    const std::uint16_t m = model.atoms[impact.atom].mode;
    const failure::Scope scope = model.atoms[impact.atom].element.scope;
    const failure::Mode& mode = options.modes[m];
    if (impact.stops) interruptions_.push_back(impact.atom);
    if (impact.stops && (impact.stopped == 0 || !acts_on(model, impact.atom, restore.cluster))) tolerated_[m].push_back(impact.atom);
    if (!impact.empties || (world::last_replica_of(options, restore.cluster) != nullptr && !impact.empties_all())) continue;
    const double lost = impact.emptied;
    const world::RegionFailover* failover = acts_on(model, impact.atom, restore.cluster) ? nullptr : world::failover_of(options, restore.cluster);
    if (failover != nullptr && lost == 0) continue;
    if (lost == 0) partial.push_back(impact.atom);
    std::vector<Cause>& causes = lost > 0 ? single_ : partial_;
    auto cause = std::find_if(causes.begin(), causes.end(), [&](const Cause& one) { return one.mode == m && one.scope == scope && one.lost == lost; });
    if (cause == causes.end()) {
      cause = causes.insert(cause, {.mode = m,
                                    .scope = scope,
                                    .lost = lost,
                                    .added = append_atom(model, restore.cluster, m, Atom::Role::added),
                                    .uses_standby = impact.from == world::RestoreFrom::standby,
                                    .loses_backup = impact.from == world::RestoreFrom::nothing,
                                    .keeps_hours = mode.repair.people && !mode.repair.shift.always(),
                                    .is_coupled = model.atoms[impact.atom].crew >= 0,
                                    .serves_empty = traits(mode.effect).disk != failure::DiskDamage::all});
      if (failover != nullptr) cause->failover = failover_steps(*failover, cause->keeps_hours ? failure::Shift{} : failover->shift);
    }
    cause->faults.push_back(impact.atom);
  }
  if (!partial.empty()) disks_ = majorities_of(model, restore.cluster, std::move(partial));
}

void SolvedRestore::add_held(std::vector<HeldBrokers>& held) const {
  for (const std::vector<Cause>* causes : {&single_, &partial_})
    for (const Cause& cause : *causes) held.push_back({cause.added, cause.added});  // An added atom hits the whole cluster.
}

void SolvedRestore::put(const Cause& cause, const Losses& losses, const Derivation& derivation) const {
  derivation.laws[cause.added] = {};
  if (cause.loses_backup || losses.per_s <= 0) return;
  const Quantiles &work = cause.uses_standby ? from_standby_ : from_backup_, &decision = decision_of(cause);
  const AtomLaw other = derivation.sum_of(interruptions_);
  const double history_s = cause.uses_standby ? 0 : history_s_;
  const double work_s = history_s + with_restarts_s(work, other.per_s) * (1 + other.unavailability);
  const double added_s = std::max(0.0, losses.ready_s - losses.quorum_s - losses.serving_s) + work_s, odds = losses.per_s * added_s;
  derivation.laws[cause.added] = {odds / (1 + odds), losses.per_s * losses.unnoticed};

  const double stopped_s = losses.ready_s - average_of(decision) + work_s;  // From the decision on, every partition is down.
  derivation.put_reach(cause.added, added_s, std::lerp(stopped_s, added_s, losses.partitions), std::lerp(stopped_s, added_s, losses.all));
  // Restarts are uncertain: planned work is no Poisson stream, and the longest restores dominate. Further faults can delay the last machine.
  const double off = losses.off + 2 * other.unavailability + (cause.is_coupled ? 0.25 : 0);
  derivation.allow(margin_, off * odds + losses.per_s * (work_s - history_s - average_of(work)) / 3, losses.per_s * (2 * other.unavailability + losses.off));

  if (derivation.outages == nullptr) return;
  if (cause.serves_empty) {
    for (const double s : work)
      derivation.outages->push_back({cause.mode, history_s + s, losses.per_s / (1 + odds) / static_cast<double>(work.size())});
    return;
  }
  const std::size_t count = 3 * work.size();
  Quantiles lengths = quantiles_of(derivation.durations[cause.mode], count);
  for (std::size_t i = 0; i < count; ++i)
    lengths[i] = std::max(lengths[i], decision[i * 19 % decision.size()]) + history_s + work[i * 13 % work.size()];
  const double waits_s = average_of(decision_) - average_of(decision);
  const double scale = (waits_s + losses.ready_s + work_s) / std::max(1e-9, average_of(lengths));
  for (const double s : lengths) derivation.outages->push_back({cause.mode, s * scale, losses.per_s / (1 + odds) / static_cast<double>(count)});
}

// A restore needs all machines, so it waits for the residual of any unrelated fault.
double SolvedRestore::wait_for_others_s(const Derivation& derivation) const {
  constexpr double longest = 20;  // Means. The residual of a heavy tail may have no mean.
  double wait_s = 0;
  for (std::size_t m = 0; m < tolerated_.size(); ++m) {
    const Law& law = derivation.durations[m];
    const double present = derivation.sum_of(tolerated_[m]).unavailability;
    if (present > 0) wait_s += present * std::min(longest * law.sample_mean_s(), law.mean_square_s2() / 2 / law.sample_mean_s());
  }
  return wait_s;
}

void SolvedRestore::derive_single(const Derivation& derivation) const {
  const double others_s = wait_for_others_s(derivation);
  for (const Cause& cause : single_) {
    const Law& duration = derivation.durations[cause.mode];
    const Quantiles& decision = decision_of(cause);
    const double mean_s = duration.sample_mean_s();
    Losses losses{.per_s = derivation.sum_of(cause.faults).per_s,
                  .quorum_s = mean_s,
                  .ready_s = mean_s + average_of(decision) - capped_mean_s(duration, decision),
                  .partitions = cause.lost,
                  .all = std::floor(cause.lost),
                  .off = 0.01};
    if (!cause.failover.empty()) {
      // A failover needs no restore. But if the machines come back empty before it is complete, people decide anew, and restore.
      losses.per_s *= 1 - chance_to_outlast(duration, cause.failover);
      losses.quorum_s = 0;
      losses.unnoticed = 1;  // The quorum returns for an instant.
      losses.ready_s = average_of(decision);
      losses.off = decision_ == decision_at_once_ ? 0.1 : 1;  // That happens mostly outside of working hours.
    }
    losses.ready_s += others_s;
    if (cause.serves_empty && cause.failover.empty()) losses.unnoticed = 1 - chance_to_outlast(duration, decision);
    if (cause.serves_empty) losses.serving_s = losses.ready_s - others_s - losses.quorum_s;
    if (!cause.loses_backup) derivation.allow(margin_, losses.per_s * others_s / 2, 0);
    put(cause, losses, derivation);
  }
}

// When the last fault begins, `others` faults are under way. Each is of a cause with the chance in `presence`, and has the residual of its duration
// left. Integrates the survival functions of the first and the last return over a geometric grid.
void SolvedRestore::time_overlap(const Cause& last, const std::vector<double>& presence, double others, const Derivation& derivation, Losses& losses) const {
  const Law& duration = derivation.durations[last.mode];
  const Quantiles& decision = decision_of(last);
  const auto other_is_down = [&](double s) {
    double chance = 0;
    for (std::size_t p = 0; p < partial_.size(); ++p) {
      const Law& law = derivation.durations[partial_[p].mode];
      if (presence[p] > 0) chance += presence[p] * (law.sample_mean_s() - capped_mean_s(law, s)) / (law.sample_mean_s() + reseed_s_);
    }
    return std::clamp(chance, 0.0, 1.0);
  };
  const auto lacks_quorum = [&](double down, double other) {
    const double all = std::pow(other, others);
    return is_even_ ? all + down * others * (1 - other) * std::pow(other, others - 1) : down * all;
  };
  losses.unnoticed = 1 - lacks_quorum(1, other_is_down(0));
  double from = 0, to = 10, lasted = 0, waited = 0;
  while (from < seconds(10 * year)) {
    const double step = to - from, lasts = capped_mean_s(duration, to), other = other_is_down(from + step / 2);
    double waits = 0;
    for (const double s : decision) waits += std::min(s, to) / static_cast<double>(decision.size());
    const double down = (lasts - std::exchange(lasted, lasts)) / step, undecided = (waits - std::exchange(waited, waits)) / step;
    losses.quorum_s += step * lacks_quorum(down, other);
    losses.ready_s += step * (1 - (1 - down) * (1 - undecided) * std::pow(1 - other, others));
    from = std::exchange(to, 1.2 * to);
  }
}

void SolvedRestore::derive_overlaps(const Derivation& derivation) const {
  if (!disks_) return;
  const std::vector<Atom>& atoms = disks_->atoms();
  std::vector<Dual> laws = disks_->laws_in(derivation);
  for (Dual& law : laws) law.value = std::min(1.0, law.value + law.slope * reseed_s_);
  const QuorumAnswer all = disks_->solve(laws, derivation);
  // With its unavailability as the slope of a fault, the solver returns the share of time in which that fault is part of the loss.
  const auto along = [&](const Cause& cause, double Dual::*slope) {
    std::vector<Dual> own = laws;
    for (std::size_t a = 0; a < own.size(); ++a)
      own[a].slope = atoms[a].mode == cause.mode && atoms[a].element.scope == cause.scope ? laws[a].*slope : 0;
    return disks_->solver().some_lost(own).per_s;
  };
  std::vector<double> presence;
  presence.reserve(partial_.size());
  for (const Cause& cause : partial_) presence.push_back(along(cause, &Dual::value));
  const double present = std::accumulate(presence.begin(), presence.end(), 0.0);
  for (double& share : presence) share = present > 0 ? share / present : 0;
  for (const Cause& cause : partial_) {
    Losses losses{.off = 0.05};
    if (all.some.fraction > 0 && all.some.per_s > 0) {
      losses.per_s = along(cause, &Dual::slope);
      losses.partitions = all.mean.per_s / all.some.per_s;
      losses.all = all.every.per_s / all.some.per_s;
      losses.off += all.some.unexamined / all.some.fraction;
      time_overlap(cause, presence, std::max(1.0, present / all.some.fraction - 1), derivation, losses);
      if (cause.serves_empty) {  // Whether the brokers are kept down depends on the other faults too.
        losses.serving_s = std::max(0.0, losses.ready_s - losses.quorum_s) / 2;
        derivation.allow(margin_, losses.per_s * losses.serving_s, losses.per_s);
      }
    }
    put(cause, losses, derivation);
  }
}

}  // namespace nines::analysis
