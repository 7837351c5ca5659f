#include "sim/commands/compare/metric_checks.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/replication.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/time.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/commands/compare/worsening.hpp"
#include "sim/run/conclusion.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::MetricName;
using analysis::Verdict;
using analysis::without_cluster;
namespace named = analysis::named;

bool says_nothing(const Metric& metric) { return !metric.value && metric.bound() == analysis::Bound::none; }

// An answer has no data_loss metric if no failure can lose data, and also if losses were not counted.
bool is_data_loss(MetricName name) { return name.own() == named::data_loss || name.own() == lost_work; }
Metric nothing_lost(MetricName name) {
  return {.name = std::string(name.whole()),
          .value = 0.0,
          .low = 0.0,
          .high = 0.0,
          .unit = name.own() == lost_work ? "s" : "1/year",
          .method = "exact: nothing can be lost",
          .exact = true,
          .cluster = std::string(name.cluster())};
}

bool cannot_lose(const Side& side, MetricName name) {
  if (side.scenario == nullptr) return false;
  const auto is_meant = [&](const Cluster& cluster) { return name.cluster().empty() || name.cluster() == cluster.name; };
  const auto& clusters = side.scenario->clusters;
  return std::any_of(clusters.begin(), clusters.end(), is_meant) && !analysis::Layout(to_world(*side.scenario)).may_lose_data;
}

std::string only_has(const Pair& pair, MetricName name) {
  const bool is_head = pair.head != nullptr;
  std::string words = std::string("only ") + (is_head ? "HEAD" : "BASE") + " has it";
  if (is_data_loss(name)) words += std::string(", and ") + (is_head ? "BASE" : "HEAD") + " may lose data too";
  return words;
}

std::string cluster_words(MetricName name) { return name.cluster().empty() ? "" : " of " + analysis::plain(name.cluster()); }

// The words for a capability, an RTO or an RPO: "availability of", "Capability", "user tasks".
struct Member {
  std::string figure, label, subject;
};
std::optional<Member> member_called(MetricName name) {
  const std::string_view own = name.own(), rest = own.substr(own.find('.') + 1), subject = rest.substr(0, rest.rfind('.'));
  if (own.starts_with("capability.")) return Member{"availability of", "Capability", analysis::function_called(subject)};
  if (!own.starts_with("rto.") && !own.starts_with("rpo.")) return std::nullopt;
  std::string cause = subject == "backup" ? "restores" : subject == "last-replica" ? "forced recoveries" : analysis::faults_called(subject);
  if (subject != rest) cause += " (" + analysis::plain(rest.substr(subject.size() + 1)) + ')';
  return own.starts_with("rto.") ? Member{"recovery time for", "RTO", cause} : Member{"lost work for", "RPO", cause};
}

std::string figure_called(MetricName name) {
  const std::optional<Member> member = member_called(name);
  if (member) return member->figure + ' ' + member->subject + cluster_words(name);
  if (name.own() == lost_work) return "expected lost work" + cluster_words(name);
  if (name.own() == named::requests_succeeded) return "the share of requests that succeed" + cluster_words(name);
  const std::string words = analysis::metric_called(name.own());
  return words == name.own() ? analysis::plain(name.whole()) : words + cluster_words(name);
}

std::string row_label(MetricName name) {
  if (is_pattern(name.whole())) return std::string(name.whole());
  if (const std::optional<Member> member = member_called(name)) return member->label + cluster_words(name) + ": " + member->subject;
  if (name.own() == lost_work) return "Lost work per year" + cluster_words(name);
  if (name.own() == named::requests_succeeded) return "Requests that succeed" + cluster_words(name);
  const std::string words = figure_called(name);
  return words == name.whole() ? words : analysis::capitalized(words);
}

bool loses_all_data(const Metric& metric) { return without_cluster(metric).starts_with("rpo.") && !metric.value && metric.low && !metric.high; }

// Two throughputs in batches may have batches of different sizes. The names stay.
std::pair<Metric, Metric> in_bytes_if_known(const Side& base, const Side& head, const Pair& pair) {
  if (pair.base->unit != "1/s") return {*pair.base, *pair.head};
  const Metric* was = analysis::find(base.metrics, analysis::in_bytes(pair.base->name));
  const Metric* is = analysis::find(head.metrics, analysis::in_bytes(pair.head->name));
  if (was == nullptr || is == nullptr) return {*pair.base, *pair.head};
  std::pair both{*was, *is};
  both.first.name = pair.base->name;
  both.second.name = pair.head->name;
  return both;
}

