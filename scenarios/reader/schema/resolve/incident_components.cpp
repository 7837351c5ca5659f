#include "scenarios/reader/schema/resolve/incident_components.hpp"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/resolve/platform_procedures.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/script_terms.hpp"

namespace nines::scenarios {
namespace {

const Component* component_called(const std::vector<Component>& components, const std::string& name) {
  const auto found = std::find_if(components.begin(), components.end(), [&](const Component& one) { return one.spec.name == name; });
  return found == components.end() ? nullptr : &*found;
}

class ComponentFaults {
 public:
  ComponentFaults(const Catalogs& catalogs, const Scenario& scenario, Incident& incident, Context& context)
      : catalogs_(catalogs), scenario_(scenario), cluster_(scenario.clusters[incident.cluster]), incident_(incident), context_(context) {}

  // Returns false if the fault hits brokers or what they run on.
  bool take(const ScriptDocument& fault) {
    if (!fault.fault.ok) return false;
    const bool is_complete = fault.on.ok && !fault.on->empty() && fault.at.ok;
    const auto stops_exports = [&](const failure::Mode& mode) { return mode.name == *fault.fault && mode.effect == failure::Effect::export_stop; };
    if (*fault.fault == "export-stop" || std::any_of(scenario_.faults.begin(), scenario_.faults.end(), stops_exports)) {
      if (is_complete) add_export_stop(fault);
      return true;
    }
    if (!is_complete) return false;
    if (*fault.fault == upgrade_mode && *fault.on->front() == cluster_.name && fault.lasts.ok) add_updates(fault);
    const failure::Mode* mode = component_mode(*fault.fault);
    if (std::none_of(fault.on->begin(), fault.on->end(), [&](const auto& name) { return names_a_component(*name); })) {
      if (mode != nullptr) context_.error(fault.on.place, "'" + *fault.fault + "' hits a component, such as 'secondaryStorage' or 'gateway/0'");
      return mode != nullptr;
    }
    const auto is_gateway = [](const Written<std::string>& name) { return name->substr(0, name->find('/')) == gateway_name; };
    const std::vector<Written<std::string>>& on = *fault.on;
    const bool cuts = *fault.fault == "cut", pauses = *fault.fault == "pause" && is_gateway(on.front());
    if (mode == nullptr && !cuts && !pauses && *fault.fault != "stop" && *fault.fault != "planned-stop")
      context_.error(fault.fault.place, "expected stop, planned-stop, cut or a failure mode of components; a gateway can also be paused");
    else if (cuts && on.size() == 2 && is_gateway(on.front()) != is_gateway(on.back()))
      add_link_cut(fault, is_gateway(on.front()) ? 0 : 1);
    else if (on.size() > 1)
      context_.error(fault.on.place, "a fault hits one component or process; write a separate fault for each");
    else
      add_stop(fault, on.front(), cuts ? failure::Effect::cut : pauses ? failure::Effect::pause : failure::Effect::stop);
    return true;
  }

 private:
  // All components begin at once, and each takes one process after the other.
  void add_updates(const ScriptDocument& fault) {
    const Duration each = duration_of(fault);
    for (const Component& component : cluster_.components) {
      const ComponentSpec& spec = component.spec;
      Duration at = *fault.at;
      for (int p = 0; component.stops_in_updates() && p < spec.replicas && at < year; ++p, at += each)
        incident_.component_stops.push_back({.at = at, .duration = each, .on = fmt::format("{}/{}", spec.name, p), .component = spec.name, .process = p});
    }
  }

  void add_export_stop(const ScriptDocument& fault) {
    if (fault.on->size() != 1 || *fault.on->front() != cluster_.name)
      context_.error(fault.on.place, "an export-stop hits the cluster whose commands are simulated: '" + cluster_.name + "'");
    if (!cluster_.exports()) context_.warning(fault.fault.place, "'export-stop' has no effect without a secondary storage");
    incident_.export_stops.push_back({*fault.at, duration_of(fault)});
  }

  // A script may also use a mode of the catalogue that is switched off.
  const failure::Mode* component_mode(const std::string& name) const {
    const FaultCatalog* catalog = find_catalog(catalogs_, scenario_.catalogs.faults);
    for (const auto* modes : {&scenario_.faults, catalog == nullptr ? &scenario_.faults : &catalog->modes})
      for (const failure::Mode& mode : *modes)
        if (mode.name == name) return mode.scope == failure::Scope::component || mode.scope == failure::Scope::external ? &mode : nullptr;
    return nullptr;
  }

