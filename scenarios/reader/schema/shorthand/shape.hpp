// The short names for the shape of a cluster. What one of them moves depends on the others, so they are applied together.
#pragma once

#include "scenarios/reader/schema/shorthand/shorthand.hpp"

namespace nines::scenarios {

// The last change of each short name, or null.
struct ShapeChanges {
  const ParsedSetting *brokers = nullptr, *replicas = nullptr, *partitions = nullptr, *zones = nullptr, *regions = nullptr, *rtt = nullptr,
                      *election_timeout = nullptr;
  std::vector<std::string> fixed_paths;  // Earlier settings name them, so no short name moves them along.
};

Combination reshape(Node& root, const ShapeChanges& changes, const Catalogs& catalogs, Context& context);

}  // namespace nines::scenarios
