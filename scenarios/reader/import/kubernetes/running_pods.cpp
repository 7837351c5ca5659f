#include "scenarios/reader/import/kubernetes/running_pods.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "scenarios/reader/import/seen_components.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_pools = 50, most_zones = 100;

// The brokers of one statefulset, by ordinal.
struct Group {
  std::string name;  // "camunda/camunda-zeebe"
  std::vector<BrokerPod> pods;
};

// Only Zeebe derives the numbers of its brokers from the names of their pods.
Result<Group> group_of(const SeenProgram& program) {
  Group group{program.in + '/' + program.name, {}};
  for (const Node* item : program.pods) {
    auto pod = broker_pod(*item, program.container, program.runs.is_zeebe() ? std::nullopt : std::optional(static_cast<int>(group.pods.size())));
    if (!pod) return fail(std::move(pod.error()));
    group.pods.push_back(std::move(*pod));
  }
  std::stable_sort(group.pods.begin(), group.pods.end(), [](const BrokerPod& a, const BrokerPod& b) { return a.ordinal < b.ordinal; });
  return group;
}

Result<std::vector<Group>> groups_of(const Brokers& brokers) {
  std::vector<Group> groups;
  for (const SeenProgram* program : brokers) {
    auto group = group_of(*program);
    if (!group) return fail(std::move(group.error()));
    groups.push_back(std::move(*group));
  }
  for (const Group& group : groups)
    for (std::size_t i = 0; i < group.pods.size(); ++i)
      if (group.pods[i].ordinal != static_cast<int>(i))
        return fail(group.pods[i].place, "the pod " + shown_name(group.name) + '-' + std::to_string(i) + " is missing");
  return groups;
}

std::string names_of(const std::vector<Group>& groups) {
  std::string names;
  for (std::size_t i = 0; i < groups.size() && i < 6; ++i) names += (names.empty() ? "" : ", ") + shown_name(groups[i].name);
  return names;
}

std::vector<const BrokerPod*> in_listed_order(const std::vector<Group>& groups) {
  std::vector<const BrokerPod*> order;
  for (const Group& group : groups)
    for (const BrokerPod& pod : group.pods) order.push_back(&pod);
  return order;
}

// Sorts the brokers by node id, which is ordinal * regions + regionId. With several statefulsets, the lists do not say which region each one belongs
// to. The first one in the lists is taken as region 0.
Result<std::vector<const BrokerPod*>> by_node_id(const std::vector<Group>& groups, Deployment& deployment) {
  std::size_t pods = 0;
  for (const auto& group : groups) pods += group.pods.size();
  auto& brokers = deployment.brokers;
  const bool is_known = brokers.is_given;
  if (groups.size() > 1 && (!is_known || static_cast<std::size_t>(brokers.value) != pods))
    return fail(groups[1].pods.front().place,
                "the brokers belong to several StatefulSets that do not form one cluster: " + names_of(groups) + "; give the pods of one");
  if (is_known && static_cast<std::size_t>(brokers.value) > pods)
    return fail(brokers.place, "the cluster has " + std::to_string(brokers.value) + " brokers, but the lists have " + std::to_string(pods) +
                                   " pods. Give the lists of its other regions as well");
  if (!is_known) brokers = {static_cast<int>(pods), "read: the number of broker pods", groups.front().pods.front().place, true};
  if (static_cast<std::size_t>(brokers.value) < pods)
    deployment.warnings.push_back({brokers.place, std::to_string(pods) + " pods for a cluster of " + std::to_string(brokers.value) +
                                                      ", so the cluster was scaled. Its partitions may not be placed round-robin"});
  brokers.value = static_cast<int>(pods);
  std::vector<const BrokerPod*> order(pods, nullptr);
  for (std::size_t g = 0; g < groups.size(); ++g)
    for (const BrokerPod& pod : groups[g].pods) {
      const std::size_t id = static_cast<std::size_t>(pod.ordinal) * groups.size() + g;
      if (id >= pods)
        return fail(pod.place,
                    "the pod '" + shown_name(pod.name) + "' is one too many for its region, because the regions' StatefulSets differ in size");
      order[id] = &pod;
    }
  return order;
}