std::string cell_text(const Metric& metric) {
  if (loses_all_data(metric)) return "all data";
  if (metric.value && metric.unit == "1/s") return analysis::rate_said(*metric.value);
  if (const auto least = metric.value ? metric.value : metric.low; least && metric.unit.ends_with("/month"))
    return (metric.value ? "" : "≥ ") + analysis::money_said(*least, metric.unit.substr(0, metric.unit.find('/')));
  constexpr double once_in_a_billion_years = 1e-9;
  if (without_cluster(metric) == named::data_loss && metric.value && *metric.value <= once_in_a_billion_years)
    return *metric.value == 0 ? "never" : "almost never";
  return value_text(metric);
}

// "downtime rises from 116 to 178 min a year". `least` is the smallest worsening that the interval allows.
std::string failure_summary(const Change& change, double least) {
  const std::string was = value_text(*change.base), is = value_text(*change.head);
  const std::string words = figure_called(*change.head) + (worse_is(*change.head) > 0 ? " rises" : " falls");
  if (loses_all_data(*change.head)) return words + " from " + was + " to all data";
  if (was == is || !change.head->value) return words + " by at least " + amount_text(*change.head, least) + ", from " + was;
  return words + " from " + (is_data_loss(*change.head) ? cell_text(*change.base) + " to " + is : analysis::from_to(was, is));
}

// Restoring data takes longer than starting without them, so a longer recovery is no harm if less is lost. Without a policy, that holds only if all
// data were lost.
bool recovers_more_data(const Side& base, const Side& head, const Pair& pair, const GateRules& rules) {
  const auto loss = [](const Side& side, const Metric& time) {
    const std::string_view rest = without_cluster(time).substr(4);
    const std::string fault(rest.ends_with(".p95") ? rest.substr(0, rest.size() - 4) : rest);
    return analysis::find(side.metrics, metric_prefix(time) + "rpo." + fault);
  };
  const Metric *was = loss(base, *pair.base), *is = loss(head, *pair.head);
  if (was == nullptr || is == nullptr || loses_all_data(*is)) return false;
  return loses_all_data(*was) || (rules.policy && was->value && is->value && *is->value < *was->value - default_allowance(rules, *was).amount);
}

// The share of the time that HEAD spends in addition to restore data that BASE loses. It is an upper limit: each loss takes the longest such time.
double share_spent_restoring(const Side& base, const Side& head, MetricName name, const GateRules& rules) {
  const Metric* losses = analysis::find(head.metrics, std::string(name.prefix()) + named::data_loss);
  if (!rules.policy || losses == nullptr) return 0;
  double longer_s = 0;
  for (const std::string& recovery : metrics_called("rto.*", base, head))
    for (const Pair& pair : pairs_of(base, head, recovery)) {
      if (pair.base == nullptr || pair.head == nullptr || pair.head->cluster != losses->cluster || recovery.ends_with(".p95")) continue;
      if (pair.base->value && pair.head->value && recovers_more_data(base, head, pair, rules))
        longer_s = std::max(longer_s, *pair.head->value - *pair.base->value);
    }
  return losses->value.value_or(losses->low.value_or(0)) * longer_s / seconds(year);
}

// The lost work counts a loss in any partition, so it grows with the cluster even if each partition is as safe as before. Returns that growth.
double growth_of_cluster(const Side& base, const Side& head, MetricName name) {
  for (const ClusterPair& pair : cluster_pairs(base, head)) {
    const Cluster &was = base.scenario->clusters[pair.base], &is = head.scenario->clusters[pair.head];
    if (!name.cluster().empty() && name.cluster() != is.name) continue;
    if (is.partitions == 1 || is.replication < was.replication) return 0;
    return std::max(0.0, std::max(static_cast<double>(is.brokers) / was.brokers, static_cast<double>(is.partitions) / was.partitions) - 1);
  }
  return 0;
}

// Turns a check into a row that says how the figure moves.
void only_report(const Change& change, Check& check) {
  const bool has_risen = check.finding == Check::Finding::worse;
  check.gate.verdict = Verdict::passed;
  check.gate.counts = false;
  if (check.group != Affected::cost) check.gate.summary.clear();  // The verdict names the price.
  check.gate.text = change.head->name + " is reported";
  if (has_risen) check.gate.row.remark = check.share > 0 ? fmt::format("+{} %", analysis::significant(100 * check.share, 2)) : "higher";
  if (check.gate.row.remark.empty() || check.finding == Check::Finding::uncertain) check.gate.row.remark = "reported";
  check.finding = std::min(check.finding, Check::Finding::allowed);
}

