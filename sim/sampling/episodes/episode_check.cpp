#include "sim/sampling/episodes/episode_check.hpp"

#include <algorithm>
#include <cmath>

namespace nines::analysis {
namespace {

// The solver states one margin for all modes. It could hide any error of a rare one, so a mode gets at most this share of its own figure.
constexpr double most_of_the_margin = 0.15;
constexpr double of_own_rate = 0.05;
// If faults overlap, the solver and the simulation may charge the loss to different ones. This share of a mode's faults allows for that.
constexpr double overlapping_faults = 0.01;

// The p-value of a rate whose true value lies between `least` and `most`. One more outage is added to its error.
double p_of_sampled(const SampledRate& rate, double least, double most) {
  const double distance = std::max({0.0, least - rate.value, rate.value - most});
  return distance > 0 ? student_p(distance / std::sqrt(rate.variance() + rate.unseen * rate.unseen), EpisodeSums::series) : 1;
}

}  // namespace

void check_episodes(const std::vector<ModeLosses>& modes, const Recurring& solved, const EpisodeEstimates& estimates, std::size_t cluster, SelfCheck& check) {
  if (solved.unexamined > 0.01 * solved.fraction) return;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    const ModeLosses& mode = modes[m];
    const auto losses = estimates.of_mode(m, {Measure::Kind::forced_losses, cluster});
    if (!losses || (losses->rate.value <= 0 && mode.per_s <= 0)) continue;
    const double overlaps_per_s = overlapping_faults * losses->faults_per_s;
    const double margin_per_s = of_own_rate * mode.per_s + std::min(solved.per_s_off, most_of_the_margin * mode.per_s) + overlaps_per_s;
    double p = p_of_sampled(losses->rate, mode.least_per_s - margin_per_s, mode.most_per_s + margin_per_s);
    for (std::size_t i = 0; i < CappedLengths::limits; ++i) {
      const SampledRate time = estimates.of_mode(m, {Measure::Kind::forced_lengths, cluster, i}).value().rate;
      const double overlaps = overlaps_per_s * std::min(losses->mean_s, seconds(CappedLengths::limit(i)));
      const double margin = std::min(solved.off, most_of_the_margin * mode.most.at(i)) + overlaps;
      p = std::min(p, p_of_sampled(time, mode.least.at(i) - margin, mode.most.at(i) + margin));
    }
    p = std::min(1.0, p * static_cast<double>((CappedLengths::limits + 1) * modes.size()));  // Bonferroni's correction.

    auto result = std::find_if(check.modes.begin(), check.modes.end(), [&](const SelfCheck::Mode& one) { return one.name == mode.name; });
    if (result == check.modes.end()) result = check.modes.insert(result, {.name = mode.name});
    result->episodes = losses->episodes;
    result->p = std::min(result->p.value_or(1), p);
    check.quorum = std::min(check.quorum.value_or(1), p);
  }
}

}  // namespace nines::analysis
