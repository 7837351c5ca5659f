#include "sim/commands/compare/gate.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/client_remedies.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/changes.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/differences_sheet.hpp"
#include "sim/commands/compare/effects.hpp"
#include "sim/commands/compare/files/file_checks.hpp"
#include "sim/commands/compare/gate_rules.hpp"
#include "sim/commands/compare/head_places.hpp"
#include "sim/commands/compare/kafka/topic_checks.hpp"
#include "sim/commands/compare/metric_checks.hpp"
#include "sim/commands/compare/steps.hpp"
#include "sim/commands/compare/unjudged.hpp"
#include "sim/commands/compare/unread_changes.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/recovery.hpp"

namespace nines::scenarios {
namespace {

using analysis::Verdict;

// The metrics of a scenario's only cluster do not begin with its name. This adds the name if `other` has that cluster among several.
Side with_cluster_named_as_in(const Side& other, Side side) {
  if (side.scenario == nullptr || side.scenario->clusters.size() != 1) return side;
  const Cluster& cluster = side.scenario->clusters.front();
  if (analysis::find(other.metrics, cluster.name + '.' + analysis::named::throughput_healthy) == nullptr) return side;
  for (analysis::Metric& metric : side.metrics) {
    const auto is_it = [&](const auto& capability) { return metric.name.starts_with("capability." + capability.name + '.'); };
    const bool is_of_management = metric.name.starts_with("capability.") && std::none_of(cluster.capabilities.begin(), cluster.capabilities.end(), is_it);
    if (group_of(metric) == Affected::cost || is_of_management) continue;
    metric.name = cluster.name + '.' + metric.name;
    metric.cluster = cluster.name;
  }
  return side;
}

// A simulation lists the recovery after every fault, also if it saw none.
Side without_unseen_recoveries(Side side) {
  std::erase_if(side.metrics, [](const analysis::Metric& metric) { return group_of(metric) == Affected::data && !has_figure(metric); });
  return side;
}

// An answer has the recoveries only of the faults that are grave for its design, and rpo.backup only with a backup. This adds those that `other` has.
Side with_recoveries_of(const Side& other, Side side) {
  analysis::Metrics all;
  if (side.scenario != nullptr) {
    const world::Options world = to_world(*side.scenario);
    for (std::size_t c = 0; c < world.clusters.size(); ++c)
      for (analysis::Metric& metric : recovery_metrics(world, c, metric_prefix(world, c), RecoveryRows::all)) all.push_back(std::move(metric));
  } else if (side.knows_alarms) {  // Results of earlier versions have neither alarms nor rpo.backup.
    for (const Pair& cluster : pairs_of(side, side, analysis::named::throughput_healthy))
      all.emplace_back(all_data_lost(metric_prefix(*cluster.head) + "rpo.backup")).cluster = cluster.head->cluster;
  }
  for (const analysis::Metric& metric : all)
    if (!pairs_of(other, other, std::string(analysis::without_cluster(metric))).empty()) add_metric(metric, side.metrics);
  return side;
}

Checks checks_of_survival(const Side& base, const Side& head, const GateRules& rules) {
  Checks checks = survival_checks(base, head);
  for (Check& check : budget_checks(base, head)) checks.push_back(std::move(check));
  for (Check& check : checks) ask_for_confirmation(rules, "survives-less", check);
  for (Check& check : function_checks(base, head)) ask_for_confirmation(rules, "fewer-functions", checks.emplace_back(std::move(check)));
  return checks;
}

Checks all_checks(const Side& base, const Side& head, const GateRules& rules) {
  MetricChecks metrics(base, head, rules);
  Checks checks;
  const std::vector<Pair> clusters = pairs_of(base, head, analysis::named::throughput_healthy);
  const auto is_in_both = [](const Pair& cluster) { return cluster.base != nullptr && cluster.head != nullptr; };
  // Otherwise the bill alone would let the change pass.
  if (makes_default_checks(rules) && clusters.size() > 2 && std::none_of(clusters.begin(), clusters.end(), is_in_both))
    checks.push_back({.gate = {.text = "the clusters are no worse",
                               .verdict = Verdict::undecided,
                               .because = "cannot be compared: every cluster has a different name after the change",
                               .row = {"Clusters", "-", "-"}}});
  for (const std::string& name : checks_of(rules)) {
    Checks more = name == check_named::references ? reference_checks(base, head, rules)
                  : name == check_named::steps    ? step_checks(base, head, rules)
                  : name == check_named::survival ? checks_of_survival(base, head, rules)
                  : name == check_named::load     ? load_checks(base, head, rules)
                  : name == check_named::spot     ? spot_checks(base, head, rules)
                  : name == check_named::disks    ? disk_checks(base, head, rules)
                  : name == check_named::alarms   ? alarm_checks(base, head, rules, checks)
                  : name == check_named::expect   ? expectation_checks(base, head, rules)
                                                  : metrics.of(name);
    if (more.empty() && is_asked_for(rules, name)) more.push_back(metrics.cannot(name, "neither result has it"));
    std::move(more.begin(), more.end(), std::back_inserter(checks));
  }
  // A tolerance may name a cluster or a capability that does not exist.
  for (const Tolerance& tolerance : rules.tolerances) {
    const auto has_it = [&](const Side& side) {
      return std::any_of(side.metrics.begin(), side.metrics.end(), [&](const auto& metric) { return names_metric(tolerance.metric, metric); });
    };
    const bool is_reported = std::any_of(checks.begin(), checks.end(), [&](const Check& check) { return check.metric == tolerance.metric; });
    if (!has_it(base) && !has_it(head) && !is_reported) checks.push_back(metrics.cannot(tolerance.metric, "neither result has it"));
  }
  return checks;
}

// A comparison of two answers without a common metric must not pass.
void require_something_judged(const GateRules& rules, Checks& checks) {
  const auto is_judged = [&](const Check& check) {
    return check.finding != Check::Finding::incomparable && (!makes_default_checks(rules) || !check.metric.empty());
  };
  if (std::any_of(checks.begin(), checks.end(), is_judged)) return;
  checks.push_back(
      {.gate = {.text = "something is judged",
                .verdict = Verdict::undecided,
                .because = fmt::format(
                    "nothing could be judged, because none of these can be compared: {}. Use --fail-on to name metrics that both results have",
                    fmt::join(rules.metrics, ", ")),
                .row = {"Something is judged", "-", "-"}}});
}

// The model is the same on both sides except for a longer retention, so only the checks that read the files can find anything.
Checks checks_without_figures(const Side& base, const Side& head, const GateRules& rules) {
  Checks checks;
  for (const std::string& name : checks_of(rules)) {
    Checks more = name == check_named::references ? reference_checks(base, head, rules)
                  : name == check_named::steps    ? step_checks(base, head, rules)
                  : name == check_named::survival ? checks_of_survival(base, head, rules)
                                                  : Checks();
    std::ranges::move(more, std::back_inserter(checks));
  }
  if (changed_settings(*base.scenario, *head.scenario).empty())
    checks.push_back(
        passed_check("no figure gets worse", "the change does not affect the model, so it was not evaluated", {"All figures", "-", "the same"}));
  else
    checks.push_back(passed_check("the longer retention fills no disk", "nothing else has changed, so the model was not evaluated",
                                  {"Longer retention", "-", "fills no disk"}));
  return checks;
}

Checks checks_with_figures(const Side& base, const Side& head, const GateRules& rules) {
  const Side before = without_unseen_recoveries(base), after = without_unseen_recoveries(head);
  Checks checks = all_checks(with_cluster_named_as_in(head, with_recoveries_of(after, before)),
                             with_cluster_named_as_in(base, with_recoveries_of(before, after)), rules);
  require_something_judged(rules, checks);
  return checks;
}

// A side that lacks a file of values has defaults instead, so what fails against it says nothing.
void withhold_failures(Checks& checks) {
  for (Check& check : checks) {
    if (check.finding != Check::Finding::worse) continue;
    check.finding = Check::Finding::incomparable;
    check.gate.verdict = Verdict::undecided;
    check.gate.counts = false;
    check.gate.summary.clear();
    check.gate.row.note.clear();
    check.gate.because = "one side lacks a file";
  }
}

// More copies mean more elections, which capabilities feel, and a longer restore. That is the price of a cluster that survives more, and no harm.
void excuse_price_of_copies(const GateRules& rules, Checks& checks) {
  for (const Check& survival : checks) {
    if (!survival.survives_more) continue;
    for (Check& check : checks) {
      const bool is_named = is_asked_for(rules, check.name()) || tolerance_of(rules, check.name()) != nullptr;
      const bool is_price = check.group == Affected::capabilities || check.name().own().starts_with("rto.");
      if (!is_price || check.cluster != survival.cluster || check.finding != Check::Finding::worse || is_named) continue;
      check.finding = Check::Finding::allowed;
      check.gate.verdict = Verdict::passed;
      check.gate.summary.clear();
      check.gate.because = "accepted, since the cluster survives more failures; " + check.gate.because;
      check.gate.row.remark = "accepted";
    }
  }
}

bool judges_topics(const GateRules& rules) { return std::ranges::count(checks_of(rules), std::string(check_named::survival)) > 0; }

// The rules have judged these values. Figures on controllers alone do not show whether the topics fit on their disks.
void add_places_of_topics(const Side& side, std::vector<Place>& judged) {
  if (side.scenario->clusters.front().controllers == 0) return;
  for (const Topic& topic : declared_topics(side, 0)) judged.insert(judged.end(), topic.places.begin(), topic.places.end());
}

// If all topics of the files agree on a value, the import makes it a setting of the cluster. So its path does not always tell.
bool is_setting_of_topic(const std::string& path, const Side& base, const Side& head) {
  const auto is_declared_in = [&](const Side& side) {
    std::vector<Place> places;
    add_places_of_topics(side, places);
    const Place own = side.scenario->place_of(path);
    const auto is_own = [&](const Place& one) { return one.file == own.file && one.line == own.line && one.column == own.column; };
    return imported_basis(side) != nullptr && own.line > 0 && std::ranges::any_of(places, is_own);
  };
  return path.find(".topics.") != std::string::npos || is_declared_in(base) || is_declared_in(head);
}

// The changes of one comparison, while they are sorted into those that are judged and the others.
struct ChangeAccount : ReadValues {
  std::vector<Unjudged> unjudged;
  bool are_files_minor = false;  // The files differ, but only in ways that stop no gate and need no check.
};

// The settings that differ, and what each of them affects.
class ChangeSet {
 public:
  ChangeSet(const Side& base, const Side& head) : base_(base), head_(head) {
    if (base.scenario != nullptr && head.scenario != nullptr) settings_ = changed_settings(*base.scenario, *head.scenario);
    effects_.resize(settings_.size());
    if (base.scenario == nullptr || base.source == nullptr || head.source == nullptr) return;
    effects_ = effects_of(settings_, *base.source, *head.source);
    HeadPlaces places(*base.source, *head.source);
    for (ChangedSetting& setting : settings_) {
      if (setting.place.line > 0) continue;
      if (const Place parent = places.of(base.scenario->place_of(setting.path)); !parent.file.empty()) setting.place = parent;
    }
  }