// Labels are short, so that the table fits into 80 columns. `listed` are the metrics that fail or cannot be compared, the worst one first.
void label_family(const std::vector<MetricName>& listed, std::size_t size, Check& check) {
  constexpr std::size_t longest_label = 21;
  analysis::Gate::Row& row = check.gate.row;
  const auto has_subject = [](const MetricName& name) { return member_called(name).has_value(); };
  if ((listed.size() == 1 && row.label.size() <= longest_label) || !has_subject(check.name()) || !std::ranges::all_of(listed, has_subject)) return;
  const std::string label = member_called(check.name()).value().label;
  const std::string family = (label == "Capability" ? "Capabilities" : label) + cluster_words(check.name());
  if (listed.empty()) {
    row.label = family + " (worst)";
    return;
  }
  row.label = family + (check.finding == Check::Finding::worse ? fmt::format(" ({} of {})", listed.size(), size) : fmt::format(" ({})", listed.size()));
  std::vector<std::string> subjects;
  subjects.reserve(listed.size());
  for (const MetricName& name : listed) subjects.push_back(member_called(name).value().subject);
  row.note = "The '" + family + (check.finding == Check::Finding::worse ? "' check fails for " : "' check is undecided for ") + analysis::listed(subjects) + '.';
  if (subjects.size() > 1) row.note += " The table shows the values for " + subjects.front() + '.';
}

// One check for a family of metrics: that of the worst one. It lists the others that failed.
Check worst_of_family(const Checks& family, const std::string& text) {
  // Among metrics that pass, the table shows the weakest one.
  const auto rank = [](const Check& check) {
    const bool is_clear = check.finding < Check::Finding::uncertain;
    return std::pair(is_clear ? Check::Finding::same : check.finding, is_clear ? check.weakness : check.excess);
  };
  const Check& worst = *std::max_element(family.begin(), family.end(), [&](const Check& a, const Check& b) { return rank(a) < rank(b); });
  Check check = worst;
  check.gate.text = text;
  for (const Check& other : family) check.finding = std::max(check.finding, other.finding);
  check.gate.because = worst.metric + ": " + worst.gate.because;
  const auto is_listed = [](const Check& one) { return one.finding == Check::Finding::worse || one.finding == Check::Finding::incomparable; };
  std::vector<MetricName> listed;
  if (is_listed(worst)) listed.push_back(worst.name());
  for (const Check& other : family) {
    if (&other == &worst || !is_listed(other)) continue;
    listed.push_back(other.name());
    check.gate.details.push_back("also " + other.metric + ": " + other.gate.row.base + " -> " + other.gate.row.head);
  }
  label_family(listed, family.size(), check);
  return check;
}

}  // namespace

MetricChecks::MetricChecks(const Side& base, const Side& head, const GateRules& rules)
    : base_(base), head_(head), rules_(rules), solved_(base, head) {}

Checks MetricChecks::of(const std::string& name) {
  Checks checks;
  for (const std::string& metric : metrics_called(name, base_, head_))
    for (Check& check : of_metric(metric)) checks.push_back(std::move(check));
  if (checks.empty() && is_named(name)) return {cannot(name, "neither result has it")};
  if (!is_pattern(name) || !makes_default_checks(rules_)) return checks;
  // By the cluster's prefix. What cannot be compared is kept apart, so that a metric that passes does not hide it.
  std::map<std::pair<std::string, bool>, Checks> families;
  for (Check& check : checks) {
    const std::string prefix(check.name().prefix());
    families[{prefix, check.finding == Check::Finding::incomparable}].push_back(std::move(check));
  }
  checks.clear();
  for (const auto& [key, family] : families)
    checks.push_back(worst_of_family(family, key.second ? key.first + name + " can be compared" : text_of({key.first + name, family.front().cluster})));
  return checks;
}

