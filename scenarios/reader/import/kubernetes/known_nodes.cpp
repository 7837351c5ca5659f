#include "scenarios/reader/import/kubernetes/known_nodes.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace nines::scenarios {
namespace {

constexpr std::size_t most_known_pools = 50, most_known_zones = 100;
constexpr int most_known_nodes = 10'000;

bool tolerates(const Node* tolerations, const NodeTaint& taint) {
  if (taint.effect == "PreferNoSchedule") return true;
  return tolerations != nullptr && std::any_of(tolerations->items.begin(), tolerations->items.end(), [&](const Node& one) {
           const std::string key = text_below(one, {"key"}), effect = text_below(one, {"effect"});
           const bool takes_any_value = text_below(one, {"operator"}) == "Exists";
           return (effect.empty() || effect == taint.effect) && (key == taint.key || (key.empty() && takes_any_value)) &&
                  (takes_any_value || text_below(one, {"value"}) == taint.value);
         });
}

bool admits(const NodeGroup& group, const NodeChoice& pods) {
  Node selector = map_node({});
  if (pods.selector != nullptr && pods.selector->kind == Node::Kind::map) put(selector, "matchLabels", *pods.selector);
  const auto& terms = items_below(pods.affinity == nullptr ? selector : *pods.affinity,
                                  {"nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"});
  return selects(&selector, group.labels) &&
         (terms.empty() || std::any_of(terms.begin(), terms.end(), [&](const Node& term) { return selects(&term, group.labels); })) &&
         std::all_of(group.taints.begin(), group.taints.end(), [&](const NodeTaint& taint) { return tolerates(pods.tolerations, taint); });
}

// Nodes of one kind, with their number in each zone.
struct NodeKind {
  const NodeGroup* first = nullptr;
  PoolUse use = PoolUse::others;
  std::vector<std::pair<std::string, int>> zones;  // "eu-west-1/eu-west-1a"
};

std::vector<NodeKind> kinds_of(const KnownNodes& known, const NodeChoice& brokers) {
  std::vector<NodeKind> kinds;
  std::map<std::tuple<PoolUse, std::string, std::string, std::string, bool>, std::size_t> index;
  for (const NodeGroup& group : known.groups) {
    const PoolUse use = admits(group, brokers) ? PoolUse::brokers : PoolUse::others;
    const auto [found, is_new] = index.emplace(std::tuple(use, group.region, group.name, group.type.value, group.is_spot.value), kinds.size());
    if (is_new) kinds.push_back({&group, use, {}});
    auto& zones = kinds[found->second].zones;
    const std::string zone = group.region + '/' + group.zone;
    auto there = std::find_if(zones.begin(), zones.end(), [&](const auto& one) { return one.first == zone; });
    if (there == zones.end()) there = zones.insert(zones.end(), {zone, 0});
    there->second += group.nodes.value;
  }
  std::stable_partition(kinds.begin(), kinds.end(), [](const NodeKind& kind) { return kind.use == PoolUse::brokers; });
  return kinds;
}

enum class Split : std::uint8_t { if_uneven, always };

// A pool of a scenario distributes its nodes over its zones in turn. Other nodes need a pool for each zone.
void add_pools(NodeKind kind, Split split, const ImportSettings& settings, std::vector<ImportedPool>& pools) {
  const NodeGroup& group = *kind.first;
  std::stable_sort(kind.zones.begin(), kind.zones.end(), [](const auto& a, const auto& b) { return a.second > b.second; });
  const bool is_one = split == Split::if_uneven && kind.zones.front().second - kind.zones.back().second <= 1;
  for (std::size_t z = 0; z < kind.zones.size(); ++z) {
    const auto& [zone, nodes] = kind.zones[z];
    if (z == 0 || !is_one) {
      // The prefix keeps YAML from taking a name for a number or a truth value.
      const std::string stem = (kind.use == PoolUse::brokers ? "brokers" : "others") +
                               (is_place_name(group.name) ? '-' + group.name.substr(0, 36) : "") + (is_one ? "" : '-' + zone.substr(zone.find('/') + 1));
      ImportedPool pool{.use = kind.use,
                        .name = stem,
                        .zones = {},
                        .nodes_how = group.nodes.how,
                        .type = group.type,
                        .is_spot = group.is_spot,
                        .nodes_place = group.nodes.place};
      const auto is_taken = [&] { return std::any_of(pools.begin(), pools.end(), [&](const ImportedPool& one) { return one.name == pool.name; }); };
      for (int number = 2; is_taken(); ++number) pool.name = stem + '-' + std::to_string(number);
      if (pool.type.value.empty()) pool.type = {settings.machine, "--machine"};
      pools.push_back(std::move(pool));
    }
    pools.back().zones.push_back(zone);
    pools.back().nodes += nodes;
  }
}

// Without a spread over zones, the brokers of each region fill one pool after the other. Each pool is in one zone.
void fill_regions(const std::vector<std::string>& regions, Deployment& deployment) {
  std::map<std::string, std::vector<int>> nodes_in;
  int node = 0;
  for (const ImportedPool& pool : deployment.pools)
    for (int n = 0; n < pool.nodes && pool.use == PoolUse::brokers; ++n)
      nodes_in[pool.zones.front().substr(0, pool.zones.front().find('/'))].push_back(node++);
  for (std::size_t b = 0; b < static_cast<std::size_t>(deployment.brokers.value); ++b) {
    const std::vector<int>& nodes = nodes_in.at(regions[b % regions.size()]);
    deployment.node_of.push_back(nodes[b / regions.size() % nodes.size()]);
  }
}

struct Room {
  std::vector<std::string> regions;  // Those with nodes for brokers.
  int nodes = 0, all_nodes = 0;