  // The names of clusters, regions and pools in a zone take precedence.
  bool names_a_component(const std::string& name) const {
    const std::string head = name.substr(0, name.find('/'));
    const auto has_head = [&](const auto& all) { return std::any_of(all.begin(), all.end(), [&](const auto& one) { return one.name == head; }); };
    if (has_head(scenario_.clusters) || has_head(scenario_.topology.regions) || std::count(name.begin(), name.end(), '/') > 1) return false;
    return std::any_of(catalogs_.services.begin(), catalogs_.services.end(), [&](const ServiceCatalog& one) { return has_head(one.components); });
  }

  // `gateway` is its position among the two ends.
  void add_link_cut(const ScriptDocument& fault, std::size_t gateway) {
    const Written<std::string>& other = (*fault.on)[1 - gateway];
    for (int b = 0; b < cluster_.brokers; ++b)
      if (*other == fmt::format("{}/{}", cluster_.name, b) || (scenario_.clusters.size() == 1 && *other == fmt::format("broker-{}", b)))
        return add_stop(fault, (*fault.on)[gateway], failure::Effect::cut, b);
    context_.error(other.place, fmt::format("a gateway has links to brokers: expected one from '{0}/0' to '{0}/{1}'", cluster_.name, cluster_.brokers - 1));
  }

  void add_stop(const ScriptDocument& fault, const Written<std::string>& on, failure::Effect effect, std::optional<int> cut_from = {}) {
    const std::size_t slash = on->find('/');
    const std::string name = on->substr(0, slash);
    Incident::ComponentStop stop{.at = *fault.at, .duration = duration_of(fault), .on = *on, .component = name, .effect = effect, .cut_from = cut_from};
    const Component* component = component_called(cluster_.components, name);
    stop.of_management = component == nullptr || component->of_management;
    if (stop.of_management) {
      if (component != nullptr) stop.component = component->spec.managed_as;
      component = scenario_.management ? component_called(scenario_.management->components, stop.component) : nullptr;
    }
    const std::string part = slash == std::string::npos ? std::string() : on->substr(slash + 1);
    if (component == nullptr && name == "secondaryStorage" && !cluster_.has_services && cluster_.exports() && (part.empty() || has_brokers_in(part)))
      incident_.export_stops.push_back({stop.at, stop.duration});
    else if (component == nullptr)
      context_.error(on.place, cluster_.has_services
                                   ? fmt::format("'{}' runs no component '{}'", cluster_.name, name)
                                   : fmt::format("'{}' needs the key '{}.components'; '{{}}' gives the product's defaults", *on, cluster_.path));
    else if (component->spec.runs == Runs::brokers)
      context_.error(on.place, fmt::format("'{}' runs in the brokers: stop a broker, or write '{}: {{runs: process}}' under components", name, name));
    else if (slash == std::string::npos || narrow(stop, *component, part, on.place))
      incident_.component_stops.push_back(std::move(stop));
  }

  bool has_nodes_in(const std::string& pool, const std::string& region) const {
    for (const NodePool& one : scenario_.topology.pools)
      for (const std::string& zone : one.occupied)
        if (one.name == pool && zone.starts_with(region + '/')) return true;
    return false;
  }
  bool has_brokers_in(const std::string& region) const {
    return std::any_of(cluster_.pools.begin(), cluster_.pools.end(), [&](const std::string& pool) { return has_nodes_in(pool, region); });
  }

  // Restricts the stop to the process or region that `part` names.
  bool narrow(Incident::ComponentStop& stop, const Component& component, const std::string& part, const Place& place) {
    const std::string name = stop.on.substr(0, stop.on.find('/'));
    if (component.spec.runs == Runs::external) return context_.error(place, fmt::format("an external service fails as a whole: write '{}'", name));
    if (const auto number = read_whole(part); number && *number >= 0 && *number < component.spec.replicas)
      stop.process = static_cast<int>(*number);
    else if (has_nodes_in(component.node_pool, part))
      stop.region = part;
    else
      return context_.error(place, fmt::format("expected '{0}', a process from '{0}/0' to '{0}/{1}', or '{0}/REGION' for a region of the pool '{2}'",
                                               name, component.spec.replicas - 1, component.node_pool));
    return true;
  }

  const Catalogs& catalogs_;
  const Scenario& scenario_;
  const Cluster& cluster_;
  Incident& incident_;
  Context& context_;
};

}  // namespace

std::vector<ScriptDocument> take_component_faults(const std::vector<ScriptDocument>& script, const Catalogs& catalogs, const Scenario& scenario,
                                                  Incident& incident, Context& context) {
  ComponentFaults faults(catalogs, scenario, incident, context);
  std::vector<ScriptDocument> others;
  for (const ScriptDocument& fault : script)
    if (fault.step.given || !fault.fault.ok || !fault.on.ok || !faults.take(fault)) others.push_back(fault);
  return others;
}

}  // namespace nines::scenarios
