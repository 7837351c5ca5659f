#include "analysis/exact/procedures/failover.hpp"

#include <algorithm>
#include <utility>

#include "models/quorum/quorum.hpp"

namespace nines::analysis {

Quantiles failover_steps(const world::RegionFailover& failover, const failure::Shift& shift) {
  return time_of_steps(shift, {&failover.detection, &failover.decision, &failover.reroute, &failover.removal});
}

SolvedFailover::SolvedFailover(Model& model, const world::Options& options, const world::RegionFailover& failover, const std::vector<Impact>& impacts,
                               std::uint32_t margin)
    : cluster_(failover.cluster),
      margin_(margin),
      wait_s_(seconds(failure::mean_wait(failover.shift))),
      steps_(failover_steps(failover, failover.shift)),
      steps_at_once_(failover.shift.always() ? steps_ : failover_steps(failover, {})),
      failback_(time_of_steps({}, {&failover.redeploy, &failover.restore})) {
  for (std::uint32_t region = 0; region < model.regions; ++region) add_region(model, options, region, impacts);
}

void SolvedFailover::add_region(Model& model, const world::Options& options, std::uint32_t region, const std::vector<Impact>& impacts) {
  const auto is_here = [&](std::uint32_t b) { return model.brokers[b].region == region; };
  std::vector<std::vector<std::uint32_t>> rest = model.clusters[cluster_].partitions, brokers;
  bool holds_quorum = false;
  for (std::vector<std::uint32_t>& voters : rest) {
    const auto needed = static_cast<std::size_t>(quorum::majority(static_cast<int>(voters.size())));
    std::erase_if(voters, is_here);
    if (voters.empty()) return;  // People have to wait for this region.
    holds_quorum = holds_quorum || voters.size() < needed;
  }
  for (const std::uint32_t b : model.clusters[cluster_].brokers)
    if (is_here(b)) brokers.push_back({b});
  if (brokers.empty()) return;

  std::vector<std::uint32_t> of_rest, of_brokers, interruptions;
  std::vector<Fault> whole, elsewhere;
  for (const Impact& impact : impacts) {
    const Fault fault{impact.atom, model.atoms[impact.atom].mode};
    const bool touches = std::any_of(impact.brokers.begin(), impact.brokers.end(), is_here), takes_it = impact.lost_region == RegionId{region};
    if (takes_it || (touches && impact.stops)) interruptions.push_back(fault.atom);
    if (impact.stopped > 0 && !impact.lost_region) continue;  // It costs the same before and after a failover.
    if (!touches) of_rest.push_back(fault.atom);
    const bool is_update = options.modes[fault.mode].rollout.has_value();  // SolvedUpgrade has its losses.
    if (takes_it && impact.by == world::RecoveryBy::failover && !is_update) add_trigger(model, options.modes[fault.mode], fault.atom);
    if (impact.stopped > 0) continue;
    if (takes_it) whole.push_back(fault);
    if (!takes_it && !touches) elsewhere.push_back(fault);
    if (!takes_it && touches && impact.stops) of_brokers.push_back(fault.atom);
  }
  regions_.push_back({Submodel(model, cluster_, std::move(rest), std::move(of_rest), Submodel::Repairs::wait),
                      Submodel(model, cluster_, std::move(brokers), std::move(of_brokers), Submodel::Repairs::begin_at_once), holds_quorum,
                      std::move(interruptions), std::move(whole), std::move(elsewhere)});
}

void SolvedFailover::add_trigger(Model& model, const failure::Mode& mode, std::uint32_t fault) {
  const Atom source = model.atoms[fault];
  const std::uint32_t shortened = shorten_fault(model, cluster_, fault);
  const bool keeps_hours = mode.repair.people && !mode.repair.shift.always();
  triggers_.push_back({source.mode, regions_.size(), fault, shortened, append_atom(model, cluster_, source.mode, Atom::Role::added), keeps_hours,
                       source.crew >= 0 && !keeps_hours});
  Trigger& trigger = triggers_.back();
  const Quantiles& steps = keeps_hours ? steps_at_once_ : steps_;
  for (const double step_s : steps) trigger.steps.push_back(std::max(0.0, step_s - source.start_s));
  trigger.start_s = average_of(steps) - average_of(trigger.steps);
}

SolvedFailover::Cycle SolvedFailover::cycle_of(const Derivation& derivation) const {
  Cycle cycle;
  for (const Trigger& trigger : triggers_) {
    const AtomLaw& law = derivation.laws[trigger.fault];
    const Law& duration = derivation.durations[trigger.mode];
    const Quantiles& steps = trigger.steps;
    // An interruption repeats the work, but hardly ever the wait for the shift.
    const double interruptions = derivation.sum_of(regions_[trigger.region].interruptions).per_s;
    const double failback_s = wait_s_ + with_restarts_s(failback_, interruptions);
    const double per_s = law.per_s / std::max(1e-9, 1 - law.unavailability), down_s = capped_mean_s(duration, steps);
    const Odds odds{.down = per_s * (down_s + trigger.start_s + (trigger.keeps_hours ? wait_s_ : 0)),
                    .failed_over = per_s * (std::max(0.0, duration.sample_mean_s() - down_s) + chance_to_outlast(duration, steps) * failback_s),
                    .per_s = per_s};
    cycle.odds.push_back(odds);
    cycle.total += odds.down + odds.failed_over;
    cycle.failed_over += odds.failed_over;
  }
  cycle.failed_over /= cycle.total;
  return cycle;
}

void SolvedFailover::derive_single(const Derivation& derivation) const {
  const Cycle cycle = cycle_of(derivation);
  const double busy = 1 - 1 / cycle.total;
  for (std::size_t t = 0; t < triggers_.size(); ++t) {
    const Trigger& trigger = triggers_[t];
    const Odds& odds = cycle.odds[t];
    const double normal = (1 - cycle.failed_over) / (1 + odds.down);
    derivation.laws[trigger.shortened] = {odds.down * normal, odds.per_s * normal};
    // A failback ends in or soon after working hours, so frequent failovers do not begin at a random hour.
    const double off = 0.01 + 2 * busy + (trigger.keeps_hours ? 0.05 : 0) + (trigger.queues ? 0.25 : 0);
    derivation.allow(margin_, off * odds.down * normal, off * odds.per_s * normal);
    if (derivation.outages != nullptr) add_outages(trigger, derivation);
  }
}

void SolvedFailover::add_outages(const Trigger& trigger, const Derivation& derivation) const {
  const AtomLaw& law = derivation.laws[trigger.shortened];
  if (law.unavailability <= 0) return;
  const std::size_t count = 3 * steps_.size();
  Quantiles lengths = quantiles_of(derivation.durations[trigger.mode], count);
  for (std::size_t i = 0; i < count; ++i) lengths[i] = std::min(trigger.keeps_hours ? infinity : lengths[i], steps_[i * 19 % steps_.size()]);
  const double scale = law.unavailability / law.per_s / std::max(1e-9, average_of(lengths));
  for (const double s : lengths) derivation.outages->push_back({trigger.mode, s * scale, law.per_s / static_cast<double>(count)});
}

void SolvedFailover::derive_overlaps(const Derivation& derivation) const {
  const Cycle cycle = cycle_of(derivation);
  QuorumAnswer rest;
  for (std::size_t t = 0; t < triggers_.size(); ++t) {
    const Trigger& trigger = triggers_[t];
    const Submodel& replicas = regions_[trigger.region].rest;
    if (t == 0 || triggers_[t - 1].region != trigger.region) rest = replicas.solve(replicas.laws_in(derivation), derivation);
    const double share = cycle.odds[t].failed_over / cycle.total;
    derivation.laws[trigger.added] = {share * rest.some.fraction, share * rest.some.per_s};
    derivation.put_reach(trigger.added, rest.some.fraction, rest.mean.fraction, rest.every.fraction);
    constexpr double off = 0.4;  // The remaining replicas are not in their stationary state when the failover ends.
    derivation.allow(margin_, share * (off * rest.some.fraction + rest.some.unexamined), off * share * rest.some.per_s);
  }
  allow_for_combinations(derivation);
}

// People also fail over if several faults together take a region and a quorum. The solution lets these outages last until a repair, so it is too high
// by at most the time in which all of the faults are older than the steps take.
void SolvedFailover::allow_for_combinations(const Derivation& derivation) const {
  std::vector<double> late;  // Per mode, a share of its faults' time.
  late.reserve(derivation.durations.size());
  const double quick_s = steps_at_once_[steps_at_once_.size() / 4];
  for (const Law& law : derivation.durations) late.push_back(std::max(0.0, 1 - capped_mean_s(law, quick_s) / std::max(1e-9, law.sample_mean_s())));
  const auto any_of = [&](const std::vector<Fault>& faults) {
    double sum = 0;
    for (const Fault& fault : faults) sum += late[fault.mode] * derivation.laws[fault.atom].unavailability;
    return sum;
  };
  for (const Region& region : regions_) {
    std::vector<Dual> laws = region.brokers.laws_in(derivation);
    for (std::size_t a = 0; a < laws.size(); ++a) laws[a].value *= late[region.brokers.atoms()[a].mode];
    const Recurring all = region.brokers.solver().every_lost(laws);
    const double further = any_of(region.elsewhere), critical = region.holds_quorum ? 1 : further;
    derivation.allow(margin_, all.fraction * critical + any_of(region.whole) * further, all.per_s * critical);
  }
}

}  // namespace nines::analysis
