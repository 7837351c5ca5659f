#include "analysis/report/detail/verdict.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>

#include "analysis/choose/pareto.hpp"
#include "analysis/report/detail/tie_break.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/service_level.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

DesignVerdict::Kind verdict_by(Alarm::Kind kind) {
  using enum Alarm::Kind;
  if (kind == too_small || kind == often_overloaded || kind == unstable || kind == cannot_work) return DesignVerdict::Kind::cannot_work;
  return kind == unsupported ? DesignVerdict::Kind::unsupported : DesignVerdict::Kind::met;
}

// A share of a year in minutes, with two significant digits.
double printed_minutes(double share) {
  const double minutes = share * 525'960;
  if (!std::isfinite(minutes) || minutes <= 0) return minutes;
  const double digit = std::pow(10, std::floor(std::log10(minutes)) - 1);
  return digit * std::round(minutes / digit);
}

// What a requirement is called in a sentence and in a list of ticks. A short name that ends with a blank is followed by the limit.
struct Measure {
  std::string_view metric;
  const char *in_sentence, *in_list;
};

const Measure* measure_of(const std::string& metric) {
  static constexpr std::array<Measure, 23> all{{{named::uptime_all, "an availability", "uptime target of "},
                                                {named::demand_met, "a share of time with the load sustained", "share of time at full load"},
                                                {named::uptime_promise, "a monthly service level", "SLA of "},
                                                {named::requests_succeeded, "a share of successful requests", "success rate of "},
                                                {named::rto, "an RTO", "RTO of "},
                                                {named::rpo, "an RPO", "RPO of "},
                                                {"rto.site-loss", "an RTO for a lost region", "RTO of "},
                                                {"rpo.site-loss", "a mean RPO for a lost region", "mean RPO of "},
                                                {named::backup_interval, "a backup interval", "backups"},
                                                {named::cost_month, "a monthly cost", "budget"},
                                                {named::cost_total_year, "a yearly total", "yearly total of "},
                                                {"loss.zone.seconds", "a client recovery time after a zone outage", "zone failover within "},
                                                {"loss.zone_destroyed.seconds", "a client RTO for a zone", "clients' RTO of "},
                                                {"loss.region_destroyed.seconds", "a client RTO for a region", "clients' RTO of "},
                                                {"loss.zone_destroyed.worker_wait", "a job worker RTO for a zone", "workers' RTO of "},
                                                {"loss.region_destroyed.worker_wait", "a job worker RTO for a region", "workers' RTO of "},
                                                {named::throughput_healthy, "a throughput", "required throughput"},
                                                {named::latency_p99, "a p99 latency", "latency of "},
                                                {named::zones, "a number of zones", "number of zones"},
                                                {named::regions_outside, "a number of regions abroad", "data residency"},
                                                {named::rebuild, "a broker rebuild time", "rebuild within "},
                                                {named::cpu_baseline, "a CPU baseline", "CPU baseline of "},
                                                {named::recommended_size, "a share of the vendor's machine size", "machine size"}}};
  const auto found = std::find_if(all.begin(), all.end(), [&](const Measure& one) { return one.metric == metric; });
  return found != all.end() ? &*found : nullptr;
}

std::string measure_called(const std::string& metric) {
  const Measure* measure = measure_of(metric);
  return measure != nullptr ? measure->in_sentence : metric_called(metric);
}

// What the line writes after its comparison, with a blank before the unit: "99.95 %".
std::string limit_said(const Expectation& line) {
  const KnownMetric* known = known_metric(line.metric);
  if (known != nullptr && known->quantity == Quantity::duration) return line.limit == 0 ? "0 s" : exact_time_said(line.limit);
  std::string text = line.text.substr(std::min(line.text.size(), line.text.find_first_not_of("<>= ", line.text.find_first_of("<>"))));
  if (text.ends_with('%') && !text.ends_with(" %")) text.insert(text.size() - 1, " ");
  return text;
}

std::string misses_said(const std::vector<Expectation>& lines, Verdict verdict) {
  std::vector<std::string> all;
  for (const Expectation& line : lines) {
    if (line.verdict != verdict || follows_from_another(line, lines)) continue;
    const std::string by = line.metric == named::demand_met ? "" : shortfall_said(line);
    all.push_back(requirement_said(line) + (by.empty() ? "" : " by " + by));
  }
  return all.empty() ? "" : (verdict == Verdict::failed ? "It misses " : "It may miss ") + listed(all) + '.';
}

