#include "analysis/report/scorecard/rows.hpp"

#include <algorithm>
#include <vector>
#include <cmath>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/report/scorecard/scorecard.hpp"

namespace nines::analysis {
namespace {

constexpr double a_minute_a_year = 1 / 525'960.0;

Wording cost_words(const ClusterFigures& figures, const Subject& subject) {
  const Metric* cost = find(*figures.metrics, named::cost_month);
  return cost == nullptr || !has_figure(*cost) ? "" : plain(figure_text(*cost) + " a month" + subject.price_lacks);
}

Wording availability_words(const ClusterFigures& figures, const Subject& subject) {
  const bool has_uptime = figures.find(named::uptime_all) != nullptr;
  return has_uptime && subject.nothing_fails ? Wording(availability_said(Metric{})) : availability_line(figures).words;
}

Wording requests_words(const ClusterFigures& figures, const Subject& subject) {
  return subject.nothing_fails && !figures.value(named::requests_succeeded) ? Wording(availability_said(Metric{})) : requests_line(figures).words;
}

Wording quorum_words(const ClusterFigures& figures, const Subject& subject) {
  return subject.nothing_fails ? "never: nothing fails in this model" : quorum_loss_line(figures).words;
}

Wording tolerated_words(const ClusterFigures& figures, const Subject& /*subject*/) {
  const Metric* metric = figures.find(named::tolerated);
  if (metric == nullptr || !metric->value) return {};
  return tolerated_said(*metric->value, figures.cluster) + (metric->detail.empty() ? "" : "; " + metric->detail);
}

Wording throughput_words(const ClusterFigures& figures, const Subject& /*subject*/) { return throughput_line(figures, Limits::unsaid).words; }

Wording data_loss_words(const ClusterFigures& figures, const Subject& /*subject*/) { return data_loss_line(figures).words; }

ScoreRow loss_row(LossKind kind, std::string_view noun, std::string_view verb) {
  constexpr Margin twice_as_many{0.5, 15};
  return {.key = loss_keys.at(static_cast<std::size_t>(kind)),
          .title = noun,
          .metric = loss_metric(kind, "seconds"),
          .matters = twice_as_many,
          .absent = "not in the model",
          .is_protection = kind != LossKind::systemic,  // No layout protects against these.
          .loss = ScoreRow::Loss{kind, verb, loss_metric(kind, "share"), loss_metric(kind, "data"), loss_metric(kind, "per_year")}};
}

}  // namespace

bool Margin::is_exceeded(double one, double other) const {
  const double by = std::fabs(one - other);
  return std::isinf(by) || by > std::max(least, share * std::max(std::fabs(one), std::fabs(other)));
}

std::span<const ScoreRow> score_rows() {
  using enum ScoreRow::Place;
  using enum LossKind;
  static const std::vector<ScoreRow> rows{
      {"verdict", "Verdict"},
      {"cost", "Cost", named::cost_month, {0.01, 0.5}, cost_words, "no prices"},
      {"availability", "Availability", named::uptime_all, {0.05, a_minute_a_year}, availability_words},
      {"requests", "Requests", named::requests_succeeded, {0.05, a_minute_a_year}, requests_words},
      {"latency", "Latency (p99)", named::latency_p99, {0.2, 0.002}, nullptr, "no load", previous_line},
      {"quorum_loss", "Quorum loss", named::quorum_per_year, {0.2, 0.01}, quorum_words},
      {"tolerates", "Tolerates", named::tolerated, {0, 0.5}, tolerated_words, "not known", previous_line, true},
      {"throughput", "Throughput", named::throughput_healthy, {0.05, 0}, throughput_words},
      {"without_zone", "Without a {zone}", named::throughput_zone_lost, {0.05, 0}, nullptr, "not known", previous_line},
      {"data_loss", "Data loss", named::data_loss, {0.25, 1e-5}, data_loss_words, "none in the model", own_line, true},
      loss_row(broker, "{broker}", "fails"),
      loss_row(node, "node", "fails"),
      loss_row(disk, "disk", "fails"),
      loss_row(zone, "{zone}", "fails"),
      loss_row(zone_destroyed, "{zone}", "destroyed"),
      loss_row(link, "network link", "fails"),
      loss_row(region, "{region}", "fails"),
      loss_row(region_destroyed, "{region}", "destroyed"),
      loss_row(regions_destroyed, "all {region}s", "destroyed"),
      loss_row(deletion, "data", "deleted"),
      loss_row(systemic, "operator error/bug", ""),
  };
  return rows;
}

const ScoreRow* score_row_of(std::string_view metric) {
  const auto found = std::ranges::find(score_rows(), metric, &ScoreRow::metric);
  return found == score_rows().end() ? nullptr : &*found;
}

bool is_on_scorecard(std::string_view metric) {
  for (const char* part : {named::downtime_infrastructure, named::downtime_systemic, named::quorum_infrastructure, named::quorum_systemic})
    if (metric == part) return true;
  return std::ranges::any_of(score_rows(), [&](const ScoreRow& row) {
    return row.metric == metric || (row.loss && (row.loss->share == metric || row.loss->data == metric || row.loss->per_year == metric));
  });
}

}  // namespace nines::analysis
