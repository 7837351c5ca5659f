#include "analysis/exact/uncertain.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <Eigen/Core>

#include "analysis/exact/band.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

using Lanes = Eigen::Array<double, Many::size, 1>;  // One value for each of the cases that are solved side by side.

// A factor on a base that lies between its bounds.
class Between {
 public:
  Between(double base, const failure::Range& range) {
    if (!(range.low > 0) || !(range.high >= range.low) || base <= 0 || range.low > base || range.high < base) return;
    below_ = std::log(range.low / base);
    above_ = std::log(range.high / base);
  }
  double at(double off) const { return std::exp(off < 0 ? -off * below_ : off * above_); }
  Lanes at(const Lanes& off) const {
    if (below_ == 0 && above_ == 0) return Lanes::Ones();
    return (off.max(0) * above_ - off.min(0) * below_).exp();
  }

 private:
  double below_ = 0, above_ = 0;
};

// The mean of a law's samples when it is stretched; without limits it stretches with it.
class Mean {
 public:
  explicit Mean(const Law& law) : law_(&law), mean_s_(law.sample_mean_s()), limited_(law.minimum > Duration{0} || law.maximum < Duration::max()) {}
  double stretched_s(double by) const { return by == 1 ? mean_s_ : limited_ ? law_->stretched(by).sample_mean_s() : mean_s_ * by; }

 private:
  const Law* law_;
  double mean_s_;
  bool limited_;
};

struct OfMode {
  Between rate, duration, escalation;
  Mean up, down;
  double grows = 0;

  explicit OfMode(const failure::Mode& mode)
      : rate(seconds(year) / mode.up_time.mean_s(), mode.rate_per_year),
        duration(1, mode.duration_factor),
        escalation(mode.escalation ? mode.escalation->probability : 0, mode.escalation ? mode.escalation->range : failure::Range{}),
        up(mode.up_time),
        down(mode.duration),
        grows(mode.escalation ? mode.escalation->probability : 0) {}
};

// The factors on one mode in the cases from `first` on. Where the cases end, the last one is repeated.
struct ModeFactors {
  Lanes rate, duration, escalation;

  ModeFactors(const OfMode& mode, std::size_t m, std::uint64_t first, std::uint64_t cases, const UncertainDowntime::OffsetsOf& offsets_of) {
    for (Eigen::Index i = 0; i < rate.size(); ++i) {
      const Offsets offsets = offsets_of(std::min(first + static_cast<std::uint64_t>(i), cases - 1), m);
      std::tie(rate[i], duration[i], escalation[i]) = std::tie(offsets[0], offsets[1], offsets[2]);
    }
    rate = mode.rate.at(rate);
    duration = mode.duration.at(duration);
    escalation = mode.escalation.at(escalation);
  }
};

using MeansOfCases = std::vector<std::vector<ModeMeans>>;

// Calculates the unavailability of atoms that fail alike only once.
class UnlikeAtoms {
 public:
  explicit UnlikeAtoms(const Model& model) {
    constexpr std::size_t nearby = 2;  // The elements of a mode follow each other, each with the larger one to which its faults may spread.
    for (std::size_t a = 0; a < model.atoms.size(); ++a) {
      std::size_t earlier = a - std::min(a, nearby);
      while (earlier < a && !fail_alike(model.atoms[earlier], model.atoms[a])) ++earlier;
      like_.push_back(earlier);
    }
  }

  void put_laws(const Model& model, const MeansOfCases& means, std::vector<Many>& laws) const {
    for (std::size_t a = 0; a < laws.size(); ++a) {
      if (like_[a] < a)
        laws[a] = laws[like_[a]];
      else
        for (std::size_t i = 0; i < Many::size; ++i) laws[a].value.at(i) = fault_law(model.atoms[a], means[i]).unavailability;
    }
  }

 private:
  std::vector<std::size_t> like_;  // For each atom: an earlier one that fails alike, or itself.
};

