#include "analysis/exact/procedures/healing.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/procedures/steps.hpp"
#include "models/world/consequences.hpp"
#include "models/world/procedures/healing.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

using quorum::MemberSet;

// How long the faults of one mode have lasted, seen at a random instant within them.
class Ages {
 public:
  // `later_s` prolongs each fault.
  Ages(const world::Options& options, std::size_t cluster, const failure::Mode& mode, double later_s)
      : duration_(duration_of(mode)), later_s_(later_s), mean_s_(duration_.sample_mean_s() + later_s) {
    const world::Membership& members = options.clusters[cluster].members;
    const world::Healing& healing = members.healing;
    const auto acts_after_s = [&](const Law& law, double wait_s) {
      return std::max(law.sample_mean_s() + wait_s, traits(mode.effect).planned ? seconds(world::attended_stop) : 0);
    };
    const double copy_s = healing.copies ? seconds(members.log_copy) + world::reseed_s(options, cluster) : 0;
    if (traits(mode.effect).of_disks) return;  // A member whose disk hangs still answers.
    if (healing.replaces_after) replaced_s = acts_after_s(*healing.replaces_after, seconds(failure::mean_wait(healing.shift))) + copy_s;
    if (healing.removes_after) removed_s = acts_after_s(*healing.removes_after, 0);
    if (const double out_s = world::mean_rejoining_s(options, cluster); out_s > 0 && traits(mode.effect).disk != failure::DiskDamage::all)
      waiting = duration_.survival(std::max(0.0, removed_s - later_s)) * (out_s + world::reseed_s(options, cluster)) / mean_s_;
  }

  double below(double age_s) const { return age_s >= infinity ? 1 : std::clamp(capped_with_start_s(duration_, later_s_, age_s) / mean_s_, 0.0, 1.0); }
  // The chance that a fault of `earlier` began before one of these, by less than `gap_s`.
  double follows(const Ages& earlier, double gap_s) const {
    double chance = 0, from = 0;
    for (double to = 1, before = 0; before < 0.9999 && from < seconds(100 * year); from = std::exchange(to, 1.25 * to)) {
      const double now = below(to), middle = (from + to) / 2;
      chance += (now - std::exchange(before, now)) * (earlier.below(middle + gap_s) - earlier.below(middle));
    }
    return chance;
  }
  double heals_s() const { return std::min(replaced_s, removed_s); }
  // The share of such faults that outlast healing, for each second of their mean length.
  double healed_per_s() const { return heals_s() >= infinity ? 0 : duration_.survival(std::max(0.0, heals_s() - later_s_)) / mean_s_; }

  double replaced_s = infinity, removed_s = infinity;
  double waiting = 0;  // The time in which their servers are back and wait to be joined, as a multiple of the time within such faults.

 private:
  Law duration_;
  double later_s_, mean_s_;
};

// Shares of time in which a partition has no quorum because of two faults, on average over some partitions.
class FaultPairs {
 public:
  FaultPairs(const Model& model, const world::Options& options, std::size_t cluster, const std::vector<std::uint32_t>& faults) {
    constexpr std::size_t most_partitions = 24;
    const world::Cluster& of = options.clusters[cluster];
    for (const std::uint32_t a : faults)
      ages_.try_emplace(model.atoms[a].mode, options, cluster, options.modes[model.atoms[a].mode], model.atoms[a].start_s);
    const std::size_t count = std::min(most_partitions, of.partitions.size());
    for (std::size_t p = 0; p < count; ++p) add_partition(model, of, p, faults);
    for (double* sum : {&fixed, &healed, &waiting, &if_waiting_were_down}) *sum /= static_cast<double>(count);
    for (auto& [modes, sum] : while_waiting) sum /= static_cast<double>(count);
  }

  double fixed = 0, healed = 0;
  double waiting = 0;  // The mean number of past faults whose servers wait to be joined.
  // What single faults cost meanwhile, by their mode and that of the past fault. It is no part of `healed`.
  std::map<std::pair<std::uint16_t, std::uint16_t>, double> while_waiting;
  double if_waiting_were_down = 0;  // The same if these servers were voters that are down.
  double waiting_after(std::uint16_t mode) const { return waiting > 0 ? ages_.at(mode).waiting : 0; }
  double unhealed_share() const { return away_ > 0 ? unhealed_ / away_ : 1; }  // Of the time in which a voter is away.

