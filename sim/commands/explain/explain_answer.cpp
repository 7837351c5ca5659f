#include "sim/commands/explain/explain_answer.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/alarms.hpp"
#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/why/survival.hpp"
#include "models/world/recovery_times.hpp"
#include "sim/commands/explain/client_setting.hpp"
#include "sim/commands/explain/downtime_split.hpp"
#include "sim/commands/explain/explain_disks.hpp"
#include "sim/commands/explain/explanation.hpp"
#include "sim/commands/explain/proposals.hpp"
#include "sim/commands/explain/request_causes.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/ranking_words.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_causes = 3, most_improvements = 3;

// "zone us-east-1/a fails", "any of its 3 nodes fails" or "any two of the three zones fail".
std::string failure_words(const analysis::Survival& loss, const analysis::Subject::Cluster& cluster) {
  const std::size_t zones = cluster.zones;
  const std::size_t number = loss.names.size();
  const std::string first = analysis::plain(loss.names.front());
  if (loss.places == 1)
    return (number == 1   ? loss.what + ' ' + first
            : number == 2 ? "either of the two " + loss.what + 's'
                          : fmt::format("any one of the {} {}s", number, loss.what)) +
           " fails";
  if (number == 1) return "zones " + first + " both fail";
  if (number == zones * (zones - 1) / 2)
    return "any two of the " + (zones == 3 ? "three" : std::to_string(zones)) + (zones == cluster.regions.size() ? " regions fail" : " zones fail");
  return fmt::format("any of {} pairs of zones fails, such as {}", number, first);
}

// Whether some installations stop with a zone, whatever the evaluated layout does.
bool is_left_to_chance(const analysis::ClusterFigures& figures) {
  const analysis::Metric* chance = figures.find(analysis::named::survives_zone);
  return chance != nullptr && chance->value != 1.0;
}

// For an evaluated layout that survives the loss of any one of these places, which are zones or larger.
std::string survival_words(const std::string& places, const analysis::ClusterFigures& figures) {
  if (is_left_to_chance(figures)) return analysis::installations_said(*figures.find(analysis::named::survives_zone)) + " the loss of every zone";
  const bool is_pinned = figures.cluster.layout == analysis::Subject::Cluster::Layout::pinned;
  return "the cluster survives the loss of any one " + places + (is_pinned ? figures.cluster.words.say(" if its {broker}s are pinned") : "");
}

// Names the smallest place whose loss stops a partition. If there is none, names a pair of zones whose loss does.
std::string weakest_words(const world::Options& world, std::size_t cluster, const analysis::ClusterFigures& figures) {
  const analysis::Subject::Cluster& subject = figures.cluster;
  const std::size_t partitions = world.clusters[cluster].partitions.size();
  std::string survived;  // The largest kind of place that can be lost without stopping a partition.
  const analysis::Survival* weakest = nullptr;
  const std::vector<analysis::Survival> losses = analysis::survival_of(world, cluster);
  const auto is_single = [](const analysis::Survival& loss) { return loss.places == 1; };
  const auto is_always_survived = [&](const std::string& kind) {
    return std::none_of(losses.begin(), losses.end(), [&](const analysis::Survival& loss) { return loss.what == kind && loss.toll.no_quorum > 0; });
  };
  for (const analysis::Survival& loss : losses) {
    if (is_single(loss) && is_always_survived(loss.what)) survived = loss.what;
    if (loss.toll.no_quorum > 0 && (weakest == nullptr || (is_single(loss) && !is_single(*weakest)))) weakest = &loss;
  }
  if (weakest == nullptr) return (is_left_to_chance(figures) ? "" : "none, because ") + survival_words("node, zone or region", figures);
  const auto stopped = static_cast<std::size_t>(std::llround(weakest->toll.no_quorum));
  std::string words = stopped < partitions ? fmt::format("{} of {} stop{}", stopped, subject.words.partitions(partitions), stopped == 1 ? "s" : "")
                                           : "the cluster stops";
  if (weakest->what == "region" && world::failover_of(world, cluster) != nullptr) words += " until the failover";
  words += " if " + failure_words(*weakest, subject);
  if (survived == "zone" || survived == "region") return words + ". However, " + survival_words(survived, figures);
  return survived.empty() ? words : words + ". However, it survives the loss of any one " + survived;
}

// For example " and costs an extra 53 USD a month".
std::string price_said(std::optional<double> per_month, const std::string& currency) {
  if (!per_month) return {};
  if (std::fabs(*per_month) < 0.5) return ", at no extra cost";
  const std::string amount = analysis::money_said(std::fabs(*per_month), currency) + " a month";
  return (*per_month > 0 ? " and costs an extra " : " and lowers the cost by ") + amount;
}

