#include "analysis/exact/detail/mode_losses.hpp"

#include <algorithm>
#include <numeric>

#include "analysis/exact/combine.hpp"
#include "analysis/exact/procedures/operations.hpp"

namespace nines::analysis {
namespace {

// The solver and the simulation do not always charge a loss to the same fault. These shares allow for that.
constexpr double of_own_losses = 0.05, of_all_losses = 0.02;
constexpr double of_handled_losses = 0.3;  // The lengths of procedures are known only as a few dozen quantiles.
constexpr double enough_losses = 5;

// What the atoms of one mode add up to.
struct ModeAtoms {
  double alone_per_s = 0;      // Faults that cost a quorum by themselves, for as long as they last.
  double shortened_per_s = 0;  // Faults whose loss a procedure ends.
  double derived = 0;          // The share of time of all derived atoms.
  Recurring overlaps;          // Those derived atoms that stand for faults that overlap. The fault that comes last may be of any mode.
  double later_s = 0;          // The most by which people and the starts of brokers prolong a fault, on average.
};

std::vector<ModeAtoms> atoms_by_mode(const Model& model, const std::vector<Impact>& impacts, std::size_t cluster) {
  std::vector<ModeAtoms> all(model.modes.size());
  for (const Impact& impact : impacts) {
    const Atom& atom = model.atoms[impact.atom];
    if (impact.loses_quorum() && acts_on(model, impact.atom, cluster)) all[atom.mode].alone_per_s += atom.per_s;
    all[atom.mode].later_s = std::max(all[atom.mode].later_s, atom.wait_s + atom.start_s);
  }
  for (const Atom& atom : model.atoms) {
    if (atom.cluster != cluster || (atom.role != Atom::Role::added && atom.role != Atom::Role::shortened)) continue;
    all[atom.mode].derived += atom.unavailability;
    all[atom.mode].shortened_per_s += atom.role == Atom::Role::shortened ? atom.per_s : 0;
    if (atom.role != Atom::Role::added || atom.per_s <= 0) continue;
    all[atom.mode].overlaps.per_s += atom.per_s;
    all[atom.mode].overlaps.fraction += atom.unavailability;
  }
  return all;
}

// The p-value of a sum of Poisson many terms of at most `largest` each, whose mean lies between `least` and `most`.
double p_of_capped(double sum, double largest, double least, double most) {
  const double terms = sum / largest;
  return p_of_sum(terms, terms, std::clamp(sum, std::clamp(least, 0.0, most), most) / largest);
}

}  // namespace

std::vector<double> loss_rates(const Model& model, std::size_t cluster) {
  const QuorumSolver solver(model, cluster);
  std::vector<double> rates(model.modes.size());
  for (std::size_t m = 0; m < rates.size(); ++m) {
    std::vector<Dual> laws = laws_of(model);
    for (std::size_t a = 0; a < laws.size(); ++a)
      if (model.atoms[a].mode != m || model.atoms[a].role == Atom::Role::shortened) laws[a].slope = 0;
    if (std::any_of(laws.begin(), laws.end(), [](const Dual& law) { return law.slope != 0; })) rates[m] = solver.some_lost(laws).per_s;
  }
  return rates;
}

double variance_of_losses(const Model& model, std::size_t cluster, const std::vector<failure::Mode>& modes, const std::vector<double>& rates) {
  std::vector<double> start_s(modes.size());
  for (const Atom& atom : model.atoms) start_s[atom.mode] = std::max(start_s[atom.mode], atom.start_s);
  double sum = 0;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    if (rates[m] == 0) continue;
    const double wait_s = start_s[m] + (modes[m].repair.people ? seconds(failure::longest_wait(modes[m].repair.shift)) : 0);
    sum += rates[m] * (modes[m].duration.mean_square_s2() + wait_s * (wait_s + 2 * modes[m].duration.sample_mean_s()));
  }
  if (model.operations)
    for (const HandledOutage& outage : model.operations->outages(model, cluster)) sum += outage.per_s * outage.length_s * outage.length_s;
  return sum;
}

