#include "analysis/why/survival.hpp"

#include <algorithm>
#include <utility>

#include "models/failure/timeline.hpp"
#include "models/world/consequences.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

using failure::Scope;

Toll as_toll(const world::PartitionCounts& counts) {
  return {static_cast<double>(counts.no_quorum), static_cast<double>(counts.leader_moves), static_cast<double>(counts.degraded)};
}

}  // namespace

std::vector<Survival> survival_of(const world::Options& options, std::size_t cluster) {
  const world::Consequences consequences(options, cluster);
  std::vector<Survival> result;
  const auto add = [&](const std::string& what, const std::string& name, Scope scope, std::initializer_list<std::uint32_t> places) {
    std::vector<std::uint32_t> gone;
    for (const std::uint32_t place : places)
      for (const std::uint32_t broker : consequences.inside(scope, place)) gone.push_back(broker);
    if (gone.empty()) return;
    std::sort(gone.begin(), gone.end());
    const Toll toll = as_toll(consequences.without(gone));
    const auto same = std::find_if(result.begin(), result.end(), [&](const Survival& s) { return s.what == what && s.toll == toll; });
    if (same != result.end())
      same->names.push_back(name);
    else
      result.push_back({what, {name}, toll, places.size()});
  };
  const topology::Topology& topology = options.topology;
  for (std::uint32_t n = 0; n < topology.nodes.size(); ++n) add("node", topology.nodes[n].name, Scope::node, {n});
  for (std::uint32_t r = 0; r < topology.racks.size(); ++r) add("rack", topology.racks[r].name, Scope::rack, {r});
  const auto zones = static_cast<std::uint32_t>(topology.zones.size());
  for (std::uint32_t z = 0; z < zones; ++z) add("zone", topology.zones[z].name, Scope::zone, {z});
  for (std::uint32_t a = 0; a < zones; ++a)
    for (std::uint32_t b = a + 1; b < zones; ++b) add("two zones", topology.zones[a].name + " and " + topology.zones[b].name, Scope::zone, {a, b});
  for (std::uint32_t r = 0; r < topology.regions.size(); ++r) add("region", topology.regions[r].name, Scope::region, {r});
  return result;
}

std::vector<BlastRadius> blast_radius_of(const world::Options& options, std::size_t cluster) {
  const world::Consequences consequences(options, cluster);
  const failure::Site site = world::site_of(options);
  std::vector<BlastRadius> result;
  for (const failure::Mode& mode : options.modes) {
    BlastRadius& radius = result.emplace_back();
    radius.stops = traits(mode.effect).stops || traits(mode.effect).cuts;
    // Most pauses are too short to cost a quorum, so they count like slow brokers.
    const failure::Effect effect = traits(mode.effect).pauses ? failure::Effect::slow : mode.effect;
    const auto add = [&](const failure::Element& element, double weight) {
      const Toll toll = as_toll(consequences.of(element, effect).partitions);
      radius.mean.no_quorum += weight * toll.no_quorum;
      radius.mean.leader_moves += weight * toll.leader_moves;
      radius.mean.degraded += weight * toll.degraded;
      if (std::pair(toll.no_quorum, toll.leader_moves) > std::pair(radius.worst.no_quorum, radius.worst.leader_moves)) radius.worst = toll;
    };
    const std::vector<failure::Element> elements = failure::elements_of(site, mode);
    radius.elements = elements.size();
    for (const failure::Element& element : elements) {
      const failure::Element whole = mode.escalation ? failure::enclosing(site, element, mode.escalation->to) : element;
      const double grows = whole == element ? 0 : mode.escalation->probability, share = 1 / static_cast<double>(elements.size());
      add(element, share * (1 - grows));
      if (grows > 0) add(whole, share * grows);
    }
  }
  return result;
}

}  // namespace nines::analysis