  bool is_empty() const { return settings_.empty(); }

  // The line of the first change that affects the check. Otherwise the line in 'expect:' that names its metric, or the first line of the file.
  Place place_of(const Check& check) const {
    if (head_.scenario == nullptr) return {head_.operand, 0, 0};
    if (settings_.size() == 1 && settings_.front().place.line > 0) return settings_.front().place;
    if (const ChangedSetting* cause = cause_of(check)) return cause->place;
    for (const Expectation& expected : head_.scenario->expect)
      if (names_metric(expected.metric, check.name())) return expected.place;
    return {head_.scenario->file, 1, 1};
  }

  void add_details(analysis::Gate& gate) const {
    constexpr std::size_t most = 12;
    for (std::size_t i = 0; i < std::min(most, settings_.size()); ++i) gate.details.push_back("changed: " + line_of(settings_[i]));
    if (settings_.size() > most) gate.details.push_back("and " + std::to_string(settings_.size() - most) + " more settings");
  }

  // Adds each setting to the changes that were judged, or to the others if it moves no figure but the bill.
  void add_to(Gated& gated, ChangeAccount& account, const Checks& checks, const GateRules& rules) const {
    const bool is_all_same = std::all_of(checks.begin(), checks.end(),
                                         [](const Check& check) { return check.finding <= Check::Finding::same || check.group == Affected::cost; });
    for (std::size_t i = 0; i < settings_.size(); ++i) {
      if (settings_[i].path.starts_with("unread") || settings_[i].path.starts_with("confirmed")) {
        account.unjudged.push_back(not_judged(settings_[i], "nines does not read these settings"));
        continue;
      }
      const Effect& effect = effects_[i];
      const bool moves_bill = effect && effect->contains(Affected::cost), is_idle = effect && effect->size() == (moves_bill ? 1 : 0);
      const bool is_about_money = settings_[i].path.starts_with("costs.") || settings_[i].path.starts_with("catalogs.prices");
      const bool is_step = std::any_of(checks.begin(), checks.end(), [&](const Check& check) { return check.setting == settings_[i].path; });
      const bool is_of_topic = judges_topics(rules) && is_setting_of_topic(settings_[i].path, base_, head_);
      const bool is_judged = !(is_idle || is_all_same) || (moves_bill && is_about_money) || is_step || is_of_topic || !head_.is_evaluated;
      (is_judged ? account.judged : account.idle).add(settings_[i], *base_.scenario, *head_.scenario);
      if (is_judged) {
        gated.changed.push_back(line_of(settings_[i]));
        continue;
      }
      account.unjudged.push_back(
          not_judged(settings_[i], moves_bill ? "it affects none of the checked metrics except the cost" : "it affects none of the checked metrics"));
      account.unjudged.back().weight = Unjudged::Weight::idle;
    }
  }

