#include "sim/run/kind_metrics.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/exact/procedures/only_bounded.hpp"
#include "analysis/stats/fault_kinds.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/sampling/episodes/episode_estimates.hpp"

namespace nines::scenarios {
namespace {

// The sum of `of_mode` over the indices of the systemic modes. Absent if there is none.
template <class OfMode>
std::optional<double> sum_over_systemic(const world::Options& world, const OfMode& of_mode) {
  std::optional<double> sum;
  for (std::size_t m = 0; m < world.modes.size(); ++m)
    if (is_systemic(world.modes[m])) sum = sum.value_or(0) + of_mode(m);
  return sum;
}

std::optional<double> systemic_minutes(const analysis::QuorumKinds& quorum, std::optional<double> gaps) {
  return gaps ? std::optional((quorum.systemic.fraction + *gaps) * seconds(year) / 60) : std::nullopt;
}

std::optional<double> systemic_gaps(const world::Options& world, const analysis::GapSum* gaps) {
  return sum_over_systemic(world, [&](std::size_t mode) { return gaps == nullptr ? 0 : gaps->some_of(mode).value; });
}

analysis::QuorumParts solved_losses(const analysis::QuorumKinds& quorum, const analysis::Metric& total) {
  const auto part = [&](const analysis::Recurring& lost) {
    const double value = lost.per_s * seconds(year), off = lost.per_s_off * seconds(year);
    if (is_incomplete(lost)) return analysis::Estimate{{}, std::max(0.0, value - off), {}, "only a bound, because not every state was examined"};
    return analysis::Estimate{value, std::max(0.0, value - off), total.high ? std::optional(value + off) : std::nullopt, total.method};
  };
  return {part(quorum.infrastructure), part(quorum.systemic)};
}

analysis::Estimate sampled_losses(const analysis::SampledRate& rate, const std::string& method) {
  constexpr double rounding = 1e-9;  // A year.
  const double year_s = seconds(year);
  if (rate.value * year_s < rounding) {
    const double most = analysis::fay_feuer(0, 0, rate.unseen, analysis::confidence, analysis::Sides::upper_only).high;
    return {{}, {}, most * year_s, "none seen in " + method + ": rule of three"};
  }
  const analysis::Interval limits = rate.interval();
  return {rate.value * year_s, limits.low * year_s, limits.high * year_s, "gamma interval (Fay-Feuer), " + method};
}

// The losses that the plain years had after faults of a mode.
double plain_losses(const world::Options& world, std::size_t cluster, const analysis::Summary& summary, std::size_t mode) {
  const analysis::CappedLengths* lengths = summary.quorum_lengths(cluster, world.modes[mode].name);
  return lengths == nullptr ? 0 : static_cast<double>(lengths->events());
}

// A systemic mode that has episodes counts by them, as it does in the total. The others count by the plain years.
analysis::QuorumParts losses_with_episodes(const world::Options& world, std::size_t cluster, const SimulatedKinds& known) {
  const analysis::Measure losses{analysis::Measure::Kind::quorum_losses, cluster};
  const double exposure_s = known.summary.exposure_s();
  analysis::SampledRate systemic{.unseen = 1 / exposure_s}, rest = known.episodes->rate(losses);
  double plain_rest = known.summary.quorum_losses(cluster).sum;
  for (std::size_t m = 0; m < world.modes.size(); ++m) {
    if (!is_systemic(world.modes[m])) continue;
    const double seen = plain_losses(world, cluster, known.summary, m);
    const auto own = known.episodes->of_mode(m, losses);
    systemic.value += own ? own->rate.value : seen / exposure_s;
    systemic.plain_variance += own ? 0 : seen / (exposure_s * exposure_s);
    systemic.episode_variance += own ? own->rate.episode_variance : 0;
    plain_rest -= seen;
  }
  systemic.value = std::min(systemic.value, rest.value);
  rest.value -= systemic.value;
  rest.plain_variance = std::min(rest.plain_variance, plain_rest / (exposure_s * exposure_s));
  rest.unseen = std::min(rest.unseen, 1 / exposure_s);
  return {sampled_losses(rest, known.episodes->method()), sampled_losses(systemic, known.episodes->method())};
}

analysis::QuorumParts simulated_losses(const world::Options& world, std::size_t cluster, const SimulatedKinds& known, const analysis::Metric& total) {
  const auto systemic = sum_over_systemic(world, [&](std::size_t mode) { return plain_losses(world, cluster, known.summary, mode); });
  if (!systemic) return {{total.value, total.low, total.high, total.method}, {0.0, 0.0, 0.0, "exact: the model has no systemic fault"}};
  // Journals of the first releases do not say which fault began a loss.
  if (known.summary.quorum_lengths(cluster, "unattributed") == nullptr) return {{{}, {}, {}, "not recorded"}, {{}, {}, {}, "not recorded"}};
  if (known.episodes != nullptr) return losses_with_episodes(world, cluster, known);
  const double years = known.summary.exposure_s() / seconds(year);
  const auto counted = [&](double losses) { return analysis::counted_losses(static_cast<std::uint64_t>(std::llround(losses)), years); };
  return {counted(known.summary.quorum_losses(cluster).sum - *systemic), counted(*systemic)};
}

}  // namespace

void put_solved_kinds(const world::Options& world, std::size_t cluster, const analysis::QuorumKinds& quorum, const analysis::GapSum* gaps,
                      analysis::Metrics& metrics) {
  const std::string prefix = metric_prefix(world, cluster);
  put_downtime_parts(prefix, systemic_minutes(quorum, systemic_gaps(world, gaps)), metrics);
  if (const analysis::Metric* total = find(metrics, prefix + analysis::named::quorum_per_year))
    put_quorum_parts(prefix, solved_losses(quorum, *total), metrics);
}

void put_kinds_by_ratio(const world::Options& world, std::size_t cluster, const analysis::GapSum* gaps, analysis::Metrics& metrics) {
  const analysis::Model model = analysis::model_of(world).value();
  const analysis::QuorumSolver solver(model, cluster);
  const analysis::Recurring all = solver.some_lost(analysis::laws_of(model));
  analysis::QuorumKinds quorum = quorum_kinds(model, solver, world.modes, all);
  const std::string prefix = metric_prefix(world, cluster);
  const analysis::Metric* fraction = find(metrics, prefix + analysis::named::quorum_fraction);
  if (fraction != nullptr && all.fraction > 0) quorum.systemic.fraction *= fraction->value.value_or(0) / all.fraction;
  put_downtime_parts(prefix, systemic_minutes(quorum, systemic_gaps(world, gaps)), metrics);

  const analysis::Metric* total = find(metrics, prefix + analysis::named::quorum_per_year);
  if (total == nullptr) return;
  const auto part = [&](const analysis::Recurring& lost) {
    const double share = all.per_s > 0 ? lost.per_s / all.per_s : 0;
    const auto scaled = [&](std::optional<double> figure) { return figure ? std::optional(share * *figure) : std::nullopt; };
    return analysis::Estimate{scaled(total->value), scaled(total->low), scaled(total->high), total->method + "; divided in the solver's ratio"};
  };
  put_quorum_parts(prefix, {part(quorum.infrastructure), part(quorum.systemic)}, metrics);
}

void put_simulated_kinds(const world::Options& world, std::size_t cluster, const SimulatedKinds& known, analysis::Metrics& metrics) {
  const std::string prefix = metric_prefix(world, cluster);
  const auto is_solved = [&](const analysis::Metric& total) { return known.solved != nullptr && total.origin != analysis::Origin::unknown; };
  const analysis::Metric* down = find(metrics, prefix + analysis::named::downtime);
  if (down != nullptr && is_solved(*down)) {
    const std::vector<double> excess = known.summary.excess_by_mode(cluster);
    const auto gaps = sum_over_systemic(world, [&](std::size_t mode) { return excess[mode]; });
    put_downtime_parts(prefix, systemic_minutes(*known.solved, gaps), metrics);
  } else if (down != nullptr) {
    const auto minutes_of = [&](std::size_t mode) {
      const analysis::Metric* share = find(metrics, prefix + analysis::named::downtime_share + world.modes[mode].name);
      return share == nullptr ? 0 : share->value.value_or(0) * down->value.value_or(0);
    };
    put_downtime_parts(prefix, sum_over_systemic(world, minutes_of), metrics);
  }
  if (const analysis::Metric* total = find(metrics, prefix + analysis::named::quorum_per_year)) {
    const auto parts = is_solved(*total) ? solved_losses(*known.solved, *total) : simulated_losses(world, cluster, known, *total);
    put_quorum_parts(prefix, parts, metrics);
  }
}

}  // namespace nines::scenarios