Checks MetricChecks::of_metric(const std::string& name) {
  const std::vector<Pair> pairs = pairs_of(base_, head_, name);
  if (pairs.empty() && is_data_loss(name) && is_named(name) && cannot_lose(base_, name) && cannot_lose(head_, name)) {
    const Metric none = nothing_lost(name);
    return {of_change(change_of(base_, head_, none, none))};
  }
  Checks checks;
  for (const Pair& pair : pairs)
    if (auto check = of_pair(pair.head != nullptr ? *pair.head : *pair.base, pair)) checks.push_back(std::move(*check));
  return checks;
}

std::optional<Check> MetricChecks::of_pair(MetricName name, Pair pair) {
  if (is_left_out(name, pair)) return std::nullopt;
  const Metric none = nothing_lost(name);
  if (is_data_loss(name) && pair.base == nullptr && cannot_lose(base_, name)) pair.base = &none;
  if (is_data_loss(name) && pair.head == nullptr && cannot_lose(head_, name)) pair.head = &none;
  const auto incomparable = [&](const std::string& why) {
    Check check = cannot(name, why);
    if (pair.base != nullptr) check.gate.row.base = cell_text(*pair.base);
    if (pair.head != nullptr) check.gate.row.head = cell_text(*pair.head);
    return check;
  };
  if (pair.base == nullptr || pair.head == nullptr) return incomparable(only_has(pair, name));
  const auto [was, is] = in_bytes_if_known(base_, head_, pair);
  const Change change = change_of(base_, head_, was, is);
  if (change.is_one_answer) return of_change(change);
  if (is_withheld(was) && !says_nothing(is)) {  // A repair must not wait for a figure that the broken design never had.
    Check repaired = incomparable({});
    repaired.finding = Check::Finding::allowed;
    repaired.gate.verdict = Verdict::passed;
    repaired.gate.because = "the change repairs the design. In BASE, the figure is " + was.detail;
    return repaired;
  }
  if (says_nothing(was) || says_nothing(is))
    return incomparable(says_nothing(is) ? "HEAD has no figure for it: " + is.method : "BASE has no figure for it: " + was.method);
  if (was.unit != is.unit) return incomparable("it is in " + was.unit + " in BASE and in " + is.unit + " in HEAD");
  Check check = of_change(by_values(change, rules_));
  if (check.finding != Check::Finding::uncertain || !makes_default_checks(rules_)) return check;
  const std::optional<Change> solved = solved_.instead_of(change);
  if (!solved) return check;
  // The solver may leave out mechanisms, so it can fail a change, but it cannot make a strict gate pass.
  // A policy claims safety, so it accepts only a complete solution.
  Check by_solver = of_change(*solved);
  const bool may_clear = !rules_.strict && !(rules_.policy && solved_.leaves_out_mechanisms());
  return by_solver.finding == Check::Finding::worse || may_clear ? by_solver : check;
}

// Default checks that would only be noise.
bool MetricChecks::is_left_out(MetricName name, const Pair& pair) const {
  if (!makes_default_checks(rules_)) return false;
  const std::string_view own = name.own();
  const analysis::KnownMetric* known = analysis::known_metric(own);
  if (known != nullptr && known->name.ends_with(".p95") && !is_named(name)) return true;  // It follows the mean.
  if (pair.base != nullptr && pair.head != nullptr) {
    if (own == named::failover_p99) return !is_named(name) && says_nothing(*pair.base) && says_nothing(*pair.head);
    // A fault that does not touch BASE, such as a cut between regions, shows in the requests.
    const bool is_new_fault = rules_.policy && pair.base->value == 0.0 && !is_named(name);
    return own.starts_with("rto.") && (is_new_fault || recovers_more_data(base_, head_, pair, rules_));
  }
  // For a cluster that only one side has, the row of the downtime says so.
  const Side& other = pair.base == nullptr ? base_ : head_;
  const std::string prefix(name.prefix());
  const bool lacks_cluster = !prefix.empty() && analysis::find(other.metrics, prefix + named::throughput_healthy) == nullptr;
  if (lacks_cluster && own != (rules_.policy ? named::requests_succeeded : named::downtime) && !is_named(name)) return true;
  // Only a simulation has the long-run throughput.
  if (own == named::throughput_long_run) return !is_named(name) && !pairs_of(base_, base_, named::throughput_healthy).empty();
  if (own == named::throughput_healthy) return !is_named(name) && pair.base == nullptr;
  // A fault that only one design has shows in the downtime. A new capability is no harm.
  return own.starts_with("rto.") || own.starts_with("rpo.") || (own.starts_with("capability.") && pair.base == nullptr);
}