  Unjudged not_judged(const ChangedSetting& setting, const char* why) const {
    return not_judged({setting.path, line_of(setting) + ": " + why, setting.place});
  }

  Unjudged not_judged(const UnreadChange& change) const {
    return {.gate = {.text = "the change to " + change.name + " is harmless",
                     .verdict = Verdict::undecided,
                     .because = change.text,
                     .place = change.place.file.empty() ? Place{head_.scenario->file, 0, 0} : change.place,
                     .counts = false},
            .name = change.name};
  }

 private:
  // A setting that affects the check's own figures comes first, then one that affects the failures, then one whose effect is not known.
  const ChangedSetting* cause_of(const Check& check) const {
    const ChangedSetting* cause = nullptr;
    int best = 0;
    for (std::size_t i = 0; i < settings_.size(); ++i) {
      const Effect& effect = effects_[i];
      const int fit = !effect                                    ? (head_.source != nullptr ? 1 : 0)
                      : effect->contains(check.group)            ? 3
                      : effect->contains(Affected::availability) ? 2
                                                                 : 0;
      const int rank = fit == 0 || settings_[i].place.file.empty() ? 0 : 2 * fit + (settings_[i].place.line > 0 ? 1 : 0);
      if (rank > best) best = rank, cause = &settings_[i];
    }
    return cause;
  }

