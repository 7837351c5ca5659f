#include "sim/run/conclusion.hpp"

#include <algorithm>
#include <utility>
#include <iterator>

#include <fmt/format.h>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/alarms.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/world/full_disks.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/kafka/other_splits.hpp"
#include "scenarios/reader/translate/storage_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "scenarios/reader/translate/thresholds.hpp"
#include "sim/run/figures/design_scope.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/kafka/self_defeating.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "sim/run/figures/machine_notes.hpp"
#include "sim/run/figures/pod_alarms.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/figures/subject.hpp"
#include "sim/run/figures/withheld.hpp"
#include "sim/run/solutions.hpp"
#include "sim/run/source/unrest.hpp"

namespace nines::scenarios {
namespace {

using analysis::Alarm;

analysis::Metric time_to_fill(const std::string& prefix, const services::Exporter& exporter) {
  const double time_s = seconds(exporter.fills_after);
  return {.name = prefix + analysis::named::disk_fills_after,
          .value = time_s,
          .low = time_s,
          .high = time_s,
          .unit = "s",
          .method = "exact: the free space on the fullest disk, divided by the growth rate of its log",
          .exact = true};
}

void raise_disagreements(analysis::Report& report) {
  const auto flagged = std::find_if(report.self_checks.begin(), report.self_checks.end(), [](const auto& check) { return check.flagged(); });
  if (flagged == report.self_checks.end()) return;
  std::vector<std::string> faults;
  for (const analysis::SelfCheck::Mode& mode : flagged->modes)
    if (mode.p && *mode.p < analysis::SelfCheck::alarm) faults.push_back(analysis::faults_called(mode.name));
  const std::string about = !faults.empty()                                            ? "the quorum losses after " + analysis::listed(faults)
                            : flagged->quorum.value_or(1) < analysis::SelfCheck::alarm ? "quorum losses"
                                                                                       : "elections";
  const Wording words = "The simulation and the analytical method disagree on " + about + '.' +
                        as_detail(" The simulated figures are shown" + as_hint(". Do not rely on --method exact here") + ".");
  report.warnings.push_back(words.text);
  raise_alarm(analysis::Alarm{Alarm::Kind::methods_disagree, flagged->cluster, words}, report);
}

void raise_unrest(const Scenario& scenario, const world::Options& world, analysis::Report& report) {
  auto unrest = unrest_of(world, report.provenance.seed);
  if (!unrest || !unrest->is_unstable()) return;
  double counted = 0;  // The full run covers more time than unrest_of() does.
  for (const analysis::Metric& metric : report.metrics)
    if (analysis::without_cluster(metric) == analysis::named::failover_per_year) counted += metric.value.value_or(0);
  unrest->failovers_per_year = std::max(unrest->failovers_per_year, counted);
  raise_alarm(unrest_alarm(scenario, unrest->sentence()), report);
}

}  // namespace

void add_metric(const analysis::Metric& metric, analysis::Metrics& metrics) {
  if (analysis::find(metrics, metric.name) == nullptr) analysis::add_to_cluster(metrics, metric_prefix(metric), {metric});
}

void add_metrics(analysis::Metrics more, analysis::Metrics& metrics) {
  for (auto first = more.begin(); first != more.end();) {
    const std::string cluster = first->cluster;
    const auto last = std::find_if(first, more.end(), [&](const analysis::Metric& metric) { return metric.cluster != cluster; });
    analysis::add_to_cluster(metrics, cluster.empty() ? cluster : cluster + '.', {std::make_move_iterator(first), std::make_move_iterator(last)});
    first = last;
  }
}

void put_layout(const Scenario& scenario, const world::Options& world, analysis::Metrics& metrics) {
  if (std::any_of(metrics.begin(), metrics.end(), [](const auto& metric) { return metric.name.ends_with(analysis::named::survives_zone); })) return;
  for (const analysis::Metric& metric : layout_metrics(scenario, world)) add_metric(metric, metrics);
}

analysis::Metrics durability_of(const world::Options& world) {
  analysis::Metrics metrics;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const std::string prefix = metric_prefix(world, c);
    const std::size_t first = metrics.size();
    if (const services::Exporter* exporter = world::exporter_of(world, c)) metrics.push_back(time_to_fill(prefix, *exporter));
    if (auto full = analysis::full_disk_metric(world, c, prefix)) metrics.push_back(std::move(*full));
    LostDataMetrics lost = lost_data_metrics(prefix, world, c);
    if (lost.rate) metrics.push_back(std::move(*lost.rate));
    if (lost.work) metrics.push_back(std::move(*lost.work));
    for (analysis::Metric& metric : recovery_metrics(world, c, prefix)) metrics.push_back(std::move(metric));
    analysis::set_cluster(std::span(metrics).subspan(first), prefix);
  }
  set_origins(metrics, analysis::Origin::calculated);
  return metrics;
}