std::vector<ModeLosses> losses_by_mode(const Model& model, const world::Options& options, std::size_t cluster, const Recurring& solved,
                                       const std::vector<double>& rates) {
  const std::vector<Impact> impacts = impacts_on(model, options, cluster);
  const std::vector<ModeAtoms> atoms = atoms_by_mode(model, impacts, cluster);
  const std::vector<HandledOutage> handled = model.operations ? model.operations->outages(model, cluster) : std::vector<HandledOutage>{};
  double busy = model.crews.empty() ? 0 : 1;  // At least the chance that a further fault is present, which can prolong a loss.
  for (const Impact& impact : impacts) busy += model.atoms[impact.atom].unavailability;
  Recurring overlaps;
  for (const ModeAtoms& mode : atoms) {
    overlaps.per_s += mode.overlaps.per_s;
    overlaps.fraction += mode.overlaps.fraction;
  }
  std::vector<ModeLosses> all;
  for (std::size_t m = 0; m < options.modes.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    const Law duration = duration_of(mode);
    const bool follows_its_law = !stands_still(mode.effect) && !mode.replacement && !mode.rollout;
    const double per_s = std::max(0.0, rates[m]) + atoms[m].shortened_per_s;
    const double fraction = std::max(0.0, rates[m]) * (duration.sample_mean_s() + atoms[m].later_s) + atoms[m].derived;
    ModeLosses losses{.name = mode.name, .per_s = per_s, .fraction = std::min(fraction, solved.fraction)};
    losses.least_per_s = std::max(0.0, per_s - atoms[m].overlaps.per_s);
    losses.most_per_s = losses.least_per_s + overlaps.per_s;
    for (std::size_t i = 0; i < CappedLengths::limits && losses.most_per_s > 0; ++i) {
      const double limit_s = seconds(CappedLengths::limit(i));
      const double own_s = follows_its_law ? capped_mean_s(duration, limit_s) : std::min(duration.sample_mean_s(), limit_s);
      double by_procedures = 0;
      for (const HandledOutage& outage : handled) by_procedures += outage.mode == m ? outage.per_s * std::min(outage.length_s, limit_s) : 0;
      const double alone = follows_its_law ? atoms[m].alone_per_s * own_s : 0;
      losses.least.at(i) = (1 - solved.fraction) * std::max((1 - of_own_losses) * alone, (1 - of_handled_losses) * by_procedures);
      const double prolonged = std::min(solved.fraction, per_s * busy * limit_s);
      const double of_others = std::min((overlaps.per_s - atoms[m].overlaps.per_s) * limit_s, overlaps.fraction - atoms[m].overlaps.fraction);
      losses.most.at(i) = (1 + of_own_losses) * (std::min(per_s * limit_s, per_s * (own_s + atoms[m].later_s) + atoms[m].derived + prolonged) + of_others);
    }
    all.push_back(std::move(losses));
  }
  return all;
}

void check_modes(const std::vector<ModeLosses>& modes, const Recurring& solved, const Summary& summary, std::size_t cluster, SelfCheck& check) {
  const double exposure_s = summary.exposure_s();
  // A loss that is under way at the start of a replication may be charged to any mode, and is cut off twice.
  const double at_the_start = (solved.fraction + solved.off) * static_cast<double>(summary.totals().replications);
  const double others = (of_all_losses * solved.per_s + solved.per_s_off) * exposure_s + at_the_start;
  const double all = std::accumulate(modes.begin(), modes.end(), 0.0, [](double sum, const ModeLosses& one) { return sum + one.fraction; });
  const bool is_solved = solved.unexamined <= 0.01 * solved.fraction;
  for (const ModeLosses& mode : modes) {
    const CappedLengths* seen = summary.quorum_lengths(cluster, mode.name);
    SelfCheck::Mode result{.name = mode.name, .seen = seen != nullptr ? seen->events() : 0, .expected = mode.per_s * exposure_s};
    if (result.seen == 0 && result.expected <= 0) continue;
    result.share = all > 0 ? mode.fraction / all : 0;
    if (seen != nullptr && is_solved) {
      const auto events = static_cast<double>(result.seen);
      double p = p_of_capped(events, 1, (1 - of_own_losses) * mode.least_per_s * exposure_s - others, (1 + of_own_losses) * mode.most_per_s * exposure_s + others);
      for (std::size_t i = 0; i < CappedLengths::limits; ++i) {
        const double limit_s = seconds(CappedLengths::limit(i));
        const double margin_s = std::min(solved.off, (mode.per_s + solved.per_s_off) * limit_s) * exposure_s + at_the_start * limit_s +
                                of_all_losses * std::min(solved.fraction, solved.per_s * limit_s) * exposure_s;
        p = std::min(p, p_of_capped(seen->sum_s(i), limit_s, mode.least.at(i) * exposure_s - margin_s, mode.most.at(i) * exposure_s + margin_s));
      }
      p = std::min(1.0, p * static_cast<double>((CappedLengths::limits + 1) * modes.size()));  // Bonferroni's correction.
      if (std::max(events, result.expected) >= enough_losses || p < SelfCheck::alarm) result.p = p;
    }
    if (result.p) check.quorum = std::min(check.quorum.value_or(1), *result.p);
    check.modes.push_back(std::move(result));
  }
  std::stable_sort(check.modes.begin(), check.modes.end(), [](const auto& a, const auto& b) { return a.share > b.share; });
}

}  // namespace nines::analysis