// Returns the node of every broker. A broker that is not scheduled gets a node in the zone with the fewest brokers.
Result<std::vector<ListedNode>> nodes_of(const std::vector<const BrokerPod*>& brokers, const Lists& lists, Deployment& deployment) {
  std::map<std::string, const ListedNode*> by_name;
  std::map<std::pair<std::string, std::string>, int> brokers_in;
  for (const auto& node : lists.nodes) {
    by_name[node.name] = &node;
    if (node.is_for_all) brokers_in[{node.region, node.zone}] += 0;
  }
  std::vector<ListedNode> stand(brokers.size());
  Errors errors;
  for (std::size_t b = 0; b < brokers.size(); ++b) {
    const BrokerPod& pod = *brokers[b];
    if (pod.node.empty()) continue;
    const auto found = by_name.find(pod.node);
    if (found == by_name.end()) {
      errors.push_back({pod.place, "the pod '" + shown_name(pod.name) + "' runs on the node '" + shown_name(pod.node) + "', which is in no list of nodes"});
      continue;
    }
    stand[b] = *found->second;
    if (stand[b].type.empty()) stand[b].type = pod.type;
    ++brokers_in[{stand[b].region, stand[b].zone}];
  }
  if (!errors.empty()) return fail(std::move(errors));
  for (std::size_t b = 0; b < brokers.size(); ++b) {
    if (!stand[b].name.empty()) continue;
    if (brokers_in.empty()) return fail(brokers[b]->place, "no broker is scheduled, and no node could run one");
    const auto fewest = std::min_element(brokers_in.begin(), brokers_in.end(), [](const auto& x, const auto& y) { return x.second < y.second; });
    ++fewest->second;
    stand[b] = {
        .name = "unscheduled " + std::to_string(b), .region = fewest->first.first, .zone = fewest->first.second, .type = {}, .place = brokers[b]->place};
    for (const auto& node : lists.nodes)
      if (node.region == stand[b].region && node.zone == stand[b].zone) stand[b].type = node.type;
    if (!brokers[b]->type.empty()) stand[b].type = brokers[b]->type;
    deployment.warnings.push_back({brokers[b]->place, "the pod '" + shown_name(brokers[b]->name) + "' is not scheduled, so the scenario puts it on an extra node in the zone " +
                                                          (stand[b].zone.empty() ? "without a name" : stand[b].zone)});
  }
  return stand;
}

// Sets region, zone and machine type of nodes without these labels.
void name_places(std::vector<ListedNode>& nodes, const ImportSettings& settings) {
  for (auto& node : nodes) {
    if (node.region.empty()) node.region = settings.regions.empty() ? "unlabelled" : settings.regions.front();
    if (node.zone.empty()) node.zone = "unlabelled";
    if (!settings.machine.empty() && node.type.empty()) node.type = settings.machine;
  }
}

void warn_of_unknown_machines(const std::vector<ListedNode>& nodes, const ImportSettings& settings, Deployment& deployment) {
  const bool has_types = std::none_of(nodes.begin(), nodes.end(), [](const ListedNode& node) { return node.type.empty(); });
  const bool has_regions = std::none_of(nodes.begin(), nodes.end(), [](const ListedNode& node) { return node.region.empty(); });
  std::string missing, options;
  const auto lacks = [&](const char* what, const char* option) {
    missing += (missing.empty() ? "" : " and ") + std::string(what);
    options += (options.empty() ? "" : " ") + std::string(option);
  };
  if (!has_types && settings.machine.empty()) lacks("machine type", "--machine m6i.xlarge");
  if (!has_regions && settings.regions.empty()) lacks("region", "--region eu-central-1");
  if (missing.empty()) return;
  deployment.warnings.push_back({{}, "the nodes have no label with their " + missing + ", so the scenario has no prices; to get prices, add for example " + options});
}

void add_place(const ListedNode& node, std::vector<ImportedRegion>& regions) {
  auto region = std::find_if(regions.begin(), regions.end(), [&](const ImportedRegion& one) { return one.name == node.region; });
  if (region == regions.end()) region = regions.insert(regions.end(), {node.region, {}});
  if (std::find(region->zones.begin(), region->zones.end(), node.zone) == region->zones.end()) region->zones.push_back(node.zone);
}

// Returns the pool for nodes with this machine type in this zone, and creates it if necessary.
ImportedPool& pool_for(const ListedNode& node, PoolUse use, std::vector<ImportedPool>& pools) {
  const std::string zone = node.region + '/' + node.zone;
  const auto found = std::find_if(pools.begin(), pools.end(), [&](const ImportedPool& pool) {
    return pool.use == use && pool.zones.front() == zone && pool.type.value == node.type && pool.is_spot.value == node.is_spot.value;
  });
  if (found != pools.end()) return *found;
  const std::string stem = (use == PoolUse::brokers ? "brokers-" : "others-") + node.zone;
  ImportedPool pool{
      .use = use, .name = stem, .zones = {zone}, .nodes = 0, .nodes_how = {}, .type = {node.type, "read: node.kubernetes.io/instance-type", node.place}};
  pool.is_spot = node.is_spot;
  pool.nodes_place = node.place;
  const auto is_taken = [&](const std::string& name) {
    return std::any_of(pools.begin(), pools.end(), [&](const ImportedPool& one) { return one.name == name; });
  };
  for (int number = 2; is_taken(pool.name); ++number) pool.name = stem + '-' + std::to_string(number);
  pools.push_back(std::move(pool));
  return pools.back();
}

