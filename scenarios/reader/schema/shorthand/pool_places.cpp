#include "scenarios/reader/schema/shorthand/pool_places.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

using PlaceNames = std::vector<std::string>;

bool is_among(const PlaceNames& names, std::string_view name) { return std::find(names.begin(), names.end(), name) != names.end(); }

std::string region_part(const std::string& zone) { return zone.substr(0, zone.find('/')); }

template <class Areas>
auto* area_called(Areas& areas, std::string_view name) {
  const auto found = std::find_if(areas.begin(), areas.end(), [&](const auto& area) { return area.name == name; });
  return found == areas.end() ? nullptr : &*found;
}

// One zone of each region in turn, as nodes are distributed.
template <class Areas>
PlaceNames zones_in_turn(const Areas& areas) {
  PlaceNames zones;
  for (std::size_t round = 0, before = 1; zones.size() != before; ++round) {
    before = zones.size();
    for (const auto& area : areas)
      if (round < area.zones.size()) zones.push_back(area.zones[round]);
  }
  return zones;
}

}  // namespace

PoolPlaces::PoolPlaces(Node& root, const Catalogs& catalogs, Context& context)
    : root_(root), context_(context), cloud_(tree::cloud_of(root, catalogs)), regions_(tree::entry(tree::entry(&root, "topology"), "regions")) {
  Node* pools = tree::entry(tree::entry(&root, "topology"), "nodePools");
  if (regions_ == nullptr || pools == nullptr) return;
  for (Node& region : regions_->items) {
    Area& area = all_.emplace_back(Area{tree::text_at(&region, "name"), {}});
    Node* zones = tree::entry(&region, "zones");
    if (zones == nullptr || zones->kind != Node::Kind::list) return;
    for (Node& zone : zones->items) area.zones.push_back(area.name + '/' + (zone.kind == Node::Kind::map ? tree::text_at(&zone, "name") : zone.text));
  }
  PlaceNames names;
  for (const tree::ClusterNode& cluster : tree::clusters_of(root))
    for (const std::string& name : tree::pool_names_of(root, *cluster.node))
      if (!is_among(names, name)) names.push_back(name);
  const std::size_t of_brokers = names.size();
  for (const Node::Entry& pool : pools->entries)
    if (!is_among(names, pool.key)) names.push_back(pool.key);
  PlaceNames occupied;
  for (const std::string& name : names) {
    Pool pool{.name = name, .node = tree::entry(pools, name), .has_brokers = pools_.size() < of_brokers};
    pool.nodes = pool.nodes_before = tree::number_at(pool.node, "nodes", 0);
    const PlaceNames patterns = tree::texts_of(tree::entry(pool.node, "zones"));
    for (const std::string& zone : zones_in_turn(all_))
      if (std::any_of(patterns.begin(), patterns.end(), [&](const std::string& pattern) { return glob(pattern, zone); })) pool.zones.push_back(zone);
    if (pool.zones.empty() || pool.nodes == 0) return;
    if (pool.has_brokers) occupied.insert(occupied.end(), pool.zones.begin(), pool.zones.end());
    pools_.push_back(std::move(pool));
  }
  for (Area area : all_) {
    std::erase_if(area.zones, [&](const std::string& zone) { return !is_among(occupied, zone); });
    if (!area.zones.empty()) used_.push_back(std::move(area));
  }
  before_ = used_;
}

int PoolPlaces::zones() const { return static_cast<int>(zones_in_turn(used_).size()); }

int PoolPlaces::nodes() const {
  int sum = 0;
  for (const Pool& pool : pools_) sum += pool.has_brokers ? pool.nodes : 0;
  return sum;
}

PlaceNames PoolPlaces::region_names() const {
  PlaceNames names;
  for (const Area& area : all_) names.push_back(area.name);
  return names;
}

PlaceNames PoolPlaces::zone_names() const { return area_called(all_, used_.front().name)->zones; }

