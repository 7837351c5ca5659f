#include "sim/commands/report/designs_json.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include <tuple>

#include <nlohmann/json.hpp>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/report/answer_parts.hpp"
#include "sim/commands/report/sweep_designs.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/rows.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

// --- Axes ---

// An axis of the sweep, or one of the paths that an axis sets together. Readers can filter by both.
struct PageAxis {
  const Dimension* values;
  std::size_t dimension;
  bool is_part;
};

// Whether a path has values that fit into a menu, and that no other path of its axis has.
bool is_useful_part(const Dimension& part, const std::vector<PageAxis>& others, std::size_t dimension) {
  constexpr std::size_t longest = 120;
  const auto is_unwieldy = [](const std::string& label) { return label.size() > longest || label.find('{') != std::string::npos; };
  const auto has_same_values = [&](const PageAxis& other) { return other.dimension == dimension && other.values->labels == part.labels; };
  return std::none_of(part.labels.begin(), part.labels.end(), is_unwieldy) && std::none_of(others.begin(), others.end(), has_same_values) &&
         std::set(part.labels.begin(), part.labels.end()).size() > 1;
}

std::vector<PageAxis> page_axes(const std::vector<Dimension>& dimensions) {
  std::vector<PageAxis> axes;
  for (std::size_t d = 0; d < dimensions.size(); ++d) axes.push_back({&dimensions[d], d, false});
  for (std::size_t d = 0; d < dimensions.size(); ++d) {
    std::vector<const Dimension*> parts;
    for (const Dimension& part : dimensions[d].also) parts.push_back(&part);
    // Of cluster.brokers and topology.nodePools.brokers.nodes with equal values, the first says more.
    std::stable_sort(parts.begin(), parts.end(), [](const Dimension* a, const Dimension* b) { return a->name.size() < b->name.size(); });
    for (const Dimension* part : parts)
      if (is_useful_part(*part, axes, d)) axes.push_back({part, d, true});
  }
  return axes;
}

// Lists the values of an axis that the rows have, and appends each row's index in that list to `at`.
Json axis_json(const PageAxis& axis, const Designs& designs, std::vector<std::vector<std::size_t>>& at) {
  const Dimension& from = *axis.values;
  std::set<std::size_t> used;
  for (const DesignRow& row : designs.all) used.insert(row.coordinates[axis.dimension]);
  std::map<std::string, std::size_t> index;
  Json labels = Json::array(), written = Json::array(), numbers = Json::array();
  for (const std::size_t i : used) {
    if (!index.emplace(from.labels[i], labels.size()).second) continue;
    labels.push_back(axis.is_part ? from.labels[i] : designs.short_values[axis.dimension][i]);
    written.push_back(from.labels[i]);
    if (!from.numbers.empty()) numbers.push_back(from.numbers[i]);
  }
  for (std::size_t r = 0; r < designs.all.size(); ++r) at[r].push_back(index.at(from.labels[designs.all[r].coordinates[axis.dimension]]));
  return {{"name", from.name},
          {"labels", std::move(labels)},
          {"written", std::move(written)},
          {"numbers", std::move(numbers)},
          {"condition", designs.dimensions[axis.dimension].is_condition},
          {"zipped", !from.also.empty()},
          {"part", axis.is_part}};
}

Json axes_json(const Designs& designs, std::vector<std::vector<std::size_t>>& at) {
  Json all = Json::array();
  if (designs.kind == Designs::Kind::comparison) {
    Json names = Json::array();
    for (std::size_t r = 0; r < designs.all.size(); ++r) {
      names.push_back(designs.all[r].values.front());
      at[r].push_back(r);
    }
    all.push_back({{"name", "scenario"}, {"labels", std::move(names)}, {"numbers", Json::array()}, {"title", "scenario"}});
    return all;
  }
  const std::vector<PageAxis> axes = page_axes(designs.dimensions);
  std::vector<Dimension> named;
  named.reserve(axes.size());
  for (const PageAxis& axis : axes) named.push_back({.name = axis.values->name, .unit = {}, .labels = {}, .numbers = {}});
  const std::vector<std::string> titles = axis_titles(named);
  for (std::size_t i = 0; i < axes.size(); ++i) {
    all.push_back(axis_json(axes[i], designs, at));
    all.back()["title"] = axes[i].is_part ? titles[i] : designs.axes[i];
  }
  return all;
}

// --- Metrics ---

// A metric without the name of a cluster stands for the worst cluster. Costs in two currencies are two metrics.
struct PageMetric {
  std::string name, unit;
  const analysis::KnownMetric* known;
  bool is_worst = false;  // Some row has it for several clusters.
};

