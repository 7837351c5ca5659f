// The components that a product runs besides its brokers, and what its users can do while they work.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"
#include "models/base/time.hpp"

namespace nines::scenarios {

// What a component or a capability depends on: a single component, partitions, or a combination of other needs in `parts`.
struct Need {
  std::string name;  // The name of a component, or one of partition_words. Empty if there are `parts`, or if nothing is needed.
  std::vector<Need> parts{};
  int at_least = 0;       // The number of `parts` that must work.
  Duration after{0};      // Dependents continue to work without it for this time.
  bool at_start = false;  // It is needed only for the first start.
  Place place{};
};
// Names for partitions in a need: the partition that holds the user's data, at least one partition, or all partitions of the cluster.
inline constexpr std::string_view partition_words[] = {"partition", "some-partition", "every-partition"};

// Where a component runs: in the processes of the brokers, in processes of its own, or at an external provider.
enum class Runs : std::uint8_t { brokers, process, external };
enum class Enough : std::uint8_t { one, majority, all };

// The CPU and the memory that a pod requests, or that a node has for pods.
struct Resources {
  double cpu = 0;  // In cores.
  std::int64_t memory_bytes = 0;
  bool operator==(const Resources&) const = default;
};

// A component of a product. `loss` says in a sentence what happens when it fails.
struct ComponentSpec {
  std::string name;
  Runs runs = Runs::process;
  int replicas = 1;
  Enough needed = Enough::one;
  bool single = false;      // Only one instance may work at a time.
  bool stateless = false;   // A platform may start it on another node, because it has no data of its own.
  bool management = false;  // It belongs to the management cluster.
  bool optional = false;    // It runs only if the scenario names it.
  std::string managed_as;   // The management cluster's component that can do the same job; empty: the one with the same name.
  Need needs;
  std::string loss;
  std::string source;
  Resources request{};                     // Of each process.
  std::vector<std::string> start_needs{};  // A restarted process is not ready without these components, if the scenario runs them.
  bool stops_in_updates = false;           // Each process stops for as long as a broker does.
};
struct CapabilitySpec {
  std::string name;
  bool management = false;
  Need needs;
  std::string source;
};
struct ServiceCatalog {
  std::string name;
  std::vector<std::string> profiles;  // Clusters with these profiles run these components.
  std::vector<ComponentSpec> components;
  std::vector<CapabilitySpec> capabilities;
  Resources broker_request{};
  bool is_own = false;  // It comes from a file of the user.
};

}  // namespace nines::scenarios
