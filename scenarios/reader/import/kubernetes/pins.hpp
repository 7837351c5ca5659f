// Finds volume claims that were made in advance and pin the pods of a StatefulSet to zones.
#pragma once

#include <functional>
#include <string_view>

#include "scenarios/reader/import/kubernetes/assumed_nodes.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {

// A claim pins its pod if its storage class allows one zone of each region. If all brokers of an installation have such a claim, this sets
// `rules.pins` and the rule for zones; if only some have, it warns. `is_of_brokers` gets the name of a claim without its ordinal: "data-camunda-zeebe".
// `rules` has its regions, and `deployment` its brokers.
void read_pins(const Lists& lists, const std::function<bool(std::string_view)>& is_of_brokers, BrokerRules& rules, Deployment& deployment);

}  // namespace nines::scenarios
