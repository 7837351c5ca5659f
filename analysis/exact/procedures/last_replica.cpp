#include "analysis/exact/procedures/last_replica.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/exact/procedures/failover.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {

SolvedLastReplica::SolvedLastReplica(Model& model, const world::Options& options, const world::LastReplica& steps, const std::vector<Impact>& impacts,
                                     std::uint32_t margin)
    : cluster_(steps.cluster),
      margin_(margin),
      reseed_s_(world::reseed_s(options, steps.cluster)),
      replacement_s_(world::mean_replacement_s(options, steps.cluster)),
      voters_(model.clusters[steps.cluster].partitions.front().size()),
      refills_(options.clusters[steps.cluster].profile.match_may_fall),
      steps_(time_of_steps(steps.shift, {&steps.detection, &steps.decision, &steps.force})) {
  std::vector<std::uint32_t> tolerated, disks;
  for (const Impact& impact : impacts) {
    // Work that waits for a budget does not begin while brokers are down, and a rolling update does not get far.
    const failure::Mode& mode = options.modes[model.atoms[impact.atom].mode];
    if (impact.stopped > 0 || mode.most_unavailable > 0 || mode.rollout) continue;
    tolerated.push_back(impact.atom);
    if (impact.stops && impact.brokers.front() == model.clusters[cluster_].brokers.front()) of_one_broker_.push_back(impact.atom);
  }
  for (const Impact& impact : impacts) {
    const std::uint16_t m = model.atoms[impact.atom].mode;
    if (!impact.empties || impact.empties_all()) continue;
    if (impact.empties_majority()) {
      add_trigger(model, options, impact, tolerated);
    } else if (acts_on(model, impact.atom, cluster_)) {
      if (partial_.empty() || partial_.back().mode != m) partial_.push_back({m, append_atom(model, cluster_, m, Atom::Role::added)});
      disks.push_back(impact.atom);
      partial_.back().faults.push_back(impact.atom);
      if (impact.stopped == 0) replace_fault(model, cluster_, impact.atom);
    }
  }
  if (disks.empty()) return;
  tolerated_.emplace(model, cluster_, model.clusters[cluster_].partitions, std::move(tolerated), Submodel::Repairs::wait);
  if (world::half_is_majority(options, cluster_))
    disks_.emplace(model, cluster_, model.clusters[cluster_].partitions, std::move(disks), Submodel::Repairs::wait);
  else
    disks_ = majorities_of(model, cluster_, std::move(disks));
}

void SolvedLastReplica::add_trigger(Model& model, const world::Options& options, const Impact& impact, std::vector<std::uint32_t> tolerated) {
  const Atom source = model.atoms[impact.atom];
  Trigger& trigger = triggers_.emplace_back();
  trigger.mode = source.mode;
  trigger.fault = impact.atom;
  trigger.lost = impact.emptied;
  trigger.beyond = append_atom(model, cluster_, source.mode, Atom::Role::added);
  if (const world::RegionFailover* failover = world::failover_of(options, cluster_); failover != nullptr && !acts_on(model, impact.atom, cluster_)) {
    trigger.failover = failover_steps(*failover, failover->shift);
    return;
  }
  trigger.shortened = shorten_fault(model, cluster_, impact.atom);
  trigger.afterwards = append_atom(model, cluster_, source.mode, Atom::Role::added);
  const auto is_hit = [&](std::uint32_t b) { return std::binary_search(impact.brokers.begin(), impact.brokers.end(), b); };
  std::vector<std::vector<std::uint32_t>> partitions = model.clusters[cluster_].partitions;
  for (std::vector<std::uint32_t>& voters : partitions)
    if (2 * std::count_if(voters.begin(), voters.end(), is_hit) + (impact.half_is_majority ? 1 : 0) > std::ssize(voters))
      std::erase_if(voters, is_hit);
  tolerated.insert(std::lower_bound(tolerated.begin(), tolerated.end(), impact.atom), impact.atom);
  trigger.rest.emplace(model, cluster_, std::move(partitions), std::move(tolerated), Submodel::Repairs::begin_at_once);
}

