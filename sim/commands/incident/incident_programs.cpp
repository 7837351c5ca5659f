#include "sim/commands/incident/incident_programs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "models/services/watch.hpp"
#include "models/world/clients/read_outages.hpp"
#include "models/world/clients/requests.hpp"
#include "models/world/clients/ways.hpp"
#include "models/world/site.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/incident_changes.hpp"
#include "sim/commands/incident/step_words.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* storage_name = "secondaryStorage";

// The mode of a change says here whether a process that it stops closes its connections.
constexpr std::uint16_t stops_silently = 0, stops_openly = 1;

struct Downtime {
  Instant from, to;
};

const Component* own_component(const Cluster& cluster, const char* name) {
  const auto found = std::find_if(cluster.components.begin(), cluster.components.end(),
                                  [&](const Component& one) { return one.spec.name == name && !one.of_management; });
  return found == cluster.components.end() ? nullptr : &*found;
}

// Adds a change for the beginning and one for the end of each time in which at least one of `all` lasts.
void add_merged(std::vector<Downtime> all, workload::Change::Kind begins, workload::Change::Kind ends, std::vector<workload::Change>& changes) {
  std::sort(all.begin(), all.end(), [](const Downtime& a, const Downtime& b) { return a.from < b.from; });
  for (std::size_t i = 0; i < all.size();) {
    Downtime merged = all[i++];
    for (; i < all.size() && all[i].from <= merged.to; ++i) merged.to = std::max(merged.to, all[i].to);
    changes.push_back({.at = merged.from, .kind = begins});
    changes.push_back({.at = merged.to, .kind = ends});
  }
}

// A capability counts as lost when half of its users have no token.
void halve_lifetime(services::Expression& expression) {
  if (std::exchange(expression.fades, false)) expression.grace /= 2;
  for (services::Expression& part : expression.parts) halve_lifetime(part);
}

// A cut around all brokers does not separate them from the programs next to them.
enum class Cuts : std::uint8_t { all, from_brokers };

// Applies the faults of one history to the programs.
class Programs {
 public:
  Programs(const Scenario& scenario, const Incident& incident, const world::Options& world, const world::Record& record)
      : scenario_(scenario), incident_(incident), world_(world), record_(record), cluster_(scenario.clusters[incident.cluster]), site_(world::site_of(world)) {}

  std::vector<services::CapabilityOutage> capability_outages() const {
    std::vector<failure::Change> changes = faults(Cuts::all);
    for (const world::BrokerChange& change : record_.broker_changes) {
      using enum world::BrokerChange::What;
      if (change.what != stopped && change.what != started) continue;
      changes.push_back({.at = change.at,
                         .element = {failure::Scope::broker, change.broker.value, 0},
                         .effect = failure::Effect::planned_stop,  // The script says which stops are crashes.
                         .stage = change.what == stopped ? failure::Stage::begin : failure::Stage::end});
    }
    std::vector<services::PartitionDown> downs;
    downs.reserve(record_.outages.size());
    for (const world::Outage& outage : record_.outages) downs.push_back({outage.partition.value, outage.start, outage.end});
    std::vector<services::ClusterDown> lockouts;
    lockouts.reserve(record_.lockouts.size());
    for (const world::Lockout& lockout : record_.lockouts) lockouts.push_back({lockout.cluster, lockout.start, lockout.end});
    services::Services services = world_.services;
    for (services::Capability& capability : services.capabilities) halve_lifetime(capability.works);
    const services::Watch watching = watch(std::move(services));
    std::vector<services::CapabilityOutage> all = watching.outages(changes, {}, downs, Instant{} + record_.horizon, lockouts);
    world::put_read_outages(world_, watching, changes, lockouts, record_, all);
    return all;
  }

