#include "sim/run/uncertain_design.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <span>
#include <string>
#include <utility>

#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/why/attribution.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/reconcile.hpp"

namespace nines::scenarios {
namespace {

using Decider = Ranking::Decider;

constexpr double open_below = 0.8;  // Of the draws.

// One rate or duration at an offset, while all others have their base values.
struct MovedInput {
  const failure::Mode* mode = nullptr;
  Decider::Of of = Decider::Of::rate;
  double offset = 0;
};

// By how many minutes a year the winner is down less than the loser.
class Lead {
 public:
  Lead(const UncertainDesign& winner, const UncertainDesign& loser, double base_minutes) : designs_{&winner, &loser} {
    shift_ = base_minutes - with({MovedInput{}}).front();
  }

  std::vector<double> with(const std::vector<MovedInput>& inputs) const {
    return between([&](const UncertainDesign& design) {
      return design.minutes_under(inputs.size(), [&](std::uint64_t i, std::size_t m) {
        analysis::Offsets offsets{};
        if (inputs[i].mode != nullptr && failure::stem_of(*inputs[i].mode) == failure::stem_of(design.modes()[m]))
          offsets[inputs[i].of == Decider::Of::rate ? 0 : 1] = inputs[i].offset;
        return offsets;
      });
    });
  }

  std::vector<double> drawn(std::uint64_t count, std::uint64_t seed) const {
    return between([&](const UncertainDesign& design) {
      const analysis::Draws draws(design.modes(), seed);
      return design.minutes_under(count, [&](std::uint64_t draw, std::size_t m) { return draws.at(draw, m); });
    });
  }

  // Both bounds of each rate, or of each duration, that has a range in one of the designs.
  std::vector<MovedInput> bounds(Decider::Of of) const {
    std::vector<MovedInput> all;
    const auto factor = of == Decider::Of::rate ? analysis::rate_factor : analysis::duration_factor;
    for (const UncertainDesign* design : designs_)
      for (const failure::Mode& mode : design->modes())
        for (const double offset : {-1.0, 1.0}) {
          const auto is_known = [&](const MovedInput& one) { return one.offset == offset && failure::stem_of(*one.mode) == failure::stem_of(mode); };
          if (factor(mode, offset) != 1 && std::none_of(all.begin(), all.end(), is_known)) all.push_back({&mode, of, offset});
        }
    return all;
  }

 private:
  template <class Minutes>
  std::vector<double> between(const Minutes& minutes_of) const {
    std::vector<double> leads = minutes_of(*designs_[1]);
    const std::vector<double> own = minutes_of(*designs_[0]);
    for (std::size_t i = 0; i < leads.size(); ++i) leads[i] += shift_ - own[i];
    return leads;
  }

