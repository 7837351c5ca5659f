#include "sim/cli/commands/incident_choice.hpp"

#include <string>

#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {
namespace {

std::optional<Incident> of_fault(const Scenario& scenario, const Catalogs& catalogs, const IncidentOptions& options) {
  Errors warnings;
  auto incident = incident_of(options.fault, options.length, scenario, catalogs, warnings);
  if (!incident) {
    log_plain(render(incident.error(), ""));
    return std::nullopt;
  }
  for (const Error& warning : warnings) log_warning(warning.what);
  return std::move(*incident);
}

std::optional<Incident> chosen(const Scenario& scenario, const IncidentOptions& options) {
  if (options.name.empty() && scenario.incidents.empty()) return default_incident(scenario, scenario.simulation.seed, options.length.value_or(10min));
  for (const Incident& incident : scenario.incidents)
    if (options.name.empty() || incident.name == options.name) return incident;
  std::string known;
  for (const Incident& incident : scenario.incidents) known += (known.empty() ? "" : ", ") + incident.name;
  log_error("the scenario has no incident " + shown(options.name) + ". " +
            (known.empty() ? "Without --incident, nines simulates the loss of a zone" : "Its incidents are " + known));
  return std::nullopt;
}

void lay_over(const IncidentOptions& options, Scenario& scenario, Incident& incident) {
  workload::Load& load = incident.load;
  if (options.length) incident.length = *options.length;
  if (options.rate || options.clients) {
    load.rates.clear();
    load.instants.clear();
    incident.arrivals.clear();
  }
  if (options.rate) {
    if (load.kind != workload::Load::Kind::spaced) load.kind = workload::Load::Kind::poisson;
    const Cluster& cluster = scenario.clusters[incident.cluster];
    const double each = demand_of(cluster) > 0 ? std::max(1.0, log_bytes_per_s(cluster.load) / demand_of(cluster)) : 1024;
    load.rates = {{Instant{}, options.rate->count / (options.rate->counts_bytes ? each : 1)}};
  }
  if (options.clients) {
    if (load.kind != workload::Load::Kind::closed) load.think = 0s;
    load.kind = workload::Load::Kind::closed;
    load.outstanding = *options.clients;
  }
  if (options.without_flow_control) scenario.clusters[incident.cluster].flow = {};
}

}  // namespace

std::optional<Incident> chosen_incident(Scenario& scenario, const Catalogs& catalogs, const IncidentOptions& options) {
  std::optional<Incident> incident = options.fault.mode.empty() ? chosen(scenario, options) : of_fault(scenario, catalogs, options);
  if (incident) lay_over(options, scenario, *incident);
  return incident;
}

}  // namespace nines::scenarios