  void add_gateways(std::vector<workload::Change>& changes) const {
    using Kind = workload::Change::Kind;
    const std::vector<std::uint32_t>& processes = world_.services.clients[incident_.cluster].gateways;
    for (std::uint16_t g = 0; g < processes.size(); ++g) {
      const std::vector<services::CapabilityOutage> outages = outages_of({.name = gateway_name, .processes = {processes[g]}}, Cuts::all);
      for (const services::CapabilityOutage& outage : outages) {
        changes.push_back({.at = outage.start, .kind = outage.mode == stops_openly ? Kind::gateway_stops : Kind::gateway_vanishes, .broker = g});
        changes.push_back({.at = outage.end, .kind = Kind::gateway_returns, .broker = g, .extra_delay = silence_left(g, outage.end)});
      }
      for (const Downtime pause : pauses_of(g)) {
        const auto covers = [&](Instant at) {
          return std::any_of(outages.begin(), outages.end(), [&](const auto& outage) { return outage.start <= at && at < outage.end; });
        };
        if (!covers(pause.from))
          changes.push_back({.at = pause.from, .kind = Kind::gateway_pauses, .broker = g, .extra_delay = pause.to - pause.from});
        if (!covers(pause.to)) changes.push_back({.at = pause.to, .kind = Kind::gateway_returns, .broker = g});
      }
    }
  }

  // The leaders that hold their clients' requests from a cut link on.
  std::set<BrokerId> stranded_at(Instant cut) const {
    std::set<BrokerId> all;
    for (const world::Outage& outage : record_.outages) {
      if (outage.start != cut) continue;
      if (const auto leader = world::stranded_leader(world_.clusters[incident_.cluster], record_, outage)) all.insert(*leader);
    }
    return all;
  }

  // When brokers are cut off from clients, and standalone gateways from brokers.
  void add_cuts(std::vector<workload::Change>& changes) const {
    using Kind = workload::Change::Kind;
    const std::vector<std::size_t> ours = brokers();
    const std::vector<world::Server> gateways = standalone_gateways(cluster_) > 0 ? entrances() : std::vector<world::Server>{};
    const auto add = [&](Downtime time, Kind begins, Kind ends, std::size_t broker, std::size_t to) {
      for (const auto& [at, kind] : {std::pair{time.from, begins}, std::pair{time.to, ends}})
        changes.push_back({.at = at, .kind = kind, .broker = static_cast<std::uint16_t>(broker), .to = static_cast<std::uint16_t>(to)});
    };
    for (const failure::ScriptedFault& fault : incident_.script) {
      if (!failure::is_cut(failure::effect_of(fault, world_.modes))) continue;
      const failure::Element cut = world::seen_by_clients(world_, incident_.cluster, failure::find_element(site_, fault.on).element, failure::Effect::cut);
      const std::set<BrokerId> stranded = stranded_at(time_of(fault).from);
      for (std::size_t b = 0; b < ours.size(); ++b) {
        const world::Server broker = world::server_of(world_, BrokerId{ours[b]});
        if (failure::is_link(cut.scope) ? stranded.contains(BrokerId{ours[b]}) : is_inside(site_, broker, cut.scope, cut.a))
          add(time_of(fault), Kind::broker_hidden, Kind::broker_seen, b, 0);
        for (std::size_t g = 0; g < gateways.size() && failure::is_link(cut.scope); ++g)
          if (separates(site_, cut, gateways[g], broker)) add(time_of(fault), Kind::gateway_link_cut, Kind::gateway_link_heals, g, b);
      }
    }
    for (const Incident::ComponentStop& stop : incident_.component_stops)
      for (std::size_t g = 0; stop.cut_from && g < gateways.size(); ++g)
        if (hits(stop, g)) add(time_of(stop), Kind::gateway_link_cut, Kind::gateway_link_heals, g, static_cast<std::size_t>(*stop.cut_from));
  }

  // When a program that clients need is down, or their tokens expire.
  void add_barriers(std::vector<workload::Change>& changes) const {
    using Kind = workload::Change::Kind;
    services::Services services = beside_brokers();
    std::erase_if(services.capabilities, [&](const services::Capability& one) { return one.name != start_name || one.cluster != incident_.cluster; });
    for (services::Capability& capability : services.capabilities) capability.load_share = 1;
    std::vector<services::Barrier> barriers;
    watch(std::move(services)).outages(faults(Cuts::all), {}, {}, Instant{} + record_.horizon, {}, &barriers);
    for (std::size_t i = 0; i < barriers.size(); ++i) {
      const services::Barrier& one = barriers[i];
      const double rest_s = one.last > one.first ? seconds(one.end - one.start) * (1 - one.first) / (one.last - one.first) : 0;
      changes.push_back({.at = one.start, .kind = Kind::access_lost, .extra_delay = from_seconds(rest_s), .loss = one.first});
      if (i + 1 == barriers.size() || barriers[i + 1].start > one.end) changes.push_back({.at = one.end, .kind = Kind::access_returns});
    }
  }

