#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/catalog/region_trip.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {

namespace {

// The constant share of a median round trip. Assumptions: inside a region, queues and schedulers cause about 40 % of a round trip; between regions,
// the fibre causes 97 %.
constexpr double fixed_share_near = 0.6;
constexpr double fixed_share_far = 0.97;
constexpr std::size_t most_zones = 1000;
constexpr std::size_t most_pools = 100;
constexpr std::size_t most_distances = 1000;
constexpr double z99 = 2.3263478740408408;  // The 99th percentile of the standard normal distribution.

std::vector<std::string> zone_names(const Topology& topology) {
  std::vector<std::string> all;
  for (const auto& region : topology.regions)
    for (const auto& zone : region.zones) all.push_back(zone.name);
  return all;
}

void resolve_regions(const Document& document, Scenario& scenario, Context& context) {
  std::set<std::string> seen;
  std::size_t zones = 0;
  for (const auto& written : document.topology.regions.value) {
    zones += written.zones.size();
    if (zones > most_zones) {
      context.error(document.topology.regions.place, "more than 1,000 zones; at most 1,000 are simulated");
      return;
    }
    if (!written.name.ok) continue;
    if (!seen.insert(*written.name).second) context.error(written.name.place, "the region '" + *written.name + "' is listed twice");
    Region region{.name = *written.name, .zones = {}};
    for (const auto& zone : written.zones) {
      if (!zone.name.ok) continue;
      Zone made{.name = region.name + '/' + *zone.name, .racks = {}};
      if (!seen.insert(made.name).second) context.error(zone.name.place, "the zone '" + made.name + "' is listed twice");
      for (const auto& rack : zone.racks) {
        if (!rack.ok) continue;
        made.racks.push_back(made.name + '/' + *rack);
        if (!seen.insert(made.racks.back()).second) context.error(rack.place, "the rack '" + made.racks.back() + "' is listed twice");
      }
      region.zones.push_back(std::move(made));
    }
    scenario.topology.regions.push_back(std::move(region));
  }
}

// The zones that match at least one of the pool's patterns, in the order of the topology.
std::vector<std::string> match_zones(const PoolDocument& pool, const Topology& topology, Context& context) {
  const auto all = zone_names(topology);
  std::set<std::string> matched;
  for (const auto& pattern : pool.zones) {
    if (!pattern.ok || context.is_full()) continue;
    bool any = false;
    for (const auto& zone : all) {
      if (!glob(*pattern, zone)) continue;
      any = true;
      matched.insert(zone);
    }
    if (any || all.empty()) continue;
    std::vector<std::string> known = all;
    if (pattern->find('*') != std::string::npos) {
      known.clear();
      for (const auto& region : topology.regions) known.push_back(region.name + "/*");
    }
    const bool is_region = std::any_of(topology.regions.begin(), topology.regions.end(), [&](const Region& region) { return region.name == *pattern; });
    context.error(pattern.place, "there is no zone named '" + *pattern + "'" +
                                     (is_region ? "; did you mean '" + *pattern + "/*', all zones of the region?" : did_you_mean(*pattern, known, context)));
  }
  std::vector<std::string> zones;
  for (const auto& zone : all)
    if (matched.contains(zone)) zones.push_back(zone);
  return zones;
}

// Sets the IOPS and throughput that the type has at this size.
void take_limits(const PoolDocument& pool, const DiskType& type, Disk& disk, Context& context) {
  const DiskLimits limits = limits_of(type, disk.size_bytes);
  disk.iops = limits.iops;
  disk.bytes_per_s = limits.bytes_per_s;
  disk.is_on_network = type.is_on_network;
  disk.largest = type.largest;
  if (pool.disk.volumes.ok) disk.volumes = *pool.disk.volumes;
  if (!follows_size(type)) return;
  const auto review = [&](const Written<double>& given, const char* key, double limit, const std::string& text) {
    if (!given.given) context.explain_default("topology.nodePools." + *pool.name + ".disk." + key, text, "by its size; " + type.source);
    if (given.ok && limit > 0 && *given > limit)
      context.warning(given.place,
                      "a " + type.name + " of this size has only " + text + ". The figures use your value, but the bill does not include its price");
  };
  review(pool.disk.iops, "iops", limits.iops, number_text(std::round(limits.iops)) + "/s");
  review(pool.disk.throughput, "throughput", limits.bytes_per_s, number_text(std::round(limits.bytes_per_s / 1e6)) + "MB/s");
}

void warn_of_machine_limits(const PoolDocument& written, const NodePool& pool, Context& context) {
  if (!pool.disk.is_on_network) return;
  const auto review = [&](const Written<double>& given, double limit, const std::string& text) {
    if (given.ok && limit > 0 && *given > limit)
      context.warning(given.place, "a machine of type " + pool.type + " sustains only " + text + " to its disks, so a higher value has no effect");
  };
  review(written.disk.iops, pool.machine.disk_iops, number_text(pool.machine.disk_iops) + " IOPS");
  review(written.disk.throughput, pool.machine.disk_bytes_per_s, number_text(std::round(pool.machine.disk_bytes_per_s / 1e6)) + " MB/s");
}

void resolve_disk(const PoolDocument& pool, const Catalogs& catalogs, Disk& disk, Context& context) {
  if (pool.disk.size.ok) disk.size_bytes = *pool.disk.size;
  if (pool.disk.size.ok && disk.size_bytes == 0) context.error(pool.disk.size.place, "the disk size must be above 0");
  const std::string path = "topology.nodePools." + *pool.name + ".disk.fsync";
  if (pool.disk.type.ok) {
    disk.type = *pool.disk.type;
    const auto found = std::find_if(catalogs.disks.begin(), catalogs.disks.end(), [&](const DiskType& type) { return type.name == disk.type; });
    if (found != catalogs.disks.end()) {
      disk.fsync = found->fsync;
      take_limits(pool, *found, disk, context);
      if (!pool.disk.fsync.given && context.explains(path)) context.explain_default(path, found->fsync.text(), found->source);
    } else if (!pool.disk.fsync.given) {
      std::vector<std::string> known;
      for (const auto& type : catalogs.disks) known.push_back(type.name);
      context.error(pool.disk.type.place, "there is no disk type named '" + disk.type + "', and the disk has no 'fsync' distribution of its own" +
                                              did_you_mean(disk.type, known, context));
    }
  }
  if (pool.disk.lifetime.given && pool.disk.lifetime.ok) disk.lifetime = *pool.disk.lifetime;
  if (pool.disk.iops.ok) disk.iops = *pool.disk.iops;
  if (pool.disk.throughput.ok) disk.bytes_per_s = *pool.disk.throughput;
  if (!pool.disk.fsync.given) return;
  disk.fsync = *pool.disk.fsync;
  disk.is_fsync_given = true;
  if (disk.fsync.maximum != Duration::max()) return;
  disk.fsync.maximum = disk.fsync.kind == Law::Kind::fixed ? from_seconds(disk.fsync.a) : from_seconds(10 * disk.fsync.quantile_s(0.99));
  context.explain_default(path + ".max", number_text(seconds(disk.fsync.maximum)) + "s", "ten times the 99th percentile, as no max is given");
}

void resolve_pools(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  if (document.topology.pools.ok && document.topology.pools->empty())
    context.error(document.topology.pools.place, "there is no node pool, but brokers need nodes to run on");
  if (document.topology.pools->size() > most_pools) {
    context.error(document.topology.pools.place, "a scenario can have at most 100 node pools");
    return;
  }
  const topology::Topology places = places_of(scenario.topology);
  for (const auto& written : document.topology.pools.value) {
    NodePool pool;
    pool.name = *written.name;
    for (const auto& pattern : written.zones) pool.patterns.push_back(*pattern);
    pool.zones = match_zones(written, scenario.topology, context);
    if (written.nodes.ok) pool.nodes = *written.nodes;
    resolve_machine(written, catalogs, scenario.topology, pool, context);
    resolve_disk(written, catalogs, pool.disk, context);
    warn_of_machine_limits(written, pool, context);
    if (written.nodes.ok && !pool.zones.empty() && static_cast<std::size_t>(pool.nodes) < pool.zones.size())
      context.warning(written.nodes.place, std::to_string(pool.nodes) + (pool.nodes == 1 ? " node" : " nodes") + " for " +
                                               std::to_string(pool.zones.size()) + " zones, so some zones stay empty");
    pool.occupied = occupied_zones(pool, places);
    scenario.topology.pools.push_back(std::move(pool));
  }
}

enum class PlaceKind : std::uint8_t { unknown, region, zone };

PlaceKind kind_of(const Topology& topology, std::string_view name) {
  for (const auto& region : topology.regions) {
    if (region.name == name) return PlaceKind::region;
    for (const auto& zone : region.zones)
      if (zone.name == name) return PlaceKind::zone;
  }
  return PlaceKind::unknown;
}

void set_between(Topology& topology, const std::string& a, const std::string& b, const topology::LinkLaw& law) {
  for (auto& known : topology.between) {
    if ((known.from == a && known.to == b) || (known.from == b && known.to == a)) {
      known.law = law;
      return;
    }
  }
  topology.between.push_back({a, b, law});
}

bool is_between(const Topology& topology, const std::string& a, const std::string& b) {
  return std::any_of(topology.between.begin(), topology.between.end(),
                     [&](const topology::LinkBetween& known) { return (known.from == a && known.to == b) || (known.from == b && known.to == a); });
}

// Fills in the pairs of regions that neither the catalogue nor the scenario lists.
void estimate_distances(const Place& place, const Catalogs& catalogs, const Distances& distances, Topology& topology, Context& context) {
  constexpr std::size_t most_warned = 20;  // Regions.
  std::vector<topology::LinkBetween> estimates;
  for (std::size_t j = 1; j < topology.regions.size(); ++j) {
    if (j >= most_warned && region_named(catalogs, topology.regions[j].name) == nullptr) continue;
    for (std::size_t i = 0; i < j; ++i) {
      const std::string &a = topology.regions[i].name, &b = topology.regions[j].name;
      if (is_between(topology, a, b)) continue;
      const std::optional<RegionTrip> estimate = trip_between(catalogs, distances, a, b);
      if (estimate) {
        estimates.push_back({a, b, one_way(estimate->trip, fixed_share_far)});
        context.explain_default(fmt::format("topology.distances.{} - {}", a, b), text(estimate->trip), estimate->source);
      }
      if (j >= most_warned) continue;
      const Wording warning =
          estimate ? fmt::format("the round trip of {:.0f} ms between {} and {} is {}", 1e3 * seconds(estimate->trip.p50), a, b, estimate->source) +
                         as_hint(". Give a measured one under topology.distances")
                   : fmt::format("the catalogue '{}' does not know the distance between {} and {}, so the figures assume {}", distances.name, a, b,
                                 text(distances.other_region)) +
                         as_hint(". Give it under topology.distances");
      topology.unmeasured_trips.push_back(warning.text);
      context.warning(place, warning);
    }
  }
  topology.between.insert(topology.between.end(), estimates.begin(), estimates.end());
}

void find_assumed_links(const TopologyDocument& written, Topology& topology) {
  for (std::size_t index = 0; index < topology.between.size() && !written.assumed_regions.empty(); ++index) {
    const topology::LinkBetween& link = topology.between[index];
    const auto is_end = [&](const Written<std::string>& name) { return *name == link.from || *name == link.to; };
    const auto gives_it = [&](const DistanceDocument& distance) { return std::ranges::all_of(*distance.between, is_end); };
    if (std::ranges::any_of(written.assumed_regions, is_end) && std::ranges::none_of(written.distances, gives_it))
      topology.assumed_links.push_back(index);
  }
}

void resolve_distances(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  Topology& topology = scenario.topology;
  if (!document.catalogs.distances.ok) return;
  scenario.catalogs.distances = *document.catalogs.distances;
  const auto found = std::find_if(catalogs.distances.begin(), catalogs.distances.end(),
                                  [&](const Distances& distances) { return distances.name == scenario.catalogs.distances; });
  if (found == catalogs.distances.end()) {
    std::vector<std::string> known;
    for (const auto& distances : catalogs.distances) known.push_back(distances.name);
    context.error(document.catalogs.distances.place, "there is no distance catalogue named '" + scenario.catalogs.distances + "'" +
                                                         did_you_mean(scenario.catalogs.distances, known, context));
    return;
  }
  topology.same_node = one_way(found->same_node, fixed_share_near);
  topology.same_zone = one_way(found->same_zone, fixed_share_near);
  topology.same_region = one_way(found->same_region, fixed_share_near);
  topology.other_region = one_way(found->other_region, fixed_share_far);
  for (const auto& value : found->explanations) context.explain_default("topology.distances." + value.path, value.value, value.source);
  for (const auto& pair : found->pairs) {
    if (kind_of(topology, pair.a) != PlaceKind::region || kind_of(topology, pair.b) != PlaceKind::region) continue;
    set_between(topology, pair.a, pair.b, one_way(pair.trip, fixed_share_far));
    context.explain_default("topology.distances." + pair.a + " - " + pair.b, text(pair.trip), pair.source);
  }
  if (document.topology.distances.size() > most_distances) {
    context.error(document.topology.regions.place, "a scenario can have at most 1,000 distances");
    return;
  }
  for (const auto& written : document.topology.distances) {
    if (!written.between.ok) continue;
    const auto& ends = *written.between;
    if (ends.size() != 2) {
      context.error(written.between.place, "a distance needs exactly two places");
      continue;
    }
    std::vector<std::string> known = zone_names(topology);
    for (const auto& region : topology.regions) known.push_back(region.name);
    bool good = true;
    for (const auto& end : ends)
      if (end.ok && kind_of(topology, *end) == PlaceKind::unknown)
        good = context.error(end.place, "there is no region or zone named '" + *end + "'" + did_you_mean(*end, known, context));
    if (!good) continue;
    if (*ends[0] == *ends[1])
      context.error(ends[1].place, "a distance needs two different places");
    else if (kind_of(topology, *ends[0]) != kind_of(topology, *ends[1]))
      context.error(ends[1].place, "a distance must be between two regions or between two zones, not between a region and a zone");
    else if (written.rtt.p50.ok)
      set_between(topology, *ends[0], *ends[1],
                  one_way(to_round_trip(written.rtt, context), kind_of(topology, *ends[0]) == PlaceKind::region ? fixed_share_far : fixed_share_near));
  }
  estimate_distances(document.topology.regions.place, catalogs, *found, topology, context);
  find_assumed_links(document.topology, topology);
}

}  // namespace

topology::LinkLaw one_way(const RoundTrip& trip, double fixed_share) {
  topology::LinkLaw law;
  law.loss = trip.loss;
  law.bandwidth_bytes_per_s = trip.bandwidth_bytes_per_s;
  const double p50 = seconds(trip.p50) / 2, p99 = seconds(trip.p99) / 2;
  if (trip.p99 <= trip.p50) {  // Without jitter, the delay is constant.
    law.minimum = law.maximum = trip.p50 / 2;
    return law;
  }
  law.minimum = from_seconds(p50 * fixed_share);
  law.jitter_median = trip.p50 / 2 - law.minimum;
  law.jitter_sigma = std::log((p99 - seconds(law.minimum)) / seconds(law.jitter_median)) / z99;
  law.maximum = trip.max / 2;
  return law;
}

void resolve_topology(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  resolve_regions(document, scenario, context);
  scenario.topology.machines = own_machines(document.topology.machines, context);
  resolve_pools(document, catalogs, scenario, context);
  resolve_distances(document, catalogs, scenario, context);
  if (document.topology.clients.ok) scenario.topology.clients = *document.topology.clients;
}

}  // namespace nines::scenarios
