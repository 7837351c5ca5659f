#include "scenarios/reader/import/kubernetes/eksctl.hpp"

#include <algorithm>
#include <utility>

namespace nines::scenarios {
namespace {

constexpr std::size_t most_eksctl_groups = 100;

using ZoneNames = Said<std::vector<std::string>>;

void add_zone_name(const Node& name, Asked& asked, ZoneNames& zones) {
  if (!is_place_name(name.text)) return asked.error(name, "availabilityZones", "the name of a zone, such as eu-central-1a");
  if (zones.value.size() == most_zones_of_a_region) return asked.error(name.place, "more than 26 zones");
  if (zones.value.empty()) zones = {{}, origin_of(name, "availabilityZones"), name.place, true};
  if (std::find(zones.value.begin(), zones.value.end(), name.text) == zones.value.end()) zones.value.push_back(name.text);
}

// Adds the zones of the subnets. With `only`, it takes those with one of these names or ids.
void add_zones_of_subnets(const Node& config, const std::vector<Node>* only, Asked& asked, ZoneNames& zones) {
  for (const char* kind : {"private", "public"}) {
    const Node* subnets = below(config, {"vpc", "subnets", kind});
    if (subnets == nullptr || !zones.value.empty()) continue;
    for (const Node::Entry& subnet : subnets->entries) {
      const auto is_it = [&](const Node& one) { return one.text == subnet.key || one.text == text_below(subnet.value, {"id"}); };
      if (only != nullptr && std::none_of(only->begin(), only->end(), is_it)) continue;
      if (const Node* zone = subnet.value.find("az"))
        add_zone_name(*zone, asked, zones);
      else if (!region_of_zone(subnet.key).empty())
        add_zone_name(scalar_node(subnet.key, subnet.place), asked, zones);
    }
  }
}

ZoneNames zones_of_cluster(const Node& config, const Said<std::string>& region, Asked& asked) {
  ZoneNames zones;
  for (const Node& name : items_below(config, {"availabilityZones"})) add_zone_name(name, asked, zones);
  add_zones_of_subnets(config, nullptr, asked, zones);
  if (!zones.value.empty()) return zones;
  // eksctl, pkg/az/az.go: it chooses three zones, and two in us-east-1.
  zones = {{region.value + 'a', region.value + 'b', region.value + 'c'}, region.how + "; " + assumed("the zones that eksctl chooses"), region.place};
  if (region.value == "us-east-1") zones.value.pop_back();
  return zones;
}

Said<std::string> type_of_group(const Node& group, const std::string& name, Asked& asked, KnownNodes& known) {
  const Node* type = group.find("instanceType");
  for (const auto* types : {&items_below(group, {"instanceTypes"}), &items_below(group, {"instancesDistribution", "instanceTypes"})}) {
    if (!types->empty()) type = &types->front();
    if (types->size() > 1)
      known.unread.push_back({"the further instanceTypes of " + name, (*types)[1].text, (*types)[1].place, "all nodes get the first type"});
  }
  if (const Node* selector = group.find("instanceSelector"); selector != nullptr && type == nullptr && !selector->entries.empty()) {
    known.unread.push_back({"instanceSelector of " + name, selector->flow(), selector->place, "name the type with --machine"});
    return {};
  }
  if (const Node* launch = group.find("launchTemplate"); launch != nullptr && type == nullptr) {
    known.unread.push_back({"launchTemplate of " + name, {}, launch->place, "name the machine type with --machine"});
    return {};
  }
  if (type == nullptr) return {"m5.large", origin_of(group, "eksctl's default"), group.place, true};
  if (!is_place_name(type->text)) asked.error(*type, "instanceType", "a machine type such as m6i.xlarge");
  return {type->text, origin_of(*type, "instanceType"), type->place, true};
}

Said<int> nodes_of_group(const Node& group, const std::string& name, Asked& asked, KnownNodes& known) {
  Said<int> nodes{2, origin_of(group, "eksctl's default"), group.place, true}, most;
  asked.whole("minSize", 0, 10'000, nodes);
  asked.whole("desiredCapacity", 0, 10'000, nodes);
  asked.whole("maxSize", 0, 100'000, most);
  if (most.is_given && most.value < nodes.value) nodes = most;
  if (most.value > nodes.value)
    known.unread.push_back({"maxSize of " + name, std::to_string(most.value), most.place,
                            "the scenario has no autoscaler, so the group has " + std::to_string(nodes.value) + " nodes",
                            nodes.value == 0 ? Bearing::large : Bearing::small});
  return nodes;
}

Said<bool> spot_of_group(Asked& asked) {
  Said<bool> spot;
  asked.yes_or_no("spot", spot);
  Said<int> on_demand{.value = 100};
  asked.whole("instancesDistribution.onDemandPercentageAboveBaseCapacity", 0, 100, on_demand);
  return on_demand.value == 100 ? spot : Said<bool>{true, on_demand.how + "; assumed: all nodes are spot", on_demand.place, true};
}

Errors add_group(const Node& entry, const Node& config, const std::string& region, const ZoneNames& of_cluster, KnownNodes& known) {
  Asked asked(entry, {});
  const std::string name = text_below(entry, {"name"});
  if (name.empty()) return {{entry.place, "a node group needs a name"}};
  if (text_below(entry, {"amiFamily"}).starts_with("Windows")) {
    known.unread.push_back({"the node group " + name, {}, entry.place, "the brokers do not run on Windows", Bearing::small});
    return {};
  }
  ZoneNames zones;
  for (const char* key : {"availabilityZones", "localZones"})
    for (const Node& zone : items_below(entry, {key})) add_zone_name(zone, asked, zones);
  const auto& subnets = items_below(entry, {"subnets"});
  add_zones_of_subnets(config, &subnets, asked, zones);
  if (zones.value.empty() && !subnets.empty())
    known.unread.push_back(
        {"subnets of " + name, {}, subnets.front().place, "their zones are unknown, so the group uses all zones; give availabilityZones"});
  if (zones.value.empty()) zones = of_cluster;
  NodeGroup group{.name = name,
                  .region = region,
                  .zone = {},
                  .nodes = nodes_of_group(entry, name, asked, known),
                  .type = type_of_group(entry, name, asked, known),
                  .is_spot = spot_of_group(asked),
                  .labels = labels_of(entry.find("labels")),
                  .taints = taints_of(entry.find("taints"))};
  if (!asked.errors().empty()) return std::move(asked.errors());
  group.labels.insert({{"eks.amazonaws.com/nodegroup", name},
                       {"alpha.eksctl.io/nodegroup-name", name},
                       {"alpha.eksctl.io/cluster-name", text_below(config, {"metadata", "name"})},
                       {"eks.amazonaws.com/capacityType", group.is_spot.value ? "SPOT" : "ON_DEMAND"},
                       {"node.kubernetes.io/instance-type", group.type.value},
                       {"topology.kubernetes.io/region", region},
                       {"kubernetes.io/os", "linux"},
                       {"kubernetes.io/arch", unknown_label_value}});
  // An Auto Scaling group balances its nodes over its zones.
  const int count = static_cast<int>(zones.value.size()), nodes = group.nodes.value;
  for (int z = 0; z < std::min(count, nodes); ++z) {
    group.zone = group.labels["topology.kubernetes.io/zone"] = zones.value[static_cast<std::size_t>(z)];
    group.nodes.value = nodes / count + (z < nodes % count ? 1 : 0);
    known.add(group);
  }
  return {};
}

}  // namespace

bool is_eksctl(const Node& document) { return text_below(document, {"apiVersion"}).starts_with("eksctl.io/"); }

Result<void> add_eksctl(const Node& document, KnownNodes& known) {
  Asked asked(document, {});
  Said<std::string> region;
  asked.word("metadata.region", region);
  if (asked.errors().empty() && !is_place_name(region.value + 'a'))
    asked.error(region.place, "metadata.region: expected the name of a region, such as eu-central-1");
  if (asked.errors().empty() && region.value.empty()) asked.error(document.place, "this ClusterConfig has no metadata.region");
  const ZoneNames zones = zones_of_cluster(document, region, asked);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  for (const std::string& zone : zones.value) known.add_zone(region.value, zone);
  if (known.zones.how.empty()) known.zones = {true, zones.how, zones.place, zones.is_given};
  Errors errors;
  for (const char* key : {"managedNodeGroups", "nodeGroups"}) {
    const auto& groups = items_below(document, {key});
    if (groups.size() > most_eksctl_groups) return fail(groups.front().place, "more than 100 node groups");
    for (const Node& group : groups) {
      const Errors more = add_group(group, document, region.value, zones, known);
      errors.insert(errors.end(), more.begin(), more.end());
    }
  }
  for (const char* key : {"karpenter", "autoModeConfig", "fargateProfiles"})
    if (const Node* section = document.find(key); section != nullptr && text_below(*section, {"enabled"}) != "false")
      known.unread.push_back({key, {}, section->place, "only node groups are imported"});
  if (!errors.empty()) return fail(std::move(errors));
  return {};
}

}  // namespace nines::scenarios
