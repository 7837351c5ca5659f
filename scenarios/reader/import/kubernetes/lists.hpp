// Sorts Kubernetes resources by their kind, and reads the nodes among them.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

// Follows the keys of `path` through nested maps. Null if a key is missing. A key may contain dots, as labels do.
const Node* below(const Node& node, std::initializer_list<const char*> path);
std::string text_below(const Node& node, std::initializer_list<const char*> path);  // Empty if there is no such value.

struct ListedNode {
  std::string name, region, zone, type;  // From the node's labels and its providerID; empty if both are missing.
  Place place;
  bool is_for_all = true;    // Any pod can run there: the node is not part of the control plane, and it is schedulable.
  bool is_untainted = true;  // Pods without tolerations can run there.
  Said<bool> is_spot{};
  const Node* item = nullptr;  // Null for a node that is only assumed.
};

struct BrokerPod {
  std::string name, in, set;  // `in` is the pod's namespace, `set` is the pod's name without its ordinal.
  int ordinal = 0;
  std::string node;  // Empty if the pod is not scheduled.
  std::string type;  // The machine type that nodeSelector or nodeAffinity requires. Empty if there is no such rule.
  const Node* container = nullptr;
  Place place;
};

// Contains pointers into the parsed trees. The caller must keep these trees.
struct Lists {
  std::vector<ListedNode> nodes;
  std::vector<BrokerPod> brokers;
  // `pods` run or wait for a node. `sets` are StatefulSets, Deployments, and manifests of single pods.
  std::vector<const Node*> pods, sets, configurations, claims, storage_classes;
  std::vector<const Node*> budgets{}, accounts{}, others{};
};

// Of several manifests of one resource, the last one counts. It leaves `brokers` empty.
Result<Lists> sorted_resources(const std::vector<Node>& roots);

// It fails if the name of the pod does not end in an ordinal, unless the caller gives one.
Result<BrokerPod> broker_pod(const Node& pod, const Node* container, std::optional<int> ordinal = {});

std::string region_of_zone(const std::string& zone);  // Of eu-central-1a (AWS), europe-west1-b (Google) or westeurope-1 (Azure); otherwise empty.

}  // namespace nines::scenarios