  bool has_region(const std::string& name) const { return std::find(regions.begin(), regions.end(), name) != regions.end(); }
};

Room room_of(const std::vector<NodeKind>& kinds) {
  Room room;
  for (const NodeKind& kind : kinds)
    for (const auto& [zone, nodes] : kind.zones) {
      room.all_nodes = std::min(room.all_nodes + nodes, 2 * most_known_nodes);
      if (kind.use != PoolUse::brokers) continue;
      if (!room.has_region(kind.first->region)) room.regions.push_back(kind.first->region);
      room.nodes = std::min(room.nodes + nodes, 2 * most_known_nodes);
    }
  return room;
}

// Why the brokers cannot be placed on the known nodes; empty if they can.
std::string obstacle_of(const KnownNodes& known, const Room& room, const BrokerRules& rules, const Deployment& deployment) {
  std::size_t zones = 0;
  for (const ImportedRegion& region : known.regions) zones += region.zones.size();
  if (!deployment.named_zones.value.empty()) return "the nodes are not read with zone-aware partitioning";
  if (known.groups.empty()) return "the files describe no nodes that can run pods";
  if (room.nodes == 0) return "no node matches the brokers' node selector and tolerations";
  if (room.all_nodes > most_known_nodes || zones > most_known_zones) return "there are more than 10,000 nodes or 100 zones";
  if (std::cmp_not_equal(room.regions.size(), rules.regions.value))
    return "the brokers run in " + std::to_string(rules.regions.value) + " and the nodes in " + std::to_string(room.regions.size()) + " regions";
  return {};
}

}  // namespace

void KnownNodes::add_zone(const std::string& region, const std::string& zone) {
  auto found = std::find_if(regions.begin(), regions.end(), [&](const ImportedRegion& one) { return one.name == region; });
  if (found == regions.end()) found = regions.insert(regions.end(), {region, {}});
  if (std::find(found->zones.begin(), found->zones.end(), zone) == found->zones.end()) found->zones.push_back(zone);
}

void KnownNodes::add(NodeGroup group) {
  add_zone(group.region, group.zone);
  groups.push_back(std::move(group));
}

std::vector<NodeTaint> taints_of(const Node* taints) {
  std::vector<NodeTaint> all;
  if (taints == nullptr) return all;
  for (const Node& taint : taints->items) all.push_back({text_below(taint, {"key"}), text_below(taint, {"value"}), text_below(taint, {"effect"})});
  for (const auto& [key, place, value] : taints->entries) {
    const std::size_t colon = value.text.find(':');
    all.push_back({key, colon == std::string::npos ? std::string() : value.text.substr(0, colon), value.text.substr(colon + 1)});
  }
  return all;
}

void add_listed_nodes(const std::vector<ListedNode>& nodes, const ImportSettings& settings, KnownNodes& known) {
  for (const ListedNode& node : nodes) {
    if (!node.is_for_all) continue;
    NodeGroup group{.name = {},
                    .region = !node.region.empty()       ? node.region
                              : settings.regions.empty() ? "unlabelled"
                                                         : settings.regions.front(),
                    .zone = node.zone.empty() ? "unlabelled" : node.zone,
                    .nodes = {1, "read: the list of nodes", node.place, true},
                    .type = {node.type, "read: node.kubernetes.io/instance-type", node.place, true},
                    .is_spot = node.is_spot,
                    .labels = labels_of(below(*node.item, {"metadata", "labels"})),
                    .taints = taints_of(below(*node.item, {"spec", "taints"}))};
    for (const char* label :
         {"eks.amazonaws.com/nodegroup", "cloud.google.com/gke-nodepool", "kubernetes.azure.com/agentpool", "karpenter.sh/nodepool"})
      if (group.labels.contains(label)) group.name = group.labels.at(label);
    if (known.zones.how.empty()) known.zones = {true, "read: labels topology.kubernetes.io/region and /zone of the nodes", node.place, true};
    known.add(std::move(group));
  }
}