// Calculates the unavailability of every atom of a model with operations. Their atoms depend on the others.
void put_derived_laws(const Model& model, const MeansOfCases& means, const std::vector<std::vector<Law>>& durations, std::vector<Many>& laws) {
  std::vector<AtomLaw> one;
  for (std::size_t i = 0; i < Many::size; ++i) {
    fault_laws(model, means[i], one);
    model.operations->derive(durations[i], one, SolvedOperations::Effort::quick);
    for (std::size_t a = 0; a < one.size(); ++a) laws[a].value.at(i) = one[a].unavailability;
  }
}

}  // namespace

bool has_bounds(const failure::Mode& mode) {
  const auto wide = [](const failure::Range& range) { return range.high > range.low; };
  return wide(mode.rate_per_year) || wide(mode.duration_factor) || (mode.escalation && wide(mode.escalation->range));
}

double rate_factor(const failure::Mode& mode, double offset) { return OfMode(mode).rate.at(offset); }
double duration_factor(const failure::Mode& mode, double offset) { return OfMode(mode).duration.at(offset); }

double gap_factor(const failure::Mode& mode, double duration) {
  if (mode.effect == failure::Effect::full_disk) return duration;
  if (mode.effect != failure::Effect::cut_clients) return 1;
  return 1 + (duration - 1) * mode.duration.sample_mean_s() / world::mean_repair_s(mode);
}

UncertainDowntime::UncertainDowntime(const Model& model, const QuorumSolver& solver, const std::vector<failure::Mode>& modes, std::span<const double> gaps)
    : model_(&model), solver_(&solver), modes_(&modes), gaps_(gaps) {}

std::uint64_t UncertainDowntime::affordable_draws() const {
  constexpr double affordable_steps = 4e7;  // Of the solver, over all draws.
  const double draws = affordable_steps / static_cast<double>(solver_->work());
  return static_cast<std::uint64_t>(std::clamp(draws, static_cast<double>(Draws::least), static_cast<double>(Draws::most)));
}

std::vector<double> UncertainDowntime::under(std::uint64_t cases, const OffsetsOf& offsets_of) const {
  const Model& model = *model_;
  const std::vector<failure::Mode>& modes = *modes_;
  const std::vector<OfMode> of(modes.begin(), modes.end());
  std::vector<char> has_atoms(modes.size(), model.operations ? 1 : 0);  // Operations may depend on every mode.
  for (const Atom& atom : model.atoms) has_atoms[atom.mode] = 1;
  std::vector<double> shares;
  MeansOfCases means(Many::size, std::vector<ModeMeans>(modes.size()));
  std::vector<std::vector<Law>> durations(Many::size, std::vector<Law>(model.operations ? modes.size() : 0));
  const UnlikeAtoms unlike(model);
  std::vector<Many> laws(model.atoms.size());
  for (std::uint64_t first = 0; first < cases; first += Many::size) {
    Many beside;
    for (std::size_t m = 0; m < modes.size(); ++m) {
      if (has_atoms[m] == 0 && gaps_[m] == 0) continue;
      const ModeFactors factors(of[m], m, first, cases, offsets_of);
      for (std::size_t i = 0; i < Many::size; ++i) {
        const auto lane = static_cast<Eigen::Index>(i);
        const double times = factors.rate[lane], longer = factors.duration[lane];
        means[i][m] = {of[m].up.stretched_s(1 / times), of[m].down.stretched_s(longer), std::min(1.0, of[m].grows * factors.escalation[lane])};
        if (model.operations) durations[i][m] = modes[m].duration.stretched(longer);
        beside.value[i] += gaps_[m] * times * gap_factor(modes[m], longer);
      }
    }
    if (model.operations)
      put_derived_laws(model, means, durations, laws);
    else
      unlike.put_laws(model, means, laws);
    const Many lost = solver_->some_lost(laws);
    for (std::size_t i = 0; i < Many::size && first + i < cases; ++i) shares.push_back(std::min(1.0, lost.value[i] + beside.value[i]));
  }
  return shares;
}

}  // namespace nines::analysis
