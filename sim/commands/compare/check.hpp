// One check of a gate. gate() adds the line that it points at, and the changed settings.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/gate.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/compare/gate.hpp"

namespace nines::scenarios {

using Affected = analysis::MetricGroup;
Affected group_of(analysis::MetricName metric);

struct Check {
  // In the order of importance.
  enum class Finding : std::uint8_t { incomparable, same, better, allowed, uncertain, worse };

  analysis::Gate gate;
  Finding finding = Finding::incomparable;
  Affected group = Affected::availability;
  std::string metric{};        // Empty if the check is not about one metric.
  double excess = 0;           // The worsening as a multiple of what is allowed. It ranks checks with the same finding.
  double weakness = 0;         // The value in HEAD, with the sign that makes a worse value larger.
  double share = 0;            // The worsening as a share of the value in BASE; 0 if that is not known.
  std::string cluster{};       // Of the metric.
  bool survives_more = false;  // Only for the check of what a cluster survives.
  std::string setting{};       // For a check of one changed setting: its path.
  bool is_step = false;
  bool is_confirmed = false;  // It passes only because of --confirm.

  analysis::MetricName name() const { return {metric, cluster}; }
};
using Checks = std::vector<Check>;

// A check that passes, and one that fails. `summary` continues "Failed: ".
Check passed_check(std::string text, std::string because, analysis::Gate::Row row, Check::Finding finding = Check::Finding::same);
Check failed_check(std::string text, std::string summary, std::string because, analysis::Gate::Row row);

// The clusters that both sides have: those with the same name, or the only one of each. Empty unless both sides have a scenario.
struct ClusterPair {
  std::size_t base = 0, head = 0;
  std::string of;  // " of orders", or empty if HEAD has one cluster.
};
std::vector<ClusterPair> cluster_pairs(const Side& base, const Side& head);

// Whether each cluster still survives as many machines, and a zone or a region.
Checks survival_checks(const Side& base, const Side& head);
// One check that fails for each cluster that loses capabilities.
Checks function_checks(const Side& base, const Side& head);

// Whether each cluster carries its load while everything runs, and after the loss of a node, a zone or a region.
Checks load_checks(const Side& base, const Side& head, const GateRules& rules);

// One check for each cluster that has a quorum on spot machines. It fails if that is new.
Checks spot_checks(const Side& base, const Side& head, const GateRules& rules);

// The same for ephemeral disks.
Checks disk_checks(const Side& base, const Side& head, const GateRules& rules);
// Memory, or a local disk that is lost when its node is replaced, such as an emptyDir.
std::vector<std::string> pools_with_ephemeral_disks(const Scenario& scenario);

// One check for each alarm that only HEAD has, or one that passes. An alarm that `others` already report gets none.
Checks alarm_checks(const Side& base, const Side& head, const GateRules& rules, const Checks& others);
// Whether BASE has an alarm of the same kind, cluster and subjects, or one that includes it.
bool is_known_alarm(const analysis::Alarm& alarm, const Side& base, const Side& head);
// BASE's alarm for the same limit, if the limit is now lower, or differs and cannot be compared. Otherwise null.
const analysis::Alarm* limit_before_fall(const analysis::Alarm& alarm, const Side& base, const Side& head);

// One check for each line of HEAD's `expect:`. A line that BASE has and misses too fails only if its metric gets worse.
Checks expectation_checks(const Side& base, const Side& head, const GateRules& rules);
// The lines of BASE's `expect:` that HEAD no longer has.
std::vector<std::string> dropped_expectations(const Side& base, const Side& head);

// A cluster with more brokers or partitions costs more and has more downtime. If those checks fail, this adds notes that say why, and how to accept it.
void explain_growth(const Side& base, const Side& head, Checks& checks);

}  // namespace nines::scenarios
