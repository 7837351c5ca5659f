// The gate's check for new alarms.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/commands/compare/worsening.hpp"

namespace nines::scenarios {
namespace {

using analysis::Alarm;

// The only cluster of each side is the same cluster, whatever its name.
bool is_of_same_cluster(const Alarm& old, const Alarm& alarm, const Side& base, const Side& head) {
  const auto has_one_cluster = [](const Side& side) { return analysis::find(side.metrics, analysis::named::throughput_healthy) != nullptr; };
  return old.cluster == alarm.cluster || (has_one_cluster(base) && has_one_cluster(head));
}

// A history that is kept for ever fills any disk. A first retention that does not fit the same disks is then no step back.
bool only_limits_history(const Side& base, const Side& head) {
  if (base.scenario == nullptr || head.scenario == nullptr || base.scenario->clusters.size() != 1 || head.scenario->clusters.size() != 1)
    return false;
  const Cluster &before = base.scenario->clusters.front(), &after = head.scenario->clusters.front();
  return !before.history && after.history && before.storage.disk_bytes > 0 && after.storage.disk_bytes >= before.storage.disk_bytes;
}

// Absent if BASE has the alarm. Otherwise the subjects that are new; an alarm may have none.
std::optional<std::vector<std::string>> new_subjects(const Alarm& alarm, const Side& base, const Side& head) {
  // A result of an earlier version has neither this alarm nor its metric. It may well describe the same design.
  if (alarm.kind == Alarm::Kind::unpinned && base.knows_alarms && pairs_of(base, base, analysis::named::survives_zone).empty()) return std::nullopt;
  if (alarm.subjects == std::vector<std::string>{"history"} && only_limits_history(base, head)) return std::nullopt;
  std::vector<std::string> subjects = alarm.subjects;
  for (const Alarm& old : base.alarms) {
    const bool is_milder = alarm.kind == Alarm::Kind::conditional && !old.subjects.empty();
    const bool includes_it = old.kind == alarm.kind || is_milder || (old.kind == Alarm::Kind::too_small && alarm.kind == Alarm::Kind::often_overloaded);
    if (!includes_it || !is_of_same_cluster(old, alarm, base, head)) continue;
    for (const std::string& subject : old.subjects) std::erase(subjects, subject);
    if (subjects.empty() || old.subjects.empty()) return std::nullopt;
  }
  return subjects;
}

// This alarm comes from a simulation, so a design near its threshold has it by chance. It counts if the load is carried significantly less often.
bool is_overloaded_by_chance(const Alarm& alarm, const Side& base, const Side& head, const GateRules& rules) {
  if (alarm.kind != Alarm::Kind::often_overloaded) return false;
  if (is_one_design(base, head, analysis::named::demand_met)) return true;
  for (const Pair& pair : pairs_of(base, head, analysis::named::demand_met))
    if (pair.base != nullptr && pair.head != nullptr && (pair.head->name == analysis::named::demand_met || pair.head->name.starts_with(alarm.cluster + '.')))
      return !worsening(change_of(base, head, *pair.base, *pair.head), rules.further).exceeds(0);
  return false;
}

bool is_reported_by(const Checks& others, const Alarm& alarm) {
  return alarm.kind == Alarm::Kind::too_small && std::any_of(others.begin(), others.end(), [&](const Check& check) {
           const bool is_its_load = check.metric == analysis::named::throughput_healthy || check.metric == alarm.cluster + '.' + analysis::named::throughput_healthy;
           return is_its_load && check.finding == Check::Finding::worse;
         });
}

// These say that the figures are not reliable. They do not say that the design is worse.
bool is_about_the_figures(Alarm::Kind kind) {
  return kind == Alarm::Kind::methods_disagree || kind == Alarm::Kind::broken || kind == Alarm::Kind::unsolved;
}

Check check_of_new(const Alarm& alarm, const std::vector<std::string>& subjects, const Side& head) {
  std::string name = subjects.empty() ? std::string(analysis::key_of(alarm.kind)) : fmt::format("{}", fmt::join(subjects, ", "));
  std::replace(name.begin(), name.end(), '_', ' ');
  if (!alarm.cluster.empty() && analysis::find(head.metrics, analysis::named::throughput_healthy) == nullptr) name += " of " + alarm.cluster;
  const bool is_load = alarm.kind == Alarm::Kind::too_small || alarm.kind == Alarm::Kind::often_overloaded;
  return {.gate = {.text = "no new alarm: " + name,
                   .verdict = analysis::Verdict::failed,
                   .because = alarm.text,
                   .summary = "there is a new alarm (" + name + ')',
                   .row = {"Alarm: " + name, "no", "yes"}},
          .finding = Check::Finding::worse,
          .group = is_load ? Affected::load : Affected::alarms};
}

Check check_of_none(const Side& base, const Side& head) {
  const auto count = [](const Side& side) {
    return !side.knows_alarms ? "unknown" : side.alarms.empty() ? "none" : std::to_string(side.alarms.size());
  };
  Check check{.gate = {.text = "no new alarm",
                       .verdict = analysis::Verdict::passed,
                       .because = "alarms: " + count(base) + " in BASE, " + count(head) + " in HEAD",
                       .row = {"Alarms", count(base), count(head)}},
              .finding = base.alarms.size() == head.alarms.size() ? Check::Finding::same : Check::Finding::allowed,
              .group = Affected::alarms};
  if (head.knows_alarms) return check;
  check.finding = Check::Finding::incomparable;
  check.gate.verdict = analysis::Verdict::undecided;
  check.gate.because = "cannot be compared: the result of HEAD stores no alarms";
  return check;
}

bool keeps_limits(const Alarm& old, const Alarm& alarm) {
  if (old.text == alarm.text) return true;
  const auto is_kept = [&](const auto& limit) {
    const auto before = old.limits.find(limit.first);
    return before != old.limits.end() && limit.second >= before->second;
  };
  return !alarm.limits.empty() && std::ranges::all_of(alarm.limits, is_kept);
}

}  // namespace

const Alarm* limit_before_fall(const Alarm& alarm, const Side& base, const Side& head) {
  if (alarm.kind != Alarm::Kind::conditional) return nullptr;
  const Alarm* higher = nullptr;
  for (const Alarm& old : base.alarms) {
    const bool is_same_limit = old.kind == alarm.kind && old.subjects == alarm.subjects;
    if (!is_same_limit || !is_of_same_cluster(old, alarm, base, head)) continue;
    if (keeps_limits(old, alarm)) return nullptr;
    higher = &old;
  }
  return higher;
}

bool is_known_alarm(const Alarm& alarm, const Side& base, const Side& head) { return !new_subjects(alarm, base, head); }

Checks alarm_checks(const Side& base, const Side& head, const GateRules& rules, const Checks& others) {
  Checks checks;
  bool is_any_reported = false;
  for (const Alarm& alarm : head.alarms) {
    const auto subjects = new_subjects(alarm, base, head);
    if (!subjects || alarm.kind == Alarm::Kind::interrupted) continue;
    if (rules.policy && alarm.kind == Alarm::Kind::unpinned) continue;  // The policy compares the chance itself, which may have risen from none.
    if (is_reported_by(others, alarm)) {
      is_any_reported = true;
      continue;
    }
    Check& check = checks.emplace_back(check_of_new(alarm, *subjects, head));
    if (!base.knows_alarms) {
      check.finding = Check::Finding::incomparable;
      check.gate.because = "cannot be compared: the result of BASE stores no alarms. " + alarm.text;
      check.gate.row.base = "unknown";
      check.gate.counts = rules.strict || rules.policy || rules.named;
    } else if (is_about_the_figures(alarm.kind)) {
      check.finding = Check::Finding::incomparable;
    } else if (alarm.kind == Alarm::Kind::conditional) {
      check.finding = Check::Finding::uncertain;
    } else if (is_overloaded_by_chance(alarm, base, head, rules)) {
      check.finding = Check::Finding::uncertain;
      check.gate.because = "not distinguishable: " + alarm.text;
    }
    if (check.finding == Check::Finding::worse) continue;
    check.gate.verdict = check.finding == Check::Finding::uncertain && !rules.strict ? analysis::Verdict::passed : analysis::Verdict::undecided;
    check.gate.row.remark = check.finding == Check::Finding::uncertain ? "uncertain" : "";
    check.gate.summary.clear();
  }
  if (checks.empty() && !is_any_reported) {
    checks.push_back(check_of_none(base, head));
    checks.back().gate.counts = head.knows_alarms || rules.policy || rules.named;
  }
  return checks;
}

}  // namespace nines::scenarios