const char* met_said(const DesignVerdict& verdict) {
  if (verdict.requirements == 0) return "It is not judged, because it has no requirements.";
  if (!verdict.scope.left_out.empty()) return "The part that was checked meets every requirement.";
  return verdict.scope.is_of_each_cluster ? "Each cluster meets every requirement." : "It meets every requirement.";
}

}  // namespace

bool DesignVerdict::misses(std::string_view metric) const {
  return std::any_of(missed.begin(), missed.end(), [&](const Expectation& line) { return line.verdict == Verdict::failed && line.metric == metric; });
}

DesignVerdict verdict_of(const std::vector<Expectation>& requirements, const std::vector<Alarm>& alarms) {
  using Kind = DesignVerdict::Kind;
  DesignVerdict verdict{.requirements = requirements.size()};
  for (const auto& [outcome, kind] : {std::pair{Verdict::failed, Kind::missed}, {Verdict::undecided, Kind::undecided}})
    for (const Expectation& line : requirements) {
      if (line.verdict != outcome) continue;
      verdict.missed.push_back(line);
      verdict.kind = std::max(verdict.kind, kind);
    }
  for (const Alarm& alarm : alarms) {
    if (verdict_by(alarm.kind) != Kind::met) verdict.obstacles.push_back(alarm);
    if (alarm.kind == Alarm::Kind::conditional) verdict.scope.decided_by.push_back(alarm.text);
    const bool is_open = std::ranges::count(alarm.subjects, unread_subject) > 0;
    verdict.kind = std::max(verdict.kind, is_open ? Kind::undecided : verdict_by(alarm.kind));
  }
  return verdict;
}

DesignVerdict verdict_of(const Report& report) {
  DesignVerdict verdict = verdict_with_level(report.expectations, service_level_of(report), report.alarms);
  put_scope(report.subject.scope, report.expectations, report.metrics, verdict);
  return verdict;
}

std::string_view key_of(DesignVerdict::Kind kind) {
  static constexpr std::array keys{"met", "undecided", "missed", "unsupported", "cannot_work"};
  return keys.at(static_cast<std::size_t>(kind));
}

// At the same price, fewer failed requests win. A difference that tables do not show decides last.
bool DesignRank::operator<(const DesignRank& other) const {
  const auto key = [](const DesignRank& rank) {
    const bool is_enough = rank.is_judged && rank.kind == DesignVerdict::Kind::met;
    const float down = printed_downtime(rank.downtime);
    return std::tuple(rank.kind, rank.missed, is_enough ? 0 : down, printed_cost(rank.cost), rank.alarms, printed_minutes(rank.failed_requests), down,
                      -std::round(rank.throughput), rank.cost, -rank.throughput, rank.failed_requests, rank.downtime);
  };
  return key(*this) < key(other);
}

double printed_cost(double amount) { return amount >= 10 ? std::round(amount) : std::round(100 * amount) / 100; }

std::string tie_break_said(const DesignRank& first, const DesignRank& second) {
  if (first.alarms < second.alarms) return "has the fewest alarms";
  if (printed_minutes(first.failed_requests) < printed_minutes(second.failed_requests)) return "has the fewest failed requests";
  if (printed_downtime(first.downtime) < printed_downtime(second.downtime)) return "has the least downtime";
  if (std::round(first.throughput) > std::round(second.throughput)) return "has the highest throughput";
  return "ties for the least downtime";
}

double failed_requests_of(const Metrics& metrics) {
  std::optional<double> most;
  for (const Metric& metric : metrics)
    if (metric.value && metric.name.ends_with(named::requests_succeeded) && without_cluster(metric) == named::requests_succeeded)
      most = std::max(most.value_or(0), 1 - *metric.value);
  return most.value_or(std::numeric_limits<double>::infinity());
}

bool follows_from_another(const Expectation& line, const std::vector<Expectation>& missed) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 6> causes{
      {{named::demand_met, named::uptime_all},
       {"loss.zone.seconds", named::zones},
       {"loss.zone_destroyed.worker_wait", "loss.zone_destroyed.seconds"},
       {"loss.region_destroyed.worker_wait", "loss.region_destroyed.seconds"},
       {"loss.zone_destroyed.seconds", named::rto},
       {"loss.region_destroyed.seconds", named::rto}}};
  const auto cause = std::ranges::find(causes, line.metric, &std::pair<std::string_view, std::string_view>::first);
  return cause != causes.end() &&
         std::ranges::any_of(missed, [&](const Expectation& other) { return other.metric == cause->second && other.verdict == line.verdict; });
}

