#include "analysis/report/alarms.hpp"

#include <algorithm>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/short_answer.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

Alarm overload_alarm(const Subject::Cluster& cluster, const std::string& prefix, double carried_share) {
  std::string text = prefix + "The cluster sustains " + (cluster.is_load_assumed ? "the assumed" : "its") + " load of ";
  text += carried_said(cluster.demand_per_s, cluster.command_bytes) + " only " + percent_up(carried_share) + " of the time";
  if (cluster.is_load_assumed)
    return Alarm{Alarm::Kind::conditional, cluster.name, text + '.' + as_hint(" Set your own load with --load."), {capacity_subject}};
  text += cluster.words.say(". It is overloaded when {broker}s are down or slow, or when leaders have moved.");
  return {Alarm::Kind::often_overloaded, cluster.name, text};
}

}  // namespace

void raise_alarm(Alarm alarm, Report& report) {
  if (std::ranges::count(report.alarms, alarm.text, &Alarm::text) == 0) report.alarms.push_back(std::move(alarm));
}

bool is_often_overloaded(const Metric* uptime, const Metric* demand_met) {
  if (uptime == nullptr || demand_met == nullptr || !demand_met->value) return false;
  const std::optional<double> up = uptime->value ? uptime->value : uptime->low;  // Without any outage there is only a bound.
  return up && *up - *demand_met->value > 1 - *up;
}

bool has_conditional_capacity(const std::vector<Alarm>& alarms, const std::string& cluster) {
  return std::ranges::any_of(alarms, [&](const Alarm& alarm) {
    const bool is_of_cluster = cluster.empty() || alarm.cluster == cluster;
    return alarm.kind == Alarm::Kind::conditional && is_of_cluster && std::ranges::count(alarm.subjects, capacity_subject) > 0;
  });
}

std::vector<Alarm> load_alarms(const Report& report) {
  std::vector<Alarm> alarms;
  const bool several = report.subject.clusters.size() > 1;
  for (const Subject::Cluster& cluster : report.subject.clusters) {
    if (has_conditional_capacity(report.alarms, cluster.name)) continue;
    const auto metric = [&](const char* name) { return find(report.metrics, several ? cluster.name + '.' + name : name); };
    const std::string of = several ? plain(cluster.name) + ": " : std::string();
    const Metric *carried = metric(named::throughput_healthy), *met = metric(named::demand_met);
    const double needed = std::max(cluster.demand_per_s, cluster.peak_per_s);
    if (carried != nullptr && carried->value && *carried->value < needed)
      alarms.push_back({Alarm::Kind::too_small, cluster.name, of + too_small(*carried->value, needed, cluster.command_bytes)});
    else if (is_often_overloaded(metric(named::uptime_all), met))
      alarms.push_back(overload_alarm(cluster, of, *met->value));
  }
  // The report may already have an alarm, with further details at its end.
  std::erase_if(alarms, [&](const Alarm& alarm) {
    const auto extends_it = [&](const Alarm& known) { return known.text.text.starts_with(alarm.text.text + ' '); };
    return std::ranges::any_of(report.alarms, extends_it);
  });
  return alarms;
}

std::optional<double> frequent_losses(const Subject::Cluster& cluster, const Metric* data_loss) {
  constexpr double least_per_year = 1e-4;
  if (data_loss == nullptr) return std::nullopt;
  const std::optional<double> per_year = data_loss->value ? data_loss->value : data_loss->low;
  return per_year < std::max(least_per_year, 2 * cluster.site_losses_per_year) ? std::nullopt : per_year;
}

}  // namespace nines::analysis
