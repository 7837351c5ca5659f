#include "scenarios/reader/schema/resolve/platform_procedures.hpp"

#include <algorithm>
#include <cmath>

#include "models/failure/node_replacement.hpp"

namespace nines::scenarios {
namespace {

// Absent, after an error, if the written law has no mean.
std::optional<Law> law_with_mean(const Written<Law>& written, Context& context) {
  if (!written.ok) return std::nullopt;
  if (std::isfinite(written->mean_s())) return *written;
  context.error(written.place, "this distribution has no mean; a pareto distribution needs a tail above 1");
  return std::nullopt;
}

Law default_law(const char* path, const Law& law, const char* source, Context& context) {
  context.explain_default(path, law.text(), source);
  return law;
}

void add_upgrades(const UpgradesDocument& written, Scenario& scenario, Context& context) {
  const std::optional<Law> restart = written.restart.given ? law_with_mean(written.restart, context)
                                                           : default_law("operations.upgrades.restart", Law::uniform(60s, 180s),
                                                                         "assumption, as for the failure mode rolling-upgrade", context);
  if (!written.every.ok || !restart) return;
  const double restart_s = restart->sample_mean_s();
  if (restart_s >= seconds(*written.every)) {
    context.error(written.every.place, "the interval between updates must be longer than the restart of one broker");
    return;
  }
  if (*written.wait_for == failure::Rollout::WaitFor::pause && !written.pause.given)
    context.error(written.wait_for.place, "'waitFor: pause' needs 'pause', the time from one stop to the next");
  failure::Mode mode = new_mode(upgrade_mode);
  mode.effect = failure::Effect::planned_stop;
  mode.up_time = Law::fixed(*written.every - from_seconds(restart_s));
  mode.duration = *restart;
  const double per_year = seconds(year) / mode.up_time.mean_s();
  mode.rate_per_year = {per_year, per_year};
  if (!written.restart.given) mode.duration_factor = {0.5, 2};
  mode.rollout = failure::Rollout{.by = *written.by, .wait_for = *written.wait_for, .pause = *written.pause};
  mode.source = "operations.upgrades";
  mode.evidence = failure::Evidence::measured;
  const auto is_replaced = [](const failure::Mode& other) { return failure::stem_of(other) == upgrade_mode; };
  const auto place = std::find_if(scenario.faults.begin(), scenario.faults.end(), is_replaced) - scenario.faults.begin();
  std::erase_if(scenario.faults, is_replaced);
  scenario.faults.insert(scenario.faults.begin() + place, std::move(mode));
}

// The wait between two brokers only matters if they are updated one after the other.
void roll_upgrades(Scenario& scenario) {
  const auto gives_wait = [](const Cluster& cluster) { return !cluster.start.readiness.is_assumed && cluster.brokers > 1; };
  if (std::ranges::none_of(scenario.clusters, gives_wait)) return;
  for (failure::Mode& mode : scenario.faults)
    if (mode.name == upgrade_mode && mode.scope == failure::Scope::broker && traits(mode.effect).planned && mode.pools.empty() && !mode.rollout)
      mode.rollout.emplace();
}

void add_replacement(const NodeReplacementDocument& written, Scenario& scenario, Context& context) {
  const std::optional<Law> machine = law_with_mean(written.new_node, context), attach = law_with_mean(written.attach, context);
  const std::optional<Law> shortage =
      written.shortage_duration.given
          ? law_with_mean(written.shortage_duration, context)
          : default_law("operations.nodeReplacement.shortageDuration", Law::lognormal(156min, 1.25),
                        "census of the providers' notices (catalog/census; model-labelled): 77 events of the kind 'control'", context);
  if (!machine || !attach || !shortage) return;
  if (!std::isfinite(shortage->mean_square_s2())) {
    context.error(written.shortage_duration.place, "the wait for the end of such a shortage has no mean; a pareto distribution needs a tail above 2");
    return;
  }
  const double rate = shortage->sample_mean_s() > 0 ? *written.shortage_rate : 0;
  if (rate > 1.0 / 3600 || (rate > 0 && rate * seconds(year) < 0.01)) {
    context.error(written.shortage_rate.place, "expected 0/year, or a rate from 0.01/year to 1/h");
    return;
  }
  for (failure::Mode& mode : scenario.faults) {
    const bool is_dead_node = mode.scope == failure::Scope::node && (mode.effect == failure::Effect::stop || mode.effect == failure::Effect::replace);
    if (failure::stem_of(mode) != replacement_mode || !is_dead_node || mode.escalation) continue;
    mode.replacement = failure::Replacement{.eviction = *written.eviction,
                                            .detach = mode.effect == failure::Effect::stop ? *written.detach : 0ns,  // A local disk is gone.
                                            .spares = *written.spare_nodes,
                                            .machine = *machine,
                                            .attach = *attach,
                                            .shortages_per_s = rate,
                                            .shortage = *shortage};
    mode.duration = failure::replacement_time(*mode.replacement);
    mode.duration_factor = {1, 1};
    mode.repair = {};
    mode.source += "; the duration follows from operations.nodeReplacement";
  }
}

// A broker opens the state of its replicas, and may be sent a snapshot.
double rough_start_s(const Cluster& cluster) {
  const failure::StartCosts& costs = cluster.start.costs;
  if (!costs.is_added) return 0;
  const double bytes = static_cast<double>(cluster.state_bytes) * cluster.partitions * cluster.replication / cluster.brokers;
  return (costs.open_bytes_per_s > 0 ? bytes / costs.open_bytes_per_s : 0) + static_cast<double>(cluster.state_bytes) / costs.transfer_bytes_per_s;
}

}  // namespace

void add_platform_procedures(const Document& document, Scenario& scenario, Context& context) {
  roll_upgrades(scenario);
  if (!document.operations) return;
  if (document.operations->upgrades) add_upgrades(*document.operations->upgrades, scenario, context);
  if (document.operations->node_replacement) add_replacement(*document.operations->node_replacement, scenario, context);
}

Duration end_of_procedures(const std::vector<failure::ScriptedFault>& script, const Scenario& scenario) {
  double end_s = 0;
  for (const failure::ScriptedFault& fault : script) {
    const failure::Mode* mode = failure::mode_of(fault, scenario.faults);
    if (mode == nullptr) continue;
    const double at_s = seconds(fault.at), lasts_s = seconds(fault.duration);
    if (mode->replacement)
      end_s = std::max(end_s, at_s + std::max(mode->duration.quantile_s(0.9),
                                              lasts_s + mode->replacement->machine.quantile_s(0.9) + mode->replacement->attach.mean_s()));
    for (const Cluster& cluster : scenario.clusters) {
      if (!mode->rollout || fault.on != std::vector{cluster.name}) continue;
      const double step_s = lasts_s + rough_start_s(cluster) + seconds(cluster.start.readiness.delay), pause_s = seconds(mode->rollout->pause);
      const double between_s = mode->rollout->wait_for == failure::Rollout::WaitFor::pause ? pause_s : step_s + pause_s;
      end_s = std::max(end_s, at_s + (cluster.brokers - 1) * between_s + step_s);
    }
  }
  return from_seconds(std::min(end_s, seconds(year)));
}

}  // namespace nines::scenarios
