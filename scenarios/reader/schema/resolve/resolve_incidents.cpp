// Resolves the script, load and length of each incident, and reads the arrivals of a recorded load.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "models/clients/response.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/incident_components.hpp"
#include "scenarios/reader/schema/resolve/members.hpp"
#include "scenarios/reader/schema/resolve/platform_procedures.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/resolve/sick_faults.hpp"
#include "scenarios/reader/schema/scaling.hpp"
#include "scenarios/reader/schema/script_terms.hpp"
#include "scenarios/reader/text/csv.hpp"

namespace nines::scenarios {
namespace {

// Warns of the keys that the other keys make pointless.
void review_retries(const RetriesDocument& written, const std::string& path, Context& context) {
  const auto warn = [&](const auto& value, const char* key, const char* why) {
    if (value.given) context.warning(value.place, "'" + path + key + "' has no effect " + why);
  };
  const bool never_retries = *written.attempts == 1, never_waits = *written.backoff == 0ns;
  if (never_retries) {
    warn(written.backoff, "backoff", "with one attempt");
    warn(written.after_timeout, "afterTimeout", "with one attempt");
  }
  if (!never_retries && !never_waits) return;
  const char* why = never_retries ? "with one attempt" : "without a back-off";
  warn(written.multiplier, "multiplier", why);
  warn(written.max_backoff, "maxBackoff", why);
  warn(written.jitter, "jitter", why);
}

void resolve_retries(const IncidentDocument& written, Incident& incident, Context& context) {
  if (!written.clients || !written.clients->retries) return;
  incident.load.retries = {};
  if (written.clients->retries->off.given) return;
  const RetriesDocument& retries = *written.clients->retries;
  if (!retries.attempts.ok || !retries.backoff.ok || !retries.max_backoff.ok) return;
  if (*retries.backoff > *retries.max_backoff)
    context.error(retries.backoff.given ? retries.backoff.place : retries.max_backoff.place,
                  "backoff must not be longer than maxBackoff, which is " + number_text(seconds(*retries.max_backoff)) + 's');
  incident.load.retries = {.attempts = *retries.attempts,
                           .backoff = *retries.backoff,
                           .multiplier = *retries.multiplier,
                           .longest_backoff = *retries.max_backoff,
                           .jitter = *retries.jitter,
                           .after_timeout = *retries.after_timeout};
  review_retries(retries, "incidents." + incident.name + ".clients.retries.", context);
}

void resolve_load(const IncidentDocument& written, Incident& incident) {
  if (written.clients) {
    if (written.clients->timeout.given) incident.load.timeout = *written.clients->timeout;
    if (written.clients->routing.given) incident.load.routing = *written.clients->routing;
    if (written.clients->spacing.given) incident.load.kind = *written.clients->spacing;
  }
  if (!written.load) return;
  const IncidentLoadDocument& load = *written.load;
  incident.load.rates.clear();
  if (load.rate.given) incident.load.rates = {{Instant{}, *load.rate}};
  for (const RateStepDocument& step : *load.steps) incident.load.rates.push_back({Instant{*step.from}, *step.rate});
  if (load.trace.given) {
    incident.load.kind = workload::Load::Kind::trace;
    incident.arrivals = *load.trace;
    incident.arrivals_place = load.trace.place;
  }
  if (load.closed.given) {
    incident.load.kind = workload::Load::Kind::closed;
    incident.load.outstanding = *load.closed;
    if (load.think.given) incident.load.think = *load.think;
  }
}

bool may_hit_all_brokers(const std::string& place, const Cluster& cluster, const Scenario& scenario) {
  if (place == cluster.name || cluster.brokers == 1) return true;
  std::set<std::string> zones, regions;
  for (const NodePool& pool : scenario.topology.pools)
    if (std::ranges::count(cluster.pools, pool.name) > 0) zones.insert(pool.occupied.begin(), pool.occupied.end());
  for (const std::string& zone : zones) regions.insert(zone.substr(0, zone.find('/')));
  const auto is_only = [&](const std::set<std::string>& all, failure::Scope scope) {
    const auto is_named = [&](const LeaderPlace& one) { return one.scope == scope && one.name == place; };
    return all.size() == 1 && (all.contains(place) || std::ranges::any_of(leader_places, is_named));
  };
  return is_only(zones, failure::Scope::zone) || is_only(regions, failure::Scope::region);
}

// A minute after the last client has returned from a fault of all brokers. It is 0 if so many commands would take too long to simulate.
Duration end_of_returns(const Incident& incident, const Scenario& scenario) {
  constexpr double most_commands = 20e6;
  const Cluster& cluster = scenario.clusters[incident.cluster];
  const clients::Rules rules = client_rules_of(cluster);
  Duration end{0};
  clients::Response response;
  for (const failure::ScriptedFault& fault : incident.script) {
    if (fault.on.empty() || fault.at + fault.duration >= end_of_all_runs || !may_hit_all_brokers(fault.on.front(), cluster, scenario)) continue;
    clients::respond(rules, {clients::Disruption::Kind::no_server, fault.duration}, 0ns, response);
    if (!response.empty()) end = std::max(end, fault.at + response.back().to + 1min);
  }
  const auto is_too_much = [&](const workload::Load::Step& step) { return step.per_s * seconds(end) > most_commands; };
  return std::ranges::any_of(incident.load.rates, is_too_much) ? 0ns : std::chrono::ceil<std::chrono::seconds>(end);
}

// Explains each default that the incident uses, and the reason for it.
void explain_defaults(const IncidentDocument& written, const Incident& incident, const Cluster& cluster, Context& context) {
  const std::string path = "incidents." + incident.name + '.';
  if (!written.length.given)
    context.explain_default(path + "length", number_text(seconds(incident.length)) + 's', "10 min, or a third longer than the script if that is more");
  if (!written.load && !incident.load.rates.empty())
    context.explain_default(path + "load.rate", number_text(incident.load.rates.front().per_s) + "/s", "the load of " + cluster.path);
  if (!written.clients || !written.clients->timeout.given)
    context.explain_default(path + "clients.timeout", number_text(seconds(incident.load.timeout)) + 's', cluster.path + ".raft.clientTimeout");
  if (!written.clients || !written.clients->routing.given)
    context.explain_default(path + "clients.routing", Enum<workload::Routing>::word(incident.load.routing),
                            incident.load.routing == workload::Routing::free ? "Zeebe RequestRetryHandler: any partition can start a process instance"
                                                                             : "an append goes to the partition of its key");
  if ((!written.clients || !written.clients->spacing.given) && incident.load.kind == workload::Load::Kind::poisson)
    context.explain_default(path + "clients.spacing", "poisson", "many independent clients");
  if (incident.load.retries.deadline > 0ns)
    context.explain_default(path + "clients.retries", "until the timeout of the cluster's clients", "Kafka's ProducerConfig, delivery.timeout.ms");
  else if (!written.clients || !written.clients->retries)
    context.explain_default(path + "clients.retries", "off", "Camunda's Java client retries only with useDefaultRetryPolicy");
}

// The number of brokers, nodes, zones or regions that hold the replicas of the first partition.
std::size_t places_of_first_partition(const Scenario& scenario, const Cluster& cluster, failure::Scope scope) {
  const topology::Topology places = places_of(scenario.topology);
  const std::vector<NodeId> nodes = nodes_of_brokers(cluster, places);
  const broker::Partitions partitions = placement_of(cluster, places, nodes);
  std::set<std::size_t> found;
  for (const broker::Assignment& replica : partitions.front()) {
    const auto number = static_cast<std::size_t>(replica.broker);
    const ZoneId zone = places.nodes[nodes[number].index()].zone;
    found.insert(scope == failure::Scope::region ? places.zones[zone.index()].region.index()
                 : scope == failure::Scope::zone ? zone.index()
                 : scope == failure::Scope::node ? nodes[number].index()
                                                 : number);
  }
  return found.size();
}

// A script can name a follower's node, zone or region only if the first partition spans at least two of them.
void check_followers(const IncidentDocument& written, const Incident& incident, const Scenario& scenario, Context& context) {
  for (const LeaderPlace& place : follower_places) {
    const auto names_it = [&](const failure::ScriptedFault& fault) { return std::ranges::count(fault.on, place.name) > 0; };
    if (std::ranges::any_of(incident.script, names_it) && places_of_first_partition(scenario, scenario.clusters[incident.cluster], place.scope) < 2)
      context.error(written.name.place, std::string("'follower' needs a replica apart from the leader, but the first partition is in one ") +
                                            Enum<failure::Scope>::word(place.scope));
  }
}

}  // namespace

Duration default_length(const Incident& incident) {
  Duration end{0};
  const auto include = [&](const auto& faults) {
    for (const auto& fault : faults) end = std::max(end, fault.at + fault.duration < end_of_all_runs ? fault.at + fault.duration : fault.at);
  };
  include(incident.script);
  include(incident.export_stops);
  include(incident.component_stops);
  for (const world::MemberStep& step : incident.member_steps)
    end = std::max(end, step.at + (step.what == world::MemberStep::What::scale ? 10min : 1min));
  const Duration longer = end + end / 3;
  return std::max<Duration>(10min, longer + (1s - longer % 1s) % 1s);
}

workload::Load default_load(const Cluster& cluster) {
  workload::Load load;
  const bool is_instances = cluster.load.kind == Load::Kind::process_instances;
  const double per_s = is_instances ? cluster.load.process_instances_per_s : cluster.load.appends_per_s;
  if (cluster.load.kind != Load::Kind::none) load.rates = {{Instant{}, per_s}};
  load.routing = is_instances ? workload::Routing::free : workload::Routing::even;
  load.state_fsyncs = product_of(cluster).state_fsyncs;
  if (cluster.profile.client_timeout > 0ns) load.timeout = cluster.profile.client_timeout;
  if (const clients::Rules rules = client_rules_of(cluster); rules.retries) {
    // Kafka's ProducerConfig: retry.backoff.ms and retry.backoff.max.ms. Each attempt ends with request.timeout.ms.
    load.retries = {.backoff = 100ms, .multiplier = 2, .longest_backoff = 1s, .after_timeout = true, .deadline = load.timeout};
    if (rules.keep_alive.most > 0ns) load.timeout = std::min(load.timeout, rules.keep_alive.most);
  }
  return load;
}

void resolve_incidents(const std::vector<IncidentDocument>& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (scenario.clusters.empty()) return;
  for (const IncidentDocument& written : document) {
    Incident incident;
    incident.name = *written.name;
    if (written.cluster.given) {
      std::vector<std::string> known;
      for (const Cluster& cluster : scenario.clusters) known.push_back(cluster.name);
      const auto found = std::find(known.begin(), known.end(), *written.cluster);
      if (found == known.end())
        context.error(written.cluster.place, "there is no cluster named '" + *written.cluster + "'" + did_you_mean(*written.cluster, known, context));
      else
        incident.cluster = static_cast<std::size_t>(found - known.begin());
    }
    incident.member_steps = resolve_member_steps(written.script, scenario, incident.script, context);
    std::optional<Scenario> grown;  // Faults may hit the brokers that are added.
    if (scales(incident.member_steps) && context.error_count() == 0) grown = with_room_for(incident.member_steps, scenario);
    resolve_script(take_component_faults(written.script, catalogs, scenario, incident, context), catalogs, incident.script, grown ? *grown : scenario, context);
    if (context.error_count() == 0) check_followers(written, incident, scenario, context);
    react_to_full_disks(scenario, incident);
    incident.load = default_load(scenario.clusters[incident.cluster]);
    resolve_load(written, incident);
    resolve_retries(written, incident, context);
    incident.length =
        written.length.given
            ? *written.length
            : std::max<Duration>(default_length(incident), std::chrono::ceil<std::chrono::seconds>(end_of_procedures(incident.script, scenario) * 4 / 3));
    if (!written.length.given) incident.length = std::max(incident.length, end_of_returns(incident, scenario));
    explain_defaults(written, incident, scenario.clusters[incident.cluster], context);
    for (const ScriptDocument& fault : written.script)
      if (fault.at.ok && *fault.at >= incident.length) context.warning(fault.at.place, "this is after the end of the incident");
    scenario.incidents.push_back(std::move(incident));
  }
}

Result<void> read_arrivals(std::string_view csv, const std::string& file, Incident& incident) {
  const auto table = read_csv(csv, file);
  if (!table) return fail(table.error());
  const auto column = std::find(table->names.begin(), table->names.end(), "at");
  if (column == table->names.end())
    return fail(Place{file, 1, 0}, "there is no column 'at'. It must give the seconds since the start of the incident, with one command per line");
  const auto index = static_cast<std::size_t>(column - table->names.begin());
  Errors errors;
  std::vector<Instant> instants;
  for (const CsvRecord& record : table->records) {
    Duration at{0};
    if (read_seconds_exactly(record.fields[index], at) && at >= 0ns) {
      instants.push_back(Instant{at});
    } else if (errors.size() < 20) {
      errors.push_back({Place{file, record.line, 0}, "expected seconds from the incident's start, not '" + record.fields[index].substr(0, 60) + "'"});
    }
  }
  if (errors.empty() && instants.empty()) errors.push_back({Place{file, 1, 0}, "no command comes"});
  if (!errors.empty()) return fail(std::move(errors));
  std::sort(instants.begin(), instants.end());
  incident.load.instants = std::move(instants);
  return {};
}

}  // namespace nines::scenarios
