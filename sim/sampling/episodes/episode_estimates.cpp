#include "sim/sampling/episodes/episode_estimates.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "analysis/stats/text.hpp"
#include "sim/sampling/episodes/episode_sampler.hpp"

namespace nines::analysis {

Interval SampledRate::interval() const {
  static_assert(EpisodeSums::series == 10);
  constexpr double student_to_normal = 2.262 / 1.960;  // The variance of the episodes has nine degrees of freedom.
  const Interval limits = fay_feuer(value, plain_variance + student_to_normal * student_to_normal * episode_variance, unseen, confidence);
  return {limits.low - std::min(overcounted, limits.low / 2), limits.high};
}

EpisodeEstimates::EpisodeEstimates(const world::Options& options, const EpisodeSums& sums)
    : options_(&options),
      sums_(&sums),
      layout_(options),
      strata_(strata_of(options)),
      exposure_s_(static_cast<double>(sums.replications) * seconds(options.horizon)),
      recovery_s_(seconds(RepairTimes(options).recovery())),
      failure_means_s_(failure_means_s(options, RepairTimes(options))) {}

std::optional<EpisodeEstimates> EpisodeEstimates::of(const world::Options& options, const EpisodeSums& sums, std::uint64_t replications) {
  if (sums.replications != replications || !suits_episodes(options, replications)) return std::nullopt;
  EpisodeEstimates estimates(options, sums);
  for (const auto& [id, cells] : sums.strata) {
    if (std::ranges::count(estimates.strata_, id, &Stratum::id) != 1) return std::nullopt;
    if (std::ranges::any_of(cells, [](const EpisodeSums::Cell& cell) { return cell.episodes() == 0; })) return std::nullopt;
  }
  return estimates;
}

std::uint64_t EpisodeEstimates::episodes_of(const Stratum& stratum) const {
  std::uint64_t sum = 0;
  if (const auto found = sums_->strata.find(stratum.id); found != sums_->strata.end())
    for (const EpisodeSums::Cell& cell : found->second) sum += cell.episodes();
  return sum;
}

// The most that an outage during a fault of the stratum adds to the measure, on average.
double EpisodeEstimates::size_of_outage(const Stratum& stratum, const Measure& measure) const {
  using enum Measure::Kind;
  const bool hits_machines = stratum.list == world::ModeList::machines;
  // A few faults in plain years usually lack the long ones.
  const bool is_scarce = episodes_of(stratum) == 0 && stratum.per_s * exposure_s_ < enough_events;
  const double length_s = stratum.mean_s + (is_scarce ? stratum.tail_s : 0);
  switch (measure.kind) {
    case quorum_losses:
    case quorum_losses_mean:
    case data_losses:
    case topic_data_losses:
    case forced_losses: return hits_machines ? 1 : 0;
    case quorum_time:
    case quorum_time_mean: return hits_machines ? length_s : 0;
    case forced_lengths: return std::min(length_s, seconds(CappedLengths::limit(measure.part)));
    case excess:
    case excess_mean:
    case excess_every: return hits_machines && reaches_beyond_the_quorum(stratum.mode_in(*options_).effect) ? length_s : recovery_s_;
    case excess_requests:
      if (hits_machines) return failure_means_s_[stratum.mode];
      return stratum.list == world::ModeList::programs ? length_s : 0;
    case down_by_mode: return hits_machines && layout_.mode(stratum.mode) == measure.part ? length_s : 0;
    default: return length_s;
  }
}

SampledRate EpisodeEstimates::of_strata(const Measure& measure, const std::function<bool(const Stratum&)>& is_wanted) const {
  constexpr auto series = static_cast<double>(EpisodeSums::series);
  SampledRate rate;
  std::array<double, EpisodeSums::series> by_series{};
  double busy = 0;  // The share of time in which this stratum or a rarer one has a fault.
  for (const Stratum& stratum : strata_) {
    busy += stratum.per_s * stratum.mean_s;
    if (!is_wanted(stratum)) continue;
    const auto episodes = static_cast<double>(episodes_of(stratum));
    const double covered_s = episodes > 0 ? episodes / stratum.per_s : exposure_s_;
    rate.unseen = std::max(rate.unseen, size_of_outage(stratum, measure) / covered_s);
    for (std::size_t s = 0; s < by_series.size() && episodes > 0; ++s) {
      const double part = stratum.per_s * sums_->strata.at(stratum.id).at(s).mean(measure);
      by_series.at(s) += part;
      rate.overcounted += part / series * std::min(busy, 3 / episodes);  // The rule of three.
    }
  }
  for (const double value : by_series) rate.value += value / series;
  for (const double value : by_series) rate.episode_variance += std::pow(value - rate.value, 2) / (series * (series - 1));
  return rate;
}

SampledRate EpisodeEstimates::rate(const Measure& measure) const {
  SampledRate sum = of_strata(measure, [](const Stratum&) { return true; });
  const auto found = sums_->plain.find(measure.key());
  if (found == sums_->plain.end()) return sum;
  const WeightedSum plain = found->second.total();
  const auto count = static_cast<double>(sums_->replications);
  sum.value += plain.sum / exposure_s_;
  sum.plain_variance = std::max(0.0, plain.squares - plain.sum * plain.sum / count) * count / (count - 1) / (exposure_s_ * exposure_s_);
  sum.unseen = std::max(sum.unseen, (plain.largest - plain.sum / count) / exposure_s_);
  return sum;
}

Estimate EpisodeEstimates::estimate(const Measure& measure) const {
  const SampledRate sum = rate(measure);
  if (sum.value <= 0)
    return {{}, {}, fay_feuer(0, 0, sum.unseen, confidence, Sides::upper_only).high, "none seen in " + method() + ": rule of three"};
  const Interval limits = sum.interval();
  const std::string error = significant(100 * std::sqrt(sum.variance()) / sum.value, 2);
  return {sum.value, limits.low, limits.high, "gamma interval (Fay-Feuer), " + method() + ", standard error " + error + " %"};
}

Summary::Excess EpisodeEstimates::excess(std::size_t cluster) const {
  using Kind = Measure::Kind;
  return {estimate({Kind::excess, cluster}), estimate({Kind::excess_mean, cluster}), estimate({Kind::excess_every, cluster})};
}

std::string EpisodeEstimates::method() const {
  std::uint64_t episodes = 0;
  for (const Stratum& stratum : strata_) episodes += episodes_of(stratum);
  return counted(sums_->replications, "replications") + " and " + counted(episodes, "episodes") + " of rare faults";
}

std::optional<EpisodeEstimates::OfMode> EpisodeEstimates::of_mode(std::size_t mode, const Measure& measure) const {
  const auto is_own = [&](const Stratum& stratum) { return stratum.list == world::ModeList::machines && stratum.mode == mode; };
  OfMode own{.rate = of_strata(measure, is_own)};
  for (const Stratum& stratum : strata_) {
    if (!is_own(stratum)) continue;
    if (episodes_of(stratum) == 0) return std::nullopt;
    own.episodes += episodes_of(stratum);
    own.faults_per_s += stratum.per_s;
    own.mean_s = stratum.mean_s;
  }
  return own.episodes > 0 ? std::optional(own) : std::nullopt;
}

}  // namespace nines::analysis
