#include "sim/server/review/findings.hpp"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/explain/repair/deciding.hpp"
#include "sim/run/figures/survived.hpp"
#include "sim/server/review/fixes.hpp"

namespace nines::scenarios::serve::review {
namespace {

using analysis::Alarm;
using analysis::LossKind;
using Subjects = std::initializer_list<std::string_view>;

const char* title_of_alarm(Alarm::Kind kind) {
  switch (kind) {
    case Alarm::Kind::cannot_work: return "The cluster cannot work as described";
    case Alarm::Kind::unsupported: return "The vendor does not support this design";
    case Alarm::Kind::too_small: return "The cluster is too small for its load";
    case Alarm::Kind::often_overloaded: return "The cluster is often overloaded";
    case Alarm::Kind::unstable: return "Leaders change without any failure";
    case Alarm::Kind::conditional: return "An assumption decides whether it works";
    case Alarm::Kind::self_defeating: return "A setting undermines replication";
    default: return "The figures are uncertain";
  }
}

class Reviewer {
 public:
  Reviewer(const Source& source, const Evaluation& evaluation)
      : source_(source),
        design_(evaluation),
        variants_(evaluation, {}, source),
        cluster_(source.scenario().clusters.front()),
        placed_(evaluation.report().subject.clusters.front()),
        zone_(has_own_sites(source.scenario()) ? "hall" : "zone"),
        alarms_(evaluation.report().alarms) {}

  std::vector<Finding> all() {
    if (!tolerates_a_machine(design_)) add_machine();
    if (!tolerates_a_zone(design_)) add_zone();
    const std::optional<Operations>& operations = source_.scenario().operations;
    if (!operations || (!operations->backup && !operations->standby)) add_backups();
    if (lone_storage(design_) != nullptr) add_storage();
    for (const Alarm& alarm : alarms_) add_alarm(alarm);
    std::ranges::stable_sort(found_, {},
                             [](const Finding& one) { return std::tuple(one.harm, -one.failed_s); });
    return std::move(found_);
  }

  // If the report has an alarm, that is the better explanation.
  std::vector<Finding> of_wasted_zones() {
    if (placed_.zones >= 3 && placed_.regions.size() == 1 && alarms_.empty() && !tolerates_a_zone(design_))
      add_zone();
    return std::move(found_);
  }

 private:
  std::optional<analysis::LossOutcome> outcome(LossKind kind) const {
    for (const analysis::ScoreRow& row : analysis::score_rows())
      if (row.loss && row.loss->kind == kind) return analysis::outcome_of(row, design_.report().metrics);
    return std::nullopt;
  }

  double failed_s(std::initializer_list<LossKind> kinds) const {
    double sum = 0;
    for (const LossKind kind : kinds)
      if (const auto loss = outcome(kind)) sum += loss->per_year * loss->seconds * loss->share;
    return sum;
  }

  // "A node fails once in 29 days, and then 25 % of the requests fail for 17 min."
  void add_effect(Finding& finding, LossKind kind, const std::string& noun) const {
    const auto loss = outcome(kind);
    if (!loss || loss->per_year <= 0 || loss->share <= 0) return;
    finding.sentences.push_back(fmt::format("A {} fails once in {}, and then {}.", noun,
                                            analysis::interval_said(loss->per_year),
                                            analysis::failing_said(*loss, " of the requests fail")));
  }

  // Moves the alarms with these subjects into the finding.
  void take_alarms(Finding& finding, Subjects subjects) {
    std::erase_if(alarms_, [&](const Alarm& alarm) {
      if (alarm.subjects.empty() || std::ranges::count(subjects, alarm.subjects.front()) == 0) return false;
      finding.sentences.push_back(alarm.text.fact);
      add_keys(finding, alarm);
      return true;
    });
  }

  void add_keys(Finding& finding, const Alarm& alarm) const {
    const repair::DecidingKeys keys = repair::keys_of_alarm(alarm, source_.scenario());
    for (const auto* some : {&keys.remedies, &keys.facts})
      finding.keys.insert(finding.keys.end(), some->begin(), some->end());
  }

  void add(Finding finding, const std::optional<Improvement>& fix) {
    if (fix) finding.fix = next_step_of(*fix, source_);
    found_.push_back(std::move(finding));
  }

