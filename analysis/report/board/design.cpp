#include "analysis/report/board/design.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "analysis/report/board/parts.hpp"
#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/extrapolation.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis::board {
namespace {

constexpr std::array usual_metrics{named::cost_month,
                                   named::cost_total_year,
                                   named::uptime_all,
                                   named::requests_succeeded,
                                   named::quorum_per_year,
                                   named::quorum_infrastructure,
                                   named::quorum_systemic,
                                   named::throughput_healthy,
                                   named::latency_p99,
                                   named::tolerated,
                                   named::survives_zone,
                                   named::data_loss,
                                   named::uptime_mean,
                                   named::rto,
                                   named::rpo};

void keep_metric(const ScoredDesign& scored, const std::string& name, std::string_view cluster,
                 Design& design) {
  const Metric* found = cluster.empty() ? worst_of(*scored.metrics, name)
                                        : find(*scored.metrics, std::string(cluster) + '.' + name);
  if (found == nullptr) found = find(*scored.metrics, name);  // Costs belong to the whole scenario.
  if (found == nullptr || design.find(name) != nullptr) return;
  design.has_clusters = design.has_clusters || (scored.cluster.empty() && found->name != name);
  Metric& kept = design.metrics.emplace_back(*found);
  kept.name = name;
  kept.cluster.clear();
}

bool always_survives(const std::optional<LossOutcome>& outage, const Metric* installations) {
  const double chance = installations == nullptr ? 1 : installations->value.value_or(1);
  return outage && survives(*outage) && (chance <= 0 || chance >= 1);
}

std::string obstacle_said(const DesignVerdict& verdict) {
  if (verdict.kind == DesignVerdict::Kind::unsupported) return "not supported";
  const auto has = [&](Alarm::Kind kind) {
    return std::ranges::count(verdict.obstacles, kind, &Alarm::kind) > 0;
  };
  if (has(Alarm::Kind::too_small)) return "cannot work: too small for its load";
  if (has(Alarm::Kind::often_overloaded)) return "cannot work: often overloaded";
  return has(Alarm::Kind::unstable) ? "cannot work: unstable" : "cannot work";
}

}  // namespace

std::optional<double> Design::value(std::string_view metric) const {
  const Metric* found = find(metric);
  return found == nullptr ? std::nullopt : found->value;
}

const std::optional<LossOutcome>& Design::loss(LossKind kind) const {
  return losses.at(static_cast<std::size_t>(kind));
}

bool Design::survives_zone() const {
  return always_survives(loss(LossKind::zone), find(named::survives_zone));
}

bool survives_zone(const Metrics& metrics) {
  static const ScoreRow& row = *score_row_of(loss_metric(LossKind::zone, "seconds"));
  return always_survives(outcome_of(row, metrics), worst_of(metrics, named::survives_zone));
}

Design design_of(const std::string& name, const ScoredDesign& scored, const Terms& terms,
                 std::span<const std::string> varied) {
  Design design{{}, terms};
  design.name = design.label = name;
  design.verdict = scored.verdict;
  design.standing.emplace(*scored.metrics, scored.verdict.kind, scored.cluster);
  // The parts of the downtime come from the same cluster as their total.
  const Metric* most = worst_of(*scored.metrics, named::downtime);
  const std::string_view down =
      scored.cluster.empty() && most != nullptr ? MetricName(*most).cluster() : scored.cluster;
  for (const char* metric : {named::downtime, named::downtime_infrastructure, named::downtime_systemic})
    keep_metric(scored, metric, down, design);
  for (const char* metric : usual_metrics) keep_metric(scored, metric, scored.cluster, design);
  keep_metric(scored, in_bytes(named::throughput_healthy), scored.cluster, design);
  for (const Target& target : terms.targets) keep_metric(scored, target.metric, scored.cluster, design);
  for (const std::string& metric : varied) keep_metric(scored, metric, scored.cluster, design);
  design.command_bytes = command_bytes_in(design.metrics, "");
  keep_metric(scored, named::throughput_measured, scored.cluster, design);
  if (const Metric* healthy = design.find(named::throughput_healthy);
      healthy != nullptr && is_beyond_measured(*healthy, design.metrics).value_or(false))
    design.tested_per_s = measured_for(*healthy, design.metrics);
  for (const ScoreRow& row : score_rows())
    if (row.loss)
      design.losses.at(static_cast<std::size_t>(row.loss->kind)) =
          outcome_of(row, *scored.metrics, scored.cluster);
  return design;
}

std::string objection_to(const Design& design) {
  const DesignVerdict& verdict = design.verdict;
  if (design.has_error) return "error";
  if (verdict.kind > DesignVerdict::Kind::missed) return obstacle_said(verdict);
  if (verdict.is_met()) return design.objection;
  const bool has_failed = verdict.kind == DesignVerdict::Kind::missed;
  std::vector<std::string> names;
  for (const Expectation& line : verdict.missed)
    if ((line.verdict == Verdict::failed) == has_failed && !follows_from_another(line, verdict.missed))
      if (std::string name = requirement_named(line); std::ranges::count(names, name) == 0)
        names.push_back(std::move(name));
  if (names.size() > 2) names = {names.front(), std::to_string(names.size() - 1) + " more"};
  return (has_failed ? "not met" : "undecided") + (names.empty() ? "" : ": " + listed(names));
}

std::optional<double> price_of(const Design& design) {
  const std::optional<double> cost = design.value(named::cost_month);
  return cost ? std::optional(printed_cost(*cost)) : std::nullopt;
}

std::string currency_of(const Design& design) {
  const Metric* cost = design.find(named::cost_month);
  return cost == nullptr ? "" : cost->unit.substr(0, cost->unit.find('/'));
}

double as_printed(double figure) {
  if (figure <= 0) return 0;
  const double unit = std::min(1.0, std::pow(10, std::floor(std::log10(figure)) - 1));
  return std::round(figure / unit) * unit;
}

std::string place_called(LossKind kind, const Design& design) {
  if (kind == LossKind::node) return "node";
  return kind == LossKind::zone || kind == LossKind::zone_destroyed ? design.places.zone
                                                                    : design.places.region;
}

std::string figure_called(const std::string& metric) {
  static const std::map<std::string, std::string> titles{{named::rto, "RTO"},
                                                         {named::rpo, "RPO"},
                                                         {"rto.site-loss", "Region RTO"},
                                                         {"rpo.site-loss", "Region RPO"},
                                                         {named::requests_succeeded, "Requests"},
                                                         {named::uptime_mean, "Mean partition"},
                                                         {named::uptime_promise, "SLA"},
                                                         {named::latency_p99, "Latency p99"},
                                                         {named::failover_p99, "Failover p99"},
                                                         {named::failover_per_year, "Failovers"},
                                                         {named::quorum_per_year, "All quorum losses"},
                                                         {named::cost_total_year, "Total a year"}};
  const auto found = titles.find(metric);
  if (found != titles.end()) return found->second;
  const std::string words = metric_called(metric);
  return words == plain(metric) ? words : capitalized(words);
}

}  // namespace nines::analysis::board