std::string price_said(const Improvement& change, const std::string& currency) {
  if (change.kind != Improvement::Kind::staff) return price_said(change.per_month, currency);
  return std::fabs(change.per_month.value_or(0)) < 0.5 ? ", at the cost of more staff time"
                                                       : price_said(change.per_month, currency) + ", not counting staff time";
}

void add_settings(const std::vector<Setting>& settings, std::vector<analysis::AnswerLine>& lines) {
  for (const Setting& setting : settings)
    lines.push_back({.figure = "Setting", .words = as_written(setting), .topic = analysis::AnswerLine::Topic::setting});
}

// Replicas in several sites do not undo a mistake. Empty if the backups do.
analysis::AnswerLine missing_backups_line(const analysis::ClusterFigures& figures) {
  const analysis::Disasters& disasters = figures.cluster.disasters;
  if (!disasters.deletion || std::isfinite(disasters.deletion->loses_s)) return {};
  if (disasters.retention) return analysis::retention_line(figures);
  return {"Backups",
          "the cluster has no backups, so an operator error can destroy all data. For daily backups, set 'operations.backup: {every: 24h}'"};
}

std::string loss_clause(double lost_s) {
  return lost_s <= 0 ? "no data is lost" : std::isfinite(lost_s) ? "up to " + analysis::time_said(lost_s) + " of data is lost" : "all data is lost";
}

std::string protection_said(const Protection& protection) {
  const SiteLoss &now = protection.now, &then = protection.then;
  const bool loses_less = then.loses_at_most_s != now.loses_at_most_s;
  return ". If a disaster destroys the cluster after this change, " + (loses_less ? loss_clause(then.loses_at_most_s.value_or(0)) + " and " : "") +
         analysis::recovery_words(then.elsewhere_s + then.restoring_s);
}

std::string improvement_said(const Improvement& one, const std::string& currency) {
  const std::string gain = one.saves_downtime ? ". This saves " + analysis::time_said(60 * one.minutes_a_year) + " of downtime a year"
                                              : fmt::format(". This avoids {:.0f} % of the failed requests", 100 * one.failed_share);
  return one.what + gain + price_said(one, currency);
}

// Settings are given only for changes that were judged together. A remedy for a missed requirement has the only ones. `protection` may be null.
void add_changes(const std::vector<Improvement>& improvements, const Protection* protection, const std::optional<Improvement>& remedy,
                 const std::string& currency, std::vector<analysis::AnswerLine>& lines) {
  const Improvement* best = improvements.empty() || remedy ? nullptr : &improvements.front();
  if (protection != nullptr && !remedy && (best == nullptr || !best->is_protection)) {
    const bool is_instead = best != nullptr && best->excludes_protection;
    lines.push_back({"Remedy", protection->what + price_said(protection->per_month, currency) + protection_said(*protection) +
                                   (is_instead ? ". This cannot be combined with the best change" : "")});
    if (!is_instead) add_settings(protection->settings, lines);
  }
  const auto most_effective = std::max_element(improvements.begin(), improvements.end(),
                                               [](const Improvement& a, const Improvement& b) { return a.failed_share < b.failed_share; });
  std::vector<const Improvement*> shown;
  std::size_t counted = 0;
  for (const Improvement& one : improvements)
    if ((!one.is_protection || &one == best) && (++counted <= most_improvements || &one == &*most_effective)) shown.push_back(&one);
  const auto always_wins = [](const Improvement* one) {
    return one->ranking && one->ranking->wins == one->ranking->draws && one->ranking->verdict() != Ranking::Verdict::open;
  };
  const bool share_certainty = shown.size() > 1 && std::ranges::all_of(shown, always_wins);
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const Improvement& one = *shown[i];
    const bool gains_most = &one != best && &one == &*most_effective && best != nullptr;
    const char* label = gains_most ? "Biggest gain" : "Other change";
    // Another change may save more downtime, so the line says in what sense this one gains most.
    const char* why = gains_most ? ". It also prevents more failed requests than any other change" : "";
    lines.push_back({&one == best ? "Best change" : label, improvement_said(one, currency) + why +
                                                               (one.ranking && !share_certainty ? ". " + gain_certainty_said(*one.ranking) : "") +
                                                               (one.is_protection && protection != nullptr ? protection_said(*protection) : "")});
    if (&one == best || (best != nullptr && best->is_protection && i == 1 && !one.excludes_protection)) add_settings(one.settings, lines);
  }
  if (share_certainty) lines.push_back({"Confidence", "each of these changes still helps if the assumed failure rates are varied"});
}