std::string miss_said(const Expectation& line) {
  const std::string by = shortfall_said(line);
  return (line.verdict == Verdict::failed ? "Not met: " : "Undecided: ") + plain(line.text) + " (" + plain(line.because) + ')' + (by.empty() ? "" : ", by " + by);
}

std::string requirement_said(const Expectation& line) {
  const std::size_t at = line.text.find_first_of("<>");
  if (line.metric.empty() || at == std::string::npos) return line.text;
  const bool is_lower = line.text[at] == '>', is_strict = line.text.compare(at + 1, 1, "=") != 0;
  const char* bound = is_lower          ? (is_strict ? " of more than " : " of at least ")
                      : is_strict       ? " of less than "
                      : line.limit == 0 ? " of "
                                        : " of at most ";
  if (line.metric == named::regions_outside && line.limit == 0) return "the data residency rule";
  if (line.metric == named::zones && is_lower && !is_strict) return "the minimum of " + limit_said(line) + " zones";
  const std::size_t own = line.text.find(line.metric);
  const std::string cluster = own > 0 && own < at && line.text[own - 1] == '.' ? " for " + line.text.substr(0, own - 1) : "";
  if (line.metric == named::demand_met && is_lower) return "the target of sustaining the load " + limit_said(line) + " of the time" + cluster;
  return measure_called(line.metric) + bound + limit_said(line) + cluster;
}

std::string requirement_named(const Expectation& line) {
  const Measure* measure = measure_of(line.metric);
  if (measure == nullptr || !line.text.starts_with(line.metric)) return plain(line.text);  // That includes the lines of one of several clusters.
  const std::string name = measure->in_list;
  return name.back() == ' ' ? name + plain(limit_said(line)) : name;
}

std::string shortfall_said(const Expectation& line) {
  const KnownMetric* known = known_metric(line.metric);
  if (line.verdict != Verdict::failed || !line.value || known == nullptr || *line.value == line.limit || line.metric == named::regions_outside)
    return {};
  const double by = std::fabs(*line.value - line.limit);
  switch (known->quantity) {
    case Quantity::uptime: return time_said(by * 365.25 * 86'400) + " a year";
    case Quantity::minutes_per_year: return time_said(60 * by) + " a year";
    case Quantity::duration: return time_said(by);
    case Quantity::byte_rate: return carried_said(by, 1);
    case Quantity::rate: return rate_said(by);
    case Quantity::per_year: return by < 0.1 ? "" : said(by) + " a year";
    case Quantity::money: return said(by) + " a " + money_period(line.metric);
    case Quantity::nines:
    case Quantity::count: return said(by);
    case Quantity::level:
    case Quantity::share:
    case Quantity::chance: break;
  }
  return said(100 * by) + " percentage points";
}

std::string verdict_text(const DesignVerdict& verdict) {
  static constexpr std::array texts{"✓ met", "? undecided", "✗ not met", "✗ not supported", "✗ cannot work"};
  std::string text = texts.at(static_cast<std::size_t>(verdict.kind));
  if (!verdict.is_met()) return text;
  if (verdict.requirements == 0) return "not judged";
  const VerdictScope& scope = verdict.scope;
  const auto of_whole = std::ranges::count(scope.left_out, Omission::Kind::whole, &Omission::kind);
  if (scope.is_of_each_cluster) text += of_whole > 0 ? " by each cluster alone" : " by each cluster";
  return std::ssize(scope.left_out) > of_whole ? text + " (partly judged)" : text;
}

Wording verdict_wording(const DesignVerdict& verdict, ObstacleWords obstacles) {
  Wording words;
  const auto add = [&](const Wording& sentence) { words += (words.text.empty() || sentence.text.empty() ? "" : " ") + sentence; };
  for (const Wording& sentence : left_out_said(verdict.scope.left_out)) add(sentence);
  if (verdict.is_met()) add(met_said(verdict));
  if (verdict.depends_on_unread()) add("It is undecided, because it depends on a setting that was not read.");
  if (verdict.is_met()) add(caveats_said(verdict.scope));
  for (const Alarm& alarm : verdict.obstacles) add(obstacles == ObstacleWords::all ? alarm.text : Wording(alarm.text.summary));
  add(misses_said(verdict.missed, Verdict::failed));
  add(misses_said(verdict.missed, Verdict::undecided));
  return words;
}

std::string verdict_said(const DesignVerdict& verdict) { return verdict_wording(verdict).text; }

}  // namespace nines::analysis
