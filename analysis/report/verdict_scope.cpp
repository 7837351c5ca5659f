#include "analysis/report/verdict_scope.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

// Such a line names no cluster, and only the clusters have its metric.
bool is_for_each_cluster(const Expectation& line, const Metrics& metrics) {
  return !line.metric.empty() && line.text.starts_with(line.metric) && find(metrics, line.metric) == nullptr;
}

// The availability that a line requires, in whichever unit it is written.
std::optional<double> required_uptime(const Expectation& line) {
  const bool is_minimum = line.text.find('>') != std::string::npos;
  if (line.metric == named::uptime_all && is_minimum) return line.limit;
  if (line.metric == named::nines && is_minimum) return 1 - std::pow(10, -line.limit);
  if (line.metric == named::downtime && !is_minimum) return 1 - line.limit / 525'960;
  return std::nullopt;
}

// What all clusters together make of this availability. Empty if they reach it.
std::string whole_misses(const Metric* whole, double uptime) {
  if (whole == nullptr || !has_figure(*whole)) return "their availability together is not known";
  if (whole->low.value_or(whole->value.value_or(0)) >= uptime) return {};
  const bool is_below = whole->value.value_or(1) < uptime;
  const bool is_certain = whole->high.value_or(1) < uptime;
  const std::string verb = is_certain ? "miss" : is_below ? "probably miss" : "may miss";
  return "together they " + verb + " it, with an availability of " + availability_said(*whole);
}

// Only the strictest line that each cluster meets is compared with the whole.
void judge_whole(std::span<const Expectation> requirements, const Metrics& metrics, DesignVerdict& verdict) {
  const Expectation* strictest = nullptr;
  double uptime = 0;
  const auto weigh = [&](const Expectation& line, double required) {
    verdict.scope.is_of_each_cluster = true;
    if (line.verdict != Verdict::passed || required <= uptime) return;
    strictest = &line;
    uptime = required;
  };
  for (const Expectation& line : requirements)
    if (is_for_each_cluster(line, metrics)) weigh(line, required_uptime(line).value_or(0));
  if (verdict.service_level) weigh(*verdict.service_level, verdict.service_level->limit);
  const bool is_whole_judged = std::ranges::count(requirements, whole_uptime, &Expectation::metric) > 0;
  if (strictest == nullptr || is_whole_judged) return;
  const std::string misses = whole_misses(find(metrics, whole_uptime), uptime);
  if (misses.empty()) return;
  const std::string finding = "Each cluster meets " + plain(strictest->text) + ", but " + misses;
  const Wording words = finding + '.' + as_hint(" To judge the whole, add " + std::string(whole_uptime) + " to 'expect:'.");
  verdict.scope.left_out.push_back({Omission::Kind::whole, words, strictest->place});
}

// The plausible range of the figure that has failed a line, if the limit lies inside it.
std::string range_across_limit(const Expectation& line, const Metrics& metrics) {
  for (const Metric& metric : metrics) {
    if (metric.value != line.value || !metric.band_low || without_cluster(metric) != line.metric) continue;
    if (metric.band_low < line.limit && metric.band_high > line.limit) return cells(metric).band;
  }
  return {};
}

// The waits of clients and job workers that a recovery target leaves out.
std::vector<std::string> waits_beside(const std::string& metric) {
  const auto of_family = [](const std::string& family) { return std::vector{family + "seconds", family + "worker_wait"}; };
  if (metric == named::rto) {
    std::vector<std::string> all = of_family("loss.zone_destroyed.");
    for (std::string& name : of_family("loss.region_destroyed.")) all.push_back(std::move(name));
    return all;
  }
  if (metric.starts_with("rto.")) return of_family("impact." + metric.substr(metric.find('.') + 1) + '.');
  const bool is_time_of_failure = (metric.starts_with("loss.") || metric.starts_with("impact.")) && metric.ends_with(".seconds");
  return is_time_of_failure ? std::vector{metric.substr(0, metric.rfind('.')) + ".worker_wait"} : std::vector<std::string>();
}

// A wait that has a requirement of its own is judged by that.
double longest_wait_beyond_targets(std::span<const Expectation> requirements, const Metrics& metrics) {
  double longest_s = 0;
  for (const Expectation& line : requirements) {
    if (line.verdict != Verdict::passed || !line.value || *line.value > line.limit) continue;
    for (const std::string& name : waits_beside(line.metric)) {
      const Metric* wait = std::ranges::count(requirements, name, &Expectation::metric) > 0 ? nullptr : worst_of(metrics, name);
      if (wait != nullptr && wait->value > line.limit) longest_s = std::max(longest_s, wait->value.value_or(0));
    }
  }
  return longest_s;
}