  std::array<const UncertainDesign*, 2> designs_;
  double shift_ = 0;  // A paired estimate of the lead differs a little from the difference of the two answers.
};

// The offset between the base value and the input's bound at which the lead is 0. It must be negative at the bound.
double turning_offset(const Lead& lead, MovedInput input) {
  constexpr int halvings = 8;
  double holds = 0, turned = input.offset;
  for (int step = 0; step < halvings; ++step) {
    input.offset = (holds + turned) / 2;
    (lead.with({input}).front() > 0 ? holds : turned) = input.offset;
  }
  return turned;
}

// The one of `inputs` that leaves the winner the smallest lead. Absent if none leaves less than `below`.
std::optional<Decider> strongest_of(const Lead& lead, const std::vector<MovedInput>& inputs, double below) {
  const std::vector<double> leads = lead.with(inputs);
  const auto least = std::min_element(leads.begin(), leads.end());
  if (least == leads.end() || *least >= below) return std::nullopt;
  const MovedInput& input = inputs[static_cast<std::size_t>(least - leads.begin())];
  const bool is_rate = input.of == Decider::Of::rate;
  Decider decider{.of = input.of, .mode = input.mode->name, .base = is_rate ? seconds(year) / input.mode->up_time.mean_s() : input.mode->duration.sample_mean_s()};
  if (*least < 0)
    decider.turns_at = decider.base * (is_rate ? analysis::rate_factor : analysis::duration_factor)(*input.mode, turning_offset(lead, input));
  return decider;
}

// A duration is named only if no rate matters.
std::optional<Decider> decider_of(const Lead& lead, const analysis::Difference& saved) {
  for (const Decider::Of of : {Decider::Of::rate, Decider::Of::duration})
    if (auto decider = strongest_of(lead, lead.bounds(of), saved.low.value_or(0))) return decider;
  return saved.low < saved.value ? std::optional(Decider{.of = Decider::Of::simulation_noise}) : std::nullopt;
}

std::optional<Decider> assumed_decider_of(const Lead& lead, const std::optional<Decider>& main) {
  if (!main || main->of != Decider::Of::rate) return std::nullopt;
  std::vector<MovedInput> inputs = lead.bounds(Decider::Of::rate);
  std::erase_if(inputs, [](const MovedInput& one) { return one.mode->evidence != failure::Evidence::assumed; });
  const std::optional<Decider> assumed = inputs.empty() ? std::nullopt : strongest_of(lead, inputs, 0);
  return assumed && assumed->mode != main->mode ? assumed : std::nullopt;
}

std::uint64_t wins_among(std::uint64_t draws, const Lead& lead, const analysis::Difference& saved, std::uint64_t seed) {
  std::vector<failure::Mode> noise(1);  // Draws are keyed by name, and no mode can have this one.
  noise.front().name = "simulation noise";
  const analysis::Draws noises(noise, seed);
  const std::vector<double> leads = lead.drawn(draws, seed);
  std::uint64_t wins = 0;
  for (std::uint64_t draw = 0; draw < draws; ++draw) {
    const double offset = noises.at(draw, 0)[0];
    if (leads[draw] + offset * (offset < 0 ? *saved.value - *saved.low : *saved.high - *saved.value) > 0) ++wins;
  }
  return wins;
}

// Whether the share of wins is less than two standard errors from the limit of an open ranking.
bool needs_more_draws(const Ranking& ranking) {
  const auto draws = static_cast<double>(ranking.draws);
  return std::fabs(static_cast<double>(ranking.wins) - open_below * draws) <= 2 * std::sqrt(open_below * (1 - open_below) * draws);
}

}  // namespace

std::shared_ptr<const UncertainDesign> UncertainDesign::of(const world::Options& world, std::size_t cluster, const analysis::Metrics& metrics,
                                                           std::vector<double> gaps) {
  const analysis::Metric* down = analysis::find(metrics, metric_prefix(world, cluster) + analysis::named::downtime);
  if (down == nullptr || !down->value) return nullptr;
  return std::make_shared<const UncertainDesign>(world, cluster, metrics, std::move(gaps));
}

UncertainDesign::UncertainDesign(const world::Options& world, std::size_t cluster, const analysis::Metrics& metrics, std::vector<double> gaps)
    : world_(analysis::reduce(world).solvable), model_(analysis::model_of(world_).value()), solver_(model_, cluster), gaps_(std::move(gaps)) {
  solver_.prepare_for_many();
  const std::string prefix = metric_prefix(world, cluster);
  const double minutes = analysis::find(metrics, prefix + analysis::named::downtime)->value.value_or(0);
  const double random = !world::has_script(world) && !world.trace ? minutes : minutes * random_share(world, prefix, metrics);
  if (gaps_.empty()) gaps_ = gaps_from_shares(metrics, prefix, minutes / minutes_a_year);
  const double solved = downtime().under(1, [](std::uint64_t, std::size_t) { return analysis::Offsets{}; }).front();
  to_minutes_ = solved > 0 ? random / solved : 0;
  fixed_minutes_ = minutes - to_minutes_ * solved;
}

// What the solved quorums leave of the downtime is divided among the modes whose shares are larger than their part of the time without a quorum.
std::vector<double> UncertainDesign::gaps_from_shares(const analysis::Metrics& metrics, const std::string& prefix, double down) const {
  const double lost = solver_.some_lost(analysis::laws_of(model_)).fraction;
  std::vector<double> gaps(world_.modes.size()), but_for(gaps.size());
  for (std::size_t m = 0; m < gaps.size(); ++m) {
    const auto mode = static_cast<std::uint16_t>(m);
    but_for[m] = std::max(0.0, lost - solver_.some_lost(analysis::laws_without(model_, std::span(&mode, 1))).fraction);
  }
  const double all = std::accumulate(but_for.begin(), but_for.end(), 0.0);
  for (std::size_t m = 0; m < gaps.size(); ++m)
    if (const analysis::Metric* share = analysis::find(metrics, prefix + analysis::named::downtime_share + world_.modes[m].name))
      gaps[m] = std::max(0.0, share->value.value_or(0) * down - (all > 0 ? lost * but_for[m] / all : 0));
  const double sum = std::accumulate(gaps.begin(), gaps.end(), 0.0);
  for (double& gap : gaps) gap = sum > 0 ? gap * std::max(0.0, down - lost) / sum : 0;
  return gaps;
}

std::vector<double> UncertainDesign::minutes_under(std::uint64_t cases, const analysis::UncertainDowntime::OffsetsOf& offsets_of) const {
  std::vector<double> minutes = downtime().under(cases, offsets_of);
  for (double& one : minutes) one = fixed_minutes_ + to_minutes_ * one;
  return minutes;
}

std::optional<Ranking> ranking_of(const UncertainDesign& winner, const UncertainDesign& loser, const analysis::Difference& saved, std::uint64_t seed) {
  const auto has_ranges = [](const UncertainDesign& design) { return std::any_of(design.modes().begin(), design.modes().end(), analysis::has_bounds); };
  if (!saved.value || !saved.low || !saved.high || *saved.value <= 0 || (!has_ranges(winner) && !has_ranges(loser))) return std::nullopt;
  const Lead lead(winner, loser, *saved.value);
  constexpr std::uint64_t most_rounds = 6;
  const std::uint64_t count = std::min(winner.affordable_draws(), loser.affordable_draws());
  Ranking ranking;
  for (std::uint64_t round = 0; round < most_rounds && needs_more_draws(ranking); ++round) {
    ranking.wins += wins_among(count, lead, saved, seed + round);
    ranking.draws += count;
  }
  if (ranking.verdict() == Ranking::Verdict::open)
    ranking.decider = decider_of(lead, saved);
  else if (*saved.low <= 0)
    ranking.decider = Decider{.of = Decider::Of::simulation_noise};
  ranking.assumed = assumed_decider_of(lead, ranking.decider);
  return ranking;
}

std::optional<Ranking> ranking_of(const Evaluation& winner, const Evaluation& loser, std::size_t cluster) {
  const auto downtime_of = [&](const Evaluation& design) {
    return analysis::find(design.availability(), metric_prefix(design.world(), cluster) + analysis::named::downtime);
  };
  const auto first = winner.uncertain(cluster), second = loser.uncertain(cluster);
  if (!first || !second) return std::nullopt;
  const analysis::Metric &less = *downtime_of(winner), &more = *downtime_of(loser);
  if (!less.high || !more.high) return std::nullopt;
  const double saved = *more.value - *less.value;
  const double below = std::hypot(*more.value - more.low.value_or(0), *less.high - *less.value);
  const double above = std::hypot(*more.high - *more.value, *less.value - less.low.value_or(0));
  return ranking_of(*first, *second, {saved, saved - below, saved + above, {}}, loser.scenario().simulation.seed);
}

Ranking::Verdict Ranking::verdict() const {
  if (decider || static_cast<double>(wins) < open_below * static_cast<double>(draws)) return Verdict::open;
  return draws >= 100 && 100 * wins >= 99 * draws ? Verdict::certain : Verdict::likely;
}

}  // namespace nines::scenarios