// The metrics that the page has for each cluster, not only for the worst.
bool is_shown_by_cluster(const analysis::Metric& metric, const DesignRow& row) {
  namespace named = analysis::named;
  constexpr std::array<std::string_view, 4> main{named::uptime_all, named::downtime, named::quorum_per_year, named::throughput_healthy};
  return std::find(main.begin(), main.end(), analysis::without_cluster(metric)) != main.end() ||
         std::any_of(row.limits.begin(), row.limits.end(), [&](const DesignLimit& limit) { return limit.metric == metric.name; });
}

std::vector<PageMetric> page_metrics(const std::vector<DesignRow>& rows) {
  std::vector<PageMetric> all;
  std::set<std::pair<std::string, std::string>> seen;
  std::map<std::string, std::size_t, std::less<>> clusters;
  for (const DesignRow& row : rows) {
    for (const analysis::Metric& metric : row.metrics) {
      if (!seen.emplace(metric.name, metric.unit).second) continue;
      const analysis::KnownMetric* known = analysis::known_metric(metric);
      if (known == nullptr || known->better == analysis::Better::neither) continue;
      const std::string common(analysis::without_cluster(metric));
      const auto is_limited = [&](const DesignLimit& limit) { return limit.metric == metric.name || limit.metric == common; };
      if (known->part == analysis::MetricPart::impact && std::ranges::none_of(row.limits, is_limited)) continue;  // The scorecard has the losses.
      if (common == metric.name || is_shown_by_cluster(metric, row)) all.push_back({metric.name, metric.unit, known});
      if (common == metric.name) continue;
      ++clusters[common];
      if (seen.emplace(common, metric.unit).second) all.push_back({common, metric.unit, known});
    }
  }
  for (PageMetric& metric : all) metric.is_worst = clusters[metric.name] > 1;
  std::stable_sort(all.begin(), all.end(),
                   [](const PageMetric& a, const PageMetric& b) { return a.known == b.known ? a.name < b.name : std::less()(a.known, b.known); });
  return all;
}

Json metric_json(const PageMetric& metric) {
  // In the order of analysis::Quantity.
  constexpr std::array quantities{"uptime",           "level", "share", "chance", "nines",    "duration", "per_year",
                                  "minutes_per_year", "rate",  "money", "count",  "byte_rate"};
  static_assert(quantities.size() == static_cast<std::size_t>(analysis::Quantity::byte_rate) + 1);
  const std::string_view common = analysis::without_cluster(metric.name);
  return {{"name", metric.name},
          {"cluster", common == metric.name ? "" : metric.name.substr(0, metric.name.size() - common.size() - 1)},
          {"worst", metric.is_worst},
          {"unit", metric.unit},
          {"quantity", quantities.at(static_cast<std::size_t>(metric.known->quantity))},
          {"better", metric.known->better == analysis::Better::higher ? "higher" : "lower"},
          {"meaning", metric.known->meaning}};
}

// A number if the figure has no interval. Otherwise value, lower and upper limit, followed by the range of the failure rates if there is one.
Json figure_json(const PageMetric& column, const analysis::Metrics& metrics) {
  const analysis::Metric* metric = column.name == analysis::named::downtime ? most_down(metrics) : worst_of(metrics, column.name);
  if (metric == nullptr || metric->unit != column.unit) return nullptr;
  const auto part = [](std::optional<double> value) { return value && std::isfinite(*value) ? Json(*value) : Json(nullptr); };
  const auto is_value = [&](std::optional<double> limit) { return !limit || limit == metric->value; };
  if (is_value(metric->low) && is_value(metric->high) && !metric->band_low) return part(metric->value);
  Json all{part(metric->value), part(metric->low), part(metric->high)};
  if (metric->band_low) all.insert(all.end(), {part(metric->band_low), part(metric->band_high)});
  return all;
}

// --- Scorecards ---

// A column for each row of the scorecard. It lists its different texts by size, and `at` has each design's index in that list.
Json scorecard_json(const std::vector<DesignRow>& designs, const analysis::ProductWords& words) {
  std::vector<analysis::NamedScorecard> cards;
  cards.reserve(designs.size());
  for (const DesignRow& design : designs)
    cards.push_back({{}, analysis::scorecard_of({.metrics = &design.metrics, .verdict = verdict_of(design), .words = words})});
  Json columns = Json::array();
  for (const analysis::JoinedRows& joined : analysis::joined_rows(cards)) {
    std::vector<const analysis::Score*> scores;
    scores.reserve(cards.size());
    for (const analysis::NamedScorecard& one : cards) scores.push_back(&one.card[joined.row]);
    std::vector<const analysis::Score*> sorted = scores;
    std::ranges::stable_sort(sorted, {}, [](const analysis::Score* score) {
      return std::tuple(!score->is_known, score->loss ? score->loss->lost_s : 0, score->value.value_or(0) * (score->loss ? score->loss->share : 1));
    });
    std::map<std::string, std::size_t> index;
    Json texts = Json::array(), at = Json::array();
    for (const analysis::Score* score : sorted)
      if (index.emplace(score->text, texts.size()).second) texts.push_back(score->text);
    for (const analysis::Score* score : scores) at.push_back(index.at(score->text));
    const analysis::ScoreRow& row = analysis::score_rows()[joined.row];
    columns.push_back({{"title", joined.title},
                       {"metric", row.metric},
                       {"loss", row.loss.has_value()},
                       {"unrecorded", std::ranges::count_if(scores, [](const analysis::Score* score) { return score->text == analysis::not_recorded; })},
                       {"texts", std::move(texts)},
                       {"at", std::move(at)}});
  }
  return columns;
}