// The strictest availability target that is met, if fewer requests than that succeed. A requirement on the requests is judged by itself.
double target_missed_by_requests(std::span<const Expectation> requirements, const Metrics& metrics) {
  if (std::ranges::count(requirements, named::requests_succeeded, &Expectation::metric) > 0) return 0;
  double target = 0;
  for (const Expectation& line : requirements)
    if (line.verdict == Verdict::passed) target = std::max(target, required_uptime(line).value_or(0));
  const Metric* succeeded = worst_of(metrics, named::requests_succeeded);
  return succeeded != nullptr && succeeded->value.value_or(1) < target ? target : 0;
}

std::string unread_said(std::vector<std::string> names) {
  constexpr std::size_t most_named = 3;
  const std::size_t all = names.size();
  if (all > most_named + 1) {
    names.resize(most_named);
    names.push_back(grouped(all - most_named) + " more");
  }
  const std::string number = number_of(all, "unread setting", "unread settings");
  return "The verdict leaves out " + number + " that may matter: " + listed(names) + '.';
}

}  // namespace

void put_scope(VerdictScope known, std::span<const Expectation> requirements, const Metrics& metrics, DesignVerdict& verdict) {
  known.decided_by = std::move(verdict.scope.decided_by);  // These come from its alarms.
  verdict.scope = std::move(known);
  for (Expectation line : requirements) {
    verdict.scope.judged.push_back(line.text);
    if (line.verdict == Verdict::failed) line.guess = range_across_limit(line, metrics);
    if (!line.guess.empty()) verdict.scope.decided_by.push_back(guess_said(line));
  }
  if (verdict.service_level) verdict.scope.judged.push_back(verdict.service_level->text);
  verdict.scope.clients_take_s = longest_wait_beyond_targets(requirements, metrics);
  verdict.scope.missed_by_requests = target_missed_by_requests(requirements, metrics);
  if (verdict.scope.clusters.size() > 1) judge_whole(requirements, metrics, verdict);
  weigh_unread(verdict);
}

bool has_unread(const VerdictScope& scope) { return std::ranges::count(scope.left_out, Omission::Kind::unread, &Omission::kind) > 0; }

void weigh_unread(DesignVerdict& verdict) {
  if (verdict.is_met() && verdict.requirements > 0 && has_unread(verdict.scope)) verdict.kind = DesignVerdict::Kind::undecided;
}

std::vector<Wording> left_out_said(std::span<const Omission> left_out) {
  std::vector<Wording> all;
  std::vector<std::string> unread;
  for (const Omission& one : left_out) {
    switch (one.kind) {
      case Omission::Kind::part_of_product: all.emplace_back("The verdict covers " + plain(one.words) + '.'); break;
      case Omission::Kind::unread: unread.push_back(plain(one.words)); break;
      case Omission::Kind::whole: all.push_back(one.words); break;
    }
  }
  if (!unread.empty()) all.emplace_back(unread_said(std::move(unread)));
  return all;
}

Wording caveats_said(const VerdictScope& scope) {
  std::string words;
  if (scope.missed_by_requests > 0) words = "But fewer than " + level_text(scope.missed_by_requests) + " of the requests succeed.";
  if (scope.clients_take_s <= 0) return words;
  return words + (words.empty() ? "However, some" : " Also, some") + " clients need " + time_said(scope.clients_take_s) +
         " to recover from a failure." + as_hint(" 'nines explain' shows why.");
}

std::string requests_caveat(const DesignVerdict& verdict) {
  const double target = verdict.is_met() ? verdict.scope.missed_by_requests : 0;
  return target > 0 ? "requests miss " + level_text(target) : "";
}

std::string guess_said(const Expectation& line) {
  const bool is_speed = line.metric.starts_with("throughput") || line.metric.starts_with("latency.");
  const char* unknown = is_speed ? "how fast the product really is: " : "how often failures really happen: ";
  return "Whether " + plain(line.text) + " holds depends on " + unknown + line.guess + " is plausible.";
}

std::string_view key_of(Omission::Kind kind) {
  static constexpr std::array keys{"part_of_product", "unread", "whole"};
  return keys.at(static_cast<std::size_t>(kind));
}

}  // namespace nines::analysis
