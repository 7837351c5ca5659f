#include "sim/run/solutions.hpp"

#include <algorithm>

#include "analysis/exact/away.hpp"
#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/clients/response.hpp"
#include "sim/run/exact_metrics.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/sampling/episodes/episode_check.hpp"

namespace nines::scenarios {
namespace {

// Full disks are rare and long, so their calculated share is much more precise than the simulated one.
void add_solved_full_disks(const analysis::Gap& solved, analysis::Estimate& excess) {
  if (excess.high) excess.high = std::min(1.0, *excess.high + solved.high);
  if (solved.value <= 0) return;
  excess.value = excess.value.value_or(0) + solved.value;
  excess.low = excess.low.value_or(0) + solved.low;
  excess.method += full_disks_method;
}

}  // namespace

std::optional<Solutions> Solutions::of(const world::Options& options) {
  const auto model = analysis::model_of(options);
  if (!model || analysis::needs_simulated_disks(options)) return std::nullopt;
  const auto is_approximate = [](const analysis::Crew& crew) { return crew.off > 0; };
  if (!analysis::has_operations(options) && std::any_of(model->crews.begin(), model->crews.end(), is_approximate)) return std::nullopt;
  const std::vector<analysis::Dual> laws = analysis::laws_of(*model);
  Solutions solutions;
  for (std::size_t c = 0; c < model->clusters.size(); ++c) {
    const analysis::QuorumSolver solver(*model, c);
    const analysis::QuorumAnswer quorum = solver.solve(laws);
    const std::vector<double> rates = analysis::loss_rates(*model, c);
    const clients::Rules rules = options.services.clients.empty() ? clients::Rules{} : options.services.clients[c].rules;
    solutions.clusters_.push_back({model->clusters[c].name, metric_prefix(options, c), quorum,
                                   analysis::variance_of_losses(*model, c, options.modes, rates), analysis::start_bias(*model, c, options.horizon),
                                   analysis::full_disk_shares(options, c), analysis::losses_by_mode(*model, options, c, quorum.some, rates),
                                   rules.free_share, clients::grace(rules, clients::Disruption::Kind::no_quorum) > 0ns,
                                   quorum_kinds(*model, solver, options.modes, quorum.some)});
  }
  return solutions;
}

std::vector<analysis::SelfCheck> Solutions::check(const analysis::Summary& summary, const GapLives* lives) const {
  std::vector<analysis::SelfCheck> checks;
  for (std::size_t c = 0; c < clusters_.size(); ++c) {
    std::optional<analysis::MeasuredGaps> gaps;
    if (lives != nullptr) {
      const analysis::GapSum& sum = lives->of(c);
      const analysis::Gap margin = analysis::MemberAway(lives->options(), c).margin_of(sum.some().value);
      gaps = {.value = sum.some().value, .error = sum.some().error, .faults = sum.faults(), .less = -margin.low, .more = margin.high};
    }
    analysis::QuorumAnswer expected = clusters_[c].quorum;
    expected.some.off += clusters_[c].start_bias.off;
    expected.some.per_s_off += clusters_[c].start_bias.per_s_off;
    checks.push_back(analysis::self_check(expected, clusters_[c].variance_per_s, summary, c, clusters_[c].name, gaps));
    analysis::check_modes(clusters_[c].modes, expected.some, summary, c, checks.back());
  }
  return checks;
}

void Solutions::check(const analysis::EpisodeEstimates& episodes, std::vector<analysis::SelfCheck>& checks) const {
  for (std::size_t c = 0; c < clusters_.size(); ++c) analysis::check_episodes(clusters_[c].modes, clusters_[c].quorum.some, episodes, c, checks[c]);
}

void Solutions::Cluster::put_into(analysis::Summary::Excess excess, std::optional<analysis::Estimate> failed, analysis::Metrics& metrics) const {
  add_solved_full_disks(full_disks.some, excess.all);
  add_solved_full_disks(full_disks.mean, excess.mean);
  add_solved_full_disks(full_disks.every, excess.any);
  analysis::put_solved(quorum, excess, prefix, metrics);
  if (!failed || are_losses_outlasted) return;
  add_solved_full_disks(full_disks.mean, *failed);
  analysis::put_solved_requests(quorum, free_share, *failed, prefix, metrics);
}

void Solutions::put_into(const analysis::Summary& summary, analysis::Metrics& metrics) const {
  for (std::size_t c = 0; c < clusters_.size(); ++c) clusters_[c].put_into(summary.excess(c), summary.excess_of_requests(c), metrics);
}

void Solutions::put_into(const analysis::EpisodeEstimates& episodes, analysis::Metrics& metrics) const {
  for (std::size_t c = 0; c < clusters_.size(); ++c)
    clusters_[c].put_into(episodes.excess(c), episodes.estimate({analysis::Measure::Kind::excess_requests, c}), metrics);
}

void put_band(const world::Options& options, std::size_t cluster, const std::vector<double>& gaps, std::uint64_t seed, const std::string& prefix,
              analysis::Metrics& metrics) {
  put_band(analysis::catalogue_band(options, cluster, gaps, seed), prefix, metrics);
}

void put_band(const std::optional<analysis::Band>& band, const std::string& prefix, analysis::Metrics& metrics) {
  if (!band || band->low <= 0) return;
  const auto put = [&](const std::string& name, double low, double high) {
    for (analysis::Metric& metric : metrics) {
      if (metric.name != prefix + name) continue;
      metric.band_low = low;
      metric.band_high = high;
    }
  };
  const double minutes = seconds(year) / 60;
  put(analysis::named::uptime_all, analysis::uptime_of(band->high), analysis::uptime_of(band->low));
  put("nines", analysis::nines_of(band->high), analysis::nines_of(band->low));
  put(analysis::named::downtime, band->low * minutes, band->high * minutes);
}

}  // namespace nines::scenarios
