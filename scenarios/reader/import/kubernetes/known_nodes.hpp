// Nodes that a configuration of eksctl or a list of kubectl describes, for brokers whose own files name none.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/kubernetes/assumed_nodes.hpp"
#include "scenarios/reader/import/kubernetes/pod_fitting.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

struct NodeTaint {
  std::string key, value, effect;
};

// The equal nodes of one group in one zone.
struct NodeGroup {
  std::string name, region, zone;
  Said<int> nodes;
  Said<std::string> type;
  Said<bool> is_spot;
  Labels labels;
  std::vector<NodeTaint> taints;
};

struct KnownNodes {
  std::vector<NodeGroup> groups;
  std::vector<ImportedRegion> regions;
  Said<bool> zones;  // Only the source of the regions and their zones.
  std::vector<UnreadSetting> unread;

  void add(NodeGroup group);
  void add_zone(const std::string& region, const std::string& zone);
};

std::vector<NodeTaint> taints_of(const Node* taints);  // A list as in Kubernetes, or a map from keys to "VALUE:EFFECT".
void add_listed_nodes(const std::vector<ListedNode>& nodes, const ImportSettings& settings, KnownNodes& known);

// Sets the regions and the pools. The brokers get the groups whose labels and taints their rules allow. If the known nodes cannot hold the brokers,
// it adds a warning, changes nothing else and returns false.
bool place_on_known_nodes(const KnownNodes& known, const BrokerRules& rules, const ImportSettings& settings, Deployment& deployment);

// The same rules within the known region and its zones, for nodes that must be assumed after all.
BrokerRules in_known_zones(BrokerRules rules, const ImportSettings& settings);

// Gives each component a pool that admits its pods. Returns false if the deployment has assumed nodes.
bool place_components_on_known_nodes(const KnownNodes& known, const PodChoices& choices, Deployment& deployment);

}  // namespace nines::scenarios