void SolvedLastReplica::add_held(std::vector<HeldBrokers>& held) const {
  for (const Trigger& trigger : triggers_) held.push_back({trigger.beyond, trigger.fault});
  for (const Partial& one : partial_) held.push_back({one.added});
}

void SolvedLastReplica::add_outages(std::uint16_t mode, double per_s, const Derivation& derivation) const {
  if (derivation.outages == nullptr || per_s <= 0) return;
  for (const double s : steps_) derivation.outages->push_back({mode, s, per_s / static_cast<double>(steps_.size())});
}

void SolvedLastReplica::derive_single(const Derivation& derivation) const {
  const double steps_s = average_of(steps_);
  double busy = 0;
  for (const Trigger& trigger : triggers_) busy += derivation.laws[trigger.fault].unavailability + derivation.laws[trigger.fault].per_s * steps_s;
  for (const Trigger& trigger : triggers_) {
    const Law& duration = derivation.durations[trigger.mode];
    // A failover needs no forcing. But if the machines come back empty before it is complete, people start anew.
    const double share = trigger.rest ? 1 : 1 - chance_to_outlast(duration, trigger.failover);
    const double per_s = share * derivation.laws[trigger.fault].per_s, within_s = trigger.rest ? capped_mean_s(duration, steps_) : 0;
    const double odds = per_s * std::max(0.0, steps_s - within_s);
    if (trigger.rest) derivation.laws[trigger.shortened] = {per_s * within_s, per_s};
    derivation.laws[trigger.beyond] = {odds / (1 + odds), 0};
    derivation.put_reach(trigger.beyond, 1, trigger.lost, std::floor(trigger.lost));
    const double off = (trigger.rest ? 0.01 : 0.5) + busy;
    derivation.allow(margin_, off * per_s * steps_s, off * per_s);
    add_outages(trigger.mode, per_s, derivation);
  }
}

void SolvedLastReplica::derive_survivors(const Trigger& trigger, const Derivation& derivation) const {
  const AtomLaw& fault = derivation.laws[trigger.fault];
  const double alone = std::max(0.0, fault.unavailability - derivation.laws[trigger.shortened].unavailability) + fault.per_s * reseed_s_;
  std::vector<Dual> laws = trigger.rest->laws_in(derivation);
  laws[trigger.rest->place_of(trigger.fault)] = {1 - 1e-9, 0};  // It still costs redundancy in the partitions that were not forced.
  const QuorumAnswer rest = trigger.rest->solve(laws, derivation);
  derivation.laws[trigger.afterwards] = {alone * rest.some.fraction, alone * rest.some.per_s};
  derivation.put_reach(trigger.afterwards, rest.some.fraction, rest.mean.fraction, rest.every.fraction);
  constexpr double off = 0.4;  // A survivor that loses its disk too needs a restore, and an update may restart a survivor.
  derivation.allow(margin_, alone * (off * rest.some.fraction + rest.some.unexamined), off * alone * rest.some.per_s);
}

// Of the time in which so many of the faults in partial_ coincide, the share in which all have lasted longer than the steps of people.
double SolvedLastReplica::share_after_steps(const Derivation& derivation, std::size_t faults) const {
  double share = 0;
  for (const double s : steps_) {
    double all = 0, older = 0;
    for (const Partial& one : partial_) {
      const AtomLaw law = derivation.sum_of(one.faults);
      if (law.per_s <= 0) continue;
      const Law& duration = derivation.durations[one.mode];
      const double later_s = std::max(0.0, law.unavailability / law.per_s - duration.sample_mean_s());
      all += law.unavailability;
      older += std::max(0.0, law.unavailability - law.per_s * capped_with_start_s(duration, later_s, s));
    }
    if (all > 0) share += std::pow(older / all, static_cast<double>(faults)) / static_cast<double>(steps_.size());
  }
  return share;
}

