#include "sim/commands/advise/lines.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/clients/client_plan.hpp"
#include "sim/commands/advise/design.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {

namespace named = analysis::named;

namespace {

constexpr std::array<const char*, 2> clients_rto_metrics{"loss.zone_destroyed.seconds", "loss.region_destroyed.seconds"};
constexpr std::array<const char*, 2> workers_rto_metrics{"loss.zone_destroyed.worker_wait", "loss.region_destroyed.worker_wait"};

}  // namespace

bool is_met(const Expectation& line, analysis::Verdict verdict) {
  if (verdict != analysis::Verdict::undecided) return verdict == analysis::Verdict::passed;
  return !can_be_settled({line}, {{.text = line.text, .verdict = verdict, .because = {}}});
}

bool is_lower_limit(const Expectation& line) {
  return line.comparison == Expectation::Comparison::at_least || line.comparison == Expectation::Comparison::greater;
}

Requirement requirement_of(const Expectation& line, const std::string& cluster) {
  const auto is = [&](const char* name) { return line.metric == name || line.metric == cluster + '.' + name; };
  if (!is_lower_limit(line)) return line.metric == named::cost_month ? Requirement::budget : Requirement::other;
  if (is(named::uptime_all) || is(named::demand_met)) return Requirement::uptime;
  if (is(named::zones)) return Requirement::zones;
  return is(named::uptime_promise) ? Requirement::promise : Requirement::other;
}

bool is_met_by_listing(const Expectation& line, const Needs& needs) {
  const auto is_it = [&](const Expectation& own) { return own.text == line.text; };
  if (needs.start && std::any_of(needs.start->expect.begin(), needs.start->expect.end(), is_it)) return false;
  const std::string_view metric = name_of(line).own();
  return metric == named::throughput_healthy || metric == named::recommended_size || metric == named::cpu_baseline ||
         metric == named::backup_interval || metric == named::regions_outside;
}

bool is_on_clients_rto(std::string_view metric) {
  return std::ranges::count(clients_rto_metrics, metric) + std::ranges::count(workers_rto_metrics, metric) > 0;
}

bool is_on_recovery(const Expectation& line) {
  const std::string_view metric = name_of(line).own();
  return metric == named::rto || metric == named::rpo || is_on_clients_rto(metric);
}

bool is_on_rebuild(const Expectation& line) { return name_of(line).own() == named::rebuild; }

bool has_long_rebuilds(const Needs& needs) { return product_of(needs).has_topics(); }

std::optional<Duration> rebuild_limit(const Needs& needs) {
  if (needs.rebuild || needs.start || needs.is_rebuild_out_of_reach || !has_long_rebuilds(needs)) return needs.rebuild;
  return working_day;
}

// A scenario to improve has its own clients and components, which the search does not change.
bool must_survive_zone(const Needs& needs) { return !needs.start && needs.least_zones() >= Needs::usual_zones; }

std::string cluster_of(const Needs& needs) { return needs.start ? needs.start->name : std::string(); }

std::string duration_value(Duration time) {
  if (time == 0s) return "0s";
  if (time == 24h) return "24h";  // The singular of "days" is no unit.
  static constexpr std::array<std::pair<const char*, Duration>, 4> units{{{"days", 24h}, {"h", 1h}, {"min", 1min}, {"s", 1s}}};
  for (const auto& [unit, length] : units)
    if (time >= length && time % length == Duration{0}) return std::to_string(time / length) + unit;
  return std::to_string(time / 1ms) + "ms";
}

