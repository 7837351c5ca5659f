#include "sim/commands/sweep/metric_columns.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::scenarios {
namespace {

namespace named = analysis::named;

analysis::Quantity column_quantity(std::string_view name) {
  const analysis::KnownMetric* known = analysis::known_metric(name);
  return known == nullptr ? analysis::Quantity::share : known->quantity;
}

std::string without_unit(const std::string& text, char separator) { return text.substr(0, text.find(separator)); }

}  // namespace

std::vector<std::string> metrics_of_axes(const Space& space) {
  const auto has_axis = [&](std::string_view key) {
    const auto sets_it = [&](const Dimension& path) { return ('.' + path.name + '.').find(key) != std::string::npos; };
    return std::any_of(space.dimensions().begin(), space.dimensions().end(),
                       [&](const Dimension& axis) { return sets_it(axis) || std::any_of(axis.also.begin(), axis.also.end(), sets_it); });
  };
  const auto is_axis = [&](std::string_view name) {
    return std::any_of(space.dimensions().begin(), space.dimensions().end(), [&](const Dimension& axis) { return axis.name == name; });
  };
  std::vector<std::string> metrics;
  if (has_axis(".raft.") || has_axis(".election-timeout.")) metrics.insert(metrics.end(), {named::failover_p99, named::failover_per_year});
  if (has_axis("operations.backup.") || has_axis("operations.standby.") || has_axis("operations.failover.") || is_axis("regions"))
    metrics.insert(metrics.end(), {named::rto, named::rpo});
  if (has_axis(".client.") || has_axis(".components.")) metrics.emplace_back(named::requests_succeeded);
  if (has_axis(".load.")) metrics.emplace_back(named::latency_p99);
  return metrics;
}

analysis::Column column_heading(std::string_view name, std::string_view unit) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 17> titles{{{named::uptime_all, "Availability"},
                                                                                         {named::rto, "RTO"},
                                                                                         {named::rpo, "RPO"},
                                                                                         {named::requests_succeeded, "Requests"},
                                                                                         {named::downtime, "Downtime"},
                                                                                         {named::quorum_per_year, "Quorum losses"},
                                                                                         {named::throughput_healthy, "Throughput"},
                                                                                         {named::throughput_zone_lost, "Zone lost"},
                                                                                         {named::throughput_node_lost, "Node lost"},
                                                                                         {named::throughput_region_lost, "Region lost"},
                                                                                         {named::cost_month, "Cost"},
                                                                                         {named::cost_total_year, "Total"},
                                                                                         {named::failover_p99, "Failover p99"},
                                                                                         {named::failover_per_year, "Failovers"},
                                                                                         {named::latency_p99, "Latency p99"},
                                                                                         {"rto.site-loss", "Location lost: RTO"},
                                                                                         {"rpo.site-loss", "Location lost: mean RPO"}}};
  const auto known = std::find_if(titles.begin(), titles.end(), [&](const auto& one) { return one.first == name; });
  analysis::Column heading = analysis::figure_column(std::string(known == titles.end() ? name : known->second));
  switch (column_quantity(name)) {
    case analysis::Quantity::uptime: heading.subtitle = "%"; break;
    case analysis::Quantity::per_year: heading.subtitle = "a year"; break;
    case analysis::Quantity::minutes_per_year: heading.subtitle = "min/year"; break;
    case analysis::Quantity::byte_rate: heading.subtitle = "MB/s"; break;
    case analysis::Quantity::rate: heading.subtitle = "per s"; break;
    case analysis::Quantity::money:
      heading.subtitle = unit.empty() ? "a " + analysis::money_period(name) : std::string(unit);
      if (unit.ends_with("/month")) heading.subtitle = without_unit(heading.subtitle, '/') + "/mo";
      break;
    default: break;
  }
  return heading;
}

std::string column_called(std::string_view name) {
  std::string title = column_heading(name, {}).title;
  const bool is_abbreviation = title.size() > 1 && std::isupper(static_cast<unsigned char>(title[1])) != 0;
  if (!is_abbreviation) title = analysis::uncapitalized(title);
  return title;
}

std::string column_cell(const analysis::Metric& metric) {
  if (!metric.value && !metric.low && !metric.high) return analysis::without_cluster(metric).starts_with("latency.") ? "overloaded" : "-";
  if (analysis::is_all_data(metric)) return "all data";
  const bool is_at_most = !metric.value && metric.high && !metric.low;
  const double value = metric.value.value_or(is_at_most ? metric.high.value_or(0) : metric.low.value_or(0));
  const std::string bound = metric.value ? "" : is_at_most ? "≤ " : "≥ ";
  switch (column_quantity(metric.name)) {
    case analysis::Quantity::uptime: return bound + without_unit(analysis::percent_up(value), ' ');
    case analysis::Quantity::per_year:
    case analysis::Quantity::minutes_per_year: return bound + analysis::said(value);
    case analysis::Quantity::byte_rate: return bound + analysis::rate_number(value / 1e6);
    case analysis::Quantity::rate: return bound + (value < 1e-8 ? "0" : without_unit(analysis::rate_said(value), '/'));
    case analysis::Quantity::money: return bound + without_unit(analysis::money_said(value, ""), ' ');
    case analysis::Quantity::duration: return bound + (value == 0 ? "0 s" : analysis::time_said(value));
    default: return analysis::cells(metric).value;
  }
}

}  // namespace nines::scenarios