  std::string why_no_machine() const {
    if (cluster_.replication == 1) return "There is only one copy of the data, so a disk failure loses it.";
    if (survived_machines(design_.world(), 0).shares_machines)
      return "Several replicas of the same data share a machine.";
    if (cluster_.controllers > 0) return "The controllers lose their quorum if one machine fails.";
    if (cluster_.replication == 2)
      return "With 2 replicas, both must be up, so every restart loses the quorum.";
    return "Its quorum needs every voter.";
  }

  void add_machine() {
    Finding finding{"machine", Finding::Harm::outage,
                    failed_s({LossKind::broker, LossKind::node, LossKind::disk}),
                    placed_.words.say("One stopped {broker} causes an outage")};
    finding.keys = {"replicas", "brokers"};
    if (cluster_.replication == 1) finding.harm = Finding::Harm::lost_data;
    take_alarms(finding, {"one_replica", "minimum"});
    if (finding.sentences.empty()) finding.sentences.push_back(why_no_machine());
    add_effect(finding, LossKind::node, "node");
    add(std::move(finding), fix_for_a_machine(variants_));
  }

  std::string why_no_zone() const {
    if (placed_.zones == 1) return placed_.words.say("All {broker}s run in one ") + zone_ + '.';
    const std::string stopped = placed_.partitions == 1
                                    ? "the cluster"
                                    : fmt::format("{} of {}", partitions_stopped_by_a_zone(design_),
                                                  placed_.words.partitions(placed_.partitions));
    return fmt::format("Losing the worst {} stops {}.", zone_, stopped) +
           (cluster_.spread != Spread::node
                ? ""
                : placed_.words.say(" Nothing spreads the {broker}s, so nines assumes the worst layout."));
  }

  void add_zone() {
    Finding finding{"zone", Finding::Harm::outage, failed_s({LossKind::zone, LossKind::zone_destroyed})};
    finding.title = placed_.zones >= 3
                        ? fmt::format("It uses {} {}s, but the loss of one can stop it", placed_.zones, zone_)
                        : fmt::format("Losing a {} stops the cluster", zone_);
    finding.keys = {"zones", "replicas", "brokers", cluster_.path + ".spread"};
    take_alarms(finding, {"two_racks", "no_racks", "controllers", "unpinned_replicas", "unpinned_brokers"});
    if (finding.sentences.empty()) finding.sentences.push_back(why_no_zone());
    if (partitions_stopped_by_a_zone(design_) > 0) add_effect(finding, LossKind::zone, zone_);
    add(std::move(finding), fix_for_a_zone(variants_));
  }

  void add_backups() {
    Finding finding{"backups", Finding::Harm::outage,
                    failed_s({LossKind::region_destroyed, LossKind::deletion}), "The files show no backup"};
    finding.sentences = {"Without one, a disaster or a mistaken deletion loses all data."};
    finding.keys = {"backups", "operations.backup.place", "recovery"};
    add(std::move(finding), fix_for_backups(variants_));
  }

  void add_storage() {
    Finding finding{.subject = "storage", .title = "The secondary storage has only one node"};
    finding.sentences = {"While that node is down, Operate, Tasklist and queries do not work."};
    finding.keys = {cluster_.path + ".components.secondaryStorage.replicas"};
    add(std::move(finding), fix_for_storage(variants_));
  }

  void add_alarm(const Alarm& alarm) {
    const std::string about = alarm.subjects.empty() ? "" : alarm.subjects.front();
    Finding finding{.subject = fmt::format("{}-{}", key_of(alarm.kind), about),
                    .title = title_of_alarm(alarm.kind),
                    .sentences = {alarm.text.fact}};
    if (!analysis::verdict_of({}, {alarm}).obstacles.empty()) finding.harm = Finding::Harm::obstacle;
    if (about == "lifetime") {
      finding.harm = Finding::Harm::lost_data;
      finding.title = "Data is lost when a pod is replaced";
    }
    add_keys(finding, alarm);
    add(std::move(finding), fix_for_alarm(variants_, alarm, source_.catalogs()));
  }

  const Source& source_;
  const Evaluation& design_;
  Variants variants_;
  const Cluster& cluster_;
  const analysis::Subject::Cluster& placed_;
  std::string zone_;           // "zone" or "hall"
  std::vector<Alarm> alarms_;  // Those that no finding has taken yet.
  std::vector<Finding> found_;
};

}  // namespace

std::vector<Finding> findings_in(const Source& source, const Evaluation& evaluation, Origin origin) {
  if (source.scenario().clusters.size() != 1) return {};
  Reviewer reviewer(source, evaluation);
  return origin == Origin::imported ? reviewer.all() : reviewer.of_wasted_zones();
}

}  // namespace nines::scenarios::serve::review