// Puts a component with volumes into the pool that holds all of its pods, if there is one. Kubernetes may move other pods to any zone.
void place_components(const std::vector<SeenProgram>& programs, const std::map<std::string, std::string>& pool_of_node, Deployment& deployment) {
  for (ImportedComponent& component : deployment.components) {
    std::set<std::string> pools;
    for (const SeenProgram* program : programs_of_component(programs, component))
      for (const Node* pod : program->pods) {
        const auto found = pool_of_node.find(text_below(*pod, {"spec", "nodeName"}));
        pools.insert(found == pool_of_node.end() ? std::string() : found->second);
      }
    const auto is_the_pool = [&](const ImportedPool& pool) { return pools.size() == 1 && pool.name == *pools.begin(); };
    const bool has_volume = component.name == "secondaryStorage" || component.name == "database";
    if (has_volume && std::any_of(deployment.pools.begin(), deployment.pools.end(), is_the_pool))
      component.pool = *pools.begin();
    else
      component.requests = {};  // They would count against nodes that the pods do not run on.
  }
}

// Returns the name of the pool of each node.
Result<std::map<std::string, std::string>> place_brokers(const std::vector<ListedNode>& stand, const Lists& lists, const ImportSettings& settings,
                                                         Deployment& deployment) {
  // Zones are added in the order of their brokers, so that the rule 'spread: zone' matches as often as possible.
  for (const auto& node : stand) add_place(node, deployment.regions);
  std::map<std::string, std::pair<std::string, int>> pool_and_number;  // The key is the node's name.
  for (const auto& node : stand) {
    ImportedPool& pool = pool_for(node, PoolUse::brokers, deployment.pools);
    if (pool_and_number.emplace(node.name, std::pair(pool.name, pool.nodes)).second) ++pool.nodes;
  }
  if (deployment.pools.size() > most_pools)
    return fail(Place{}, "the brokers' nodes have " + std::to_string(deployment.pools.size()) + " combinations of type and zone; at most " +
                             std::to_string(most_pools) + " are supported");
  std::map<std::string, int> first;
  int nodes = 0;
  for (auto& pool : deployment.pools) {
    first[pool.name] = nodes;
    nodes += pool.nodes;
    pool.nodes_how = "read: nodes that run brokers";
  }
  for (const auto& node : stand) {
    const auto& [pool, number] = pool_and_number.at(node.name);
    deployment.node_of.push_back(first.at(pool) + number);
  }
  std::map<std::string, std::string> pool_of_node;
  for (const auto& [name, pool] : pool_and_number) pool_of_node[name] = pool.first;
  std::vector<ListedNode> others;
  int for_all = 0;
  for (const auto& node : lists.nodes) {
    for_all += node.is_for_all || pool_and_number.contains(node.name) ? 1 : 0;
    if (node.is_for_all && !pool_and_number.contains(node.name)) others.push_back(node);
  }
  name_places(others, settings);
  for (const auto& node : others) {
    add_place(node, deployment.regions);
    ImportedPool& pool = pool_for(node, PoolUse::others, deployment.pools);
    ++pool.nodes;
    pool.nodes_how = "read: nodes without a broker";
    pool_of_node[node.name] = pool.name;
  }
  if (deployment.pools.size() > 2 * most_pools - 1)
    std::erase_if(deployment.pools, [](const ImportedPool& pool) { return pool.use == PoolUse::others; });
  std::size_t zones = 0;
  for (const auto& region : deployment.regions) zones += region.zones.size();
  if (zones > most_zones) return fail(Place{}, std::to_string(zones) + " zones; at most " + std::to_string(most_zones) + " are supported");
  deployment.regions_how = "read: labels topology.kubernetes.io/region and /zone of the nodes";
  if (for_all < deployment.brokers.value)
    deployment.warnings.push_back({{},
                                   std::to_string(for_all) + (for_all == 1 ? " node" : " nodes") + " for " + std::to_string(deployment.brokers.value) +
                                       " brokers, so either one node failure stops several brokers, or some brokers never start"});
  return pool_of_node;
}

}  // namespace

Result<void> place_as_running(const Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportSettings& settings,
                              Deployment& deployment) {
  if (lists.nodes.empty()) return fail(Place{}, "the files list no nodes. Give the output of 'kubectl get nodes -o json'");
  const auto groups = groups_of(brokers);
  if (!groups) return fail(groups.error());
  const auto pods = brokers.front()->runs.is_zeebe() ? by_node_id(*groups, deployment) : in_listed_order(*groups);
  if (!pods) return fail(pods.error());
  auto stand = nodes_of(*pods, lists, deployment);
  if (!stand) return fail(stand.error());
  const auto without_zone = std::count_if(stand->begin(), stand->end(), [](const ListedNode& node) { return node.zone.empty(); });
  if (without_zone > 0)
    deployment.warnings.push_back(
        {{}, std::to_string(without_zone) + " brokers run on nodes without the label topology.kubernetes.io/zone, so the scenario puts these nodes into one zone"});
  warn_of_unknown_machines(*stand, settings, deployment);
  name_places(*stand, settings);
  const auto pool_of_node = place_brokers(*stand, lists, settings, deployment);
  if (!pool_of_node) return fail(pool_of_node.error());
  place_components(programs, *pool_of_node, deployment);
  deployment.spread = {Spread::zone, "read: spec.nodeName of the pods", {}, true};
  deployment.flaw_of_spread = "brokers with consecutive numbers share that zone";
  return {};
}

}  // namespace nines::scenarios
