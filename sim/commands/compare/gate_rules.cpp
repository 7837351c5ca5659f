#include "sim/commands/compare/gate_rules.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include "analysis/report/format.hpp"
#include "models/base/time.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/run/conclusion.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::without_cluster;
namespace named = analysis::named;

constexpr const char* every_capability = "capability.*.uptime";

struct DefaultCheck {
  const char* name = nullptr;
  double percent = 0;  // Of the value in BASE; for an uptime, of its downtime.
  double least = 0;    // A worsening up to this amount passes whatever share it is. In the metric's unit.
  bool stops = true;   // False: it is only reported.
};

// scenarios/guide/gate.md has this table too.
constexpr std::array default_checks{
    DefaultCheck{named::downtime, 2, 0.1},
    DefaultCheck{every_capability, 5, 1 / minutes_a_year},
    DefaultCheck{named::failover_p99, 5, 0.01},
    DefaultCheck{check_named::load},
    DefaultCheck{named::throughput_healthy, 5},
    DefaultCheck{named::throughput_long_run, 5},
    DefaultCheck{named::data_loss, 5, 1e-5},
    DefaultCheck{"rpo.*", 10, 1},
    DefaultCheck{"rto.*", 10, 30},
    DefaultCheck{named::cost_month, 1, 1},
    DefaultCheck{check_named::spot},
    DefaultCheck{check_named::disks},
    DefaultCheck{check_named::alarms},
    DefaultCheck{check_named::expect},
};
// The same for --policy safety. A larger cluster has more downtime, which counts while any partition is down, but hardly more failed requests.
// Capabilities have a wide tolerance: they show a program that loses its second process, and they move with every change of the brokers.
constexpr std::array safety_checks{
    DefaultCheck{check_named::references},
    DefaultCheck{check_named::steps},
    DefaultCheck{check_named::survival},
    DefaultCheck{check_named::spot},  // The first failure is the headline, so causes come before figures.
    DefaultCheck{check_named::disks},
    DefaultCheck{"rpo.*", 10, 1},  // Lost data weigh more than failed requests.
    DefaultCheck{lost_work, 10, 1},
    DefaultCheck{named::requests_succeeded, 10, 1 / minutes_a_year},
    DefaultCheck{every_capability, 25, 5 / minutes_a_year},
    DefaultCheck{check_named::load},
    DefaultCheck{"rto.*", 10, 30},
    DefaultCheck{check_named::alarms},
    DefaultCheck{check_named::expect},
    DefaultCheck{.name = named::downtime, .percent = 2, .least = 0.1, .stops = false},
    DefaultCheck{.name = named::cost_month, .percent = 1, .least = 1, .stops = false},
};
constexpr DefaultCheck any_other_metric{"*", 5};

// The check of the load uses these.
constexpr std::array throughputs_after_losses{named::throughput_node_lost, named::throughput_zone_lost, named::throughput_region_lost};

std::span<const DefaultCheck> table_of(const GateRules& rules) {
  return rules.policy ? std::span<const DefaultCheck>(safety_checks) : std::span<const DefaultCheck>(default_checks);
}

const DefaultCheck* row_of(std::span<const DefaultCheck> table, analysis::MetricName metric) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const DefaultCheck& check) { return names_metric(check.name, metric); });
  return found == table.end() ? nullptr : &*found;
}

bool matches_glob(std::string_view pattern, std::string_view name) {
  if (!is_pattern(pattern)) return pattern == name;
  return ::fnmatch(std::string(pattern).c_str(), std::string(name).c_str(), FNM_NOESCAPE) == 0;
}

// The pattern may start with a cluster's name.
bool matches_known_metric(std::string_view pattern) {
  const auto matches = [&](const analysis::KnownMetric& row) { return row.better != analysis::Better::neither && matches_glob(pattern, row.name); };
  if (std::any_of(analysis::known_metrics().begin(), analysis::known_metrics().end(), matches)) return true;
  const std::size_t dot = pattern.find('.');
  return dot != std::string_view::npos && pattern.substr(dot + 1) != "*" && matches_known_metric(pattern.substr(dot + 1));
}

double share_of_value(double share, const Metric& was) {
  if (!was.value) return 0;
  const bool is_uptime = was.unit == "1" && worse_is(was) < 0;
  return share * (is_uptime ? 1 - *was.value : std::fabs(*was.value));
}