 private:
  using Kind = std::pair<quorum::Members, std::uint16_t>;  // The seats that a fault takes, and its mode.

  void add_partition(const Model& model, const world::Cluster& cluster, std::size_t partition, const std::vector<std::uint32_t>& faults) {
    const std::vector<world::Replica> seats = world::seats_of(cluster, partition);
    const auto voters = static_cast<int>(cluster.partitions[partition].size());
    const auto learners = static_cast<int>(cluster.members.learners.empty() ? 0 : cluster.members.learners[partition].size());
    first_ = {quorum::first_members(voters + learners), quorum::first_members(voters)};
    zones_.clear();
    for (const world::Replica& seat : seats) zones_.emplace_back(model.brokers[seat.broker.index()].zone);
    std::map<Kind, double> shares;
    for (const std::uint32_t a : faults) {
      const Atom& atom = model.atoms[a];
      MemberSet taken;
      for (std::size_t m = 0; m < seats.size() && !failure::is_link(atom.element.scope); ++m)
        if (is_inside(model, seats[m].broker.value, atom.element.scope, atom.element.a)) taken.insert(m);
      if (taken != 0) shares[{taken, atom.mode}] += atom.unavailability;
    }
    for (const auto& [earlier, share] : shares) add_earlier(cluster.members, earlier, share, shares);
  }

  // The voters when the seats `away` have been away for `age_s`.
  MemberSet voters_after(const world::Membership& members, MemberSet away, const Ages& ages, double age_s) const {
    const world::Health health{.to_replace = age_s >= ages.replaced_s ? away : MemberSet{},
                               .to_remove = age_s >= ages.removed_s ? away : MemberSet{},
                               .stable = world::all_of(zones_.size()) - away};
    MemberSet voters = world::healed(members.healing, first_, first_.voters, health, zones_).voters;
    for (std::size_t m = 0; m < zones_.size() && world::count(voters) < members.least_voters; ++m)
      if (first_.voters.contains(m)) voters.insert(m);
    return voters;
  }

  // Until the cluster has healed, a second fault costs what it always does. Later it costs the quorum of other voters or none.
  void add_earlier(const world::Membership& members, Kind earlier, double share, const std::map<Kind, double>& shares) {
    const MemberSet away = earlier.first;
    const Ages& ages = ages_.at(earlier.second);
    const double heals_s = ages.heals_s(), fully_s = std::max(ages.replaced_s, ages.removed_s), fully = 1 - ages.below(fully_s);
    const double partly = 1 - ages.below(heals_s) - fully + ages.healed_per_s() * seconds(members.healing.stable);
    const MemberSet sooner = voters_after(members, away, ages, heals_s), later = voters_after(members, away, ages, fully_s);
    away_ += (away & first_.voters) != 0 ? share : 0;
    unhealed_ += (away & first_.voters) != 0 ? share * (sooner == quorum::Members{first_.voters} ? 1 : ages.below(heals_s)) : 0;
    const bool removes = (away & first_.voters) - later != 0;
    waiting += removes ? share * ages.waiting : 0;
    for (const auto& [second, second_share] : shares) {
      const quorum::Members taken = second.first;
      const auto is_lost = [&](MemberSet voters) { return !quorum::has_quorum(voters - away - taken, voters); };
      const auto order = [&, mode = second.second](double gap_s) {
        const auto [known, is_new] = orders_.try_emplace({earlier.second, mode, gap_s});
        return is_new ? known->second = ages_.at(mode).follows(ages, gap_s) : known->second;
      };
      const double both = share * second_share, is_first = is_lost(first_.voters) ? order(infinity) : 0;
      const double too_soon = is_lost(first_.voters) ? order(heals_s) : 0;
      // If the first fault's brokers no longer vote, their return does not end the loss.
      const auto cost = [&](MemberSet voters, double part) {
        if (!is_lost(voters) || part <= 0) return 0.0;
        return quorum::has_quorum(voters - taken, voters) ? (is_first - too_soon) * part / (partly + fully) : part;
      };
      fixed += both * is_first;
      healed += both * (too_soon + cost(sooner, partly) + cost(later, fully));
      if (removes && ages.waiting > 0 && !quorum::has_quorum(later - taken, later))
        while_waiting[{second.second, earlier.second}] += both * ages.waiting;
      if (is_lost(first_.voters)) if_waiting_were_down += both * ages.waiting;
    }
  }