// The regions that a cluster can grow into, the best first: those that the scenario lists without using them, then the nearest of its cloud.
PlaceNames PoolPlaces::spare_regions() const {
  Node* operations = tree::entry(&root_, "operations");
  const std::string recovery = tree::text_at(operations, "recoveryRegion");
  const Node* standby = tree::entry(operations, "standby");
  const bool has_standby = standby != nullptr && standby->text != "off";
  PlaceNames names;
  for (const Area& area : all_)
    if (area_called(used_, area.name) == nullptr && area.name != recovery && !has_standby) names.push_back(area.name);
  if (cloud_ == nullptr) {
    for (std::size_t site = all_.size() + 1; names.size() < 26; ++site)
      if (const std::string name = fmt::format("site-{}", site); area_called(all_, name) == nullptr) names.push_back(name);
    return names;
  }
  const auto data_area = area_named(tree::text_at(operations, "dataIn"));
  std::vector<const cost::Region*> around = cost::regions_around(*cloud_, used_.front().name);
  const std::string machine = tree::text_at(pools_.front().node, "type");
  std::stable_partition(around.begin(), around.end(), [&](const cost::Region* region) {
    return cost::find_machine(*cloud_, cost::current_name(*cloud_, machine), region->name, cost::Purchase::on_demand) != nullptr;
  });
  const cost::Region* home = cost::find_region(*cloud_, used_.front().name);
  std::stable_partition(around.begin(), around.end(), [&](const cost::Region* region) { return region->continent == home->continent; });
  for (const cost::Region* region : around) {
    const bool is_taken = area_called(all_, region->name) != nullptr || region->name == recovery;
    if (!is_taken && !region->zones.empty() && (!data_area || lies_in(*region, *data_area))) names.push_back(region->name);
  }
  return names;
}

// Up to `wanted` zones of a region: those of the brokers, the others of the topology, then those of the cloud. Own sites get as many as needed.
PlaceNames PoolPlaces::known_zones(const std::string& region, std::size_t wanted) const {
  PlaceNames zones;
  const auto add = [&](const std::string& zone) {
    if (zones.size() < wanted && !is_among(zones, zone)) zones.push_back(zone);
  };
  for (const auto* areas : {&used_, &all_})
    if (const Area* area = area_called(*areas, region)) std::for_each(area->zones.begin(), area->zones.end(), add);
  const cost::Region* listed = cloud_ == nullptr ? nullptr : cost::find_region(*cloud_, region);
  if (listed == nullptr) {
    for (std::size_t number = zones.size() + 1; zones.size() < wanted; ++number) add(fmt::format("{}/zone-{}", region, number));
    return zones;
  }
  for (const std::string& zone : listed->zones)
    if (zones.size() < listed->zones.size()) add(fmt::format("{}/{}", region, zone));
  return zones;
}

// Adds the region and its zones to the topology, as far as they are missing.
void PoolPlaces::declare(const Area& area, const Place& place) {
  if (area_called(all_, area.name) == nullptr) {
    all_.push_back({area.name, {}});
    regions_->items.push_back(tree::map({{"name", place, tree::scalar(area.name, place)}, {"zones", place, tree::list({}, place)}}, place));
  }
  Area& known = *area_called(all_, area.name);
  Node* zones = tree::entry(&regions_->items[static_cast<std::size_t>(&known - all_.data())], "zones");
  for (const std::string& zone : area.zones) {
    if (zones == nullptr || is_among(known.zones, zone)) continue;
    known.zones.push_back(zone);
    Node& name = zones->items.emplace_back(tree::scalar(zone.substr(area.name.size() + 1), place));
    name.quoted = is_digit(name.text[0]);  // Azure numbers its zones.
  }
}

bool PoolPlaces::use_regions(int count, const Place& place) {
  if (count == regions()) return true;
  const PlaceNames spare = count > regions() ? spare_regions() : PlaceNames();
  if (const int known = regions() + static_cast<int>(spare.size()); known < count)
    return context_.error(place, fmt::format("you asked for {} regions, but only {} {} known for this cluster. List others under topology.regions",
                                             count, known, known == 1 ? "is" : "are"));
  has_moved_ = true;
  for (auto name = spare.begin(); regions() < count; ++name) used_.push_back({*name, known_zones(*name, used_.front().zones.size())});
  used_.resize(static_cast<std::size_t>(count));
  return true;
}

