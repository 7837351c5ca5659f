#include <algorithm>
#include <array>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/data_lifetime.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/resolve/data_faults.hpp"
#include "scenarios/reader/schema/resolve/evictions.hpp"
#include "scenarios/reader/schema/resolve/platform_procedures.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/resolve/sick_faults.hpp"
#include "scenarios/reader/schema/script_terms.hpp"

namespace nines::scenarios {

const FaultCatalog* find_catalog(const Catalogs& catalogs, std::string_view name) {
  for (const auto& catalog : catalogs.faults)
    if (catalog.name == name) return &catalog;
  return nullptr;
}

namespace {

constexpr std::array<std::string_view, 16> effects{"stop",        "planned-stop", "pause",         "cut",          "cut-out",   "cut-one-way",
                                                   "replace",     "stop-empty",   "planned-empty", "corrupt",      "hung-disk", "cut-clients",
                                                   "export-stop", "slow-disk",    "slow-cpu",      full_disk_fault};

// The element that a script names. `name` is its name in the simulated world. Without a scope, there is no such element.
struct Element {
  std::string name;
  std::optional<failure::Scope> scope;
};

std::optional<int> number_behind(std::string_view text, std::string_view prefix, int end) {
  if (text.rfind(prefix, 0) != 0) return std::nullopt;
  const auto number = read_whole(text.substr(prefix.size()));
  if (!number || *number < 0 || *number >= end) return std::nullopt;
  return static_cast<int>(*number);
}

Element find_element(std::string_view name, const Scenario& scenario) {
  using enum failure::Scope;
  for (const auto& region : scenario.topology.regions) {
    if (region.name == name) return {region.name, failure::Scope::region};
    for (const auto& zone : region.zones) {
      if (zone.name == name) return {zone.name, failure::Scope::zone};
      for (const auto& rack : zone.racks)
        if (rack == name) return {rack, failure::Scope::rack};
    }
  }
  for (const auto& cluster : scenario.clusters) {
    if (cluster.name == name) return {cluster.name, failure::Scope::cluster};
    if (number_behind(name, cluster.name + '/', cluster.brokers)) return {std::string(name), broker};
    if (number_behind(name, controller_prefix(cluster), controllers_apart(cluster))) return {std::string(name), broker};
    if (scenario.clusters.size() > 1) continue;
    if (number_behind(name, "controller-", controllers_apart(cluster))) return {cluster.name + '/' + std::string(name), broker};
    if (const auto number = number_behind(name, "broker-", cluster.brokers)) return {cluster.name + '/' + std::to_string(*number), broker};
  }
  for (const auto& pool : scenario.topology.pools)
    if (number_behind(name, pool.name + '-', pool.nodes)) return {std::string(name), node};
  for (const auto& pool : scenario.topology.pools)
    for (const auto& zone : pool.occupied)
      if (name.size() == pool.name.size() + 1 + zone.size() && name.starts_with(pool.name + '/') && name.ends_with(zone))
        return {std::string(name), pool_in_zone};
  for (const auto& area : scenario.topology.regions)
    if (name == "spot/" + area.name) return {std::string(name), spot_in_region};
  if (name == "backbone") return {std::string(name), backbone};
  return {};
}

// The scope that `leader/node`, `leader/zone` or `leader/region` names.
std::optional<failure::Scope> scope_of_leader(std::string_view name) {
  for (const failure::Scope scope : {failure::Scope::node, failure::Scope::zone, failure::Scope::region})
    if (name == std::string("leader/") + Enum<failure::Scope>::word(scope)) return scope;
  return std::nullopt;
}

bool is_role(std::string_view name) { return name == "leader" || name == "follower" || scope_of_leader(name); }

// What `on: leader` or `on: follower` stands for: its place that has the scope of the failure mode, or else the broker itself.
Element role_element(std::string_view role, const std::string& fault, const std::vector<failure::Mode>& modes, const FaultCatalog* catalog) {
  failure::Scope scope = failure::Scope::broker;
  for (const auto* known : {catalog == nullptr ? &modes : &catalog->modes, &modes})
    for (const failure::Mode& mode : *known)
      if (mode.name == fault) scope = mode.scope;
  if (scope == failure::Scope::zone_pair) scope = failure::Scope::zone;
  if (scope == failure::Scope::region_pair) scope = failure::Scope::region;
  scope = scope_of_leader(role).value_or(scope);
  const auto& places = role == "follower" ? follower_places : leader_places;
  auto place = std::ranges::find(places, scope, &LeaderPlace::scope);
  if (place == places.end()) place = places.begin();
  return {std::string(place->name), place->scope};
}

// The number and the kind of the elements that one fault of a scope hits.
struct Target {
  std::size_t count;
  failure::Scope kind;
};
Target target_of(failure::Scope scope) {
  using enum failure::Scope;
  if (scope == zone_pair) return {2, zone};
  if (scope == region_pair) return {2, region};
  return {1, scope};
}

void check_target(const std::string& fault, const Target& target, const std::vector<Element>& elements, const Place& place, Context& context) {
  const auto fits = [&](const Element& element) { return *element.scope == target.kind; };
  if (elements.size() == target.count && std::all_of(elements.begin(), elements.end(), fits)) return;
  const char* kind = Enum<failure::Scope>::word(target.kind);
  context.error(place, "'" + fault + "' hits " + (target.count == 2 ? "two " : "one ") + kind + (target.count == 2 ? "s" : ""));
}

// A script may name an effect instead of a failure mode. It hits one element, but a cut may also lie between two brokers, zones or regions.
void check_effect_target(const std::string& effect, const std::vector<Element>& elements, const Place& place, Context& context) {
  using enum failure::Scope;
  const bool is_cut = failure::is_cut(failure::effect_named(effect));
  if (const char* why = elements.empty() ? nullptr : misplaced(failure::effect_named(effect), *elements[0].scope)) {
    context.error(place, why);
    return;
  }
  if (elements.size() > (is_cut ? 2u : 1u)) {
    context.error(place, "'" + effect + "' hits " + (is_cut ? "one element, or the link between two" : "one element"));
    return;
  }
  if (elements.size() < 2) return;
  const failure::Scope kind = *elements[0].scope;
  if (kind != *elements[1].scope || (kind != broker && kind != zone && kind != region))
    context.error(place, "a link must connect two brokers, two zones or two regions");
  else if (elements[0].name == elements[1].name)
    context.error(place, "a link must connect two different elements");
}

// For a fault that names an effect. `mode` is null unless the script has named a mode that is switched off.
void follow_lifetime(const failure::Mode* mode, failure::Scope scope, const Scenario& scenario, failure::ScriptedFault& fault) {
  const failure::Effect named = failure::effect_named(fault.mode);
  const bool replaces_node = mode != nullptr && mode->name == replacement_mode;
  const std::optional<failure::Holder> ends = replaces_node ? failure::Holder::node : mode != nullptr ? mode->ends : std::nullopt;
  if (const failure::Effect effect = DataLifetime(scenario).effect_of(named, scope, ends); effect != named)
    fault.mode = Enum<failure::Effect>::word(effect);
}

// The path in the scenario that sets this failure mode.
std::string path_of(const failure::Mode& mode) {
  const std::size_t slash = mode.name.find('/');
  if (slash == std::string::npos) return "faults." + mode.name;
  return "topology.nodePools." + mode.name.substr(0, slash) + ".faults." + mode.name.substr(slash + 1);
}

// Failure modes that share a repair crew must agree on the number of crews.
void check_crews(const std::vector<failure::Mode>& modes, const Place& place, Context& context) {
  for (const auto& mode : modes) {
    if (mode.repair.crew.empty()) continue;
    const auto first = std::find_if(modes.begin(), modes.end(), [&](const failure::Mode& other) { return other.repair.crew == mode.repair.crew; });
    if (first->repair.crews != mode.repair.crews)
      context.error(Place{place.file, 0, 0}, "'" + first->name + "' and '" + mode.name + "' share the crew '" + mode.repair.crew +
                                                 "', but one gives " + std::to_string(first->repair.crews) + " crews, the other " +
                                                 std::to_string(mode.repair.crews));
  }
}

// Warns of one-way cuts in clusters without pre-votes and vote leases. Members that do not receive their leader's messages start elections for as
// long as the cut lasts, and the simulation cannot skip any of these.
void warn_of_endless_elections(const std::vector<ModeDocument>& modes, const Scenario& scenario, Context& context) {
  const auto unseats = [](const Cluster& cluster) {
    return cluster.profile.pre_vote == raft::PreVote::off && cluster.profile.vote_lease == raft::VoteLease::off;
  };
  const auto cluster = std::find_if(scenario.clusters.begin(), scenario.clusters.end(), unseats);
  if (cluster == scenario.clusters.end()) return;
  for (const ModeDocument& mode : modes)
    if (mode.effect.ok && *mode.effect == failure::Effect::cut_one_way)
      context.warning(mode.effect.place, "'" + cluster->profile_name +
                                             "' has neither pre-votes nor vote leases, so elections may repeat for as long as this link failure "
                                             "lasts. Each one is simulated, so long or frequent link failures can make the run take minutes");
}

}  // namespace

bool is_unfelt(const failure::Mode& mode, const Scenario& scenario) {
  const bool spares_local_clients = mode.effect == failure::Effect::cut_clients && mode.scope != failure::Scope::broker;
  return spares_local_clients && !mode.recorded && scenario.topology.clients == Clients::inside;
}

std::string mode_text(const failure::Mode& mode) {
  std::string out = std::string(Enum<failure::Effect>::word(mode.effect)) + " of a " + Enum<failure::Scope>::word(mode.scope) + ", up " +
                    mode.up_time.text() + ", down " + mode.duration.text();
  if (mode.escalation)
    out += std::string(", of its whole ") + Enum<failure::Scope>::word(mode.escalation->to) + " with probability " + number_text(mode.escalation->probability);
  for (const std::string& pool : mode.pools) out += (&pool == &mode.pools.front() ? ", on nodes of " : " and ") + pool;
  if (mode.repair.people) out += ", repaired by operators";
  if (!mode.repair.crew.empty()) out += ", " + std::to_string(mode.repair.crews) + " at a time by " + mode.repair.crew;
  if (const auto& parts = mode.repair.parts)
    out += ", " + std::to_string(parts->spares) + (parts->spares == 1 ? " spare" : " spares") + " on the shelf and another in " + parts->delivery.text();
  if (mode.effect == failure::Effect::lossy || mode.effect == failure::Effect::slow_cpu) out += ", loss " + number_text(mode.loss);
  if (mode.effect == failure::Effect::slow || mode.effect == failure::Effect::slow_disk)
    out += ", " + number_text(seconds(mode.extra_delay)) + "s slower";
  return out;
}

void resolve_faults(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (document.catalogs.faults.ok) {
    scenario.catalogs.faults = *document.catalogs.faults;
    const FaultCatalog* catalog = find_catalog(catalogs, scenario.catalogs.faults);
    if (catalog != nullptr) {
      scenario.faults = catalog->modes;
    } else if (scenario.catalogs.faults != "none") {
      std::vector<std::string> known{"none"};
      for (const auto& each : catalogs.faults) known.push_back(each.name);
      context.error(document.catalogs.faults.place,
                    "there is no failure catalogue named '" + scenario.catalogs.faults + "'" + did_you_mean(scenario.catalogs.faults, known, context));
    }
  }
  add_evictions(document, scenario, context);
  for (const auto& written : document.faults.modes) {
    const auto found =
        std::find_if(scenario.faults.begin(), scenario.faults.end(), [&](const failure::Mode& mode) { return mode.name == *written.name; });
    if (found == scenario.faults.end()) {
      std::vector<std::string> known;
      for (const auto& mode : scenario.faults) known.push_back(mode.name);
      const std::string near = nearest(*written.name, known);
      if (written.off.ok) {
        context.error(written.name.place, "the failure catalogue has no '" + *written.name + "' to switch off" + did_you_mean(*written.name, known, context));
      } else if (!near.empty() && !(written.scope.given && written.effect.given)) {
        context.error(written.name.place, "the failure catalogue has no '" + *written.name + "'; did you mean '" + near +
                                              "'? A mode of your own needs scope, effect, rate and duration");
      } else if (check_new_mode(written, written.name.place, context)) {
        failure::Mode mode = new_mode(*written.name);
        if (apply(written, mode, context)) scenario.faults.push_back(std::move(mode));
      }
      continue;
    }
    if (written.off.ok) {
      scenario.faults.erase(found);
      continue;
    }
    apply(written, *found, context);
  }
  follow_larger_modes(document, find_catalog(catalogs, scenario.catalogs.faults), scenario);
  warn_of_endless_elections(document.faults.modes, scenario, context);
  for (const ModeDocument& mode : document.faults.modes)
    if (analysis::is_name_of_recovery(*mode.name))
      context.warning(mode.name.place,
                      "rto." + *mode.name + " and rpo." + *mode.name + " describe the procedure, not this fault; rename the fault to get its figures");
  resolve_pool_faults(document, catalogs, scenario, context);
  keep_network_volumes(document, scenario);
  lose_disks_with_nodes(scenario);
  confine_evictions(document, scenario, context);
  add_platform_procedures(document, scenario, context);
  check_crews(scenario.faults, document.catalogs.faults.place, context);
  resolve_trace(document.faults.trace, scenario, context);
  for (const auto& mode : scenario.faults)
    if (const std::string path = path_of(mode); context.only == nullptr || context.explains(path))  // Most points of a sweep need no text.
      context.explain_default(path, mode_text(mode), mode.source);
}

void resolve_script(const std::vector<ScriptDocument>& document, const Catalogs& catalogs, std::vector<failure::ScriptedFault>& script,
                    const Scenario& scenario, Context& context) {
  std::vector<failure::Mode> modes = scenario.faults;  // Scripts can hit brokers and what they run on, but no other services.
  std::erase_if(modes, [](const failure::Mode& mode) { return mode.scope == failure::Scope::component || mode.scope == failure::Scope::external; });
  const FaultCatalog* catalog = find_catalog(catalogs, scenario.catalogs.faults);
  const Duration horizon = from_seconds(scenario.simulation.years * seconds(year));
  for (const auto& written : document) {
    if (!written.fault.ok || !written.on.ok || !written.at.ok) continue;
    failure::ScriptedFault fault{.at = *written.at, .mode = *written.fault, .on = {}, .duration = duration_of(written)};
    std::vector<Element> elements;
    bool good = true;
    for (const auto& name : *written.on) {
      elements.push_back(find_element(*name, scenario));
      if (!elements.back().scope && is_role(*name)) {
        elements.back() = role_element(*name, *written.fault, modes, catalog);
        const auto is_named = [&](const auto& other) { return find_element(*other, scenario).scope.has_value(); };
        if (&script == &scenario.script)
          good = context.error(name.place, "only the script of an incident can name the '" + *name + "'; name a broker, such as 'broker-0'");
        else if (std::ranges::any_of(*written.on, is_named))
          good = context.error(name.place, "'" + *name + "' could be the same as the other end of the link; write [leader, follower], or name both");
      }
      if (!elements.back().scope)
        good = context.error(name.place, "there is no element named '" + *name +
                                             "'; expected a region, a zone 'region/zone', a broker 'broker-0' or 'cluster/0', a node 'pool-0', a "
                                             "pool in a zone 'pool/region/zone', a cluster" +
                                             (&script == &scenario.script ? " or 'backbone'" : ", 'backbone', 'leader' or 'follower'"));
      fault.on.push_back(elements.back().name);
    }
    if (!good) continue;
    const auto named = [&](const failure::Mode& each) { return each.name == *written.fault; };
    const failure::Mode* mode = nullptr;
    if (const auto active = std::find_if(modes.begin(), modes.end(), named); active != modes.end()) {
      mode = &*active;
      // The world does not have these modes.
      if (is_unfelt(*mode, scenario) || mode->effect == failure::Effect::export_stop) fault.mode = Enum<failure::Effect>::word(mode->effect);
    } else if (catalog != nullptr) {  // A script may use a mode that is switched off. The fault then names the mode's effect instead.
      const auto silent = std::find_if(catalog->modes.begin(), catalog->modes.end(), named);
      if (silent != catalog->modes.end()) {
        mode = &*silent;
        fault.mode = Enum<failure::Effect>::word(mode->effect);
        if (traits(mode->effect).slows && (fault.mode != mode->name || traits(mode->effect).slows_links()))
          context.error(written.fault.place, "'" + *written.fault + "' is switched off, so its delay or loss is unknown");
      }
    }
    const bool names_cluster = elements.size() == 1 && elements.front().scope == failure::Scope::cluster;
    if (names_cluster && *written.fault == upgrade_mode && (mode == nullptr || (!mode->rollout && mode->scope != failure::Scope::cluster))) {
      context.error(written.on.place, "an update of a whole cluster needs 'operations.upgrades', such as 'operations: {upgrades: {every: 30days}}'");
    } else if (mode != nullptr) {
      check_target(*written.fault, target_of(mode->rollout && names_cluster ? failure::Scope::cluster : mode->scope), elements, written.on.place, context);
    } else if (std::find(effects.begin(), effects.end(), fault.mode) == effects.end()) {
      std::vector<std::string> known(effects.begin(), effects.end());
      for (const auto& each : modes)
        if (std::ranges::count(effects, each.name) == 0) known.push_back(each.name);
      context.error(written.fault.place, "there is no fault named '" + fault.mode + "'" + did_you_mean(fault.mode, known, context));
    } else if (fault.mode == full_disk_fault) {
      fault.is_of_full_disk = true;
      check_target(fault.mode, {1, failure::Scope::broker}, elements, written.on.place, context);
      if (&script == &scenario.script) context.error(written.fault.place, "only the script of an incident can fill a disk");
    } else {
      check_effect_target(fault.mode, elements, written.on.place, context);
    }
    if (failure::mode_of(fault, modes) == nullptr && !elements.empty()) follow_lifetime(mode, *elements.front().scope, scenario, fault);
    if (mode != nullptr && (mode->rollout || mode->replacement) && !written.lasts.given)
      context.error(written.fault.place, "'" + *written.fault + "' ends by itself, so it needs 'for'");
    resolve_slowness(written, failure::effect_of(fault, modes), fault, context);
    if (fault.at >= horizon) context.warning(written.at.place, "this is after the end of the run");
    script.push_back(std::move(fault));
  }
}

}  // namespace nines::scenarios
