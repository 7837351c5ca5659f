// The names behind the positions in a stored Summary. They are stored with it, so that a program with other catalogues can read it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/base/bytes.hpp"

namespace nines::analysis {

struct Legend {
  struct Capability {
    std::string name;                      // Its metric without ".uptime".
    std::optional<std::uint32_t> cluster;  // Absent if it belongs to no single cluster.
    bool operator==(const Capability&) const = default;
  };

  std::vector<std::string> metrics;  // Those of which each cluster has a sum over events, and the names of the optional parts of Summary.
  std::vector<std::string> modes;    // As Layout::modes.
  std::vector<Capability> capabilities;
  std::vector<std::string> causes;          // The failure modes that can begin an outage of a capability.
  std::vector<std::uint32_t> failing_over;  // The clusters that have sums over failovers of regions.

  bool operator==(const Legend&) const = default;
  void write(ByteWriter& out) const;
  static Legend read(ByteReader& in);
};

}  // namespace nines::analysis
