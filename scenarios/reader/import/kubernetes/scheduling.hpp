// Reads the scheduling rules of a pod or of a section of Helm values: which rules separate brokers, and which nodes and zones they may use.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/reader/catalog/chart.hpp"
#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

enum class Wish : std::uint8_t { none, soft, hard };

// The nodes that a pod asks for.
struct NodeChoice {
  Labels labels{};  // Those that every allowed node has.
  std::string how{};
  Said<std::string> machine{};  // Empty if the rules name no type, or several.
  Said<bool> spot{};            // The rules require or prefer spot machines.
  std::vector<UnreadSetting> unread{};
  const Node *selector = nullptr, *affinity = nullptr, *tolerations = nullptr;  // Point into the tree that was read; may be null.
};

struct Scheduling {
  struct Apart {
    Wish wish = Wish::none;
    How how;
    Place place;
    bool is_given = false;
  };
  // Rules that separate brokers by host and by zone.
  Apart host, zone;
  bool has_constraints = true;     // The chart reads topologySpreadConstraints.
  bool one_a_zone = false;         // An anti-affinity rule forbids two brokers in one zone.
  int skew = 1;                    // The largest allowed difference in the number of brokers between zones.
  std::vector<std::string> zones;  // The zones that node rules allow; empty if they name none.
  std::string zones_how, region;   // `region` is the common region in the zones' names, if there is one.
  Place zones_place{};
  bool is_by_constraint = false;  // topologySpreadConstraints ask for the spread over zones.
  NodeChoice nodes{};
  bool is_pinned = false;  // The zone of each broker is not the scheduler's choice.
};

// `base` is the path of the map with affinity and tolerations; it is empty for the spec of a pod. `selector` is its nodeSelector, or null.
NodeChoice read_node_choice(Asked& asked, const std::string& base, const Node* selector);

// Reads the spec of a pod with these labels. A rule that does not select such pods is ignored, with a warning.
Scheduling read_pod_scheduling(Asked& spec, const Labels& labels, Errors& warnings);

// The node labels that the brokers require: of their own section, or of all parts of the release. May be null.
const Node* node_selector(Asked& asked, const std::string& base);

// `base` is the path of the brokers' section. If the chart's version does not support topologySpreadConstraints, they are ignored with a warning.
Scheduling read_scheduling(Asked& asked, const std::string& base, const ChartDefaults& chart, const std::string& version, Errors& warnings);

}  // namespace nines::scenarios
