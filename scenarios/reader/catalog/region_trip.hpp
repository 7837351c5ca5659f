// The round trip between two regions: as a catalogue lists it, or estimated from their coordinates.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "scenarios/reader/catalog/catalogs.hpp"

namespace nines::scenarios {

struct RegionTrip {
  RoundTrip trip;
  std::string source;
  std::optional<double> estimated_from_km{};  // Absent for a listed pair.
};

// The region of this name in any cloud, or null.
const cost::Region* region_named(const Catalogs& catalogs, std::string_view name);

// Absent if the pair is not listed and cannot be estimated: Distances::other_region applies then.
std::optional<RegionTrip> trip_between(const Catalogs& catalogs, const Distances& distances, std::string_view a, std::string_view b);

}  // namespace nines::scenarios