bool place_on_known_nodes(const KnownNodes& known, const BrokerRules& rules, const ImportSettings& settings, Deployment& deployment) {
  deployment.unread.insert(deployment.unread.end(), known.unread.begin(), known.unread.end());
  const NodeChoice& choice = rules.scheduling.nodes;
  const std::vector<NodeKind> kinds = kinds_of(known, choice);
  const Room room = room_of(kinds);
  std::string obstacle = obstacle_of(known, room, rules, deployment);
  const bool fills_regions = room.regions.size() > 1 && rules.scheduling.zone.wish == Wish::none;
  std::vector<ImportedPool> pools;
  for (const NodeKind& kind : kinds)
    if (obstacle.empty() && pools.size() <= most_known_pools && room.has_region(kind.first->region))
      add_pools(kind, fills_regions ? Split::always : Split::if_uneven, settings, pools);
  if (pools.size() > most_known_pools) obstacle = "there are more than 50 kinds of nodes";
  if (!obstacle.empty()) {
    deployment.warnings.push_back({choice.selector != nullptr && !choice.selector->is_default ? choice.selector->place : known.zones.place,
                                   obstacle + ", so the scenario uses assumed nodes"});
    return false;
  }
  deployment.pools = std::move(pools);
  deployment.regions = known.regions;
  // Other functions count one installation for each region.
  std::erase_if(deployment.regions, [&](const ImportedRegion& one) { return !room.has_region(one.name); });
  deployment.regions_how = known.zones.how;
  deployment.regions_place = known.zones.place;
  if (fills_regions) fill_regions(room.regions, deployment);
  const int brokers = deployment.brokers.value;
  if (room.nodes < brokers)
    deployment.warnings.push_back(
        {deployment.pools.front().nodes_place,
         std::to_string(room.nodes) + (room.nodes == 1 ? " node for " : " nodes for ") + std::to_string(brokers) +
             (rules.scheduling.host.wish == Wish::hard
                  ? " brokers, but the rules allow only one broker per node, so some brokers never start. In the scenario, they share nodes"
                  : " brokers, so one node failure can stop several brokers")});
  const bool has_types = std::all_of(known.groups.begin(), known.groups.end(), [](const NodeGroup& group) { return !group.type.value.empty(); });
  const bool has_other_region = !settings.regions.empty() && settings.regions != room.regions;
  if (settings.zones || settings.nodes || (has_types && !settings.machine.empty()) || has_other_region)
    deployment.warnings.push_back({{}, "--zones, --nodes, --region and --machine do not override what the files say about the nodes"});
  return true;
}

BrokerRules in_known_zones(BrokerRules rules, const ImportSettings& settings) {
  const KnownNodes* known = settings.known_nodes;
  Scheduling& scheduling = rules.scheduling;
  if (known == nullptr || known->regions.size() != 1 || !scheduling.zones.empty() || known->regions.front().zones.size() > most_zones_of_a_region)
    return rules;
  scheduling.region = known->regions.front().name;
  scheduling.zones = known->regions.front().zones;
  scheduling.zones_how = known->zones.how;
  scheduling.zones_place = known->zones.place;
  return rules;
}

bool place_components_on_known_nodes(const KnownNodes& known, const PodChoices& choices, Deployment& deployment) {
  const auto group_of = [&](const ImportedPool& pool) {
    const Place& place = pool.nodes_place;
    return std::find_if(known.groups.begin(), known.groups.end(), [&](const NodeGroup& group) {
      const Place& own = group.nodes.place;
      return own.file == place.file && own.line == place.line && own.column == place.column &&
             std::find(pool.zones.begin(), pool.zones.end(), group.region + '/' + group.zone) != pool.zones.end();
    });
  };
  if (group_of(deployment.pools.front()) == known.groups.end()) return false;
  const auto rank = [](const ImportedPool& pool) { return std::tuple(pool.zones.size(), pool.use == PoolUse::others, pool.nodes); };
  for (ImportedComponent& component : deployment.components) {
    const auto choice = choices.components.find(component.name);
    if (choice == choices.components.end()) continue;
    const ImportedPool* best = nullptr;
    bool fits_all_of_brokers = true;
    for (const ImportedPool& pool : deployment.pools) {
      const auto group = group_of(pool);
      const bool fits = group != known.groups.end() && admits(*group, choice->second);
      fits_all_of_brokers = fits_all_of_brokers && (fits || pool.use != PoolUse::brokers);
      if (fits && (best == nullptr || rank(*best) < rank(pool))) best = &pool;
    }
    if (best == nullptr)
      deployment.warnings.push_back({component.place, "no node can run the pods of " + component.name + ", so the scenario puts them on the brokers' nodes"});
    else if (best->use == PoolUse::others || !fits_all_of_brokers)
      component.pool = best->name;
  }
  return true;
}

}  // namespace nines::scenarios