  world::ClientHistory client_history() const {
    std::vector<failure::Change> changes = faults(Cuts::all);
    std::vector<services::Barrier> barriers;
    if (cluster_.has_services) watch(beside_brokers()).outages(changes, {}, {}, Instant{} + record_.horizon, {}, &barriers);
    const auto is_of_program = [](const failure::Change& change) {
      return change.element.scope == failure::Scope::component || change.element.scope == failure::Scope::external;
    };
    // A fence follows the fault of the same instant.
    std::rotate(changes.begin(), changes.begin() + std::ssize(record_.fences), changes.end());
    std::erase_if(changes, is_of_program);
    std::ranges::stable_sort(changes, {}, &failure::Change::at);
    world::ClientHistory history(world::Plan(world_), incident_.cluster, changes, record_, barriers);
    // Only incidents can freeze the process of a gateway, or cut it off.
    for (const Incident::ComponentStop& stop : incident_.component_stops) {
      if (!stop.cut_from && !traits(stop.effect).pauses) continue;
      using enum clients::Disruption::Kind;
      const double share = 1 / std::max(1.0, static_cast<double>(entrances().size()));
      history.add(time_of(stop).from, {.kind = stop.cut_from ? leader_unreached : server_frozen, .length = stop.duration, .servers = share});
    }
    return history;
  }

  // Exporters run in turn, so either of two storages stops all exports (camunda-docs, issue 3473), unless operators have given up its region and
  // disabled its exporter.
  std::vector<Downtime> without_exports() const {
    std::vector<Downtime> all;
    if (own_component(cluster_, storage_name) == nullptr) return all;
    const auto index = static_cast<std::uint32_t>(&service(storage_name, false) - world_.services.components.data());
    for (const std::uint32_t one : storages_of(world_.services, index)) {
      services::Component storage = world_.services.components[one];
      const RegionId region = std::exchange(storage.region, std::nullopt).value_or(RegionId{});
      for (const auto& outage : outages_of(storage)) add_unless_given_up({outage.start, outage.end}, region, all);
    }
    return all;
  }

  // The storage loses the shares of its nodes that are down, where the bottleneck law says so too. Without a majority it stops instead.
  void add_storage_speed(std::vector<workload::Change>& changes) const {
    if (own_component(cluster_, storage_name) == nullptr || deployment_of(scenario_, world_, incident_.cluster).storage.nodes.empty()) return;
    const std::vector<std::uint32_t>& processes = service(storage_name, false).processes;
    std::map<Instant, int> steps;
    for (const std::uint32_t process : processes) {
      for (const services::CapabilityOutage& outage : outages_of({.name = storage_name, .processes = {process}})) {
        ++steps[outage.start];
        --steps[outage.end];
      }
    }
    const auto all = static_cast<int>(processes.size());
    int down = 0;
    double before = 0;
    for (const auto& [at, step] : steps) {
      down += step;
      const double loss = 2 * down < all ? static_cast<double>(down) / all : 0;
      if (loss != std::exchange(before, loss)) changes.push_back({.at = at, .kind = workload::Change::Kind::storage_speed, .loss = loss});
    }
  }

 private:
  const services::Component& service(const std::string& name, bool of_management) const {
    const std::string full = (of_management ? "management." : scenario_.clusters.size() > 1 ? cluster_.name + '.' : std::string()) + name;
    const auto& all = world_.services.components;
    const auto found = std::find_if(all.begin(), all.end(), [&](const services::Component& one) { return one.name == full; });
    SIM_CHECK(found != all.end(), "a component of the scenario is not among the services of its world");
    return *found;
  }

