// The gate's checks for quorums on machines whose risk the figures understate. The figures assume that evictions hit each zone independently, and
// that a disk keeps its data while its node is down.
#include <algorithm>
#include <optional>

#include "analysis/report/layout.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/resolve/evictions.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/gate_rules.hpp"

namespace nines::scenarios {
namespace {

struct QuorumRisk {
  const char* check;
  const char* machines;  // "spot machines"
  const char* label;     // For the table.
  const char* danger;
  std::vector<std::string> (*pools)(const Scenario&);
};

constexpr QuorumRisk spot_risk{check_named::spot, "spot machines", "Spot machines", "the provider can reclaim spot machines in several zones at once", spot_pools};
constexpr QuorumRisk disk_risk{check_named::disks, "ephemeral disks", "Ephemeral disks", "all data is lost if these brokers are replaced together",
                               pools_with_ephemeral_disks};

// The names of the clusters in which some partition has no quorum without those machines.
std::vector<std::string> clusters_at(const QuorumRisk& risk, const Scenario& scenario) {
  const std::vector<std::string> pools = risk.pools(scenario);
  if (pools.empty()) return {};
  const world::Options world = to_world(scenario);
  std::vector<std::uint32_t> at_risk;
  for (std::uint32_t b = 0; b < world.brokers.size(); ++b)
    if (std::find(pools.begin(), pools.end(), world.topology.nodes[world.brokers[b].node.index()].pool) != pools.end()) at_risk.push_back(b);
  std::vector<std::string> names;
  for (std::size_t c = 0; c < world.clusters.size(); ++c)
    if (world::Consequences(world, c).without(at_risk).no_quorum > 0) names.push_back(scenario.clusters[c].name);
  return names;
}

// `was` is absent if BASE has no scenario.
Check quorum_check(const QuorumRisk& risk, const std::string& of, std::optional<bool> was, const GateRules& rules) {
  const std::string move = "quorum" + of + " moves to " + risk.machines;
  Check check{.gate = {.text = "no " + move,
                       .verdict = analysis::Verdict::passed,
                       .because = std::string("a quorum is on ") + risk.machines + " in BASE too",
                       .row = {risk.label + of, "yes", "yes", "as before"}},
              .finding = Check::Finding::same};
  if (!was) {
    check.finding = Check::Finding::incomparable;
    check.gate.verdict = analysis::Verdict::undecided;
    check.gate.because = std::string("cannot be compared: the result of BASE does not say whether it has ") + risk.machines;
    check.gate.counts = rules.named || rules.policy;
    check.gate.row = {check.gate.row.label, "unknown", "yes"};
  } else if (!*was) {
    check.finding = Check::Finding::worse;
    check.gate.verdict = analysis::Verdict::failed;
    check.gate.summary = "a " + move;
    check.gate.because = risk.danger;
    check.gate.row = {check.gate.row.label, "no", "yes", "", check.gate.row.label + ": " + risk.danger + '.'};
  }
  return check;
}

Checks quorum_checks(const QuorumRisk& risk, const Side& base, const Side& head, const GateRules& rules) {
  if (head.scenario == nullptr) return {};
  const std::vector<std::string> before = base.scenario != nullptr ? clusters_at(risk, *base.scenario) : std::vector<std::string>();
  const bool is_one_cluster = head.scenario->clusters.size() == 1;
  Checks checks;
  for (const std::string& name : clusters_at(risk, *head.scenario)) {
    const bool was = is_one_cluster ? !before.empty() : std::find(before.begin(), before.end(), name) != before.end();
    const std::string of = is_one_cluster ? "" : " of " + analysis::plain(name);
    checks.push_back(quorum_check(risk, of, base.scenario != nullptr ? std::optional(was) : std::nullopt, rules));
  }
  if (checks.empty() && is_asked_for(rules, risk.check))
    checks.push_back({.gate = {.text = std::string("no quorum moves to ") + risk.machines,
                               .verdict = analysis::Verdict::passed,
                               .because = std::string("no quorum is on ") + risk.machines + " in HEAD",
                               .row = {risk.label, before.empty() ? "-" : "yes", "no"}},
                      .finding = Check::Finding::same});
  return checks;
}

}  // namespace

std::vector<std::string> pools_with_ephemeral_disks(const Scenario& scenario) {
  const auto loses_disks = [](const failure::Mode& mode) { return mode.name == "node-replacement" && traits(mode.effect).damages_disks(); };
  const bool are_local_disks_lost = std::any_of(scenario.faults.begin(), scenario.faults.end(), loses_disks);
  std::vector<std::string> names;
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.disk.type == "memory" || (pool.disk.type == "local-nvme" && are_local_disks_lost)) names.push_back(pool.name);
  return names;
}

Checks spot_checks(const Side& base, const Side& head, const GateRules& rules) { return quorum_checks(spot_risk, base, head, rules); }

Checks disk_checks(const Side& base, const Side& head, const GateRules& rules) { return quorum_checks(disk_risk, base, head, rules); }

}  // namespace nines::scenarios
