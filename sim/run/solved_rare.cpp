// Estimates the time without a quorum by rare-event simulation: `nines run --method rare`.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "analysis/exact/away.hpp"
#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/rare/rare.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/exact_metrics.hpp"
#include "sim/run/gap_lives.hpp"
#include "sim/run/kind_metrics.hpp"
#include "sim/run/solutions.hpp"
#include "sim/run/solved.hpp"

namespace nines::scenarios {
namespace {

// The relative error with which each cluster's share of time without a quorum is estimated. Question::relative_error overrides it.
constexpr double rare_relative_error = 0.02;

using analysis::Metric;
using analysis::RareEstimate;
using Clock = std::chrono::steady_clock;

// Uses failure biasing first. If its diagnostics reject the result, uses splitting, which hardly depends on likelihood weights.
RareEstimate estimate_of(const analysis::System& system, analysis::RareOptions options) {
  RareEstimate biased = analysis::rare_quorum(system, options);
  if (biased.refused.empty() || biased.diagnostics.paths == 0 || biased.diagnostics.endless) return biased;
  options.method = analysis::RareMethod::splitting;
  RareEstimate split = analysis::rare_quorum(system, options);
  split.method += "; failure biasing was refused: " + biased.refused;
  if (!split.refused.empty()) split.refused = "failure biasing: " + biased.refused + "; splitting: " + split.refused;
  return split;
}

void add_metrics(const std::string& at, const RareEstimate& estimate, analysis::Metrics& out) {
  Metric fraction{.name = at + analysis::named::quorum_fraction,
                  .value = estimate.value,
                  .low = estimate.low,
                  .high = estimate.high,
                  .unit = "1",
                  .method = estimate.method};
  Metric often{.name = at + analysis::named::quorum_per_year, .value = {}, .low = {}, .high = {}, .unit = "1/year", .method = estimate.method};
  if (!estimate.refused.empty()) {
    fraction.method = often.method = "refused: " + estimate.refused;
  } else {
    const double factor = std::exp(estimate.per_s_error);
    often.value = estimate.per_s * seconds_a_year;
    often.low = *often.value / factor;
    often.high = *often.value * factor;
  }
  out.push_back(std::move(fraction));
  out.push_back(std::move(often));
}

// Adds the uptime and the downtime, including gaps such as elections and restarts.
void add_uptime(const std::string& at, const RareEstimate& estimate, const analysis::GapSum& sum, const Gaps& gaps, const analysis::Gap& full_disks,
                const analysis::Gap& overlaps, analysis::Metrics& out) {
  if (!estimate.value || !estimate.low || !estimate.high) return;
  Share down = some_down({.fraction = *estimate.value}, sum, gaps) + full_disks + overlaps;
  down.low = std::max(0.0, down.low - (*estimate.value - *estimate.low));
  down.high = std::min(1.0, down.high + (*estimate.high - *estimate.value));
  const std::string method =
      estimate.method + "; gaps by t interval over " + analysis::counted(sum.lives(), "samples") + (full_disks.value > 0 ? full_disks_method : "");
  out.push_back(uptime_metric(at + analysis::named::uptime_all, down, method));
  put_downtime(at, down, method, out);
}

// The search knows only independent faults. Adds what the solver calculates for changes of members and improvised recoveries, with its margin.
RareEstimate with_procedures(RareEstimate estimate, const analysis::Model& faults, const world::Options& world, std::size_t cluster) {
  if (analysis::approximations_of(world).empty() || !estimate.value || !estimate.low || !estimate.high) return estimate;
  const analysis::Model model = analysis::model_of(world).value();
  const analysis::Recurring with = analysis::QuorumSolver(model, cluster).some_lost(analysis::laws_of(model));
  const analysis::Recurring without = analysis::QuorumSolver(faults, cluster).some_lost(analysis::laws_of(faults));
  if (without.fraction <= 0 || without.per_s <= 0) return estimate;
  estimate.value = *estimate.value * with.fraction / without.fraction;
  estimate.low = *estimate.low * std::max(0.0, with.fraction - with.off) / without.fraction;
  estimate.high = *estimate.high * (with.fraction + with.off) / without.fraction;
  estimate.per_s *= with.per_s / without.per_s;
  if (with.per_s > 0) estimate.per_s_error += std::log1p(with.per_s_off / with.per_s);
  return estimate;
}

// Compares the estimate with the exact solution. The two methods have only the model in common.
analysis::SelfCheck check(const analysis::Model& model, std::size_t cluster, const RareEstimate& estimate) {
  analysis::SelfCheck result;
  result.cluster = model.clusters[cluster].name;
  const analysis::Recurring solved = analysis::QuorumSolver(model, cluster).some_lost(analysis::laws_of(model));
  const std::string seen = estimate.value ? analysis::significant(*estimate.value, 4) : std::string("nothing");
  result.quorum_over = seen + " simulated, " + analysis::significant(solved.fraction, 7) + " computed analytically";
  if (!estimate.value || solved.fraction <= 0 || solved.unexamined > 0.001 * solved.fraction || estimate.relative_error <= 0) return result;
  const double errors = std::log(*estimate.value / solved.fraction) / (estimate.relative_error / 1.96);
  result.quorum = std::erfc(std::abs(errors) / std::sqrt(2.0));
  return result;
}

}  // namespace

Result<void> suits_rare(const world::Options& world) {
  const auto model = analysis::model_of(world);
  if (!model) return fail(model.error());
  if (model->operations && analysis::has_operations(world))
    return fail({},
                "the search for rare losses cannot model a restore, a failover or a disruption budget (operations.backup, standby, failover, "
                "maxUnavailable), nor other procedures (upgrades, nodeReplacement, lastReplica); use --method exact, which supports them");
  if (!model->crews.empty())
    return fail({},
                "repairs wait for a crew or for working hours, but the search for rare losses supports only independent repairs; use --method exact, "
                "or set 'repair: itself'");
  return {};
}

SolvedWorld estimate_rare(const Question& question, WallTime start, Outcome& outcome) {
  const analysis::Model model = analysis::faults_of(question.world).value();
  SolvedWorld answer;
  analysis::RareOptions options;
  options.seed = question.provenance.seed;
  options.relative_error = question.relative_error.value_or(rare_relative_error);
  options.stopped = [&] {
    if (question.interrupted && question.interrupted()) outcome.add(Stop::interrupted, {});
    if (question.max_time && Clock::now() - start >= *question.max_time) outcome.add(Stop::max_time, {});
    return outcome.stop != Stop::budget;
  };
  const std::size_t clusters = question.world.clusters.size();
  GapLives lives(question, start);
  const bool has_gaps = lives.run(lives.least());
  const Gaps gaps{.of = lives.sums(), .election_s = lives.election_s()};
  std::uint64_t paths = 0;
  double worst = 0;
  for (std::size_t c = 0; c < clusters; ++c) {
    const RareEstimate found = estimate_of(analysis::System(model, question.world, c), options);
    const RareEstimate estimate = with_procedures(found, model, question.world, c);
    const std::string at = metric_prefix(question.world, c);
    const std::size_t first = answer.report.metrics.size();
    if (has_gaps && estimate.refused.empty()) {
      add_uptime(at, estimate, lives.of(c), gaps, analysis::full_disk_shares(question.world, c).some,
                 analysis::MemberAway(question.world, c).margin_of(lives.of(c).some().value), answer.report.metrics);
      put_band(question.world, c, gaps_by_mode(lives.of(c), question.world), options.seed, at, answer.report.metrics);
    }
    add_metrics(at, estimate, answer.report.metrics);
    analysis::set_cluster(std::span(answer.report.metrics).subspan(first), at);
    put_kinds_by_ratio(question.world, c, has_gaps ? &lives.of(c) : nullptr, answer.report.metrics);
    answer.report.self_checks.push_back(check(model, c, found));
    paths += estimate.diagnostics.paths;
    worst = std::max(worst, estimate.relative_error);
    if (estimate.diagnostics.paths > 0) answer.report.warnings.push_back(question.world.clusters[c].name + ": " + estimate.diagnostics.text() + '.');
    if (!estimate.refused.empty()) answer.report.warnings.push_back(question.world.clusters[c].name + ": " + estimate.refused + '.');
  }
  for (const analysis::Omitted& one : analysis::approximations_of(question.world))
    answer.report.warnings.push_back(std::string("The effect of ") + analysis::name_of(one.what) +
                                     " is approximated outside the search. The intervals allow for that.");
  set_origins(answer.report.metrics, analysis::Origin::simulated);
  outcome.add(lives.stop(), lives.broken);
  if (has_gaps) answer.keep_gaps(lives);
  answer.durability = durability_of(question.world);
  answer.report.provenance.replications = paths;
  answer.report.provenance.stop_reason =
      "lost quorums known to " + analysis::significant(100 * worst, 2) + " % after " + std::to_string(paths) + " excursions";
  answer.report.warnings.push_back(has_gaps ? "Faults and repairs are independent of each other, and elections are assumed not to overlap."
                                            : "These figures count only quorum losses, and exclude the downtime of elections.");
  return answer;
}

}  // namespace nines::scenarios