// A practice is no setting, so it has no line to write. It is named if no change is listed, or if it saves more than any.
void add_practice(const DowntimeSplit& split, const std::vector<Improvement>& improvements, const Cluster& cluster,
                  const analysis::ProductWords& words, std::vector<analysis::AnswerLine>& lines) {
  const auto saves_more = [&](const Improvement& one) { return one.minutes_a_year >= split.practice->minutes / 2; };
  if (split.practice && std::none_of(improvements.begin(), improvements.end(), saves_more))
    lines.push_back({improvements.empty() ? "Best change" : "Operations", analysis::reworded(practice_said(*split.practice), words)});
  if (!improvements.empty()) return;
  if (!can_propose_changes(cluster))
    lines.push_back({"Not tried", "we did not vary the replicas or zones, because the cluster has several node pools or a custom placement"});
  else if (!split.practice)
    lines.push_back(
        {"Best change", "none found. More replicas or zones would save less than 5 %, fail just as many requests, or break a requirement"});
}

// Otherwise a small change would pass for the answer to the failure that causes most of the failed requests.
analysis::AnswerLine no_remedy_line(const RequestLosses& losses, const DowntimeSplit& split, const std::vector<Improvement>& improvements) {
  constexpr double most = 0.5, notable = 0.2;
  double all = 0;
  for (const auto& [mode, share] : losses.by_mode) all += share;
  const auto main = std::ranges::find_if(losses.by_mode, [&](const auto& one) { return one.second > most * all; });
  if (main == losses.by_mode.end() || (split.practice && split.practice->mode == main->first)) return {};
  if (std::ranges::any_of(improvements, [&](const Improvement& one) { return one.failed_share > notable * main->second / all; })) return {};
  return {"Remedy", "none known for " + analysis::faults_called(main->first) + ", the main cause of failed requests"};
}

void add_misses(const analysis::Report& report, analysis::ShortAnswer& answer) {
  const analysis::DesignVerdict verdict = analysis::verdict_of(report.expectations, {});
  if (verdict.kind != analysis::DesignVerdict::Kind::missed) return;
  for (const analysis::Expectation& line : verdict.missed) answer.alarms.push_back(analysis::miss_said(line));
}

void add_repair(const repair::Repair& repaired, const std::string& currency, analysis::ShortAnswer& answer) {
  answer.lines.push_back({"Repair", repaired.change.what + price_said(repaired.change, currency) +
                                        (repaired.still_misses ? ". With this change, the design works but still misses a requirement"
                                                               : ". With this change, the design works")});
  add_settings(repaired.change.settings, answer.lines);
}

void add_remedy(const std::optional<Improvement>& remedy, const std::string& currency, analysis::ShortAnswer& answer) {
  answer.lines.push_back({"Remedy", remedy ? remedy->what + price_said(*remedy, currency) + ". With this change, the design misses no requirement"
                                           : "none of the changes tried is enough. Use 'nines advise' to search for other designs"});
  if (remedy) add_settings(remedy->settings, answer.lines);
}

}  // namespace

analysis::Metrics shares_of(const analysis::Metrics& metrics, const std::string& prefix) {
  const std::string family = prefix + analysis::named::downtime_share;
  analysis::Metrics shares;
  for (const analysis::Metric& metric : metrics)
    if (metric.value > 0 && metric.name.starts_with(family)) shares.emplace_back(metric).name.erase(0, family.size());
  std::stable_sort(shares.begin(), shares.end(), [](const auto& a, const auto& b) { return *a.value > *b.value; });
  return shares;
}

