// Expresses the placement of a deployment's brokers in the terms of a scenario: as one of its spread rules if one gives the same result, otherwise by
// listing the replicas of each partition. Also finds the partitions that the loss of a zone or a region stops.
#pragma once

#include <vector>

#include "models/broker/placement.hpp"
#include "scenarios/reader/import/deployment.hpp"

namespace nines::scenarios {

struct Layout {
  Spread spread = Spread::zone;
  // For each Zeebe broker, the number of its counterpart in the scenario. Empty if the numbers are equal; Zeebe's round-robin placement then applies.
  std::vector<int> number_of;
  broker::Partitions partitions;        // Indexed by Zeebe's broker numbers.
  std::vector<std::string> zone_of;     // The zone of each Zeebe broker: "us-east-1/a".
  bool nodes_are_shared_evenly = true;  // False: a scenario cannot express the distribution, so every broker gets its own node.
};

// If brokers share nodes unevenly, this changes the number of nodes in the pools of `deployment`.
Layout layout_of(Deployment& deployment);

// Warns about partitions that stop with the loss of one zone or one region.
Errors warnings_of(const Layout& layout, const Deployment& deployment);

}  // namespace nines::scenarios
