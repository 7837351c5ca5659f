#include "analysis/report/whole_and_parts.hpp"

#include <algorithm>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

double minutes_down_at(double uptime) { return (1 - uptime) * 525'960; }

// The whole has no range of its own. It gets the relative range of the clusters' summed downtime.
Metric downtime_of_whole(const Metric& whole, const Metrics& metrics) {
  const double minutes = minutes_down_at(whole.value.value());
  Metric down;
  down.value = minutes;
  if (whole.high) down.low = minutes_down_at(*whole.high);
  if (whole.low) down.high = minutes_down_at(*whole.low);
  double sum = 0, low = 0, high = 0;
  for (const Metric& part : metrics) {
    if (without_cluster(part) != named::downtime) continue;
    if (!part.value || !part.band_low || !part.band_high) return down;
    sum += *part.value;
    low += *part.band_low;
    high += *part.band_high;
  }
  if (sum <= 0) return down;
  down.band_low = minutes * low / sum;
  down.band_high = std::min(minutes * high / sum, minutes_down_at(0));
  return down;
}

}  // namespace

AnswerLine whole_line(const Metrics& metrics) {
  const Metric* whole = find(metrics, whole_uptime);
  if (whole == nullptr || !has_figure(*whole)) return {};
  const auto is_uptime = [](const Metric& one) { return without_cluster(one) == named::uptime_all; };
  const auto clusters = static_cast<std::size_t>(std::ranges::count_if(metrics, is_uptime));
  if (clusters < 2) return {};
  const std::string all = clusters == 2 ? "both" : "all " + grouped(clusters);
  std::string words = availability_said(*whole) + " for " + all + " clusters at once";
  if (whole->value) {
    words += ": " + time_said(60 * minutes_down_at(*whole->value)) + " of downtime a year";
    words += ranges_said(downtime_of_whole(*whole, metrics));
  }
  const Metric* some = find(metrics, "capability." + std::string(named::some_cluster) + ".uptime");
  if (some != nullptr && some->value) words += ". At least one cluster is up " + percent_up(*some->value) + " of the time";
  return {"Availability", words};
}

AnswerLine whole_causes_line(const Metrics& metrics) {
  const Metric* whole = find(metrics, whole_uptime);
  if (whole == nullptr || whole->detail.empty()) return {};
  return {"Main causes", "all clusters: " + plain(whole->detail)};
}

bool is_mean_far_better(const Metric* uptime_all, const Metric* uptime_mean) {
  if (uptime_all == nullptr || uptime_mean == nullptr || !uptime_all->value || !uptime_mean->value) return false;
  return 2 * minutes_down_at(*uptime_mean->value) < minutes_down_at(*uptime_all->value);
}

std::string mean_partition_said(const ClusterFigures& figures) {
  if (!is_mean_far_better(figures.find(named::uptime_all), figures.find(named::uptime_mean))) return {};
  const double minutes = minutes_down_at(figures.value(named::uptime_mean).value_or(1));
  return figures.cluster.words.say(". An individual {partition} is down for only ") + time_said(60 * minutes) + " on average";
}

}  // namespace nines::analysis