std::vector<Expectation> required_lines(const Needs& needs, const Offer& offer) {
  using enum Expectation::Comparison;
  std::vector<Expectation> lines;
  const auto add = [&](const std::string& metric, Expectation::Comparison comparison, double value, const std::string& written) {
    const std::string text = fmt::format("{} {} {}", metric, comparison == at_least ? ">=" : "<=", written);
    lines.push_back({.text = text, .metric = metric, .comparison = comparison, .value = value, .currency = {}, .place = {}});
  };
  const std::string prefix = cluster_of(needs).empty() ? "" : cluster_of(needs) + '.';
  if (const double uptime = needs.asked_uptime(); uptime > 0)
    for (const char* metric : {named::uptime_all, named::demand_met}) add(prefix + metric, at_least, uptime, percent_text(uptime));
  if (needs.promise)
    for (const char* metric : {named::uptime_promise, named::requests_succeeded})
      add(prefix + metric, at_least, *needs.promise, percent_text(*needs.promise));
  if (!needs.start || needs.peak_per_s) {
    const double digit = std::pow(10, std::floor(std::log10(needs.least_capacity())) - 3), per_s = digit * std::floor(needs.least_capacity() / digit + 1e-9);
    add(prefix + named::throughput_healthy, at_least, per_s, fmt::format("{:.10g}/s", per_s));
  }
  if (needs.start ? needs.start->asks_for_zones : needs.least_zones() > 1)
    add(prefix + named::zones, at_least, needs.least_zones(), std::to_string(needs.least_zones()));
  if (needs.least_size > 0 && !needs.start) add(prefix + named::recommended_size, at_least, needs.least_size, percent_text(needs.least_size));
  if (!needs.start && !offer.is_own && needs.machine.empty()) add(prefix + named::cpu_baseline, at_least, 1, "100%");
  if (const std::optional<Duration> limit = rebuild_limit(needs)) add(prefix + named::rebuild, at_most, seconds(*limit), duration_value(*limit));
  if (!needs.business.data_in.empty() && !needs.has_own_sites()) add(prefix + named::regions_outside, at_most, 0, "0");
  if (needs.recovery) add(prefix + named::rto, at_most, seconds(*needs.recovery), duration_value(*needs.recovery));
  if (needs.lost_data) add(prefix + named::rpo, at_most, seconds(*needs.lost_data), duration_value(*needs.lost_data));
  if (must_survive_zone(needs)) add(prefix + zone_outage_metric, at_most, seconds(longest_zone_outage), duration_value(longest_zone_outage));
  if (needs.recovery)
    for (const char* metric : clients_rto_metrics) add(prefix + metric, at_most, seconds(*needs.recovery), duration_value(*needs.recovery));
  if (needs.recovery && may_workers_miss_rto(needs))
    for (const char* metric : workers_rto_metrics) add(prefix + metric, at_most, seconds(*needs.recovery), duration_value(*needs.recovery));
  if (const Duration every = needs.longest_backup_interval(); !needs.start)
    add(prefix + named::backup_interval, at_most, seconds(every), duration_value(every));
  if (const auto& latency = needs.business.latency) add(prefix + named::latency_p99, at_most, seconds(*latency), duration_value(*latency));
  if (needs.budget && offer.has_prices) {
    add(named::cost_month, at_most, cost::value_of(needs.budget->micros), cost::decimal(needs.budget->micros, 0) + ' ' + needs.budget->currency);
    lines.back().currency = needs.budget->currency;
  }
  return lines;
}

std::vector<Expectation> written_lines(const Needs& needs, const Offer& offer) {
  if (!needs.start) return required_lines(needs, offer);
  const Start& start = *needs.start;
  std::vector<Expectation> lines = start.expect;
  // A limit that the user has typed replaces the scenario's own limit for this cluster.
  const auto is_replaced = [&](const Expectation& line) { return line.metric == named::rebuild || line.metric == start.name + '.' + named::rebuild; };
  if (needs.rebuild) std::erase_if(lines, is_replaced);
  for (Expectation& line : required_lines(needs, offer)) {
    const Requirement stated = requirement_of(line, start.name);
    if (stated == Requirement::uptime && !needs.uptime) continue;
    if (std::ranges::find(lines, line.text, &Expectation::text) != lines.end()) continue;
    const auto states_it = [&](const Expectation& own) { return requirement_of(own, start.name) == stated; };
    if (stated == Requirement::other || std::none_of(start.expect.begin(), start.expect.end(), states_it)) lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace nines::scenarios
