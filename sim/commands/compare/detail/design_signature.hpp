// The signature of a design: its sources of random failures, its world and its load. Two signatures show whether two answers can be compared
// replication by replication, and whether both come from the same design.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "models/workload/deployment.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct DesignSignature {
  double longest_s = 0;         // The largest mean length of an outage.
  double longest_beside_s = 0;  // The same for downtime with intact quorums, for example during a failover.
  // Each source is a failure mode at one element, written as their names. Random numbers are keyed by these names. Sorted.
  std::vector<std::string> sources{};
  std::string world{};  // A text that is equal for equal worlds; empty if it is not known.

  struct Carried {
    workload::Deployment deployment;
    double demand_per_s = 0;
    bool operator==(const Carried&) const = default;
  };
  std::vector<Carried> load{};  // One entry for each cluster.
  std::string services{};       // As `world`, for the components and capabilities.
};

// `world` must be to_world(scenario).
DesignSignature signature_of(const Scenario& scenario, const world::Options& world);

bool is_one_world(const DesignSignature& a, const DesignSignature& b);
std::size_t common_sources(const DesignSignature& a, const DesignSignature& b);

}  // namespace nines::scenarios