analysis::ShortAnswer explained(const Evaluation& evaluation, const std::vector<std::vector<Improvement>>& improvements,
                                const std::vector<std::optional<Protection>>& protections, const std::optional<Improvement>& remedy,
                                const std::optional<repair::Repair>& repaired) {
  const Scenario& scenario = evaluation.scenario();
  const analysis::Report& report = evaluation.report();
  analysis::ShortAnswer answer;
  answer.title = analysis::title_of(report.provenance.scenario, report.subject);
  const std::size_t clusters = scenario.clusters.size();
  const std::string currency = !scenario.prices ? "" : scenario.costs.currency.empty() ? scenario.prices->currency : scenario.costs.currency;
  const analysis::DesignVerdict whole_verdict = analysis::verdict_of(report);
  answer.alarms = left_out_said(whole_verdict.scope.left_out);
  if (whole_verdict.depends_on_unread()) answer.alarms.push_back(std::string("The verdict is undecided. ") + analysis::unread_advice);
  add_misses(report, answer);
  if (repaired)
    add_repair(*repaired, currency, answer);
  else if (analysis::verdict_of(report.expectations, {}).kind == analysis::DesignVerdict::Kind::missed)
    add_remedy(remedy, currency, answer);
  for (const analysis::Alarm& alarm : report.alarms) answer.alarms.push_back(alarm.text);
  for (std::size_t c = 0; c < clusters; ++c) {
    const analysis::ClusterFigures figures{&report.metrics, metric_prefix(evaluation.world(), c), report.subject.clusters[c]};
    std::vector<analysis::AnswerLine> lines{analysis::availability_and_requests_line(figures)};
    const analysis::Metric* down = analysis::find(report.metrics, figures.prefix + analysis::named::downtime);
    if (down == nullptr || is_withheld(*down))
      lines.front().words = down != nullptr ? down->detail : "not known, because the run was stopped too early";
    const RequestLosses losses = request_losses(evaluation, c);
    if (const auto causes = request_causes(losses); !causes.empty())
      lines.push_back({"Requests fail", "mainly because of " + analysis::reworded(request_causes_said(causes, most_causes), figures.cluster.words)});
    if (const analysis::AnswerLine causes = analysis::causes_line(figures, most_causes); !causes.words.empty())
      lines.push_back({"Downtime", "comes mainly from " + causes.words});
    lines.push_back({"Weak point", weakest_words(evaluation.world(), c, figures)});
    const std::optional<DowntimeSplit> split = downtime_split(evaluation.world(), c, figures);
    if (split) lines.push_back({"Hardware", analysis::reworded(hardware_said(*split), figures.cluster.words)});
    if (figures.cluster.layout == analysis::Subject::Cluster::Layout::median) lines.push_back(analysis::layout_line(figures));
    if (auto line = full_disk_line(scenario, evaluation.world(), c)) lines.push_back(std::move(*line));
    const analysis::Metric* lost = figures.find(analysis::named::data_loss);
    if (const auto often = analysis::frequent_losses(figures.cluster, lost))
      lines.push_back({"Data loss", (lost->value ? "" : "at least ") + analysis::once_in(*often) + ", from all causes"});
    analysis::add_line(client_wait_line(scenario.clusters[c]), lines);
    analysis::add_line(giving_up_line(scenario.clusters[c]), lines);
    analysis::add_line(analysis::in_sync_line(figures), lines);
    analysis::add_line(analysis::power_loss_line(figures), lines);
    analysis::add_line(analysis::unsealing_line(figures), lines);
    const Protection* protection = c < protections.size() && protections[c] ? &*protections[c] : nullptr;
    if (protection == nullptr || figures.cluster.disasters.retention) analysis::add_line(missing_backups_line(figures), lines);
    if (analysis::requires_recovery(report.expectations))
      analysis::add_line(analysis::recovery_line(figures), lines);
    else if (protection != nullptr)
      analysis::add_line(analysis::site_loss_line(figures), lines);
    add_changes(c < improvements.size() ? improvements[c] : std::vector<Improvement>(), protection, remedy, currency, lines);
    if (c < improvements.size() && !remedy && split) add_practice(*split, improvements[c], scenario.clusters[c], figures.cluster.words, lines);
    if (c < improvements.size() && split && protection == nullptr && !analysis::verdict_of(report.expectations, {}).is_ruled_out())
      analysis::add_line(no_remedy_line(losses, *split, improvements[c]), lines);
    if (auto assumed = analysis::assumed_said(figures.find(analysis::named::downtime_assumed))) lines.push_back(std::move(*assumed));
    analysis::add_line(analysis::evidence_line(figures), lines);
    if (figures.cluster.demand_per_s > 0) analysis::add_line(analysis::extrapolation_line(figures), lines);
    for (analysis::AnswerLine& line : lines) {
      if (clusters > 1 && line.topic != analysis::AnswerLine::Topic::setting) line.words = analysis::plain(figures.cluster.name) + ": " + line.words;
      answer.lines.push_back(std::move(line));
    }
  }
  analysis::add_clients(report.subject, answer);
  return answer;
}

analysis::ShortAnswer explained(const Question& question, const std::vector<analysis::Attribution>& /*why*/,
                                const std::vector<std::vector<Improvement>>& improvements, const std::vector<std::optional<Protection>>& protections) {
  return explained(Evaluator().evaluate(question, Request::Method::automatic), improvements, protections);
}

}  // namespace nines::scenarios