  std::map<std::uint16_t, Ages> ages_;                                         // By mode.
  std::map<std::tuple<std::uint16_t, std::uint16_t, double>, double> orders_;  // Ages::follows(), by the two modes and the gap.
  world::Lineup first_;
  std::vector<ZoneId> zones_;
  double away_ = 0, unhealed_ = 0;
};

// The time for which operators force the last replica, averaged over all losses that two of these faults cause.
double forcing_after_pairs_s(const Model& model, const world::Options& options, std::size_t cluster, const std::vector<std::uint32_t>& faults) {
  const world::LastReplica* steps = world::last_replica_of(options, cluster);
  double all = 0, emptied = 0;
  for (const std::uint32_t a : faults) {
    all += model.atoms[a].unavailability;
    if (world::empties_disks(options.modes[model.atoms[a].mode].effect, options.clusters[cluster])) emptied += model.atoms[a].unavailability;
  }
  if (steps == nullptr || all <= 0) return 0;
  const double takes_s =
      steps->detection.sample_mean_s() + seconds(failure::mean_wait(steps->shift)) + steps->decision.sample_mean_s() + steps->force.sample_mean_s();
  return takes_s * (emptied / all) * (emptied / all);
}

}  // namespace

SolvedHealing::SolvedHealing(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin)
    : margin_(margin) {
  std::vector<std::uint32_t> tolerated, own, all;
  for (const Impact& impact : impacts) {
    if (impact.loses_quorum()) continue;
    tolerated.push_back(impact.atom);
    if (acts_on(model, impact.atom, cluster) && model.atoms[impact.atom].crew < 0) own.push_back(impact.atom);
  }
  if (tolerated.empty()) return;
  // The faults of learners and spares matter too.
  for (std::uint32_t a = 0; a < model.atoms.size() && model.atoms[a].role == Atom::Role::fault; ++a) {
    const auto impact = std::partition_point(impacts.begin(), impacts.end(), [&](const Impact& one) { return one.atom < a; });
    if (impact == impacts.end() || impact->atom != a || std::binary_search(own.begin(), own.end(), a)) all.push_back(a);
  }
  const std::vector<std::vector<std::uint32_t>>& partitions = model.clusters[cluster].partitions;
  if (options.clusters[cluster].members.healing.replaces_after) forcing_s_ = forcing_after_pairs_s(model, options, cluster, tolerated);
  tolerated_.emplace(model, cluster, partitions, std::move(tolerated), Submodel::Repairs::wait);
  const Submodel faults(model, cluster, partitions, own, Submodel::Repairs::begin_at_once);
  std::vector<AtomLaw> laws = own_laws_of(model);
  const Derivation as_they_are{.durations = model.durations, .laws = laws};
  const auto cost_with = [&](double factor) {
    std::vector<Dual> scaled = faults.laws_in(as_they_are);
    for (Dual& law : scaled) law.value = std::min(0.5, factor * law.value);
    return faults.solver().solve(scaled).mean.fraction;
  };
  const double whole = tolerated_->solver().solve(tolerated_->laws_in(as_they_are)).mean.fraction, fixed = cost_with(1);
  off_ = 1;
  if (fixed <= 0 || whole <= 0) return;
  // What takes three faults or more is left if the earlier ones have not healed yet, or if no learner or spare is left. That is only bounded.
  const FaultPairs pairs(model, options, cluster, all);
  const double of_pairs = std::min(fixed, pairs.fixed), of_more = fixed - of_pairs;
  const double scale = pairs.fixed > 0 ? of_pairs / pairs.fixed : 0;
  // Two faults while one server waits: a cluster that lacks a voter fares no worse than one in which that voter is down.
  constexpr double step = 1e-4;
  std::vector<Dual> prolonged = faults.laws_in(as_they_are);
  for (const std::uint32_t a : own) prolonged[faults.place_of(a)].value *= 1 + step * pairs.waiting_after(model.atoms[a].mode);
  const double if_down = pairs.waiting > 0 ? (faults.solver().solve(prolonged).mean.fraction - fixed) / step : 0;
  const double waiting_more = std::max(0.0, if_down - scale * pairs.if_waiting_were_down), waiting_off = (1 + 2 * pairs.waiting) * waiting_more;
  const double target = scale * pairs.healed + (of_more + waiting_more) * pairs.unhealed_share();
  double waiting_pairs = 0;
  for (const auto& [modes, share] : pairs.while_waiting) waiting_pairs += share;
  rejoining_matters_ = waiting_pairs + waiting_off > 0.1 * target;
  add_while_waiting(model, cluster, all, pairs.while_waiting);
  // The waits of several faults overlap. Further partitions are taken to lose their quorums together, which they need not do.
  waiting_off_ = 0.1 + 2 * pairs.waiting + static_cast<double>(partitions.size() - 1);
  double cost = fixed;
  for (int round = 0; round < 6 && cost > 0 && std::abs(cost - target) > 0.01 * target; ++round)
    cost = cost_with(factor_ *= std::pow(target / cost, of_more > of_pairs ? 1.0 / 3 : 0.5));
  double away = 0;
  for (const std::uint32_t a : own) away += model.atoms[a].unavailability;
  away = std::min(1.0, away * static_cast<double>(partitions.front().size()) / static_cast<double>(model.clusters[cluster].brokers.size()));
  off_ = (0.3 * target + (0.02 + 2 * away) * fixed + of_more + waiting_off + std::abs(cost - target) + std::max(0.0, whole - fixed)) / whole;
  for (const std::uint32_t a : own) healed_.emplace_back(a, shorten_fault(model, cluster, a, Atom::Role::healed));
}