// A throughput and its tolerance can each count commands or bytes.
Allowance allowed_by(const Tolerance& tolerance, const Metric& was, const Side& base) {
  if (tolerance.is_share) return {share_of_value(tolerance.amount, was), tolerance.text};
  const bool is_in_bytes = read_byte_rate(tolerance.text) || without_cluster(tolerance.metric).starts_with("throughput_bytes.");
  if (is_in_bytes == (was.unit == "B/s")) return {tolerance.amount, tolerance.text};
  const double bytes = analysis::command_bytes_in(base.metrics, metric_prefix(was));
  return {is_in_bytes && bytes > 0 ? tolerance.amount / bytes : tolerance.amount * bytes, tolerance.text};
}

// A tolerance also covers the default checks that restate its metric. Otherwise they would fail for the change that the user allowed.
Allowance inherited_allowance(const GateRules& rules, analysis::MetricName metric, const Metric& was, const Side& base) {
  const std::string_view own = metric.own();
  const auto tolerance_for = [&](const char* other) { return tolerance_of(rules, {std::string(metric.prefix()) + other, metric.cluster()}); };
  if (own == named::throughput_healthy || own == named::throughput_long_run) {
    const Tolerance* other = tolerance_for(own == named::throughput_healthy ? named::throughput_long_run : named::throughput_healthy);
    return other != nullptr ? allowed_by(*other, was, base) : Allowance{};
  }
  if (!matches_glob(every_capability, own)) return {};
  const char* const leading = rules.policy ? named::requests_succeeded : named::downtime;
  const Tolerance* other = tolerance_for(leading);
  const Metric* figure = analysis::find(base.metrics, metric_prefix(was) + leading);
  if (other == nullptr || figure == nullptr) return {};
  return {allowed_by(*other, *figure, base).amount / (rules.policy ? 1 : minutes_a_year) + default_allowance(rules, was).amount, other->text};
}

}  // namespace

bool is_pattern(std::string_view name) { return name.find('*') != std::string_view::npos; }

bool names_metric(std::string_view pattern, analysis::MetricName metric) {
  // "rto.*" means the recovery times, also if a cluster is called "rto".
  const auto is_it = [&](const analysis::KnownMetric& row) { return row.name == pattern; };
  const bool is_of_all_clusters = is_pattern(pattern) && std::any_of(analysis::known_metrics().begin(), analysis::known_metrics().end(), is_it);
  return matches_glob(pattern, metric.own()) || (!is_of_all_clusters && matches_glob(pattern, metric.whole()));
}

std::vector<std::string> metrics_called(const std::string& pattern, const Side& base, const Side& head) {
  if (!is_pattern(pattern)) return {pattern};
  std::vector<std::string> names;
  for (const Side* side : {&head, &base})
    for (const Metric& metric : side->metrics) {
      if (!names_metric(pattern, metric) || worse_is(metric) == 0) continue;
      const std::string_view own = without_cluster(metric);
      const std::string name(matches_glob(pattern, own) ? own : std::string_view(metric.name));
      if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
    }
  return names;
}

bool can_get_worse(std::string_view name) {
  if (is_pattern(name) && matches_known_metric(name)) return true;
  const std::string_view own = without_cluster(name);
  if (worse_is(name) == 0) return false;
  if (!analysis::meaning(own).empty()) return true;
  constexpr std::array<std::string_view, 4> families{"data_loss.", "rto.", "rpo.", "capability."};
  return std::any_of(families.begin(), families.end(), [&](std::string_view family) { return own.starts_with(family) && own.size() > family.size(); });
}

bool can_be_judged(std::string_view name) {
  const auto is_it = [&](const DefaultCheck& check) { return name == check.name; };
  return name == check_named::not_judged || std::any_of(default_checks.begin(), default_checks.end(), is_it) || can_get_worse(name);
}

bool makes_default_checks(const GateRules& rules) { return rules.policy || (!rules.named && rules.metrics == GateRules{}.metrics); }

bool is_asked_for(const GateRules& rules, analysis::MetricName name) {
  const auto names_it = [&](const std::string& pattern) { return names_metric(pattern, name); };
  return rules.named && (!rules.policy || std::any_of(rules.metrics.begin(), rules.metrics.end(), names_it));
}

bool is_only_reported(const GateRules& rules, analysis::MetricName name) {
  const DefaultCheck* row = rules.policy ? row_of(table_of(rules), name) : nullptr;
  return row != nullptr && !row->stops && !is_asked_for(rules, name);
}

