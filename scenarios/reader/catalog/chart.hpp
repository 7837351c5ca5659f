// Default values of a product's Helm charts. `nines import helm` uses them for keys that the user's values file does not set.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {

class Context;

struct ChartDefaults {
  struct Value {
    std::string key;  // "orchestration.clusterSize"
    Node value;
    std::string source;
  };
  std::string name;     // "camunda-platform-8.9"
  std::string brokers;  // The section of the values file that configures the brokers.
  std::vector<Value> values;
  // The keys that the chart reads below a section: "orchestration.podDisruptionBudget" -> enabled, maxUnavailable, minAvailable. The top level is "".
  // A section that is missing here accepts any key.
  std::map<std::string, std::vector<std::string>, std::less<>> keys;
};

// Reads a catalogue file with `kind: Chart`.
void add_chart(const Node& root, std::vector<ChartDefaults>& charts, Context& context);

}  // namespace nines::scenarios