  template <class Fault>
  static Downtime time_of(const Fault& fault) {
    return {Instant{std::max(fault.at, Duration{0})}, Instant{fault.at + fault.duration}};
  }

  std::vector<world::Server> entrances() const { return world::entrances_of(world_, incident_.cluster); }

  // For how long after `at` the first machine of a gateway stays silent. The gateway may run on another one by then.
  Duration silence_left(std::size_t gateway, Instant at) const {
    const world::Server server = entrances()[gateway];
    Instant until = at;
    for (const failure::ScriptedFault& fault : incident_.script) {
      const failure::Effect effect = failure::effect_of(fault, world_.modes);
      const failure::Element element = world::seen_by_clients(world_, incident_.cluster, failure::find_element(site_, fault.on).element, effect);
      const bool silences = world::symptom_of(element.scope, effect) == world::Symptom::silence && is_inside(site_, server, element.scope, element.a);
      if (silences && time_of(fault).from < at) until = std::max(until, time_of(fault).to);
    }
    return until - at;
  }

  std::vector<Downtime> pauses_of(std::size_t gateway) const {
    const world::Server server = entrances()[gateway];
    std::vector<Downtime> pauses;
    for (const failure::ScriptedFault& fault : incident_.script) {
      const failure::Element element = failure::find_element(site_, fault.on).element;
      if (world::symptom_of(element.scope, failure::effect_of(fault, world_.modes)) == world::Symptom::standstill &&
          is_inside(site_, server, element.scope, element.a))
        pauses.push_back(time_of(fault));
    }
    for (const Incident::ComponentStop& stop : incident_.component_stops)
      if (traits(stop.effect).pauses && hits(stop, gateway)) pauses.push_back(time_of(stop));
    return pauses;
  }

  // Whether the fault hits the process with this number of its component.
  bool hits(const Incident::ComponentStop& stop, std::size_t number) const {
    if (stop.process && number != static_cast<std::size_t>(*stop.process)) return false;
    return stop.region.empty() || world_.topology.regions[region_of(service(stop.component, stop.of_management).processes[number]).index()].name == stop.region;
  }

  RegionId region_of(std::uint32_t process) const {
    return world_.topology.zones[world_.topology.nodes[world_.services.processes[process].node.index()].zone.index()].region;
  }

  std::vector<std::size_t> brokers() const {
    std::vector<std::size_t> all(static_cast<std::size_t>(cluster_.brokers));
    for (std::size_t b = 0; b < all.size(); ++b) all[b] = first_broker(scenario_, incident_.cluster) + b;
    return all;
  }

  void add_unless_given_up(Downtime down, RegionId region, std::vector<Downtime>& all) const {
    for (const ProcedureRun run : runs_of(record_, incident_.cluster)) {
      const auto when = [&](world::Step::What what) {
        const auto found = std::find_if(run.begin(), run.end(), [&](const world::Step& step) { return step.what == what; });
        return found == run.end() ? never : found->at;
      };
      const Instant forced = when(world::Step::What::forced), whole = when(world::Step::What::whole);
      if (!region.exists() || run.front().region != region || forced >= down.to || whole <= down.from) continue;
      if (down.from < forced) all.push_back({down.from, forced});
      down.from = whole;
    }
    if (down.from < down.to) all.push_back(down);
  }

  std::vector<failure::Change> faults(Cuts cuts) const {
    std::vector<failure::Change> changes = record_.fences;
    for (failure::Change& fence : changes) fence.mode = stops_openly;
    const auto add = [&](Duration at, Duration duration, const std::vector<std::string>& on, failure::Effect effect, std::uint16_t mode) {
      const failure::Element element = failure::find_element(site_, on).element;
      changes.push_back({Instant{std::max(at, Duration{0})}, element, effect, failure::Stage::begin, mode});
      changes.push_back({Instant{at + duration}, element, effect, failure::Stage::end, mode});
    };
    const std::vector<std::size_t> ours = brokers();
    for (const failure::ScriptedFault& fault : incident_.script) {
      const failure::Effect effect = failure::effect_of(fault, world_.modes);
      const auto is_inside = [&](std::size_t broker) { return holds(world_, fault.on.front(), broker); };
      if (cuts == Cuts::from_brokers && failure::is_cut(effect) && std::all_of(ours.begin(), ours.end(), is_inside)) continue;
      add(fault.at, fault.duration, fault.on, effect, traits(effect).planned ? stops_openly : stops_silently);
    }
    for (const Incident::ComponentStop& stop : incident_.component_stops) {
      const std::vector<std::uint32_t>& processes = service(stop.component, stop.of_management).processes;
      for (std::size_t p = 0; p < processes.size() && !stop.cut_from; ++p)
        if (hits(stop, p))
          add(stop.at, stop.duration, {world_.services.processes[processes[p]].name}, stop.effect, traits(stop.effect).stops ? stops_openly : stops_silently);
    }
    return changes;
  }