void SolvedHealing::add_while_waiting(Model& model, std::size_t cluster, const std::vector<std::uint32_t>& faults,
                                      const std::map<std::pair<std::uint16_t, std::uint16_t>, double>& costs) {
  std::map<std::uint16_t, std::vector<std::uint32_t>> of_mode;
  for (const std::uint32_t a : faults) of_mode[model.atoms[a].mode].push_back(a);
  std::vector<AtomLaw> laws = own_laws_of(model);
  const Derivation as_they_are{.durations = model.durations, .laws = laws};
  for (const auto& [modes, share] : costs) {
    const auto& [later, earlier] = modes;
    const double both = as_they_are.sum_of(of_mode[later]).unavailability * as_they_are.sum_of(of_mode[earlier]).per_s;
    if (both <= 0) continue;
    if (while_waiting_.empty() || model.atoms[while_waiting_.back().added].mode != later)
      while_waiting_.push_back({append_atom(model, cluster, later, Atom::Role::added), of_mode[later], {}});
    while_waiting_.back().earlier.push_back({of_mode[earlier], share / both});
  }
}

void SolvedHealing::derive_single(const Derivation& derivation) const {
  for (const auto& [fault, healed] : healed_)
    derivation.laws[healed] = {std::min(0.5, factor_ * derivation.laws[fault].unavailability), std::min(1.0, factor_) * derivation.laws[fault].per_s};
}

void SolvedHealing::derive_overlaps(const Derivation& derivation) const {
  if (!tolerated_) return;
  const Recurring fixed = tolerated_->solver().some_lost(tolerated_->laws_in(derivation));
  derivation.allow(margin_, off_ * fixed.fraction + forcing_s_ * fixed.per_s, fixed.per_s);
  for (const WhileWaiting& one : while_waiting_) {
    double exposed = 0;
    for (const WhileWaiting::Earlier& earlier : one.earlier) exposed += earlier.exposed_s * derivation.sum_of(earlier.faults).per_s;
    const AtomLaw all = derivation.sum_of(one.faults);
    const AtomLaw lost{std::min(0.5, std::min(1.0, exposed) * all.unavailability), std::min(1.0, exposed) * all.per_s};
    derivation.laws[one.added] = lost;
    derivation.allow(margin_, waiting_off_ * lost.unavailability, waiting_off_ * lost.per_s);
  }
}

}  // namespace nines::analysis