analysis::Metrics named_recoveries(const world::Options& world, const std::vector<std::string>& names) {
  analysis::Metrics metrics;
  if (!needs_part(names, Part::durability)) return metrics;
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    for (analysis::Metric& metric : recovery_metrics(world, c, metric_prefix(world, c), RecoveryRows::all))
      if (std::any_of(names.begin(), names.end(), [&](const std::string& name) { return is_called(metric, name); }))
        metrics.push_back(std::move(metric));
  return metrics;
}

void set_origins(analysis::Metrics& metrics, analysis::Origin origin) {
  for (analysis::Metric& metric : metrics)
    if (metric.origin == analysis::Origin::unknown) metric.origin = metric.exact ? analysis::Origin::calculated : origin;
}

std::vector<Alarm> alarms_of_design(const Scenario& scenario, const world::Options& world) {
  std::vector<Alarm> alarms = obstacles_of(scenario, world);
  for (Alarm& alarm : unpinned_alarms(scenario, world)) alarms.push_back(std::move(alarm));
  for (Alarm& alarm : self_defeating_alarms(scenario, world)) alarms.push_back(std::move(alarm));
  for (Alarm& alarm : unknown_machine_alarms(scenario)) alarms.push_back(std::move(alarm));
  for (Alarm& alarm : pod_alarms(scenario, world)) alarms.push_back(std::move(alarm));
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    for (Alarm& alarm : support_alarms(scenario, world, c)) alarms.push_back(std::move(alarm));
    if (has_unknown_capacity(scenario, scenario.clusters[c])) continue;
    std::optional<Alarm> capacity = capacity_threshold(scenario, world, c);
    if (!capacity) capacity = capacity_by_split(scenario, world, c);
    if (capacity) alarms.push_back(std::move(*capacity));
  }
  return alarms;
}

void conclude_report(const Scenario& scenario, const world::Options& world, const CostAnswer& costs, analysis::Report& report,
                     std::span<const analysis::Disasters> known) {
  put_layout(scenario, world, report.metrics);
  costs.put_into(report.metrics);
  set_origins(report.metrics, analysis::Origin::calculated);
  report.warnings.insert(report.warnings.end(), costs.warnings().begin(), costs.warnings().end());
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    if (const auto note = assumed_storage_note(scenario.clusters[c]))
      report.warnings.push_back((scenario.clusters.size() > 1 ? scenario.clusters[c].name + ": " : std::string()) + *note);
  for (std::string& note : burstable_machine_notes(scenario)) report.warnings.push_back(std::move(note));
  // A run that was checked repeatedly has its verdicts already, from wider intervals.
  if (report.expectations.empty()) report.expectations = judge(scenario.expect, report.metrics);
  report.subject = subject_of(scenario, world, costs, known);
  report.subject.scope = known_scope(scenario);
  if (report.subject.keeps_programs_apart)
    report.warnings.emplace_back(
        "The replicas of a service are assumed to run on different nodes. Their pool has only two nodes, so a drain leaves them on one node unless "
        "you use a required anti-affinity, a spread constraint or a descheduler.");
  note_guesses(scenario.expect, report.metrics, report.expectations, highest_load(report.subject));
  for (Alarm& alarm : alarms_of_design(scenario, world)) raise_alarm(std::move(alarm), report);
  raise_disagreements(report);
  raise_unrest(scenario, world, report);
  for (Alarm& alarm : analysis::load_alarms(report)) {
    const auto cluster = std::ranges::find(scenario.clusters, alarm.cluster, &Cluster::name);
    if (cluster == scenario.clusters.end() || !has_unknown_capacity(scenario, *cluster))
      raise_alarm(with_baseline_named(std::move(alarm), scenario), report);
  }
  weigh_problems(scenario, world, report);
}

void report_outcome(const Outcome& outcome, analysis::Report& report) {
  if (outcome.stop == Stop::interrupted)
    raise_alarm({Alarm::Kind::interrupted, {}, fmt::format("The run was interrupted, so the figures are less certain: {}.", report.provenance.stop_reason)}, report);
  const std::size_t broken = outcome.broken.size();
  if (broken == 0) return;
  report.warnings.push_back(fmt::format("{} {} broke an invariant of the simulator and {} missing from these numbers.", broken,
                                        broken == 1 ? "replication" : "replications", broken == 1 ? "is" : "are"));
  raise_alarm({Alarm::Kind::broken, {}, report.warnings.back()}, report);
}

}  // namespace nines::scenarios