// --- Rows ---

Json limits_json(const std::vector<DesignLimit>& limits) {
  constexpr std::array kinds{"expected", "load", "peak"};
  Json all = Json::array();
  for (const DesignLimit& limit : limits)
    all.push_back({{"kind", kinds.at(static_cast<std::size_t>(limit.kind))},
                   {"metric", limit.metric},
                   {"minimum", limit.is_minimum},
                   {"value", limit.value},
                   {"currency", limit.currency}});
  return all;
}

Json row_json(const DesignRow& design, const std::vector<PageMetric>& metrics) {
  Json figures = Json::array(), alarms = Json::array();
  for (const PageMetric& metric : metrics) figures.push_back(figure_json(metric, design.metrics));
  for (const analysis::Alarm& alarm : design.alarms) alarms.push_back(alarm.text);
  return {{"figures", std::move(figures)}, {"verdict", analysis::word(design.expectations)},
          {"frontier", !design.is_beaten}, {"shortlist", design.is_on_shortlist},
          {"best", design.is_best},        {"replications", design.replications},
          {"alarms", std::move(alarms)},   {"works", analysis::verdict_of({}, design.alarms).is_met()}};
}

}  // namespace

std::string designs_json(const Designs& designs) {
  constexpr std::array kinds{"comparison", "sweep", "advice"};
  const auto index = [](std::optional<std::size_t> row) { return row ? Json(*row) : Json(nullptr); };
  std::vector<std::vector<std::size_t>> at(designs.all.size());
  Json axes = axes_json(designs, at), columns = Json::array(), rows = Json::array(), limits = Json::array();
  const std::vector<PageMetric> metrics = page_metrics(designs.all);
  for (const PageMetric& metric : metrics) columns.push_back(metric_json(metric));
  std::vector<std::vector<DesignLimit>> sets;  // Most rows have the same requirements.
  for (std::size_t r = 0; r < designs.all.size(); ++r) {
    const DesignRow& design = designs.all[r];
    const auto set = static_cast<std::size_t>(std::find(sets.begin(), sets.end(), design.limits) - sets.begin());
    if (set == sets.size()) limits.push_back(limits_json(sets.emplace_back(design.limits)));
    rows.push_back(row_json(design, metrics));
    rows.back()["at"] = at[r];
    rows.back()["point"] = design.point;
    rows.back()["limits"] = set;
  }
  Json extremes = Json::array();
  for (const analysis::AnswerLine& line : designs.extremes) extremes.push_back(line.figure + ": " + line.words + '.');
  const Designs::Counts& counts = designs.counts;
  const Json all{{"kind", kinds.at(static_cast<std::size_t>(designs.kind))},
                 {"name", designs.name},
                 {"question", designs.question},
                 {"answer", Json::parse(answer_json(designs.answer))},
                 {"version", designs.version},
                 {"build", designs.build},
                 {"counts",
                  {{"all", counts.all},
                   {"with_downtime", counts.with_downtime},
                   {"frontier", counts.frontier},
                   {"shortlist", counts.shortlist},
                   {"passed", counts.passed},
                   {"best_designs", counts.best_designs},
                   {"unmet_conditions", counts.unmet_conditions}}},
                 {"axes", designs.axes},
                 {"dimensions", std::move(axes)},
                 {"metrics", std::move(columns)},
                 {"scorecard", scorecard_json(designs.all, designs.words)},
                 {"traded_metrics", designs.traded_metrics},
                 {"limits", std::move(limits)},
                 {"chosen", index(designs.chosen)},
                 {"reason", designs.reason},
                 {"gives_up", designs.gives_up},
                 {"chosen_by_price", designs.is_chosen_by_price},
                 {"extremes", std::move(extremes)},
                 {"aims", designs.aims},
                 {"detailed", index(designs.detailed)},
                 {"rows", std::move(rows)}};
  return all.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace nines::scenarios
