#include "sim/sampling/episodes/episode_sampler.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "sim/engine/cluster/simulate.hpp"
#include "sim/sampling/episodes/sampled_year.hpp"

namespace nines::analysis {
namespace {

constexpr double fewest_sampled_years = 100, usual_sampled_years = 1000;
constexpr double episode_budget = 0.3;  // Of the effort of the plain years.
constexpr double rare_per_year = 2;     // More frequent faults are left to the plain years.
constexpr double least_boost = 2;       // A stratum gets at least so many episodes for each of its faults in the plain years.
constexpr double least_episodes_a_year = EpisodeSums::series / fewest_sampled_years;  // Of one stratum.
constexpr double most_further_episodes_a_year = 4;  // Of all strata. With more, the error of the plain years dominates.
constexpr double mostly_up = 0.05;                  // Rare faults do not matter to a cluster that is down for a larger share of the time.
constexpr double chance_of_an_overlap = 1e-3;       // An assumption: a pilot is too small to see a tolerated fault meet another one.
constexpr double budget_for_the_least = 2.0 / 3;    // This share of the budget may go to the least numbers of episodes.
constexpr double strata_in_a_budget = 6;            // It must suffice for so many costly strata.
constexpr double more_for_the_self_check = 5;       // A factor on the least number, for very rare faults that cost a quorum.
constexpr std::uint64_t pilot_episodes = 6;
constexpr Streams pilot_streams(0x70696c6f74);

struct PilotedStratum {
  double faults = 0;    // In one replication.
  double effort = 1;    // Of one episode.
  double variance = 0;  // Of its part of the result if it had one episode, relative to the result's square.
  double episodes = 0;  // In one replication.
  bool costs_a_quorum = false;
};

double value_in(const Measured& measured, const Measure& measure) {
  const auto found = measured.find(measure.key());
  return found == measured.end() ? 0 : found->second;
}

void add_variances(const SampledYear& pilot, const std::vector<Stratum>& strata, const Measure& measure, std::vector<PilotedStratum>& all) {
  double total = value_in(pilot.plain.measured, measure);
  std::vector<double> squares(all.size());
  for (const SampledYear::Forced& episode : pilot.episodes) {
    const double value = all[episode.stratum].faults * episode.weight * value_in(episode.part.measured, measure);
    total += value / pilot_episodes;
    squares[episode.stratum] += value * value / pilot_episodes;
  }
  for (std::size_t s = 0; s < all.size() && total > 0; ++s) {
    if (measure.kind == Measure::Kind::down) squares[s] += chance_of_an_overlap * std::pow(all[s].faults * strata[s].mean_s, 2);
    all[s].variance += squares[s] / (total * total);
  }
}

// Measures the efforts and variances of `all`, which has one element for each stratum.
void run_pilot(const std::shared_ptr<const world::Plan>& plan, const std::vector<Stratum>& strata, Reducer& reducer, std::vector<PilotedStratum>& all) {
  std::vector<EpisodeName> names;
  for (std::size_t s = 0; s < strata.size(); ++s)
    for (std::uint64_t number = 0; number < pilot_episodes; ++number) names.push_back({s, number});
  const SampledYear pilot = sample_year(plan, pilot_streams, strata, names, reducer);
  std::vector<double> efforts(all.size());
  for (const SampledYear::Forced& episode : pilot.episodes) efforts[episode.stratum] += episode.part.effort / pilot_episodes;
  for (std::size_t s = 0; s < all.size(); ++s) all[s].effort = std::max({1.0, all[s].effort, efforts[s]});
  for (const SampledYear::Forced& episode : pilot.episodes)
    for (std::size_t c = 0; c < plan->options.clusters.size(); ++c)
      if (value_in(episode.part.measured, {Measure::Kind::forced_losses, c}) > 0) all[episode.stratum].costs_a_quorum = true;
  // If the quorum losses are solved, only the excess is left to the simulation.
  for (std::size_t c = 0; c < plan->options.clusters.size(); ++c)
    for (const Measure::Kind kind : {Measure::Kind::down, Measure::Kind::excess, Measure::Kind::failed_requests})
      add_variances(pilot, strata, {kind, c}, all);
}

// Gives strata their least number of episodes. The rarest always get it, because only episodes let the self-check test them. The others get it
// while `budget` lasts, those first that remove most variance for their effort. A costly stratum gets fewer than `least`. Returns the effort.
double admit_strata(std::vector<PilotedStratum>& all, double least, double budget) {
  const auto is_very_rare = [&](const PilotedStratum& one) { return least_boost * one.faults <= least; };
  const auto gain = [&](const PilotedStratum* one) { return is_very_rare(*one) ? infinity : one->variance / std::pow(one->faults, 2) / one->effort; };
  std::vector<PilotedStratum*> order(all.size());
  std::iota(order.begin(), order.end(), all.data());
  std::stable_sort(order.begin(), order.end(), [&](const auto* a, const auto* b) { return gain(a) > gain(b); });
  const auto affordable = [&](const PilotedStratum& one, double episodes) { return std::min(episodes, budget / strata_in_a_budget / one.effort); };
  double spent = 0;
  for (PilotedStratum* one : order) {
    const double episodes = std::max(affordable(*one, least), least_boost * one->faults);
    if (!is_very_rare(*one) && spent + episodes * one->effort > budget) continue;
    one->episodes = episodes;
    spent += episodes * one->effort;
  }
  // These further episodes come last, so that they take the place of no stratum.
  for (PilotedStratum& one : all) {
    if (!is_very_rare(one) || !one.costs_a_quorum) continue;
    const double more = std::max(0.0, affordable(one, more_for_the_self_check * least) - one.episodes);
    one.episodes += more;
    spent += more * one.effort;
  }
  return spent;
}

// Neyman's allocation: in proportion to the standard error, over the root of the effort.
void spend_on_strata(std::vector<PilotedStratum>& all, double budget, double most_episodes) {
  const auto share = [](const PilotedStratum& one) { return one.episodes > 0 ? std::sqrt(one.variance / one.effort) : 0; };
  double episodes = 0, effort = 0;
  for (const PilotedStratum& one : all) {
    episodes += share(one);
    effort += share(one) * one.effort;
  }
  if (budget <= 0 || effort <= 0) return;
  const double scale = std::min(budget / effort, most_episodes / episodes);
  for (PilotedStratum& one : all) one.episodes += scale * share(one);
}

}  // namespace

// A replication must be much longer than its outages. It must not be very long either, because each branch copies its past.
bool suits_episodes(const world::Options& options, std::uint64_t replications) {
  if (world::has_script(options) || options.trace != nullptr || options.horizon < year / 2 || options.horizon > 10 * year) return false;
  return replications >= 3 * EpisodeSums::series && static_cast<double>(replications) * years(options.horizon) >= fewest_sampled_years;
}

EpisodeSampler::EpisodeSampler(std::shared_ptr<const world::Plan> plan, std::uint64_t replications)
    : plan_(std::move(plan)), reducer_(plan_->options) {
  const world::Options& options = plan_->options;
  const double horizon_years = years(options.horizon);
  std::vector<Stratum> candidates = strata_of(options);
  if (std::ranges::any_of(candidates, &Stratum::is_too_long)) return;
  std::erase_if(candidates, [](const Stratum& one) { return !one.can_force || one.per_s * seconds(year) > rare_per_year; });
  if (candidates.empty()) return;

  Reducer reducer = reducer_;
  const SampledYear::Part plain = sample_year(plan_, pilot_streams, candidates, {}, reducer).plain;
  for (std::size_t c = 0; c < options.clusters.size(); ++c)
    if (value_in(plain.measured, {Measure::Kind::down, c}) > mostly_up * seconds(options.horizon)) return;
  const double budget = episode_budget * plain.effort;

  // However few episodes a stratum gets, it needs those of the pilot and one in each series.
  budget_ = {budget, usual_sampled_years / horizon_years};
  std::vector<Stratum> rare;
  std::vector<PilotedStratum> all;
  for (const Stratum& stratum : candidates) {
    const double effort = effort_while_it_lasts(plan_, pilot_streams, stratum);
    if (!budget_.admits(effort * (pilot_episodes + EpisodeSums::series), replications)) continue;
    rare.push_back(stratum);
    all.push_back({.faults = stratum.per_s * seconds(options.horizon), .effort = effort});
  }
  run_pilot(plan_, rare, reducer, all);
  const double spent = admit_strata(all, least_episodes_a_year * horizon_years, budget_for_the_least * budget);
  spend_on_strata(all, budget - spent, most_further_episodes_a_year * horizon_years);
  for (std::size_t s = 0; s < all.size(); ++s) {
    if (all[s].episodes <= 0) continue;
    strata_.push_back(rare[s]);
    per_replication_.push_back(all[s].episodes);
  }
}

SampledReplication EpisodeSampler::simulate(std::uint64_t seed, std::uint64_t replication) const {
  if (strata_.empty()) return {world::simulate(plan_, seed, replication)};
  const std::uint64_t earlier = replication / EpisodeSums::series;  // Replications of the same series.
  EpisodeSums sums;
  std::vector<EpisodeName> names;
  for (std::size_t s = 0; s < strata_.size(); ++s) {
    const auto episodes_in = [&](std::uint64_t count) {
      return static_cast<std::uint64_t>(std::ceil(static_cast<double>(count) * per_replication_[s]));
    };
    for (std::uint64_t number = episodes_in(earlier); number < episodes_in(earlier + 1); ++number) names.push_back({s, number});
    sums.strata.try_emplace(strata_[s].id);
  }
  Reducer reducer = reducer_;
  SampledYear sampled = sample_year(plan_, Streams(seed, replication), strata_, names, reducer);
  sums.replications = 1;
  for (const auto& [key, value] : sampled.plain.measured) sums.plain[key].add(value);
  for (const SampledYear::Forced& episode : sampled.episodes)
    sums.strata[strata_[episode.stratum].id].at(replication % EpisodeSums::series).add(episode.part.measured, episode.weight);
  return {std::move(sampled.record), std::move(sums), std::move(sampled.outages)};
}

}  // namespace nines::analysis