// The cluster is solved without the faults that destroy a minority. This adds what they cost, with the steps of people in place of the time in which
// they destroy a majority together.
void SolvedLastReplica::derive_coinciding(const Derivation& derivation) const {
  std::vector<Dual> laws = tolerated_->laws_in(derivation);
  const QuorumAnswer with = tolerated_->solve(laws, derivation);
  for (std::size_t a = 0; a < laws.size(); ++a)
    if (std::any_of(partial_.begin(), partial_.end(), [&](const Partial& one) { return one.mode == tolerated_->atoms()[a].mode; })) laws[a] = {};
  const QuorumAnswer without = tolerated_->solve(laws, derivation);
  laws = disks_->laws_in(derivation);
  const QuorumAnswer down = disks_->solve(laws, derivation);
  for (Dual& law : laws) law.value = std::min(1.0, law.value + law.slope * reseed_s_);
  const QuorumAnswer empty = disks_->solve(laws, derivation);

  // Where people stand down for the first broker that returns, they only cut the end off each outage. A zone can be one fault for several replicas.
  const double most_cut_off = refills_ ? share_after_steps(derivation, 2) : 1;
  const double cut_off = refills_ ? (most_cut_off + share_after_steps(derivation, voters_ / 2 + 1)) / 2 : 1;
  const double steps_s = refills_ ? 0 : average_of(steps_), forcing = empty.some.per_s * steps_s + (1 - cut_off) * down.some.fraction;
  const std::size_t survivors = (voters_ - 1) / 2;
  const double survivor_down = static_cast<double>(survivors) * derivation.sum_of(of_one_broker_).unavailability;
  // A broker that was only waiting to be replaced joins right after the forcing, and the survivors are no longer alone.
  AtomLaw disks;
  for (const Partial& one : partial_)
    disks = {disks.unavailability + derivation.sum_of(one.faults).unavailability, disks.per_s + derivation.sum_of(one.faults).per_s};
  const double in_repair = disks.unavailability > 0 ? std::clamp(1 - disks.per_s * replacement_s_ / disks.unavailability, 0.0, 1.0) : 1;
  const double exposed = survivor_down * in_repair;
  const auto cost = [&](Recurring QuorumAnswer::*what) {
    return (with.*what).fraction - (without.*what).fraction - (1 - exposed) * cut_off * (down.*what).fraction + (empty.*what).per_s * steps_s;
  };
  const double some = cost(&QuorumAnswer::some), unnoticed_per_s = refills_ ? 0 : std::max(0.0, empty.some.per_s - down.some.per_s);
  const double per_s = std::max(0.0, with.some.per_s - without.some.per_s) + unnoticed_per_s;
  for (const Partial& one : partial_) {
    const double share = disks.unavailability > 0 ? derivation.sum_of(one.faults).unavailability / disks.unavailability : 0;
    derivation.laws[one.added] = {share * std::clamp(some, 0.0, 1.0), share * per_s};
    derivation.put_reach(one.added, some, std::max(0.0, cost(&QuorumAnswer::mean)), std::max(0.0, cost(&QuorumAnswer::every)));
    add_outages(one.mode, share * forcing / average_of(steps_), derivation);
  }
  // With an even number of voters, forcing also ends the time in which only half of them are down.
  const double unsolved =
      (voters_ % 2 == 0 ? 1 : exposed + most_cut_off - cut_off) * down.some.fraction + std::max(0.0, -some) + with.some.unexamined + with.some.off;
  derivation.allow(margin_, (0.05 + 2 * survivor_down - exposed) * forcing + unsolved, (0.05 + 2 * survivor_down) * empty.some.per_s + unnoticed_per_s);
}

void SolvedLastReplica::derive_overlaps(const Derivation& derivation) const {
  for (const Trigger& trigger : triggers_)
    if (trigger.rest) derive_survivors(trigger, derivation);
  if (disks_) derive_coinciding(derivation);
}

}  // namespace nines::analysis