  const Side &base_, &head_;
  std::vector<ChangedSetting> settings_;
  std::vector<Effect> effects_;
};

// Puts a check of each harmful change in front of `checks`.
void add_file_changes(const Side& base, const Side& head, const GateRules& rules, ChangeAccount& account, Checks& checks, Gated& gated) {
  // The scenario does not hold the names of claims or the address of a storage, but a step judges them.
  for (const Check& check : checks)
    if (check.is_step) account.judged.in_head.push_back(check.gate.place);
  if (judges_topics(rules)) {
    add_places_of_topics(base, account.judged.in_base);
    add_places_of_topics(head, account.judged.in_head);
  }
  account.restated = restated_values(*base.source, *head.source);
  std::vector<FileChange> changes = file_changes(*base.source, *head.source, account, caution_of(rules));
  const auto is_minor = [](const FileChange& one) { return one.status == FileChange::Status::inert || one.status == FileChange::Status::minor; };
  account.are_files_minor = !changes.empty() && std::ranges::all_of(changes, is_minor);
  Checks harms;
  for (FileChange& change : changes) {
    if (change.place.file.empty()) change.place = {head.scenario->file, 0, 0};
    if (change.status == FileChange::Status::harmful && makes_default_checks(rules))
      harms.push_back(check_of_harm(change, rules));
    else if (change.status >= FileChange::Status::minor)
      account.unjudged.push_back(unjudged_of(change));
  }
  checks.insert(checks.begin(), harms.begin(), harms.end());
  gated.sheets.push_back(sheet_of(changes));
}

// Only the user knows whether the real load, state or distance is below a new or lower limit.
void add_new_limits(const Side& base, const Side& head, std::vector<Unjudged>& all) {
  for (const analysis::Alarm& alarm : head.alarms) {
    if (alarm.kind != analysis::Alarm::Kind::conditional) continue;
    const analysis::Alarm* old = limit_before_fall(alarm, base, head);
    if (old == nullptr && is_known_alarm(alarm, base, head)) continue;
    const std::string before = old == nullptr ? "" : " Before: " + old->text;
    const analysis::Gate limit{
        .text = "a new limit is high enough", .verdict = Verdict::undecided, .because = "new limit: " + alarm.text + before, .place = {head.operand, 0, 0}, .counts = false};
    all.push_back({limit, Unjudged::Weight::may_matter, "new limits"});
  }
}

// Job workers and producers that only wait fail no request, so no check sees them.
void add_longer_waits(const Side& base, const Side& head, std::vector<Unjudged>& all) {
  if (base.scenario == nullptr || head.scenario == nullptr) return;
  for (const Cluster& cluster : head.scenario->clusters) {
    const auto old = std::ranges::find(base.scenario->clusters, cluster.name, &Cluster::name);
    if (old == base.scenario->clusters.end()) continue;
    // Another release of the servers changes no client.
    if (old->profile_name != cluster.profile_name && !product_of(cluster).client.is_library_given) continue;
    const Duration before = wait_at_server(client_rules_of(*old)).all;
    const Duration after = wait_at_server(client_rules_of(cluster)).all;
    if (after <= before) continue;
    const analysis::Gate wait{.text = "a longer client wait is acceptable",
                              .verdict = Verdict::undecided,
                              .because = fmt::format("clients of {} wait up to {} for a dead server, instead of {}", cluster.name,
                                                     analysis::time_said(seconds(after)), analysis::time_said(seconds(before))),
                              .place = {head.scenario->file, 0, 0},
                              .counts = false};
    all.push_back({wait, Unjudged::Weight::may_matter, "client waits"});
  }
}

void add_changes(const Side& base, const Side& head, const GateRules& rules, const ChangeSet& changes, Checks& checks, Gated& gated) {
  ChangeAccount account;
  std::vector<Unjudged>& all = account.unjudged;
  changes.add_to(gated, account, checks, rules);
  if (base.source != nullptr && head.source != nullptr) {
    for (const ChangedSetting& one : overridden_changes(*base.source, *head.source)) {
      all.push_back(changes.not_judged(one, "the scenario overrides it"));
      account.idle.in_head.push_back(one.place);
    }
    const bool has_files = have_files(*base.source, *head.source);
    // The files themselves show all changes, except those of patches and templates.
    for (const UnreadChange& one : unread_changes(base.source->inputs(), head.source->inputs()))
      if (!has_files || (one.may_matter && !one.rendering.empty())) all.push_back(changes.not_judged(one));
    if (has_files) add_file_changes(base, head, rules, account, checks, gated);
  }
  if ((imported_basis(base) == nullptr) != (imported_basis(head) == nullptr))
    all.push_back(changes.not_judged({"the files", "only one revision includes the deployment files, so they are not compared", {head.operand, 0, 0}}));
  // A failure already draws attention to the change.
  const bool has_failed = std::any_of(checks.begin(), checks.end(), [](const Check& check) { return check.finding == Check::Finding::worse; });
  if (!has_failed) add_new_limits(base, head, all);
  if (!has_failed) add_longer_waits(base, head, all);
  const bool is_of_minor_change = account.are_files_minor && !rules.counts_all_changes && changes.is_empty();
  if (base.source != nullptr && head.source != nullptr && !has_failed)
    for (const Error& warning : new_warnings(*base.source, *head.source))
      all.push_back({{.text = "a new warning is harmless",
                      .verdict = Verdict::undecided,
                      .because = fmt::format("new warning: {} ({}:{})", warning.what, warning.place.file, std::max(warning.place.line, 1)),
                      .place = warning.place,
                      .counts = false},
                     is_of_minor_change ? Unjudged::Weight::minor : Unjudged::Weight::may_matter,
                     "new warnings",
                     "new warnings"});
  for (const std::string& line : dropped_expectations(base, head))
    all.push_back({{.text = line,
                    .verdict = Verdict::undecided,
                    .because = "the requirement '" + line + "' was changed or removed",
                    .place = {head.scenario != nullptr ? head.scenario->file : head.operand, 0, 0},
                    .counts = false},
                   Unjudged::Weight::may_matter,
                   "expect"});
  put_unjudged(std::move(all), rules, gated);
}

}  // namespace

Affected group_of(analysis::MetricName metric) {
  const analysis::KnownMetric* known = analysis::known_metric(metric.own());
  return known == nullptr ? Affected::availability : known->group;
}

Gated gate(const Side& base, const Side& head, const GateRules& rules) {
  Checks checks = head.is_evaluated ? checks_with_figures(base, head, rules) : checks_without_figures(base, head, rules);
  excuse_price_of_copies(rules, checks);
  const auto is_one_sided = [](const Check& check) { return check.finding == Check::Finding::uncertain; };
  if (rules.policy && std::ranges::any_of(reference_checks(base, head, rules), is_one_sided)) withhold_failures(checks);
  if (!rules.policy) explain_growth(base, head, checks);
  const ChangeSet changes(base, head);
  Gated out = differences_of(base, head, rules);
  out.policy = rules.policy;
  add_changes(base, head, rules, changes, checks, out);
  for (Check& check : unjudged_checks(out, rules)) checks.push_back(std::move(check));
  const auto has = [&](Check::Finding finding) {
    return std::any_of(checks.begin(), checks.end(), [&](const Check& check) { return check.finding == finding; });
  };
  out.decided = has(Check::Finding::worse) || !has(Check::Finding::uncertain);
  for (Check& check : checks) {
    if (check.gate.place.file.empty()) check.gate.place = changes.place_of(check);
    if (Place& place = check.gate.place; place.line == 0) place = {place.file, 1, 1};  // Readers of JUnit reports rely on a line.
    if (check.finding == Check::Finding::worse) changes.add_details(check.gate);
    if (check.is_confirmed) ++out.confirmed;
    if (check.finding == Check::Finding::uncertain) out.uncertain.push_back(check.gate.row.label);
    out.gates.push_back(std::move(check.gate));
  }
  return out;
}

}  // namespace nines::scenarios