std::vector<std::string> checks_of(const GateRules& rules) {
  if (!makes_default_checks(rules)) return rules.metrics;
  std::vector<std::string> names;
  for (const DefaultCheck& check : table_of(rules)) names.emplace_back(check.name);
  for (const std::string& name : rules.metrics)
    if (rules.named && row_of(table_of(rules), name) == nullptr) names.push_back(name);
  return names;
}

const Tolerance* tolerance_of(const GateRules& rules, analysis::MetricName metric) {
  const Tolerance* of_pattern = nullptr;
  for (const Tolerance& one : rules.tolerances) {
    if (!names_metric(one.metric, metric)) continue;
    if (!is_pattern(one.metric)) return &one;
    if (of_pattern == nullptr) of_pattern = &one;
  }
  return of_pattern;
}

Allowance default_allowance(const GateRules& rules, const Metric& was) {
  const DefaultCheck* row = row_of(table_of(rules), was);
  if (row == nullptr) row = row_of(default_checks, was);
  const DefaultCheck& check = row != nullptr ? *row : any_other_metric;
  const double by_share = share_of_value(check.percent / 100, was);
  if (by_share >= check.least) return {by_share, fmt::format("{}%", check.percent)};
  return {check.least, ""};
}

Allowance allowance_of(const GateRules& rules, analysis::MetricName metric, const Metric& was, const Side& base) {
  if (const Tolerance* tolerance = tolerance_of(rules, metric)) return allowed_by(*tolerance, was, base);
  if (!makes_default_checks(rules)) return {};
  const Allowance own = default_allowance(rules, was), inherited = inherited_allowance(rules, metric, was, base);
  return inherited.amount > own.amount ? inherited : own;
}

Result<Tolerance> read_tolerance(const std::string& text) {
  const auto wrong = [&](const std::string& what) { return fail(Place{}, "--tolerance needs " + what + ", not '" + text.substr(0, 80) + "'"); };
  const auto equals = text.find('=');
  if (equals == std::string::npos || equals == 0 || equals + 1 == text.size())
    return wrong("METRIC=AMOUNT, for example downtime.minutes_per_year=5%");
  Tolerance out{.metric = text.substr(0, equals), .amount = 0, .is_share = false, .currency = {}, .text = text.substr(equals + 1)};
  if (!can_get_worse(out.metric))
    return wrong("a metric such as uptime.all, downtime.minutes_per_year, failover.p99, throughput.long_run or cost.month");
  const std::string_view own = without_cluster(out.metric);
  std::optional<double> amount;
  if (out.text.ends_with('%')) {
    out.is_share = true;
    amount = read_fraction(out.text);
  } else if (own.starts_with("cost.")) {
    if (const auto money = read_money(out.text); money && money->per.empty()) {
      out.currency = money->money.currency;
      amount = cost::value_of(money->money.micros);
    }
  } else if (own.starts_with("throughput_bytes.")) {
    amount = read_byte_rate(out.text);
  } else if (own.starts_with("throughput.")) {
    amount = read_rate(out.text) ? read_rate(out.text) : read_byte_rate(out.text);
  } else if (own == analysis::named::downtime) {
    amount = read_seconds(out.text);
    if (amount) *amount /= 60;
  } else if (!own.ends_with("per_year") && !own.ends_with("fraction")) {
    amount = read_seconds(out.text);
  }
  if (!amount) amount = read_number(out.text);
  if (!amount || !(*amount >= 0)) return wrong("an amount such as 5%, 500ms, 10min, 5/s, 50 USD or a number in the metric's unit");
  out.amount = *amount;
  return out;
}

Result<void> check_tolerances(const GateRules& rules) {
  std::vector<std::string> judged = checks_of(rules);
  if (std::erase(judged, check_named::load) > 0) judged.insert(judged.end(), throughputs_after_losses.begin(), throughputs_after_losses.end());
  if (rules.policy) judged.emplace_back(named::throughput_healthy);
  std::erase_if(judged, [&](const std::string& name) { return !can_get_worse(name) || is_only_reported(rules, name); });
  for (const Tolerance& one : rules.tolerances) {
    const auto is_it = [&](const std::string& name) { return names_metric(name, one.metric) || names_metric(one.metric, name); };
    if (std::none_of(judged.begin(), judged.end(), is_it))
      return fail(Place{},
                  fmt::format("--tolerance {}={} refers to a metric that is not judged. The judged metrics are {}. Use --fail-on to choose them",
                              one.metric, one.text, fmt::join(judged, ", ")));
  }
  return {};
}

}  // namespace nines::scenarios
