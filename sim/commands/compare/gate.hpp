// `nines compare BASE HEAD --gate`: decides whether HEAD is worse than BASE, and lists the settings that were changed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/gate.hpp"
#include "analysis/report/book.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/commands/compare/side.hpp"

namespace nines::scenarios {

// How much worse a metric may get. Users write a share of the value in BASE ("downtime.minutes_per_year=5%"; for an uptime, a share of its downtime),
// an amount with a unit ("failover.p99=500ms", "cost.month=50 USD"), or a number in the metric's unit.
struct Tolerance {
  std::string metric;
  double amount = 0;
  bool is_share = false;
  std::string currency;
  std::string text;  // The amount as the user wrote it: "5%".
};
// The text of an error says which input would be valid.
Result<Tolerance> read_tolerance(const std::string& text);

// Whether `name` is a metric that can get worse, or a pattern of such metrics: "capability.*.uptime". It may start with a cluster's name.
bool can_get_worse(std::string_view name);

// `safety` asks only whether the installation is less safe. See gate_rules.cpp for its checks.
enum class Policy : std::uint8_t { safety };

struct GateRules {
  // If this list is left as it is, the gate makes its default checks: these metrics and more, with default tolerances. Otherwise it judges only what
  // the list names, and allows only what `tolerances` allow.
  std::vector<std::string> metrics{analysis::named::downtime, analysis::named::failover_p99, analysis::named::data_loss,
                                   analysis::named::throughput_long_run, analysis::named::cost_month};
  // The user chose `metrics`. A metric that cannot be compared is then undecided instead of left out. The same applies to a metric with a tolerance.
  bool named = false;
  std::vector<Tolerance> tolerances;
  bool strict = false;                   // A difference that is not statistically significant is undecided, not passed.
  double further = 1;                    // The factor by which interval limits are moved away from the value: see analysis::for_looking_again.
  std::optional<Policy> policy{};        // Its checks replace the default ones. Metrics that the user named are added to them.
  bool fails_unjudged = false;           // A change that cannot be judged fails.
  bool is_in_place = false;              // HEAD is applied to the running BASE, so a policy also judges the step.
  std::vector<std::string> confirmed{};  // The steps whose procedures were followed; see steps.hpp.
  bool has_real_paths = false;           // BASE is a revision, not a copy in another folder. Compose names its volumes after the folder.
  bool enforces = false;                 // A change that may matter and is not judged makes the gate undecided.
  bool counts_all_changes = false;       // An unknown change may matter even outside data, quorum and capacity.
};

// Fails if a tolerance belongs to a metric that is not judged. Cluster names are not known yet, so they are not checked.
Result<void> check_tolerances(const GateRules& rules);

struct Gated {
  std::vector<analysis::Gate> gates;
  std::vector<analysis::Table> sheets;  // The differences, the changed settings, and both bills.
  std::vector<std::string> notes;       // Remarks for the user, as complete sentences.
  bool decided = true;                  // False if more replications can change the verdict.
  // The changes that the gate cannot judge, each at its line. Those that may matter come first. They affect the verdict only through
  // GateRules::fails_unjudged and GateRules::enforces.
  std::vector<analysis::Gate> unjudged{};
  std::vector<std::string> changed{};          // The other changed settings: "cluster.replication: 3 -> 1 (values.yaml:9)".
  std::size_t may_matter = 0;                  // The number of the first `unjudged` that may change the answer.
  std::vector<std::string> unjudged_groups{};  // Lines for people, in which the other `unjudged` of one section are joined.
  std::optional<Policy> policy{};
  std::vector<std::string> to_confirm{};  // The words for --confirm that cover all changes that may matter.
  std::size_t confirmed = 0;              // How many checks and changes pass only because they are confirmed.
  std::vector<std::string> uncertain{};   // The labels of the checks that neither show harm nor rule it out.
  std::size_t without_figures = 0;        // How many changed clusters the model cannot express. Only their settings were compared.
};

Gated gate(const Side& base, const Side& head, const GateRules& rules);

// The gates as a table for programs.
analysis::Table gates_sheet(const std::vector<analysis::Gate>& gates);

}  // namespace nines::scenarios
