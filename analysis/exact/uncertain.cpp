#include "analysis/exact/uncertain.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/exact/band.hpp"
#include "analysis/exact/operations.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

// A factor on a base that lies between its bounds.
class Between {
 public:
  Between(double base, const failure::Range& range) {
    if (!(range.low > 0) || !(range.high >= range.low) || base <= 0 || range.low > base || range.high < base) return;
    below_ = std::log(range.low / base);
    above_ = std::log(range.high / base);
  }
  bool fixed() const { return below_ == 0 && above_ == 0; }
  double at(double off) const { return fixed() ? 1 : std::exp(off < 0 ? -off * below_ : off * above_); }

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
  constexpr double most_work = 4e7;  // Steps of the solver, over all draws.
  const double draws = most_work / static_cast<double>(solver_->work());
  return static_cast<std::uint64_t>(std::clamp(draws, static_cast<double>(Draws::least), static_cast<double>(Draws::most)));
}

std::vector<double> UncertainDowntime::under(std::uint64_t cases, const OffsetsOf& offsets_of) const {
  const Model& model = *model_;
  const std::vector<failure::Mode>& modes = *modes_;
  const std::vector<OfMode> of(modes.begin(), modes.end());
  std::vector<char> has_atoms(modes.size(), model.operations ? 1 : 0);  // Operations may depend on every mode.
  for (const Atom& atom : model.atoms) has_atoms[atom.mode] = 1;
  std::vector<double> shares;
  std::vector<ModeMeans> means(modes.size());
  std::vector<Law> durations(modes.size());
  std::vector<AtomLaw> one;
  std::vector<Many> laws(model.atoms.size());
  for (std::uint64_t first = 0; first < cases; first += Many::size) {
    Many beside;
    for (std::size_t i = 0; i < Many::size; ++i) {
      for (std::size_t m = 0; m < modes.size(); ++m) {
        if (has_atoms[m] == 0 && gaps_[m] == 0) continue;
        const auto [rate, duration, escalation] = offsets_of(std::min(first + i, cases - 1), m);
        const double times = of[m].rate.at(rate), longer = of[m].duration.at(duration);
        means[m] = {of[m].up.stretched_s(1 / times), of[m].down.stretched_s(longer), std::min(1.0, of[m].grows * of[m].escalation.at(escalation))};
        if (model.operations) durations[m] = modes[m].duration.stretched(longer);
        beside.value[i] += gaps_[m] * times * gap_factor(modes[m], longer);
      }
      fault_laws(model, means, one);
      if (model.operations) model.operations->derive(durations, one, SolvedOperations::Effort::quick);
      for (std::size_t a = 0; a < one.size(); ++a) laws[a].value[i] = one[a].unavailability;
    }
    const Many lost = solver_->some_lost(laws);
    for (std::size_t i = 0; i < Many::size && first + i < cases; ++i) shares.push_back(std::min(1.0, lost.value[i] + beside.value[i]));
  }
  return shares;
}

}  // namespace nines::analysis