  services::Watch watch(services::Services services) const {
    std::vector<std::uint32_t> first_partition{0};
    for (const world::Cluster& cluster : world_.clusters)
      first_partition.push_back(first_partition.back() + static_cast<std::uint32_t>(cluster.partitions.size()));
    return {std::move(services), site_, std::move(first_partition), 0};
  }

  // Brokers and partitions count as working here, because the simulation of commands has their faults already.
  services::Services beside_brokers() const {
    services::Services services = world_.services;
    for (services::Component& one : services.components)
      if (!one.brokers.empty()) one.needed = 0;
    return services;
  }

  // When a component would not work.
  std::vector<services::CapabilityOutage> outages_of(services::Component component, Cuts cuts = Cuts::from_brokers) const {
    services::Services services = beside_brokers();
    if (!component.brokers.empty()) component.needed = 0;
    services.components.push_back(std::move(component));
    services.capabilities = {{.name = "works", .works = services::component(static_cast<std::uint32_t>(services.components.size() - 1))}};
    return watch(std::move(services)).outages(faults(cuts), {}, {}, Instant{} + record_.horizon);
  }

  const Scenario& scenario_;
  const Incident& incident_;
  const world::Options& world_;
  const world::Record& record_;
  const Cluster& cluster_;
  failure::Site site_;
};

}  // namespace

std::vector<workload::Change> program_changes(const Scenario& scenario, const Incident& incident, const world::Options& world, const world::Record& record) {
  using Kind = workload::Change::Kind;
  std::vector<workload::Change> changes;
  std::vector<Downtime> without_exports;
  const Programs programs(scenario, incident, world, record);
  programs.add_cuts(changes);
  if (!world.services.components.empty()) {
    programs.add_gateways(changes);
    programs.add_storage_speed(changes);
    without_exports = programs.without_exports();
  }
  if (accepts_no_writes(scenario, world, incident.cluster))
    changes.push_back({.at = Instant{}, .kind = Kind::access_lost, .loss = 1});
  else if (!world.services.components.empty())
    programs.add_barriers(changes);
  for (const Incident::ExportStop& stop : incident.export_stops) without_exports.push_back({Instant{stop.at}, Instant{stop.at + stop.duration}});
  add_merged(std::move(without_exports), Kind::export_stops, Kind::export_resumes, changes);
  return changes;
}

std::vector<LostCapability> lost_capabilities(const Scenario& scenario, const Played& played) {
  std::vector<LostCapability> lost;
  if (played.world.services.components.empty()) return lost;
  for (const services::CapabilityOutage& outage : Programs(scenario, played.incident, played.world, played.record).capability_outages()) {
    const services::Capability& capability = played.world.services.capabilities[outage.capability];
    const bool is_of_all = capability.name == analysis::named::every_cluster || capability.name == analysis::named::some_cluster;
    if (is_of_all || (capability.cluster && *capability.cluster != played.incident.cluster)) continue;
    if (lost.empty() || lost.back().name != capability.name) lost.push_back({capability.name, outage.start});
    lost.back().length += outage.end - outage.start;
  }
  std::stable_sort(lost.begin(), lost.end(), [](const LostCapability& a, const LostCapability& b) { return a.length > b.length; });
  return lost;
}

world::ClientHistory client_history(const Scenario& scenario, const Played& played) {
  return Programs(scenario, played.incident, played.world, played.record).client_history();
}

}  // namespace nines::scenarios