bool PoolPlaces::use_zones(int count, const Place& place) {
  for (Area& area : used_) {
    PlaceNames zones = known_zones(area.name, static_cast<std::size_t>(count));
    if (std::cmp_less(zones.size(), count) && &area == &used_.front())
      return context_.error(place, fmt::format("{} has only {} zone{}", area.name, zones.size(), zones.size() == 1 ? "" : "s"));
    has_moved_ |= zones != area.zones;
    area.zones = std::move(zones);
  }
  return true;
}

// Only pools with the machines of the first one change: a witness keeps its small machine. Pools of one zone each stay balanced.
bool PoolPlaces::add_nodes(int more, const Place& place) {
  std::vector<Pool*> alike;
  for (Pool& pool : pools_)
    if (pool.has_brokers && tree::text_at(pool.node, "type") == tree::text_at(pools_.front().node, "type")) alike.push_back(&pool);
  const auto is_emptier = [](const Pool* a, const Pool* b) { return a->nodes * std::ssize(b->zones) < b->nodes * std::ssize(a->zones); };
  for (; more > 0; --more) ++(*std::min_element(alike.begin(), alike.end(), is_emptier))->nodes;
  for (; more < 0; ++more) {
    std::erase_if(alike, [](const Pool* pool) { return pool->nodes == 1; });
    if (alike.empty()) return context_.error(place, "the brokers run in several node pools, and one would be left without nodes. Change the file");
    --(*std::max_element(alike.rbegin(), alike.rend(), is_emptier))->nodes;
  }
  return true;
}

// The zones that a pool may use, in turn. A pool outside the brokers' regions stays. One that was in all of their regions follows them to new ones.
PlaceNames PoolPlaces::zones_for(const Pool& pool) const {
  const auto is_outside = [&](const std::string& zone) { return area_called(before_, region_part(zone)) == nullptr; };
  if (!has_moved_ || std::any_of(pool.zones.begin(), pool.zones.end(), is_outside)) return pool.zones;
  const auto is_missed = [&](const Area& area) {
    return std::none_of(pool.zones.begin(), pool.zones.end(), [&](const std::string& zone) { return region_part(zone) == area.name; });
  };
  std::vector<Area> areas = used_;
  const bool follows = used_.size() != before_.size() && (pool.has_brokers || std::none_of(before_.begin(), before_.end(), is_missed));
  if (!follows) std::erase_if(areas, is_missed);
  return zones_in_turn(areas.empty() ? used_ : areas);
}

// Writes 'region/*' for all zones of a region.
Node PoolPlaces::patterns_of(const PlaceNames& zones, const Place& place) const {
  PlaceNames patterns;
  for (const Area& area : all_) {
    const auto is_used = [&](const std::string& zone) { return is_among(zones, zone); };
    if (area.zones.size() > 1 && std::all_of(area.zones.begin(), area.zones.end(), is_used))
      patterns.push_back(area.name + "/*");
    else
      std::copy_if(area.zones.begin(), area.zones.end(), std::back_inserter(patterns), is_used);
  }
  return patterns.size() == 1 ? tree::scalar(patterns.front(), place) : tree::list(patterns, place);
}

void PoolPlaces::write(const PlaceNames& fixed_paths, const Place& place) {
  for (const Area& area : used_) declare(area, place);
  std::size_t dealt = 0;  // The next pool of brokers begins where the previous one has ended.
  for (Pool& pool : pools_) {
    const auto is_fixed = [&](const char* key) { return is_among(fixed_paths, fmt::format("topology.nodePools.{}.{}", pool.name, key)); };
    if (is_fixed("nodes")) pool.nodes = pool.nodes_before;
    if (pool.nodes != pool.nodes_before) tree::put(*pool.node, "nodes", tree::scalar(std::to_string(pool.nodes), place));
    if (is_fixed("zones") || (!has_moved_ && pool.nodes == pool.nodes_before)) continue;
    PlaceNames zones = zones_for(pool);
    if (pool.has_brokers && has_moved_) {
      std::rotate(zones.begin(), zones.begin() + static_cast<std::ptrdiff_t>(dealt % zones.size()), zones.end());
      dealt += static_cast<std::size_t>(pool.nodes);
    }
    zones.resize(std::min(zones.size(), static_cast<std::size_t>(pool.nodes)));
    if (has_moved_ || zones != pool.zones) tree::put(*pool.node, "zones", patterns_of(zones, place));
  }
}

}  // namespace nines::scenarios