Check MetricChecks::of_change(const Change& change) const {
  const Metric& metric = *change.head;
  const Tolerance* tolerance = tolerance_of(rules_, metric);
  const std::string money = metric.unit.substr(0, metric.unit.find('/'));
  if (tolerance != nullptr && !tolerance->currency.empty() && tolerance->currency != money)
    return cannot(metric, "its tolerance is in " + tolerance->currency + ", but the bill is in " + money);
  Allowance allowed = allowance_of(rules_, metric, *change.base, base_);
  if (const std::string_view own = without_cluster(metric); own == named::requests_succeeded || own.starts_with("capability."))
    allowed.amount += share_spent_restoring(base_, head_, metric, rules_);
  if (const double growth = rules_.policy && without_cluster(metric) == lost_work ? growth_of_cluster(base_, head_, metric) : 0; growth > 0 && tolerance == nullptr)
    allowed = {allowed.amount + growth * change.base->value.value_or(0), "its growth"};
  const Worsening by = worsening(change, rules_.further);
  const bool has_tolerance = tolerance != nullptr && allowed.amount > 0;
  Check check{.gate = {.text = text_of(metric), .verdict = Verdict::passed},
              .group = group_of(metric),
              .metric = metric.name,
              .excess = by.value.value_or(by.low.value_or(0)) / (allowed.amount > 0 ? allowed.amount : 1),
              .weakness = worse_is(metric) * metric.value.value_or(metric.low.value_or(0)),
              .share = change.base->value > 0 ? by.value.value_or(0) / *change.base->value : 0,
              .cluster = metric.cluster};
  analysis::Gate& gate = check.gate;
  gate.row = {row_label(metric), cell_text(*change.base), cell_text(metric)};
  // Two estimates of one design differ only by chance or by their methods.
  if (by.exceeds(allowed.amount) && (change.sure || !is_one_design(base_, head_, metric))) {
    check.finding = Check::Finding::worse;
    gate.verdict = Verdict::failed;
    gate.because = has_tolerance ? "worse by more than is allowed: " : "worse: ";
    gate.summary = failure_summary(change, by.low.value_or(0)) + (has_tolerance ? ", more than the tolerance of " + allowed.text : "");
    if (has_tolerance) gate.row.remark = "> " + allowed.text;
  } else if (by.is_better()) {
    check.finding = Check::Finding::better;
    gate.because = "better: ";
    if (gate.row.base != gate.row.head) gate.row.remark = "better";
  } else if (by.is_zero()) {
    check.finding = Check::Finding::same;
    gate.because = "the same: ";
  } else if (by.is_within(allowed.amount)) {
    check.finding = Check::Finding::allowed;
    gate.because = allowed.amount > 0 ? "no worse than is allowed: " : "no worse: ";
    if (allowed.amount > 0 && gate.row.base != gate.row.head) gate.row.remark = allowed.text.empty() ? "negligible" : "within " + allowed.text;
  } else {
    check.finding = Check::Finding::uncertain;
    if (rules_.strict) gate.verdict = Verdict::undecided;
    gate.because = "not distinguishable: ";
    gate.row.remark = "uncertain";
  }
  gate.because += numbers_text(change, by);
  if (is_only_reported(rules_, metric)) only_report(change, check);
  return check;
}

Check MetricChecks::cannot(MetricName name, const std::string& why) const {
  const bool is_main_figure = rules_.policy && name.own() == named::requests_succeeded;
  return {.gate = {.text = text_of(name),
                   .verdict = Verdict::undecided,
                   .because = "cannot be compared: " + why,
                   .counts = (rules_.strict || is_named(name) || is_main_figure) && !is_only_reported(rules_, name),
                   .row = {row_label(name), "-", "-"}},
          .group = group_of(name),
          .metric = std::string(name.whole()),
          .cluster = std::string(name.cluster())};
}

// Whether the user named the metric, in the list of metrics or in a tolerance.
bool MetricChecks::is_named(MetricName name) const { return is_asked_for(rules_, name) || tolerance_of(rules_, name) != nullptr; }

std::string MetricChecks::text_of(MetricName name) const {
  const Tolerance* tolerance = tolerance_of(rules_, name);
  return std::string(name.whole()) + " is no worse than in " + base_.name + (tolerance != nullptr ? " by more than " + tolerance->text : "");
}

}  // namespace nines::scenarios
